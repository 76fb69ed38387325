// The seal of a large roll, made from the log alone in a thread of its own: hashing so many entries would hold up everybody else.
import type { Inquiry, WholeLog } from '#runtime';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { proposal as proposalFold, proposalStream, type PresentProposal } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { rollAt, sealOf } from './roll.ts';
import type { RollSummary } from './voting.ts';

/** Members from which on a roll is sealed so. */
export const LARGE_ROLL = 10_000;

export interface RollSealAsked {
  readonly proposal: string;
  /** The service's roll key: salts are derived from it. */
  readonly key: Uint8Array;
}

/** A proposal with its freeze. @throws Rejection NoSuchProposal where there is none */
export function frozenIn(
  log: WholeLog,
  proposal: string,
): PresentProposal & { readonly frozen: NonNullable<PresentProposal['frozen']> } {
  const state = log.fold(proposalFold, proposalStream(proposal));
  if (state.status === 'absent' || !state.frozen) throw proposalRejections.NoSuchProposal();
  return { ...state, frozen: state.frozen };
}

/** The same as from the view. */
export const rollSeal: Inquiry<RollSealAsked, RollSummary> = {
  name: 'roll-seal',
  answer(log, { proposal, key }) {
    const { frozen, round } = frozenIn(log, proposal);
    const { emergency, ...ordinary } = frozen;
    const seal = sealOf(key, voteKey(proposal, round), rollAt(frozen, log));
    return emergency ? { ...seal, eligible: rollAt(ordinary, log).length } : seal;
  },
};
