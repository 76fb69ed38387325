// Decides three commands: a steward refuses an application, a person applies again, and a member resigns.
import { accept, after, decider, instantOf, refuse, type Act } from '#kernel';
import {
  isMemberOrSuspended,
  holdsRole,
  membership,
  type Membership,
  type MembershipEvent,
} from '../directory/membership.ts';
import type { Office } from '../charter/offices.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { ApplyAnew, LeaveCommunity, RefuseApplication } from './standing.commands.ts';

interface LeavingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** The roles that would have too few holders if this person left. */
  readonly indispensable: readonly Office[];
}

type Context = LeavingContext & Act;

/** How long a person must wait to apply again after a refusal. */
const AFTER_REFUSAL = { days: 30 };
const AFTER_EXPULSION = { days: 365 };

function earliestReapplication({ status, refusal, endedAt = 0, outlasting = instantOf(0) }: Membership): string {
  if (status === 'refused') return after(instantOf(refusal?.time ?? 0), AFTER_REFUSAL);
  // A member who resigned while suspended cannot apply again until the suspension would have ended. Otherwise one
  // steward could readmit them, and so undo a suspension that took two stewards.
  return status === 'expelled' ? after(instantOf(endedAt), AFTER_EXPULSION) : outlasting;
}

export const leavingDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    /**
     * If the applicant appealed against a refusal, the steward who refused cannot refuse again; another steward must.
     * The first steward may still admit the applicant.
     */
    RefuseApplication({ person, reasons }: RefuseApplication, state, { officer, actor }: Context) {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      if (state.status !== 'applied') return refuse(rejections.NotAnApplicant());
      if (state.refusal?.by.includes(actor)) return refuse(rejections.RefusedBefore());
      return accept({ type: 'ApplicationRefused', data: { person, by: actor, reasons } });
    },

    ApplyAnew(_: ApplyAnew, state, { actor, now, onBehalfOf }: Context) {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (state.status === 'applied' || isMemberOrSuspended(state)) return refuse(rejections.AlreadyMember());
      if (state.status === 'none') return refuse(rejections.InvitationNotAccepted());
      const earliest = earliestReapplication(state);
      if (now < earliest) return refuse(rejections.AppliedTooEarly({ earliest }));
      return accept({ type: 'MembershipApplied', data: { person: actor } });
    },

    /** A member resigns. The same rules apply to founders as to everybody else. */
    LeaveCommunity(_: LeaveCommunity, state, { actor, indispensable, onBehalfOf }: Context) {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (!isMemberOrSuspended(state)) return refuse(rejections.NotAMember());
      if (state.status === 'member' && indispensable.length > 0)
        return refuse(rejections.RoleMinimum({ roles: indispensable }));
      return accept({ type: 'MemberLeft', data: { person: actor, roles: state.roles } });
    },
  },
});
