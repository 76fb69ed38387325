// Reads a vote's provisional ballots from the log for counting: how many there were, and which were upheld.
import type { WholeLog } from '#runtime';
import type { ClaimEvent } from './claim.ts';
import type { ProvisionalEvent } from './provisional.ts';
import type { ProvisionalVotes } from '../proposal-state/certificate.ts';

type ClaimSettled = Extract<ClaimEvent, { type: 'ClaimSettled' }>;

interface UpheldBallot {
  readonly voter: string;
  readonly choice: string;
  /** The log position at which the claim was upheld, or at which the voter later replaced the ballot. */
  readonly position: number;
}

export interface ProvisionalBallots {
  readonly votes: ProvisionalVotes;
  readonly upheld: readonly UpheldBallot[];
}

interface Canvassed {
  readonly proposal: string;
  readonly round: number;
  /** The log position of the freeze. The log is read from here to `upTo`, the end of the canvass. */
  readonly from: number;
  readonly upTo: number;
}

/** Reads a vote's provisional ballots. Returns undefined if there were none. */
export function readProvisionalBallots(
  { proposal, round, from, upTo }: Canvassed,
  log: WholeLog,
): ProvisionalBallots | undefined {
  const claimed = new Set<string>();
  const upheld = new Map<string, UpheldBallot>();
  let rejected = 0;
  for (const { type, data, position } of log.events<ProvisionalEvent | ClaimSettled>(
    ['ProvisionalBallotCast', 'ClaimSettled'],
    from,
    upTo,
  )) {
    if (data.proposal !== proposal || data.round !== round) continue;
    const { voter, choice } = data;
    // Note the voter for either event type. An exported case file contains `ClaimSettled`, but not the concealed ballot
    // that came before it.
    claimed.add(voter);
    if (choice === undefined) rejected += 1;
    else if (type === 'ClaimSettled' || upheld.has(voter)) upheld.set(voter, { voter, choice, position });
  }
  return claimed.size === 0
    ? undefined
    : { votes: { claimed: claimed.size, upheld: upheld.size, rejected }, upheld: [...upheld.values()] };
}
