// Leaving, and being let in or not: a refused application and its appeal, applying anew, and the end of a membership by the member's own act.
import { accept, after, decider, instantOf, refuse, type Act } from '#kernel';
import { belongs, holdsRole, membership, type Membership, type MembershipEvent, type Office } from './membership.ts';
import { communityRejections as rejections } from '../rejections.ts';
import type { ApplyAnew, LeaveCommunity, RefuseApplication } from './standing.commands.ts';

export interface LeavingContext {
  /** Who acts. */
  readonly officer: Membership;
  /** Roles of the person that too few others hold. */
  readonly indispensable: readonly Office[];
}

type Context = LeavingContext & Act;

/** How long who was refused, and who was expelled, waits before applying anew. */
const AFTER_REFUSAL = { days: 30 };
const AFTER_EXPULSION = { days: 365 };

function earliestApplication({ status, refusal, endedAt = 0, outlasting = instantOf(0) }: Membership): string {
  if (status === 'refused') return after(instantOf(refusal?.time ?? 0), AFTER_REFUSAL);
  // One steward admits: that undoes nothing that two have decided.
  return status === 'expelled' ? after(instantOf(endedAt), AFTER_EXPULSION) : outlasting;
}

export const leaving = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    /** On appeal by another steward than before; who refused it may still admit. */
    RefuseApplication({ person, reasons }: RefuseApplication, state, { officer, actor }: Context) {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      if (state.status !== 'applied') return refuse(rejections.NotAnApplicant());
      if (state.refusal?.by.includes(actor)) return refuse(rejections.RefusedBefore());
      return accept({ type: 'ApplicationRefused', data: { person, by: actor, reasons } });
    },

    ApplyAnew(_: ApplyAnew, state, { actor, now, onBehalfOf }: Context) {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (state.status === 'applied' || belongs(state)) return refuse(rejections.AlreadyMember());
      if (state.status === 'none') return refuse(rejections.InvitationNotAccepted());
      const earliest = earliestApplication(state);
      if (now < earliest) return refuse(rejections.AppliedTooEarly({ earliest }));
      return accept({ type: 'MembershipApplied', data: { person: actor } });
    },

    /** Founders leave like everybody: what they have founded is not theirs. */
    LeaveCommunity(_: LeaveCommunity, state, { actor, indispensable, onBehalfOf }: Context) {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (!belongs(state)) return refuse(rejections.NotAMember());
      if (state.status === 'member' && indispensable.length > 0)
        return refuse(rejections.RoleMinimum({ roles: indispensable }));
      return accept({ type: 'MemberLeft', data: { person: actor, roles: state.roles } });
    },
  },
});
