// The outlook of an open vote: its outcome if it closed now, and what it needs to pass.
import { decideVoteOutcome, type Counts, type DecisionRule, type Outcome } from '#community';

export interface Outlook {
  /** The outcome if the vote closed now. */
  readonly outcome: Outcome;
  /** The number of people on the roll who have not voted. */
  readonly outstanding: number;
  /** The fewest extra yes ballots that would pass it; null if all the remaining voters would not be enough. */
  readonly yesNeeded: number | null;
}

/** The number of people on the roll who have not voted. */
export const countOutstandingVoters = (roll: number, cast: number): number => Math.max(0, roll - cast);

export function outlookOf(rule: DecisionRule, counts: Counts): Outlook {
  const outstanding = countOutstandingVoters(counts.roll, counts.yes + counts.no + counts.abstain);
  const passesWith = (more: number): boolean =>
    decideVoteOutcome(rule, { ...counts, yes: counts.yes + more }) === 'passed';
  const outcome = decideVoteOutcome(rule, counts);
  if (!passesWith(outstanding)) return { outcome, outstanding, yesNeeded: null };
  // An extra yes can never make a passing vote fail, so a binary search finds the minimum.
  let low = 0;
  let high = outstanding;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (passesWith(middle)) high = middle;
    else low = middle + 1;
  }
  return { outcome, outstanding, yesNeeded: low };
}
