// From a tally to the result of a vote.
import { outcomeOf, type DecisionRule, type Outcome } from '#community';
import { elect, type Election, type ElectionCount } from './election.ts';
import type { ChooseOne } from '../proposals/measure.ts';
import type { EqualLinks } from './schulze.ts';
import type {
  Counted,
  PlainCounts,
  UnopenedCount,
  DelegatedVotes,
  PaperVotes,
  ProvisionalVotes,
  ShowOfHands,
} from './certificate.ts';

/** What ballots add up to, by the method of the vote. */
export type Count = PlainCounts | ElectionCount | UnopenedCount;

/** Ballots as of the close of the polls. */
export type Tally = Count & {
  /** Positions of ballots that the log stamped at or after the closing time. */
  readonly stampedLater: readonly number[];
  /** Votes that delegates carry are in the counts; absent where none can be. */
  readonly delegation?: DelegatedVotes;
  /** Sealed ballots that say nothing; absent where none were sealed. */
  readonly spoiled?: number;
  /** Votes on paper are in the counts; absent where there was no polling station. */
  readonly paper?: PaperVotes;
  readonly hands?: ShowOfHands;
  /** Provisional ballots: those that were upheld are in the counts; absent where there were none. */
  readonly provisional?: ProvisionalVotes;
};

/** What a vote is judged by. */
export interface Judged {
  /** Absent where the vote is of yes and no. */
  readonly election?: ChooseOne | undefined;
  readonly rule: DecisionRule;
  /** Persons on the roll, and its root. */
  readonly roll: number;
  readonly rollRoot: string;
  readonly equalLinks?: EqualLinks | undefined;
}

/** What ballots come to: the outcome, with an election's result where there are options. @throws Error a tally of another kind than the vote */
export function resultOf(
  { election, ...judging }: Judged,
  tally: Count,
): { readonly outcome: Outcome; readonly election?: Election } {
  if ('unopened' in tally) return { outcome: 'Unopened' };
  if (election && 'method' in tally) return elect(election, tally, judging);
  if ('method' in tally || election) throw new Error('the tally is of another kind than the vote');
  const { yes, no, abstain } = tally;
  return { outcome: outcomeOf(judging.rule, { yes, no, abstain, roll: judging.roll }) };
}

/** A tally and what it comes to, as a certificate states them. */
export function certifiedCounts(vote: Judged, count: Count): Counted & { readonly outcome: Outcome } {
  const { outcome, election } = resultOf(vote, count);
  if ('unopened' in count) return { unopened: count.unopened, outcome };
  if ('method' in count)
    return { ballots: count.ballots, abstain: count.abstain, election: election as Election, outcome };
  return { yes: count.yes, no: count.no, abstain: count.abstain, outcome };
}
