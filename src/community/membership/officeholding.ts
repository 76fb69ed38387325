// Decides when a person loses a role because their term expires or they resign. They keep the role if it would
// otherwise have fewer holders than the charter requires.
import { accept, decider, refuse, type Act } from '#kernel';
import {
  holdsRole,
  isMember,
  membership,
  type Membership,
  type MembershipEvent,
  outsideAuditTermOf,
} from '../directory/membership.ts';
import type { Office } from '../charter/offices.ts';
import type { EndRole, LayDownRole } from './office.commands.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';

interface HoldingContext {
  /** The roles that would have too few holders if this person lost them. */
  readonly indispensable: readonly Office[];
}

type Context = HoldingContext & Act;

export const officeholdingDecider = decider<MembershipEvent, Membership>()({
  name: membership.name,
  initial: membership.initial,
  evolve: membership.evolve,
  decide: {
    EndRole({ person, role, until }: EndRole, state, { indispensable, now }: Context) {
      // Do not use `holdsRole`, which is false for a suspended member. Their term must still expire.
      if (!state.roles.includes(role) || state.terms?.[role] !== until) return refuse(rejections.RoleNotHeld({ role }));
      if (now < until) return refuse(rejections.TermNotOver({ until }));
      if (isMember(state) && indispensable.includes(role)) return refuse(rejections.RoleMinimum({ role }));
      return accept({ type: 'RoleEnded', data: { person, role, until } });
    },

    LayDownRole({ role }: LayDownRole, state, { indispensable, actor }: Context) {
      const auditsFromOutside = role === 'auditor' && outsideAuditTermOf(state) !== undefined;
      if (!holdsRole(state, role) && !auditsFromOutside) return refuse(rejections.RoleNotHeld({ role }));
      if (!auditsFromOutside && indispensable.includes(role)) return refuse(rejections.RoleMinimum({ role }));
      return accept({ type: 'RoleLaidDown', data: { person: actor, role } });
    },
  },
});
