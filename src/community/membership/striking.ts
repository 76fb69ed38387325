// Striking off ends the membership of somebody who is gone, or who was entered twice. Two stewards must agree. The
// member or any steward then has two weeks to stop it.
import { accept, after, decider, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { commandToRun, process } from '#runtime';
import {
  isMemberOrSuspended,
  holdsRole,
  isMember,
  membership,
  type Membership,
  type MembershipEvent,
} from '../directory/membership.ts';
import type { Office } from '../charter/offices.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { ImportTime } from '../directory/relinking.events.ts';
import type { ConfirmStriking, MoveStriking, StopStriking, StrikeMember, StrikeMissing } from './standing.commands.ts';
import { personIdOf } from '../directory/person-id.ts';
import type { RegisterEvent } from '../register/register.ts';

const TIME_TO_STOP = { days: 14 };

interface StrikingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** When the person was imported, if they are a member only through a register. */
  readonly entered: ImportTime | undefined;
  /** The roles that would have too few holders if this person were struck off. */
  readonly indispensable: readonly Office[];
}

type Context = StrikingContext & Act;

export const strikingOffDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    MoveStriking(
      { person, because }: MoveStriking,
      state,
      { officer, entered, actor }: Context,
    ): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      if (!isMemberOrSuspended(state) && !entered) return refuse(rejections.NotAMember());
      if (because === 'left' && !entered) return refuse(rejections.CanResign());
      if (state.striking?.effectiveAt !== undefined) return refuse(rejections.StrikingUnderWay());
      return accept({ type: 'StrikingMoved', data: { person, by: actor, because } });
    },

    ConfirmStriking({ person }: ConfirmStriking, state, { officer, actor, now }: Context): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      const { striking } = state;
      if (!striking || striking.effectiveAt !== undefined) return refuse(rejections.NoStriking());
      if (striking.by === actor) return refuse(rejections.AnotherSteward());
      return accept({
        type: 'StrikingConfirmed',
        data: { person, by: actor, because: striking.because, effectiveAt: after(now, TIME_TO_STOP) },
      });
    },

    /**
     * Starts striking off a member who is no longer on the town's register. No second steward is needed, because
     * stewards have already confirmed the register's import.
     */
    StrikeMissing({ person }: StrikeMissing, state, { entered, actor, now }: Context): Decision<MembershipEvent> {
      if (actor !== SYSTEM_ACTOR || (!isMemberOrSuspended(state) && !entered)) return refuse(rejections.NotAMember());
      return accept({
        type: 'StrikingConfirmed',
        data: { person, by: actor, because: 'moved-away', effectiveAt: after(now, TIME_TO_STOP) },
      });
    },

    StopStriking({ person }: StopStriking, state, { officer, actor }: Context): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward') && actor !== person) return refuse(rejections.StewardRequired());
      return state.striking
        ? accept({ type: 'StrikingStopped', data: { person, by: actor } })
        : refuse(rejections.NoStriking());
    },

    /**
     * Ends the membership. If that would leave a role with fewer holders than the charter requires, it is refused until
     * there is a successor.
     */
    StrikeMember({ person }: StrikeMember, state, { indispensable, actor, now }: Context): Decision<MembershipEvent> {
      const { because, effectiveAt } = state.striking ?? {};
      if (actor !== SYSTEM_ACTOR || because === undefined || effectiveAt === undefined || now < effectiveAt)
        return refuse(rejections.NoStriking());
      if (isMember(state) && indispensable.length > 0) return refuse(rejections.RoleMinimum({ roles: indispensable }));
      return accept({ type: 'MemberLeft', data: { person, roles: state.roles, because } });
    },
  },
});

export const strikingOffProcess = process<MembershipEvent>()({
  name: 'members-striking',
  version: 2,
  opens: { StrikingConfirmed: (event) => ({ key: personIdOf(event), due: event.data.effectiveAt }) },
  discharges: {
    StrikingStopped: personIdOf,
    MemberAdmitted: personIdOf,
    MemberLeft: personIdOf,
    MemberExpelled: personIdOf,
  },
  run: ({ key }) => commandToRun<StrikeMember>('StrikeMember', { person: key }),
});

/** Starts striking off the members who are missing from an imported register, unless they have left in the meantime. */
export const missingMembersProcess = process<MembershipEvent | RegisterEvent>()({
  name: 'missing-striking',
  version: 1,
  opens: { MembersEntered: ({ data }) => (data.missing ?? []).map((person) => ({ key: person })) },
  discharges: { StrikingConfirmed: personIdOf, MemberLeft: personIdOf, MemberExpelled: personIdOf },
  run: ({ key }) => commandToRun<StrikeMissing>('StrikeMissing', { person: key }),
});
