// Decides the end of a role, by expiry or resignation. A holder who is needed for the charter's minimum stays in
// office.
import { accept, decider, refuse, type Act } from '#kernel';
import { holdsRole, isMember, membership, type Membership, type MembershipEvent, type Office } from './membership.ts';
import type { EndRole, LayDownRole } from './office.commands.ts';
import { communityRejections as rejections } from '../rejections.ts';

export interface HoldingContext {
  /** The person's roles that would be left with too few holders. */
  readonly indispensable: readonly Office[];
}

type Context = HoldingContext & Act;

export const officeholdingDecider = decider<MembershipEvent, Membership>()({
  name: membership.name,
  initial: membership.initial,
  evolve: membership.evolve,
  decide: {
    EndRole({ person, role, until }: EndRole, state, { indispensable, now }: Context) {
      // Check `roles` directly, because a suspended member's term still runs out.
      if (!state.roles.includes(role) || state.terms?.[role] !== until) return refuse(rejections.RoleNotHeld({ role }));
      if (now < until) return refuse(rejections.TermNotOver({ until }));
      if (isMember(state) && indispensable.includes(role)) return refuse(rejections.RoleMinimum({ role }));
      return accept({ type: 'RoleEnded', data: { person, role, until } });
    },

    LayDownRole({ role }: LayDownRole, state, { indispensable, actor }: Context) {
      if (!holdsRole(state, role)) return refuse(rejections.RoleNotHeld({ role }));
      if (indispensable.includes(role)) return refuse(rejections.RoleMinimum({ role }));
      return accept({ type: 'RoleLaidDown', data: { person: actor, role } });
    },
  },
});
