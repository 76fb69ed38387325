// Decides refusing an application, reapplying and resigning from the community.
import { accept, after, decider, instantOf, refuse, type Act } from '#kernel';
import {
  isMemberOrSuspended,
  holdsRole,
  membership,
  type Membership,
  type MembershipEvent,
  type Office,
} from './membership.ts';
import { communityRejections as rejections } from '../rejections.ts';
import type { ApplyAnew, LeaveCommunity, RefuseApplication } from './standing.commands.ts';

export interface LeavingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** The person's roles that would be left with too few holders. */
  readonly indispensable: readonly Office[];
}

type Context = LeavingContext & Act;

/** How long a person must wait to reapply after a refusal or an expulsion. */
const AFTER_REFUSAL = { days: 30 };
const AFTER_EXPULSION = { days: 365 };

function earliestReapplication({ status, refusal, endedAt = 0, outlasting = instantOf(0) }: Membership): string {
  if (status === 'refused') return after(instantOf(refusal?.time ?? 0), AFTER_REFUSAL);
  // A member who resigned while suspended must wait out the suspension. Otherwise one steward could undo what two
  // decided.
  return status === 'expelled' ? after(instantOf(endedAt), AFTER_EXPULSION) : outlasting;
}

export const leavingDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    /** After an appeal, only a different steward may refuse again. The first steward may still admit the applicant. */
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

    /** Founders resign like anyone else. They have no special claim on the community. */
    LeaveCommunity(_: LeaveCommunity, state, { actor, indispensable, onBehalfOf }: Context) {
      if (onBehalfOf !== undefined) return refuse(rejections.PersonRequired());
      if (!isMemberOrSuspended(state)) return refuse(rejections.NotAMember());
      if (state.status === 'member' && indispensable.length > 0)
        return refuse(rejections.RoleMinimum({ roles: indispensable }));
      return accept({ type: 'MemberLeft', data: { person: actor, roles: state.roles } });
    },
  },
});
