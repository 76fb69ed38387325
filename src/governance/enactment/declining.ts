// Decides whether a winner can decline a term that has not begun.
import { communityRejections, membership, type Membership, type MembershipEvent } from '#community';
import { accept, decider, refuse, type Act } from '#kernel';
import { findVotesWon, type WonTerm } from '../protocol-status/won-terms.queries.ts';
import type { DeclineRole } from './enactment.commands.ts';

export const decliningDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    DeclineRole({ role }: DeclineRole, state, { wonTerms, actor: person }: { wonTerms: readonly WonTerm[] } & Act) {
      // The view may not know yet that a term has just begun, or has just been given up.
      const settled = [...(state.carriedOut ?? []), ...(state.forgone ?? [])];
      const wonIn = findVotesWon(wonTerms, { person, role }).filter((id) => !settled.includes(id));
      if (wonIn.length === 0) return refuse(communityRejections.NoTermWon({ role }));
      return accept({ type: 'RoleDeclined', data: { person, role, wonIn } });
    },
  },
});
