// Erasure cannot be undone, so it takes two people: one requests it, and a steward who is not the requester carries it
// out. Only a member can request their own erasure, so stewards cannot use it to get rid of a voter.
import {
  belongs,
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

type Happened = ErasureEvent | MembershipEvent;

interface Erasure {
  readonly standing: Membership;
  readonly askedBy?: string;
  readonly isErased?: true;
}

function evolve(state: Erasure, event: Recorded<Happened>): Erasure {
  switch (event.type) {
    case 'ErasureRequested':
      return { ...state, askedBy: event.data.by };
    case 'ErasureRequestDropped':
      return { standing: state.standing };
    case 'PersonErased':
      return { standing: state.standing, isErased: true };
    // Somebody who comes back no longer wants to be erased.
    case 'MembershipApplied':
    case 'RefusalAppealed':
    case 'MemberAdmitted':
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
  /** Whether the person is a member only through a register. */
  readonly isRegistered: boolean;
  readonly representsParty: boolean;
  /** The person's roles that would be left with too few holders. */
  readonly indispensable: readonly Office[];
}

type Context = ErasureContext & Act;

function whyNothingToErase({ standing, isErased }: Erasure, { isLinked, isRegistered }: Context) {
  if (isErased) return rejections.AlreadyErased();
  return isLinked || isRegistered || standing.status !== 'none' ? undefined : rejections.NobodyToErase();
}

/** Stewards cannot erase a current member, applicant or representative. */
function whyStillHere({ standing }: Erasure, { isRegistered, representsParty }: Context) {
  if (belongs(standing) || isRegistered) return rejections.StillAMember();
  if (standing.status === 'applied') return rejections.StillApplying();
  return representsParty ? rejections.StillRepresenting() : undefined;
}

const whyNeeded = ({ standing }: Erasure, { indispensable: roles }: Context) =>
  standing.status === 'member' && roles.length > 0 ? communityRejections.RoleMinimum({ roles }) : undefined;

const leaves = (person: string, { standing }: Erasure): Happened => ({
  type: 'MemberLeft',
  data: { person, roles: standing.roles },
});

export const erasing = decider<Happened, Erasure>()({
  name: 'erasure',
  initial: { standing: membership.initial },
  evolve,
  decide: {
    /** A member who requests erasure leaves the community at once. */
    RequestErasure({ person }: RequestErasure, state, context: Context): Decision<Happened> {
      const { actor, officer, onBehalfOf } = context;
      const isOwn = actor === person;
      if (onBehalfOf !== undefined) return refuse(communityRejections.PersonRequired());
      if (!isOwn && !holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      const obstacle = whyNothingToErase(state, context) ?? (isOwn ? whyNeeded : whyStillHere)(state, context);
      if (obstacle) return refuse(obstacle);
      if (state.askedBy !== undefined) return refuse(rejections.ErasureAlreadyRequested());
      const requested: Happened = { type: 'ErasureRequested', data: { person, by: actor } };
      return belongs(state.standing) ? accept(leaves(person, state), requested) : accept(requested);
    },

    DropErasureRequest({ person }: DropErasureRequest, state, { actor, officer }: Context): Decision<Happened> {
      if (actor !== person && !holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      if (state.askedBy === undefined) return refuse(rejections.ErasureNotRequested());
      return accept({ type: 'ErasureRequestDropped', data: { person, by: actor } });
    },

    ErasePerson({ person }: ErasePerson, state, context: Context): Decision<Happened> {
      const { actor, officer } = context;
      if (!holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      const obstacle = whyNothingToErase(state, context) ?? whyStillHere(state, context);
      if (obstacle) return refuse(obstacle);
      if (state.askedBy === undefined) return refuse(rejections.ErasureNotRequested());
      if (state.askedBy === actor) return refuse(communityRejections.AnotherSteward());
      return accept({ type: 'PersonErased', data: { person, by: actor } });
    },

    /**
     * Sent by the operator, who holds the keys anyway. The service also sends it when a key is already gone, and then
     * ignores role minimums.
     */
    OrderErasure({ person }: OrderErasure, state, context: Context): Decision<Happened> {
      const { actor, isRegistered } = context;
      const obstacle =
        whyNothingToErase(state, context) ?? (actor === SYSTEM_ACTOR ? undefined : whyNeeded(state, context));
      if (obstacle) return refuse(obstacle);
      const erased: Happened = { type: 'PersonErased', data: { person, by: actor } };
      const isHere = belongs(state.standing) || state.standing.status === 'applied' || isRegistered;
      return isHere ? accept(leaves(person, state), erased) : accept(erased);
    },
  },
});
