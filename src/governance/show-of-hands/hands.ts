// The count of a show of hands, from the log alone.
import type { WholeLog } from '#runtime';
import type { OfVote, PollingEvent } from '../polling/polling.events.ts';
import type { ShowOfHands } from '../voting/certificate.ts';

export interface Hands {
  readonly shown: ShowOfHands;
  readonly choices: readonly (readonly [choice: string, times: number])[];
}

/** Undefined if the tellers did not agree between these positions. */
export function handsOf({ proposal, round }: OfVote, from: number, upTo: number, log: WholeLog): Hands | undefined {
  for (const { type, data } of log.events<PollingEvent>(['BatchAgreed'], from, upTo)) {
    if (type !== 'BatchAgreed' || !data.hands || data.proposal !== proposal || data.round !== round) continue;
    return {
      shown: { session: data.hands.session, present: data.hands.arrivals.length, tellers: data.officers },
      choices: data.counted.map(({ choice, papers }) => [choice, papers]),
    };
  }
  return undefined;
}
