// Says in one sentence what could still change the outcome of an open vote.
import { decideVoteOutcome } from '#community';
import type { VoteOutlook } from '#governance';
import type { Visit } from '../visit.ts';

/**
 * The fewest further no votes that would defeat a passing proposal. Undefined if all outstanding votes are not enough.
 */
export function noVotesToDefeat({ rule, roll, yes, no, abstain, outstanding }: VoteOutlook): number | undefined {
  const passesWith = (more: number): boolean =>
    decideVoteOutcome(rule, { yes, no: no + more, abstain, roll }) === 'passed';
  if (passesWith(outstanding)) return undefined;
  // Binary search is safe: extra no votes can complete a quorum, but never turn a defeat into a pass.
  let [low, high] = [0, outstanding];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (passesWith(middle)) low = middle;
    else high = middle;
  }
  return high;
}

export function describeTurningPoint(
  { words: { turning }, say }: Pick<Visit, 'words' | 'say'>,
  outlook: VoteOutlook,
): string {
  const { outcome, yesNeeded } = outlook;
  if (outcome === 'passed') {
    const no = noVotesToDefeat(outlook);
    return no === undefined ? turning.settled : turning.passes({ count: no, formatted: say.number(no) });
  }
  if (yesNeeded === null) return turning.lost;
  return turning[outcome === 'NoQuorum' ? 'tooFew' : 'fails']({ count: yesNeeded, formatted: say.number(yesNeeded) });
}
