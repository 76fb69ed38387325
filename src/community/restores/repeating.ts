// Shuts out again whom a restore has let back in. It was decided once, so nobody's right to decide is checked again.
import { accept, after, decider, defined, refuse, type Act, type Decision } from '#kernel';
import type { Office } from '../charter/offices.ts';
import {
  isMember,
  isMemberOrSuspended,
  membership,
  type Membership,
  type MembershipEvent,
} from '../directory/membership.ts';
import { isKnownParty, party, type Party, type PartyEvent } from '../directory/party.ts';
import { isLinked, person, type Person, type PersonEvent } from '../directory/person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import { TIME_TO_APPEAL } from '../membership/suspending.ts';
import type {
  RepeatClaim,
  RepeatDeparture,
  RepeatIdentityReplacement,
  RepeatLossOfRole,
  RepeatPartyExpulsion,
  RepeatReinstatement,
  RepeatRelinkingStop,
  RepeatRemoval,
  RepeatSuspension,
} from './restore.commands.ts';

interface Context extends Act {
  /** The roles that would have too few holders without this person, because the backup lacks their successor. */
  readonly indispensable: readonly Office[];
  /** Whether the person was imported from a register and has never signed in. */
  readonly isRegistered: boolean;
}

type Repeated = Decision<MembershipEvent>;

export const repeatedStandingDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    RepeatDeparture({ person: id, because, proposal }: RepeatDeparture, state, context: Context): Repeated {
      const { indispensable, isRegistered } = context;
      if (!isMemberOrSuspended(state) && !isRegistered) return refuse(rejections.NotAMember());
      if (isMember(state) && indispensable.length > 0) return refuse(rejections.RoleMinimum({ roles: indispensable }));
      const data = { person: id, roles: state.roles };
      return proposal === undefined
        ? accept({ type: 'MemberLeft', data: { ...data, ...defined({ because }) } })
        : accept({ type: 'MemberExpelled', data: { ...data, proposal, repeated: true } });
    },

    RepeatLossOfRole({ person: id, role, proposal }: RepeatLossOfRole, state, { indispensable }: Context): Repeated {
      if (!state.roles.includes(role)) return refuse(rejections.RoleNotHeld({ role }));
      if (isMember(state) && indispensable.includes(role)) return refuse(rejections.RoleMinimum({ role }));
      return proposal === undefined
        ? accept({ type: 'RoleLaidDown', data: { person: id, role } })
        : accept({ type: 'RoleRecalled', data: { person: id, role, proposal, repeated: true } });
    },

    /** An appeal may be lost too, so the time for one begins again. */
    RepeatSuspension({ person: id, by, ground, reasons, until }: RepeatSuspension, state, { now }: Context): Repeated {
      if (!isMember(state)) return refuse(rejections.NotAMember());
      if (until <= now) return refuse(rejections.NotSuspended());
      const terms = { person: id, ground, until };
      return accept<MembershipEvent>(
        { type: 'SuspensionMoved', data: { ...terms, by: by[0], reasons, lapsesAt: now } },
        {
          type: 'MemberSuspended',
          data: { ...terms, roles: state.roles, by, appealUntil: after(now, TIME_TO_APPEAL) },
        },
      );
    },

    RepeatReinstatement: ({ person: id, because }: RepeatReinstatement, { suspension, roles }): Repeated =>
      suspension
        ? accept({ type: 'MemberReinstated', data: { person: id, roles, because } })
        : refuse(rejections.NotSuspended()),
  },
});

export const repeatedIdentityDecider = decider<PersonEvent, Person>()({
  ...person,
  decide: {
    RepeatRelinkingStop: ({ person: id, by }: RepeatRelinkingStop, { relinking }): Decision<PersonEvent> =>
      relinking ? accept({ type: 'RelinkingStopped', data: { person: id, by } }) : refuse(rejections.NoRelinking()),

    /** The state is that of the new identity. */
    RepeatClaim(
      { person: id, identity }: RepeatClaim,
      state,
      { claimed, newId }: { readonly claimed: Person } & Act,
    ): Decision<PersonEvent> {
      if (!isLinked(claimed) || isLinked(state) || state.claims?.person === id) return refuse(rejections.NoRelinking());
      return accept({ type: 'PersonClaimed', data: { identity, person: id, relinking: newId() } });
    },

    RepeatIdentityReplacement(
      { person: id, identity, fixesBallots }: RepeatIdentityReplacement,
      state,
    ): Decision<PersonEvent> {
      if (!isLinked(state) || state.identity === identity) return refuse(rejections.NoRelinking());
      return accept({ type: 'IdentityReplaced', data: { person: id, identity, ...defined({ fixesBallots }) } });
    },
  },
});

export const repeatedPartyDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    RepeatRemoval: ({ party: id, person: removed }: RepeatRemoval, state): Decision<PartyEvent> =>
      isKnownParty(state) && state.representatives.some((one) => one.person === removed)
        ? accept({ type: 'RepresentativeRemoved', data: { party: id, person: removed } })
        : refuse(rejections.NotRepresented()),

    RepeatPartyExpulsion: ({ party: id, proposal }: RepeatPartyExpulsion, state): Decision<PartyEvent> =>
      isKnownParty(state) && state.status !== 'expelled'
        ? accept({ type: 'PartyExpelled', data: { party: id, proposal, repeated: true } })
        : refuse(rejections.PartyNotRegistered()),
  },
});
