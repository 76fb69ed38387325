// Decides erasures. An erasure cannot be undone, so it takes two people: one requests it, and a different person, a
// steward, carries it out. Nobody but the member can request the erasure of a current member, so stewards cannot use it
// to get rid of a voter.
import {
  isMemberOrSuspended,
  communityRejections,
  holdsRole,
  membership,
  type ErasureEvent,
  type Membership,
  type MembershipEvent,
  type Office,
} from '#community';
import { accept, decider, refuse, SYSTEM_ACTOR, type Act, type Decision, type Recorded } from '#kernel';
import type { DropErasureRequest, ErasePerson, OrderErasure, RequestErasure } from './erasure.commands.ts';
import { erasureRejections as rejections } from './rejections.ts';

type ErasureStreamEvent = ErasureEvent | MembershipEvent;

interface Erasure {
  readonly standing: Membership;
  readonly askedBy?: string;
  readonly isErased?: true;
}

function evolve(state: Erasure, event: Recorded<ErasureStreamEvent>): Erasure {
  switch (event.type) {
    case 'ErasureRequested':
      return { ...state, askedBy: event.data.by };
    case 'ErasureRequestDropped':
      return { standing: state.standing };
    case 'PersonErased':
      return { standing: state.standing, isErased: true };
    // A person who applies, appeals or is admitted wants to stay, so their erasure request is dropped.
    case 'MembershipApplied':
    case 'RefusalAppealed':
    case 'MemberAdmitted':
    case 'MemberReadmitted':
      return { standing: membership.evolve(state.standing, event) };
    default:
      return { ...state, standing: membership.evolve(state.standing, event) };
  }
}

export interface ErasureContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** Whether the person has ever accepted an invitation. */
  readonly isLinked: boolean;
  /** Whether the person was imported from a register and has never signed in. */
  readonly isRegistered: boolean;
  readonly representsParty: boolean;
  /** The roles that would have too few holders if this person left. */
  readonly indispensable: readonly Office[];
}

type Context = ErasureContext & Act;

function whyNothingToErase({ standing, isErased }: Erasure, { isLinked, isRegistered }: Context) {
  if (isErased) return rejections.AlreadyErased();
  return isLinked || isRegistered || standing.status !== 'none' ? undefined : rejections.NobodyToErase();
}

/** Stewards cannot erase a current member, applicant or representative. */
function rejectIfStillActive({ standing }: Erasure, { isRegistered, representsParty }: Context) {
  if (isMemberOrSuspended(standing) || isRegistered) return rejections.StillAMember();
  if (standing.status === 'applied') return rejections.StillApplying();
  return representsParty ? rejections.StillRepresenting() : undefined;
}

const rejectIfIndispensable = ({ standing }: Erasure, { indispensable: roles }: Context) =>
  standing.status === 'member' && roles.length > 0 ? communityRejections.RoleMinimum({ roles }) : undefined;

const memberLeftEvent = (person: string, { standing }: Erasure): ErasureStreamEvent => ({
  type: 'MemberLeft',
  data: { person, roles: standing.roles },
});

export const erasureDecider = decider<ErasureStreamEvent, Erasure>()({
  name: 'erasure',
  initial: { standing: membership.initial },
  evolve,
  decide: {
    /** A member who requests erasure leaves the community at once. */
    RequestErasure({ person }: RequestErasure, state, context: Context): Decision<ErasureStreamEvent> {
      const { actor, officer, onBehalfOf } = context;
      const isOwn = actor === person;
      if (onBehalfOf !== undefined) return refuse(communityRejections.PersonRequired());
      if (!isOwn && !holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      const obstacle =
        whyNothingToErase(state, context) ?? (isOwn ? rejectIfIndispensable : rejectIfStillActive)(state, context);
      if (obstacle) return refuse(obstacle);
      if (state.askedBy !== undefined) return refuse(rejections.ErasureAlreadyRequested());
      const requested: ErasureStreamEvent = { type: 'ErasureRequested', data: { person, by: actor } };
      return isMemberOrSuspended(state.standing)
        ? accept(memberLeftEvent(person, state), requested)
        : accept(requested);
    },

    DropErasureRequest(
      { person }: DropErasureRequest,
      state,
      { actor, officer }: Context,
    ): Decision<ErasureStreamEvent> {
      if (actor !== person && !holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      if (state.askedBy === undefined) return refuse(rejections.ErasureNotRequested());
      return accept({ type: 'ErasureRequestDropped', data: { person, by: actor } });
    },

    ErasePerson({ person }: ErasePerson, state, context: Context): Decision<ErasureStreamEvent> {
      const { actor, officer } = context;
      if (!holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      const obstacle = whyNothingToErase(state, context) ?? rejectIfStillActive(state, context);
      if (obstacle) return refuse(obstacle);
      if (state.askedBy === undefined) return refuse(rejections.ErasureNotRequested());
      if (state.askedBy === actor) return refuse(communityRejections.AnotherSteward());
      return accept({ type: 'PersonErased', data: { person, by: actor } });
    },

    /**
     * Erases a person without a request. The operator may do this, since they hold the encryption keys anyway. The
     * service also sends it on finding that a person's key is already gone. In that case, the minimum number of role
     * holders is not checked.
     */
    OrderErasure({ person }: OrderErasure, state, context: Context): Decision<ErasureStreamEvent> {
      const { actor, isRegistered } = context;
      const obstacle =
        whyNothingToErase(state, context) ??
        (actor === SYSTEM_ACTOR ? undefined : rejectIfIndispensable(state, context));
      if (obstacle) return refuse(obstacle);
      const erased: ErasureStreamEvent = { type: 'PersonErased', data: { person, by: actor } };
      const isHere = isMemberOrSuspended(state.standing) || state.standing.status === 'applied' || isRegistered;
      return isHere ? accept(memberLeftEvent(person, state), erased) : accept(erased);
    },
  },
});
