// Seals a large roll in a worker thread, from the log alone. Hashing that many entries would block other requests.
import type { Inquiry, WholeLog } from '#runtime';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { proposal as proposalFold, proposalStream, type PresentProposal } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { rollAt, sealOf } from './roll.ts';
import type { RollSummary } from './voting.ts';

/** The number of members at which sealing moves to a worker thread. */
export const LARGE_ROLL = 10_000;

export interface RollSealAsked {
  readonly proposal: string;
  /** The service's roll key, from which the salts are derived. */
  readonly key: Uint8Array;
}

/**
 * Reads a frozen proposal from the log.
 * @throws Rejection NoSuchProposal if it does not exist or is not frozen
 */
export function frozenIn(
  log: WholeLog,
  proposal: string,
): PresentProposal & { readonly frozen: NonNullable<PresentProposal['frozen']> } {
  const state = log.fold(proposalFold, proposalStream(proposal));
  if (state.status === 'absent' || !state.frozen) throw proposalRejections.NoSuchProposal();
  return { ...state, frozen: state.frozen };
}

/** Gives the same seal as the one computed from the view for a small roll. */
export const rollSeal: Inquiry<RollSealAsked, RollSummary> = {
  name: 'roll-seal',
  answer(log, { proposal, key }) {
    const { frozen, round } = frozenIn(log, proposal);
    const { emergency, ...ordinary } = frozen;
    const seal = sealOf(key, voteKey(proposal, round), rollAt(frozen, log));
    return emergency ? { ...seal, eligible: rollAt(ordinary, log).length } : seal;
  },
};
