// Says in one sentence what could still change the outcome of an open vote.
import { decideVoteOutcome } from '#community';
import type { Visit } from '#web/visit.ts';
import type { VoteOutlook } from '#governance/protocol-status/protocol-status.queries.ts';

/**
 * The smallest number of further no votes that would defeat a proposal that is currently passing. Undefined if it would
 * still pass even if all remaining voters said no.
 */
function countNoVotesToDefeat({ rule, roll, yes, no, abstain, outstanding }: VoteOutlook): number | undefined {
  const passesWithMoreNoVotes = (more: number): boolean =>
    decideVoteOutcome(rule, { yes, no: no + more, abstain, roll }) === 'passed';
  if (passesWithMoreNoVotes(outstanding)) return undefined;
  // Binary search works because the proposal is passing now. Once extra no votes defeat it, more of them cannot make it
  // pass again.
  let low = 0;
  let high = outstanding;
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (passesWithMoreNoVotes(middle)) low = middle;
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
    const no = countNoVotesToDefeat(outlook);
    return no === undefined ? turning.settled : turning.passes({ count: no, formatted: say.number(no) });
  }
  if (yesNeeded === null) return turning.lost;
  return turning[outcome === 'NoQuorum' ? 'tooFew' : 'fails']({ count: yesNeeded, formatted: say.number(yesNeeded) });
}
