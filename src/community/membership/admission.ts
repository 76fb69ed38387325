// Decides admissions. An applicant is admitted by stewards, and a founder by accepting the charter.
import { accept, decider, refuse, SYSTEM_ACTOR, type Act, type Decision, type Role } from '#kernel';
import { isInForce, type Charter } from '../charter/charter.ts';
import { stewardsNeededToAdmit } from '../charter/rules.ts';
import type { Invitation } from '../people/invitation.ts';
import type { AdmitFounder, AdmitMember, AdmitRegistered, ApplyForMembership } from './membership.commands.ts';
import {
  holdsRole,
  membership,
  ROLES_AT_ADMISSION,
  type Membership,
  type MembershipEvent,
} from '../directory/membership.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';

export interface AdmissionContext {
  readonly charter: Charter;
  /** The membership of the person who sends the command. */
  readonly admitter: Membership;
  /** The stewards who are in office, and not suspended. */
  readonly stewards: readonly string[];
  /** The invitation that the applicant accepted. */
  readonly invitation: Invitation;
}

const isGivenAtAdmission = (role: Role): boolean => ROLES_AT_ADMISSION.some((one) => one === role);

export const admissionDecider = decider<MembershipEvent, Membership>()({
  name: membership.name,
  initial: membership.initial,
  evolve: membership.evolve,
  decide: {
    ApplyForMembership(command: ApplyForMembership, state, { invitation }: AdmissionContext & Act) {
      if (state.status !== 'none') return refuse(rejections.AlreadyMember());
      const invited =
        invitation.status === 'accepted' &&
        invitation.terms.purpose === 'member' &&
        invitation.person === command.person;
      if (!invited) return refuse(rejections.InvitationNotAccepted());
      return accept({ type: 'MembershipApplied', data: { person: command.person, invitation: command.invitation } });
    },

    AdmitFounder(command: AdmitFounder, state, { charter }: AdmissionContext & Act) {
      if (state.status === 'member') return refuse(rejections.AlreadyMember());
      if (!isInForce(charter)) return refuse(rejections.CommunityNotInForce());
      if (!charter.founders.includes(command.person)) return refuse(rejections.NoFoundersSeat());
      const roles: Role[] = charter.foundersAreKeepers ? ['member', 'steward', 'keeper'] : ['member', 'steward'];
      return accept({ type: 'MemberAdmitted', data: { person: command.person, roles, as: 'founder' } });
    },

    AdmitRegistered(
      { person, entered }: AdmitRegistered,
      state,
      { actor }: AdmissionContext & Act,
    ): Decision<MembershipEvent> {
      if (state.status !== 'none' || actor !== SYSTEM_ACTOR) return refuse(rejections.AlreadyMember());
      return accept({
        type: 'MemberAdmitted',
        data: { person, roles: ['member'], as: 'admitted', entered, onPaper: true },
      });
    },

    AdmitMember(
      command: AdmitMember,
      state,
      { charter, admitter, stewards, actor }: AdmissionContext & Act,
    ): Decision<MembershipEvent> {
      if (!isInForce(charter)) return refuse(rejections.CommunityNotInForce());
      if (!holdsRole(admitter, 'steward')) return refuse(rejections.StewardRequired());
      if (state.status !== 'applied') return refuse(rejections.NotAnApplicant());
      const support = (state.support ?? []).filter(({ by }) => stewards.includes(by));
      const asked: readonly Role[] = ['member', ...(command.roles ?? support[0]?.roles ?? [])];
      const beyond = asked.filter((role) => !isGivenAtAdmission(role));
      if (beyond.length > 0) return refuse(rejections.RoleNeedsDecision({ roles: beyond }));
      const others = support.filter(({ by }) => by !== actor);
      const needed = stewardsNeededToAdmit(charter.rules, stewards.length);
      if (others.length + 1 < needed) {
        if (others.length < support.length) return refuse(rejections.SupportedAdmission({ needed }));
        return accept({
          type: 'AdmissionSupported',
          data: { person: command.person, by: actor, roles: [...new Set(asked)] },
        });
      }
      // Grant only the roles that every supporting steward asked for.
      const roles = [...new Set(asked)].filter((role) => others.every((one) => one.roles.includes(role)));
      return accept({
        type: 'MemberAdmitted',
        data: {
          person: command.person,
          roles,
          as: 'admitted',
          ...(state.endedAt === undefined ? {} : { again: true }),
        },
      });
    },
  },
});
