// Striking off: who has died or moved away does not leave by an own act. Two stewards say so, and two weeks go by in which the person or any steward can stop it.
import { accept, after, decider, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import { owes, process } from '#runtime';
import {
  belongs,
  holdsRole,
  isMember,
  membership,
  type Membership,
  type MembershipEvent,
  type Office,
} from './membership.ts';
import { communityRejections as rejections } from '../rejections.ts';
import type { Entered } from '../people/relinking.events.ts';
import type { ConfirmStriking, MoveStriking, StopStriking, StrikeMember, StrikeMissing } from './standing.commands.ts';
import { personIdOf } from './person-id.ts';
import type { RegisterEvent } from '../register/register.ts';

const TO_STOP = { days: 14 };

export interface StrikingContext {
  /** Who acts. */
  readonly officer: Membership;
  /** Since when the person is a member by a register alone. */
  readonly entered: Entered | undefined;
  /** Roles of the person that too few others hold. */
  readonly indispensable: readonly Office[];
}

type Context = StrikingContext & Act;

export const strikingOff = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    MoveStriking(
      { person, because }: MoveStriking,
      state,
      { officer, entered, actor }: Context,
    ): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(rejections.StewardRequired());
      if (!belongs(state) && !entered) return refuse(rejections.NotAMember());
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
        data: { person, by: actor, because: striking.because, effectiveAt: after(now, TO_STOP) },
      });
    },

    /** Who is on the town's register no longer: the stewards who have confirmed the register have said so together. */
    StrikeMissing({ person }: StrikeMissing, state, { entered, actor, now }: Context): Decision<MembershipEvent> {
      if (actor !== SYSTEM_ACTOR || (!belongs(state) && !entered)) return refuse(rejections.NotAMember());
      return accept({
        type: 'StrikingConfirmed',
        data: { person, by: actor, because: 'moved-away', effectiveAt: after(now, TO_STOP) },
      });
    },

    StopStriking({ person }: StopStriking, state, { officer, actor }: Context): Decision<MembershipEvent> {
      if (!holdsRole(officer, 'steward') && actor !== person) return refuse(rejections.StewardRequired());
      return state.striking
        ? accept({ type: 'StrikingStopped', data: { person, by: actor } })
        : refuse(rejections.NoStriking());
    },

    /** Who is needed for the minimum of a role waits for a successor, as everybody does. */
    StrikeMember({ person }: StrikeMember, state, { indispensable, actor, now }: Context): Decision<MembershipEvent> {
      const { because, effectiveAt } = state.striking ?? {};
      if (actor !== SYSTEM_ACTOR || because === undefined || effectiveAt === undefined || now < effectiveAt)
        return refuse(rejections.NoStriking());
      if (isMember(state) && indispensable.length > 0) return refuse(rejections.RoleMinimum({ roles: indispensable }));
      return accept({ type: 'MemberLeft', data: { person, roles: state.roles, because } });
    },
  },
});

export const membersStriking = process<MembershipEvent>()({
  name: 'members-striking',
  version: 2,
  opens: { StrikingConfirmed: (event) => ({ key: personIdOf(event), due: event.data.effectiveAt }) },
  discharges: {
    StrikingStopped: personIdOf,
    MemberAdmitted: personIdOf,
    MemberLeft: personIdOf,
    MemberExpelled: personIdOf,
  },
  run: ({ key }) => owes<StrikeMember>('StrikeMember', { person: key }),
});

/** Whoever has gone in another way meanwhile is owed nothing. */
export const missingStriking = process<MembershipEvent | RegisterEvent>()({
  name: 'missing-striking',
  version: 1,
  opens: { MembersEntered: ({ data }) => (data.missing ?? []).map((person) => ({ key: person })) },
  discharges: { StrikingConfirmed: personIdOf, MemberLeft: personIdOf, MemberExpelled: personIdOf },
  run: ({ key }) => owes<StrikeMissing>('StrikeMissing', { person: key }),
});
