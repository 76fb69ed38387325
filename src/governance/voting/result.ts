// Turns a tally into the result of a vote.
import { decideVoteOutcome, type DecisionRule, type Outcome } from '#community';
import { decideElection, type Election, type ElectionCount } from './election.ts';
import type { ChooseOne } from '../proposal-state/measure.ts';
import type { EqualLinks } from './schulze.ts';
import type {
  Counted,
  PlainCounts,
  UnopenedCount,
  DelegatedVotes,
  PaperVotes,
  ProvisionalVotes,
  ShowOfHands,
} from '../proposal-state/certificate.ts';

/** A vote's totals. Their shape depends on the kind of vote. */
export type Count = PlainCounts | ElectionCount | UnopenedCount;

/** A vote's totals at the close of the polls, with the details that its certificate needs. */
export type Tally = Count & {
  /** The log positions of ballots timestamped at or after the closing time. */
  readonly stampedLater: readonly number[];
  /** Delegated votes, which are included in the counts. Unset if delegation does not apply. */
  readonly delegation?: DelegatedVotes;
  /** The number of spoiled ballots. Set only for a sealed vote. */
  readonly spoiled?: number;
  /** Paper votes, which are included in the counts. Unset if there was no polling station. */
  readonly paper?: PaperVotes;
  /** The number of ballots that stewards entered, if any. They are included in the counts. */
  readonly entered?: number;
  readonly hands?: ShowOfHands;
  /** Provisional ballots, if any. Upheld ones are included in the counts. */
  readonly provisional?: ProvisionalVotes;
};

/** The rule and roll that turn a tally into an outcome. */
export interface OutcomeTerms {
  /** Unset for a yes/no vote. */
  readonly election?: ChooseOne | undefined;
  readonly rule: DecisionRule;
  /** The number of people on the roll. */
  readonly roll: number;
  readonly rollRoot: string;
  readonly equalLinks?: EqualLinks | undefined;
}

/**
 * The outcome of a tally, with the detailed result if it is an election.
 * @throws Error if the tally is for a different kind of vote
 */
export function voteResultOf(
  { election, ...judging }: OutcomeTerms,
  tally: Count,
): { readonly outcome: Outcome; readonly election?: Election } {
  if ('unopened' in tally) return { outcome: 'Unopened' };
  if (election && 'method' in tally) return decideElection(election, tally, judging);
  if ('method' in tally || election) throw new Error('the tally is of another kind than the vote');
  const { yes, no, abstain } = tally;
  return { outcome: decideVoteOutcome(judging.rule, { yes, no, abstain, roll: judging.roll }) };
}

/** The counts and outcome in the form that a certificate records. */
export function toCertificateCounts(vote: OutcomeTerms, count: Count): Counted & { readonly outcome: Outcome } {
  const { outcome, election } = voteResultOf(vote, count);
  if ('unopened' in count) return { unopened: count.unopened, outcome };
  if ('method' in count)
    return { ballots: count.ballots, abstain: count.abstain, election: election as Election, outcome };
  return { yes: count.yes, no: count.no, abstain: count.abstain, outcome };
}
