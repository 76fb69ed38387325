// What could still turn an open vote, in one sentence.
import { outcomeOf } from '#community';
import type { VoteOutlook } from '#governance';
import type { Visit } from '../visit.ts';

/** Least number of further ballots, all of them no, with which what passes fails; undefined: not even all that are outstanding would do. */
export function noNeeded({ rule, roll, yes, no, abstain, outstanding }: VoteOutlook): number | undefined {
  const passesWith = (more: number): boolean => outcomeOf(rule, { yes, no: no + more, abstain, roll }) === 'passed';
  if (passesWith(outstanding)) return undefined;
  // More of no can also bring a quorum, but never make pass what fails.
  let [low, high] = [0, outstanding];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (passesWith(middle)) low = middle;
    else high = middle;
  }
  return high;
}

export function turningPoint({ words: { turning }, say }: Pick<Visit, 'words' | 'say'>, outlook: VoteOutlook): string {
  const { outcome, yesNeeded } = outlook;
  if (outcome === 'passed') {
    const no = noNeeded(outlook);
    return no === undefined ? turning.settled : turning.passes(no, say.number(no));
  }
  if (yesNeeded === null) return turning.lost;
  return turning[outcome === 'NoQuorum' ? 'tooFew' : 'fails'](yesNeeded, say.number(yesNeeded));
}
