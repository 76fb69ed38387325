// Tells what a case file says, and how much of it is proven. The file, the verify page and the command line all use
// this report.
import { isForCouncil } from '#community';
import { describeWitnesses } from '#web/pages/governance/council-table/witnesses.ts';
import type { Language } from '#messages';
import { describeGoods } from '#web/kit/amount.tsx';
import type { Words } from '#web/visit.ts';
import {
  listHandoversFound,
  type HandoverFound,
  type ListedEvidence,
  type LotFound,
  type RefusalFound,
  type RulingFound,
  type Summary,
  type VoteFound,
} from '#history/case-files';
import { formatNonBreakingLotNumber } from '#web/pages/custody/lots/naming.ts';
import { isPositive, subtract, type Quantity } from '#kernel';
import { Formats } from '#web/formats.ts';
import { wordsIn } from '#web/site/words.ts';
import { tellAccount, type Chapter, type Telling } from './account.ts';
import { tellElection } from './election.ts';
import { tellMeeting } from './meeting.ts';
import { capitalise, CaseFileNames } from './names.ts';
import { isLate, valueAt } from '#custody';
import { describePrice } from '#web/pages/custody/trade/wording.ts';
import { distinctRules } from '#web/pages/custody/breaches/wording.ts';
import { describeFinding } from '#web/pages/custody/custody-chain/wording.ts';
import { toldOutcomeOf, type TableVote } from '#governance';

export interface Report {
  readonly title: string;
  readonly asOf: string;
  readonly account: readonly Chapter[];
  /** The account's paragraphs as plain text. */
  readonly outcome: readonly string[];
  readonly checked: readonly string[];
  /** Claims that the log entries do not prove. The reader has to take the service's word for them. */
  readonly word: readonly string[];
  readonly notShown: readonly string[];
}

/** Lines that do not apply are `false` or undefined, and are dropped. */
type Lines = { readonly [K in 'outcome' | 'checked' | 'word' | 'notShown']?: readonly (string | false | undefined)[] };

const ALL_DIGITS = 15;

class CaseFileReportBuilder {
  private readonly all: Words;
  private readonly words: Words['caseFiles'];
  private readonly say: Formats;
  private readonly summary: Summary;
  private readonly names: CaseFileNames;

  constructor(summary: Summary, language: Language) {
    this.summary = summary;
    this.all = wordsIn(language);
    this.words = this.all.caseFiles;
    this.say = new Formats(language, summary.timeZone, 0);
    this.names = new CaseFileNames(summary.findings, summary, summary.wording?.labels, this.words.people);
  }

  build(): Report {
    const { all, words, say, summary, names } = this;
    const { title, at, position, shown, hidden, findings, disclosed, wording } = summary;
    const { votes = [], lot, handover, refusal, rulings = [], meeting } = findings;
    const parts: Lines[] = [
      { checked: [words.checked.signed, words.checked.entries({ count: shown, formatted: say.number(shown) })] },
      { word: [disclosed && words.word[meeting ? 'objections' : 'disclosed']] },
      { word: [words.word.complete, words.word.actors, words.word.inEffect] },
      { word: [summary.stated.view === 'member' && summary.stated.cut !== undefined && words.word.cut] },
      { word: [meeting ? words.word.members : wording ? words.word.wording : words.word.names] },
      { word: [Object.keys(wording?.votes ?? wording?.majorities ?? {}).length > 0 && words.word.terms] },
      { word: [wording?.chain && words.word.chain] },
      { outcome: [findings.votes?.length === 0 && words.outcome.noVote] },
      lot ? this.describeLot(lot) : {},
      { outcome: [handover && this.tellHandover(handover)] },
      ...listHandoversFound(findings).map((one) => this.describeHandoverCheck(one)),
      refusal ? this.describeRefusal(refusal) : {},
      ...votes.map((one) => this.describeVote(one)),
      ...rulings.map((one) => this.describeRuling(one)),
      meeting ? this.describeMeeting() : this.describeLimits(),
      { notShown: [words.notShown.later] },
      { notShown: [hidden > 0 && words.notShown.hidden({ count: hidden, formatted: say.number(hidden) })] },
    ];
    const collectLines = (list: keyof Lines): string[] =>
      parts.flatMap((part) => part[list] ?? []).filter((line) => typeof line === 'string');
    const telling: Telling = {
      summary,
      words: all,
      say,
      names,
      formatAmount: (quantity) => this.formatAmount(quantity),
      tellHandover: (found) => this.tellHandover(found),
    };
    const account = meeting
      ? tellMeeting(telling, meeting)
      : tellAccount(telling, collectLines('outcome').map(capitalise));
    return {
      title,
      asOf: words.asOf({ moment: `${say.full(at)}, ${say.time(at)}`, position: say.number(position) }),
      account,
      outcome: account
        // Minutes make no sense without their headings.
        .flatMap(({ heading, paragraphs }) => (meeting ? [heading, ...paragraphs] : paragraphs))
        .map((one) => (typeof one === 'string' ? one : all.people.said({ text: one.quote }))),
      checked: [...new Set(collectLines('checked'))],
      word: [...new Set(collectLines('word'))],
      notShown: collectLines('notShown'),
    };
  }

  private describeLimits(): Lines {
    const { notShown } = this.words;
    const { disclosed } = this.summary;
    const evidence = disclosed?.evidence
      ? this.describeEvidence(disclosed.evidence)
      : { notShown: [notShown[disclosed ? 'otherPersonal' : 'personal']] };
    return { ...evidence, notShown: [notShown.truth, notShown.oneHistory, ...(evidence.notShown ?? [])] };
  }

  private describeMeeting(): Lines {
    const { checked, notShown } = this.words;
    const personal = notShown[this.summary.disclosed ? 'withheld' : 'objections'];
    return { checked: [checked.minutes], notShown: [notShown.minutes, notShown.oneHistory, personal] };
  }

  private describeVote({
    position,
    time,
    certificate,
    elected,
    isAnnulled,
    voidedBy,
    table,
    checked,
    agrees,
  }: VoteFound): Lines {
    const { words, say } = this;
    const formatCount = (count: number): string => say.number(count);
    const counts =
      'unopened' in certificate
        ? words.outcome.unopened({ ballots: formatCount(certificate.unopened) })
        : 'election' in certificate
          ? words.outcome.options({
              ballots: formatCount(certificate.ballots),
              abstain: formatCount(certificate.abstain),
            })
          : words.outcome.yesAndNo({
              yes: formatCount(certificate.yes),
              no: formatCount(certificate.no),
              abstain: formatCount(certificate.abstain),
            });
    const election = 'election' in certificate ? certificate.election : undefined;
    // Files from earlier versions have only the winner's title, and the others' codes.
    const names = this.summary.wording?.options?.[position] ?? {
      ...(elected && { [election?.elected ?? '']: this.all.people.said({ text: elected }) }),
    };
    const { result = [], votes = [] } = election ? tellElection({ words: this.all, say }, election, names) : {};
    const sentences = [
      words.outcome[certificate.override ? 'override' : 'vote']({
        day: say.full(time),
        counts,
        roll: formatCount(certificate.roll),
      }),
      ...(isForCouncil(certificate)
        ? [certificate.atTable ? this.all.councilTable.voted : this.all.council.voted]
        : []),
      ...[this.summary.wording?.majorities?.[position] ?? []].flat(),
      ...(voidedBy ? [this.all.councilTable.voided[voidedBy]] : []),
      ...(election?.elected === undefined && !voidedBy ? [this.all.decisions.outcome[toldOutcomeOf(certificate)]] : []),
      ...result.map(capitalise),
      ...(isAnnulled ? [words.outcome.annulled] : []),
    ];
    const hasBallots = checked !== 'certificate';
    return {
      outcome: [
        sentences.join(' '),
        ...(table ? this.tellRecord(table) : []),
        ...votes,
        !agrees && words.outcome.differs,
      ],
      checked: [
        agrees && hasBallots && words.checked[checked]({ day: say.full(time) }),
        agrees && table && words.checked.table,
      ],
      word: [
        checked !== 'ballots' && words.word[checked]({ day: say.full(time) }),
        hasBallots && Boolean(certificate.delegation?.carried) && words.word.loads,
        hasBallots && Boolean(certificate.spoiled) && words.word.spoiled,
        isForCouncil(certificate) && words.word.councillors,
        certificate.atTable && words.word.table,
      ],
    };
  }

  private tellRecord(table: TableVote): string[] {
    const name = (person: string): string => this.names.person(person);
    const marks = table.votes.map(
      ({ person, vote }) => `${capitalise(name(person))}: ${this.all.council.votes[vote]}.`,
    );
    return [marks.join(' '), describeWitnesses({ words: this.all, say: this.say, name }, table).join(' ')];
  }

  private describeLot({ lot, held }: LotFound): Lines {
    const { outcome, checked } = this.words;
    const loan = this.summary.wording?.loans[lot];
    if (!held) return { outcome: [outcome.partOfLot, loan] };
    const { quantity, material, owner, custodian, mergedInto } = held;
    if (mergedInto !== undefined && this.summary.wording)
      return {
        outcome: [outcome.mergedLot({ number: formatNonBreakingLotNumber(mergedInto) })],
        checked: [checked.lot],
      };
    const sentence =
      quantity.amount === '0'
        ? outcome.emptyLot({ owner: this.names.person(owner), holder: this.names.person(custodian) })
        : outcome.lot({
            goods: this.describeMaterial(quantity, material),
            owner: this.names.person(owner),
            holder: this.names.person(custodian),
          });
    return { outcome: [sentence, loan], checked: [checked.lot] };
  }

  private tellHandover(found: HandoverFound): string {
    const { transfer, material, from, to, offered, state, arrived, firstRecorded, refused, answer } = found;
    const { outcome } = this.words;
    const terms = this.summary.wording?.terms?.[transfer];
    // Files from earlier versions do not say it on their page.
    const missing =
      this.summary.wording && terms === undefined && arrived && !firstRecorded && subtract(offered, arrived);
    const { price = null } = found;
    const isSold = price !== null && (state === 'accepted' || state === 'entered');
    const value = isSold ? valueAt(price, subtract(arrived ?? offered, refused ?? { ...offered, amount: '0' })) : null;
    const sentences = [
      this.summary.wording?.sales?.[transfer] ??
        outcome.offered({
          giver: this.names.person(from),
          receiver: this.names.person(to),
          goods: this.describeMaterial(offered, material),
        }),
      this.summary.wording?.loans[transfer],
      outcome.states[state],
      ...this.tellDaysAndRules(found),
      arrived &&
        (firstRecorded
          ? outcome.corrected({ first: this.formatAmount(firstRecorded), last: this.formatAmount(arrived) })
          : outcome.arrived({ amount: this.formatAmount(arrived) })),
      missing && isPositive(missing) && outcome.short({ amount: this.formatAmount(missing) }),
      refused && outcome.refusedPart({ amount: this.formatAmount(refused) }),
      answer && outcome.answers[answer],
      terms ?? describePrice({ say: this.say, words: this.all }, { price, value: value ?? null }),
    ];
    return sentences.filter(Boolean).join(' ');
  }

  private tellDaysAndRules({
    transfer,
    happenedAt,
    enteredAt,
    broke,
    predates,
  }: HandoverFound): (string | undefined)[] {
    if (!happenedAt || !enteredAt) return [];
    const { say, all, summary } = this;
    const { happened, happenedEarlier } = this.words.outcome;
    const day = say.moment(happenedAt);
    const latestFirst = (broke ?? predates ?? []).toSorted((a, b) => (b.since ?? '').localeCompare(a.since ?? ''));
    const because = distinctRules(latestFirst).map(({ since = null, ...rule }) =>
      rule.kind === 'expulsion' ? { kind: rule.kind, title: '', since } : { title: rule.title, since },
    );
    return [
      isLate(happenedAt, enteredAt) ? happenedEarlier({ day, entered: say.moment(enteredAt) }) : happened({ day }),
      because.length > 0
        ? describeFinding({ say, words: all }, { finding: broke ? 'breach' : 'before-the-rule', because })
        : undefined,
      summary.wording?.rules?.[transfer],
    ];
  }

  private describeHandoverCheck({ isOfferChecked }: HandoverFound): Lines {
    const { checked, word } = this.words;
    return { checked: [checked.handover, isOfferChecked && checked.offered], word: [!isOfferChecked && word.offered] };
  }

  private describeRefusal({ party, material, quantity, grounds, isChecked, report }: RefusalFound): Lines {
    const { outcome, checked, word } = this.words;
    return {
      outcome: [
        outcome.refusal({ party: this.names.person(party), goods: this.describeMaterial(quantity, material) }),
        ...(this.summary.wording?.grounds ?? grounds),
        report && this.all.custody.breaches.inCaseFile[report],
      ],
      checked: [isChecked && checked.refusal],
      word: [!isChecked && word.refusal],
    };
  }

  private describeRuling({ votes, isChecked, agrees, isDrawWrong }: RulingFound): Lines {
    const { checked, word } = this.words;
    return {
      checked: [isChecked && agrees && checked.ruling, isChecked && !isDrawWrong && checked.draw],
      word: [votes && (isChecked ? word.judges : word.ruling)],
    };
  }

  private describeEvidence(evidence: readonly ListedEvidence[]): Lines {
    const { checked, word, notShown } = this.words;
    const photos = evidence.filter(({ cleaned }) => cleaned !== undefined).length;
    const originals = evidence.filter(({ leftOut }) => !leftOut).length - photos;
    return {
      checked: [photos > 0 && checked.photos({ count: photos }), originals > 0 && checked.files({ count: originals })],
      word: [photos > 0 && word.photos],
      notShown: [
        notShown.withheld,
        ...evidence.map(({ leftOut }, index) => leftOut && this.words.evidence.leftOut[leftOut]({ number: index + 1 })),
      ],
    };
  }

  private formatAmount({ amount, unit }: Quantity): string {
    return this.all.units[unit]({ amount: this.say.decimal(amount, ALL_DIGITS), isPlural: amount !== '1' });
  }

  private describeMaterial(quantity: Quantity, material: string): string {
    const name = this.summary.names[material] ?? material;
    return describeGoods({ words: this.all, say: this.say }, quantity, name, this.formatAmount(quantity));
  }
}

export const buildCaseFileReport = (summary: Summary, language: Language): Report =>
  new CaseFileReportBuilder(summary, language).build();
