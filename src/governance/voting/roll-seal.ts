// Seals a large roll in a worker thread, from the log alone. Hashing that many entries would block other requests.
import type { Inquiry, WholeLog } from '#runtime';
import { voteKey } from './vote-key.ts';
import { proposalFold, proposalStream, type ExistingProposal, type RollSummary } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { readRoll, computeRollSeal } from './roll.ts';

/** The number of members at which sealing moves to a worker thread. */
export const LARGE_ROLL = 10_000;

export interface RollSealQuery {
  readonly proposal: string;
  /** The service's roll key, from which the salts are derived. */
  readonly key: Uint8Array;
}

/**
 * Reads a frozen proposal from the log.
 * @throws Rejection NoSuchProposal if it does not exist or is not frozen
 */
export function readFrozenProposal(
  log: WholeLog,
  proposal: string,
): ExistingProposal & { readonly frozen: NonNullable<ExistingProposal['frozen']> } {
  const state = log.fold(proposalFold, proposalStream(proposal));
  if (state.status === 'absent' || !state.frozen) throw proposalRejections.NoSuchProposal();
  return { ...state, frozen: state.frozen };
}

/** Seals a large roll from the log. The result is the same as when a small roll is sealed from the view. */
export const rollSealInquiry: Inquiry<RollSealQuery, RollSummary> = {
  name: 'roll-seal',
  answer(log, { proposal, key }) {
    const { frozen, round } = readFrozenProposal(log, proposal);
    const { emergency, ...ordinary } = frozen;
    const seal = computeRollSeal(key, voteKey(proposal, round), readRoll(frozen, log));
    return emergency ? { ...seal, eligible: readRoll(ordinary, log).length } : seal;
  },
};
