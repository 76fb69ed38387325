// Reads the count of a show of hands from the log.
import type { WholeLog } from '#runtime';
import type { OfVote, PollingEvent } from '../paper-votes/paper-votes.events.ts';
import type { ShowOfHands } from '../proposal-state/certificate.ts';

export interface HandCount {
  readonly shown: ShowOfHands;
  readonly choices: readonly (readonly [choice: string, times: number])[];
}

/** The count that the tellers agreed between the two log positions, or undefined if there is none. */
export function readHandCount(
  { proposal, round }: OfVote,
  from: number,
  upTo: number,
  log: WholeLog,
): HandCount | undefined {
  for (const { type, data } of log.events<PollingEvent>(['BatchAgreed'], from, upTo)) {
    if (type !== 'BatchAgreed' || !data.hands || data.proposal !== proposal || data.round !== round) continue;
    return {
      shown: { session: data.hands.session, present: data.hands.arrivals.length, tellers: data.officers },
      choices: data.counted.map(({ choice, papers }) => [choice, papers]),
    };
  }
  return undefined;
}
