// Puts the annex into words: what each vote was on and how it was counted, and who came late or left early.
import { ballotsNeededForQuorum, isForCouncil, votesNeededAgainstAllOthers } from '#community';
import type { Certificate } from '../../proposal-state/certificate.ts';
import { inMood } from '../../proposal-state/generated-titles.ts';
import { winnersOf } from '../../proposal-state/seats.ts';
import type { Election } from '../../voting/election.ts';
import type { Minutes } from '../minutes/document.ts';
import { listResults, type MinutedVote } from '../minutes/votes.ts';
import { datedFact, fact, type Line, type Passage, type Voice } from './line.ts';
import { describeVoteResult, minutedLabelLookup, withNames } from './results.ts';

/** A vote's terms in the sentences that the pages use. */
export interface VoteTerms {
  /** What it would do. */
  readonly effects: readonly string[];
  /** Such as "more than 50% of the yes and no votes". */
  readonly majority: string;
}

/** By the log position of each vote's certificate. */
export type TermsOfVotes = Readonly<Record<string, VoteTerms>>;

type LabelOf = (code: string) => string;

/** A ranked election has no single count, so an option is compared with each of the others. */
function describeSupport({ words: { annex } }: Voice, election: Election, index: number, labelOf: LabelOf): string {
  if (election.method === 'approval') return annex.votes({ count: election.approvals[index] ?? 0 });
  const prefer = (one: number, other: number): number => election.pairwise[one]?.[other] ?? 0;
  const duels = election.options.map((code, other) =>
    annex.against({ won: prefer(index, other), lost: prefer(other, index), other: labelOf(code) }),
  );
  return duels.toSpliced(index, 1).join('; ');
}

function describeElection(voice: Voice, election: Election, labelOf: LabelOf): Line[] {
  const { annex } = voice.words;
  const { method, options, tied = [] } = election;
  const winners = winnersOf(election);
  const standing = method === 'ranked' ? options.slice(0, -1) : options;
  const lines = standing.map((code, index) => {
    const counts = describeSupport(voice, election, index, labelOf);
    return fact(annex.option({ option: labelOf(code), counts, isElected: winners.includes(code) }));
  });
  if (tied.length === 0) return lines;
  const isDrawn = tied.some((code) => winners.includes(code));
  return [...lines, fact(annex.tied({ options: tied.map(labelOf).join(', '), isDrawn }))];
}

/** @param majority the charter's words for the vote's rule */
export function describeMajorityNeeded(
  { annex, council }: Pick<Voice['words'], 'annex' | 'council'>,
  certificate: Certificate,
  majority?: string,
): string {
  const { rule, roll } = certificate;
  const usual = isForCouncil(certificate)
    ? council.majority({ needed: ballotsNeededForQuorum(rule, roll), roll })
    : majority && annex.needed({ majority, isElection: 'election' in certificate });
  const ofAll = rule.ofAllMembers && annex.ofAllMembers({ needed: votesNeededAgainstAllOthers(rule, roll), roll });
  return [usual, ofAll].filter(Boolean).join(' ');
}

function describeProcedure(
  { words: { annex, council } }: Voice,
  vote: MinutedVote,
  certificate: Certificate,
  terms?: VoteTerms,
): Line {
  const { hands, delegation } = certificate;
  const sentences = [
    annex.held[hands ? 'hands' : certificate.atTable ? 'table' : (vote.privacy ?? 'open')],
    describeMajorityNeeded({ annex, council }, certificate, terms?.majority),
    !isForCouncil(certificate) && annex.delegated({ count: delegation?.carried ?? 0 }),
  ];
  return fact(sentences.filter(Boolean).join(' '));
}

function describeResults(voice: Voice, vote: MinutedVote, termsOfVotes: TermsOfVotes, { text }: Minutes): Passage[] {
  const { title, measure } = withNames(voice, vote.wording);
  const { title: effect } = withNames(voice, inMood(vote.wording, 'done'));
  const labelOf = minutedLabelLookup(voice, measure);
  // A record that was disowned or taken back decided nothing.
  if (vote.table && vote.table.state !== 'counted') return [];
  // Its item has the count already, and a resolution's whole text.
  const isUnderItem = vote.table !== undefined && text.edition >= 4;
  if (isUnderItem && measure.kind === 'resolution') return [];
  return listResults(vote).map(({ position, time, certificate }) => {
    const terms = termsOfVotes[position];
    // The title of a proposal about a person is already its effect.
    const effects = terms?.effects.filter((one) => one !== `${effect}.`) ?? [];
    const quotes = effects.map((one): Line => ({ kind: 'quote', text: one }));
    if (isUnderItem && certificate.atTable && !certificate.override) return { title, lines: quotes };
    const lines = [
      ...quotes,
      describeProcedure(voice, vote, certificate, terms),
      ...('election' in certificate ? describeElection(voice, certificate.election, labelOf) : []),
      datedFact(voice, { position, time }, `${describeVoteResult(voice.language, certificate, labelOf)}.`),
    ];
    return { title, lines };
  });
}

/** Those who came, or left, within one minute share a line. */
function describeTurns(voice: Voice, { turns }: Minutes): Line[] {
  const lines = Map.groupBy(turns, ({ time, hasLeft }) => `${voice.when(time)} ${hasLeft}`);
  return [...lines.values()].flatMap((all) =>
    all.slice(0, 1).map((first) => {
      const names = voice.names(all.map(({ person }) => person));
      return datedFact(voice, first, voice.words.annex[first.hasLeft ? 'left' : 'came']({ names }));
    }),
  );
}

/** @param terms missing from a case file of an earlier version */
export const describeAnnex = (voice: Voice, minutes: Minutes, terms: TermsOfVotes = {}): Passage[] => [
  ...minutes.votes
    .toSorted((a, b) => (listResults(a)[0]?.position ?? 0) - (listResults(b)[0]?.position ?? 0))
    .flatMap((vote) => describeResults(voice, vote, terms, minutes)),
  { title: voice.words.annex.turns, lines: voice.isMember ? describeTurns(voice, minutes) : [] },
];
