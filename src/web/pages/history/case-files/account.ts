// Tells a dispute to somebody who has nothing but its case file: the complaint, the answer, the opinions and the end.
import type { Words } from '#web/visit.ts';
import type { HandoverFound, Hearing, OwnClaim, RulingFound, StatementFound, Summary } from '#history/case-files';
import type { Quantity } from '#kernel';
import type { Formats } from '#web/formats.ts';
import { capitalise, type CaseFileNames } from './names.ts';

/** A sentence of the service's, or something that a person wrote. */
type Paragraph = string | { readonly quote: string };

export interface Chapter {
  readonly heading: string;
  readonly paragraphs: readonly Paragraph[];
}

export interface Telling {
  readonly summary: Summary;
  readonly words: Words;
  readonly say: Formats;
  readonly names: CaseFileNames;
  readonly formatAmount: (quantity: Quantity) => string;
  readonly tellHandover: (found: HandoverFound) => string;
}

/** A dispute as far as the file has it. Somebody who is no member has only their own claim and the ruling. */
interface Dispute extends Partial<RulingFound> {
  readonly claim?: OwnClaim | undefined;
}

/** Paragraphs that do not apply are `false` or undefined, and are dropped. */
type Drafts = readonly (Paragraph | false | undefined)[];

type Draft = readonly [heading: string, drafts: Drafts];

const handoverOf = ({ findings }: Summary, { handover }: Dispute) => handover ?? findings.handover;

const joinSentences = (...sentences: (string | false | undefined)[]): string =>
  sentences.flatMap((one) => (one ? capitalise(one) : [])).join(' ');

function describeAuthor({ names, words }: Telling, { by, party }: Pick<StatementFound, 'by' | 'party'>): string {
  const name = names.person(by);
  const side = party === undefined || party === by ? undefined : names.party(party);
  return side === undefined ? name : words.caseFiles.account.speaksFor({ name, party: side });
}

const describeCorrection = ({ words, say }: Telling, correctedAt: number | undefined) =>
  correctedAt !== undefined && words.caseFiles.account.textCorrected({ day: say.full(correctedAt) });

function quoteStatement(telling: Telling, opening: string, statement: StatementFound): Drafts {
  const { summary, words, say } = telling;
  const { account } = words.caseFiles;
  const { position, correctedAt, affected, files = 0 } = statement;
  const quote = summary.disclosed?.statements[position];
  const details = joinSentences(
    affected !== undefined && account.affected({ count: affected, formatted: say.number(affected) }),
    files > 0 && account.attached({ count: files }),
    describeCorrection(telling, correctedAt),
  );
  return quote === undefined
    ? [joinSentences(opening, details, account.textLeftOut)]
    : [joinSentences(opening, details), { quote }];
}

function describeDemand(telling: Telling, dispute: Dispute, first?: Omit<StatementFound, 'position'>) {
  const { about = 'refusal', remedy, ground, claim } = dispute;
  const { summary, words, say } = telling;
  const { account } = words.caseFiles;
  const { votes = [] } = summary.findings;
  const asked = claim?.remedy ?? remedy;
  const reason = claim?.ground ?? ground;
  if (!first) return account.somebodyDisputed;
  const said = { who: describeAuthor(telling, first), day: say.full(first.time) };
  const { transfer = '' } = handoverOf(summary, dispute) ?? {};
  if (!asked) return account.complained[summary.wording?.loans[transfer] ? 'loan' : about](said);
  const vote = votes.length > 1 ? votes.findLast(({ time }) => time <= first.time) : undefined;
  return joinSentences(
    account.asked[asked](said),
    vote && account.aboutVote({ day: say.full(vote.time) }),
    reason && account.ground({ ground: words.disputes.open.fields.irregularity.options[reason] }),
  );
}

function tellComplaint(telling: Telling, dispute: Dispute): Drafts {
  const { words, say, names } = telling;
  const { account } = words.caseFiles;
  const { hearing, claim } = dispute;
  if (!hearing)
    return [
      joinSentences(describeDemand(telling, dispute, claim), describeCorrection(telling, claim?.correctedAt)),
      claim?.text !== undefined && { quote: claim.text },
    ];
  const { complaints, unlisted, named } = hearing;
  const later = dispute.remedy ? account.joined : account.added;
  return [
    ...complaints.flatMap((one, index) =>
      quoteStatement(
        telling,
        index === 0
          ? describeDemand(telling, dispute, one)
          : later({ who: describeAuthor(telling, one), day: say.full(one.time) }),
        one,
      ),
    ),
    unlisted > 0 && account.moreJoined({ count: unlisted, formatted: say.number(unlisted) }),
    named.length > 0 && words.disputes.voices.names({ names: say.list(named.map((one) => names.person(one))) }),
  ];
}

const isWitness = ({ named }: Hearing, { by, party }: StatementFound): boolean =>
  party === undefined && !named.includes(by);

function tellWitnesses(telling: Telling, hearing: Hearing): Drafts {
  const { words, say, names } = telling;
  const { stated } = words.caseFiles.account;
  return hearing.answers
    .filter((one) => isWitness(hearing, one))
    .flatMap((one) => quoteStatement(telling, stated({ who: names.person(one.by), day: say.full(one.time) }), one));
}

function tellAnswers(telling: Telling, hearing: Hearing, isOpen: boolean): Drafts {
  const { words, say, names } = telling;
  const { silent } = hearing;
  const answers = hearing.answers.filter((one) => !isWitness(hearing, one));
  const { account } = words.caseFiles;
  if (answers.length + silent.length === 0) return [account.nobodyAsked];
  return [
    ...answers.flatMap((one) =>
      quoteStatement(telling, account.answered({ who: describeAuthor(telling, one), day: say.full(one.time) }), one),
    ),
    ...silent.map((id) =>
      words.disputes.voices[isOpen ? 'awaited' : 'none']({ party: names.party(id) ?? account.otherSide }),
    ),
  ];
}

function tellOpinions({ words, names }: Telling, { judges = [] }: Hearing, isOpen: boolean): Drafts {
  const { ruled } = words.caseFiles.account;
  return judges.flatMap(({ judge: id, opinion }): Drafts => {
    const judge = names.person(id);
    if (!opinion) return [words.disputes.judges[isOpen ? 'noOpinionYet' : 'noOpinion']({ judge })];
    return [ruled[opinion.finding]({ judge }), { quote: String(opinion.reasons) }];
  });
}

function tellEnding({ summary, words, say, formatAmount }: Telling, dispute: Dispute): Drafts {
  const { account } = words.caseFiles;
  const { status = 'open', closed, votes, remedy, recount, isAnnulled, hearing } = dispute;
  const nobody = hearing?.judges?.length === 0 && words.disputes.judges.nobody;
  if (status === 'open' || !closed) return [joinSentences(account.open, nobody)];
  const { correctedAt = 0, arrived } = handoverOf(summary, dispute) ?? {};
  const isCorrected = correctedAt > closed.position;
  return [
    joinSentences(
      account.ended[status]({ day: say.full(closed.time) }),
      votes && votes.for + votes.against > 1 && account.majority({ inFavour: votes.for, against: votes.against }),
      nobody,
      recount && account.recounts[recount],
      isAnnulled && words.disputes.remedied.annulled,
      isCorrected && arrived && account.corrected({ amount: formatAmount(arrived) }),
      status === 'upheld' && !remedy && !isCorrected && account.changesNothing,
    ),
  ];
}

function listDisputes({ findings: { rulings = [] }, disclosed }: Summary): Dispute[] {
  const claims = disclosed?.claims ?? [];
  return [
    ...rulings.map((ruling) => ({ ...ruling, claim: claims.find(({ dispute }) => dispute === ruling.dispute) })),
    ...claims.filter((claim) => !rulings.some(({ dispute }) => dispute === claim.dispute)).map((claim) => ({ claim })),
  ];
}

/** Says in a line what a dispute was about and how it ended, for a file that is about more than the dispute. */
function summariseDispute(
  { summary, words, say }: Telling,
  { dispute = '', status = 'open', closed }: Dispute,
): string {
  const { account } = words.caseFiles;
  const ending = status === 'open' || !closed ? account.open : account.ended[status]({ day: say.full(closed.time) });
  return account.inBrief({ matter: summary.wording?.matters[dispute] ?? '', ending });
}

/**
 * @param record what the entries show about the vote or the material. It is told once: within the first dispute, or
 *   before the disputes if the file is about material and only includes them.
 */
export function tellAccount(telling: Telling, record: readonly string[]): Chapter[] {
  const { summary, words, tellHandover } = telling;
  const { headings, titles } = words.caseFiles;
  const disputes = listDisputes(summary);
  const isRecordFirst = disputes.length === 0 || (summary.kind !== 'case' && summary.kind !== 'vote');
  const numbered = (index: number, heading: string): string =>
    disputes.length === 1 ? heading : headings.ofDispute({ number: index + 1, heading });
  const ofRecord: Draft[] = [
    [words.materials.hands.title, summary.wording?.chain ?? []],
    [headings.figures, summary.wording?.figures ?? []],
  ];
  function tellDispute(dispute: Dispute, index: number): Draft[] {
    const { hearing, status, handover } = dispute;
    return [
      [numbered(index, headings.complaint), tellComplaint(telling, dispute)],
      [numbered(index, headings.answer), hearing ? tellAnswers(telling, hearing, status === 'open') : []],
      [numbered(index, headings.others), hearing ? tellWitnesses(telling, hearing) : []],
      [headings.record, index === 0 && !isRecordFirst ? record : []],
      ...(index === 0 && !isRecordFirst ? ofRecord : []),
      [numbered(index, headings.handover), [handover && tellHandover(handover)]],
      [numbered(index, headings.opinions), hearing ? tellOpinions(telling, hearing, status === 'open') : []],
      [
        numbered(index, status && status !== 'open' ? headings.ending : headings.standing),
        tellEnding(telling, dispute),
      ],
    ];
  }
  const inBrief = disputes.map((dispute, index) => {
    const matter = summariseDispute(telling, dispute);
    return disputes.length === 1 ? titles.case({ matter }) : numbered(index, matter);
  });
  const opening: Draft[] = isRecordFirst ? [[headings.record, [...record, ...inBrief]], ...ofRecord] : [];
  return [...opening, ...disputes.flatMap(tellDispute)]
    .map(([heading, drafts]) => ({
      heading,
      paragraphs: drafts.flatMap((one) => (one ? [typeof one === 'string' ? capitalise(one) : one] : [])),
    }))
    .filter(({ paragraphs }) => paragraphs.length > 0);
}
