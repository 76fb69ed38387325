// Decides issuing, revoking and accepting invitations, which is how people join the community.
import {
  accept,
  after,
  decider,
  defined,
  instantOf,
  isUuid,
  msOf,
  refuse,
  type Act,
  type Instant,
  SYSTEM_ACTOR,
} from '#kernel';
import { isInForce, type Charter } from '../charter/charter.ts';
import type {
  AcceptInvitation,
  AnswerPoster,
  InviteMember,
  InviteRepresentative,
  RevokeInvitation,
} from './invitation.commands.ts';
import {
  hashSecretCode,
  invitation,
  type Invitation,
  type InvitationEvent,
  type InvitationTerms,
} from './invitation.ts';
import { holdsRole, type Membership } from '../directory/membership.ts';
import { isRegistered, type Party } from '../directory/party.ts';
import { isLinkedAs, type Person } from '../directory/person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';

/** Longest term of a representative. */
const MAX_TERM = { days: 3 * 365 };
/** A poster's invitation lasts a year. That is safe because stewards review each applicant. */
const POSTER_LIFETIME = { days: 365 };

export interface InvitingContext {
  readonly charter: Charter;
  /** The membership of the person who sends the command. */
  readonly membership: Membership;
  /** The party to be represented. Its status is `absent` for other invitations. */
  readonly party: Party;
  /** Returns the SHA-256 of an invitation's code. */
  readonly codeHashOf: (invitation: string) => string;
}

function issueInvitation(
  terms: InvitationTerms,
  several: boolean,
  { charter, membership, now, newId, codeHashOf }: InvitingContext & Act,
) {
  if (!isInForce(charter)) return refuse(rejections.CommunityNotInForce());
  if (!holdsRole(membership, 'steward')) return refuse(rejections.StewardRequired());
  const id = newId();
  const expiresAt = after(now, several ? POSTER_LIFETIME : charter.rules.invitation);
  const data = {
    invitation: id,
    codeHash: codeHashOf(id),
    expiresAt,
    ...terms,
    ...(several ? ({ several } as const) : {}),
  };
  return accept<InvitationEvent>({ type: 'InvitationIssued', data });
}

export const invitationDecider = decider<InvitationEvent, Invitation>()({
  name: invitation.name,
  initial: invitation.initial,
  evolve: invitation.evolve,
  decide: {
    InviteMember: ({ several = false }: InviteMember, _state, context: InvitingContext & Act) =>
      issueInvitation({ purpose: 'member' }, several, context),

    InviteRepresentative(command: InviteRepresentative, _state, context: InvitingContext & Act) {
      const { now } = context;
      if (!isRegistered(context.party)) return refuse(rejections.PartyNotRegistered({ party: command.party }));
      const until = instantOf(msOf(command.until));
      if (until <= now || until > after(now, MAX_TERM)) return refuse(rejections.InvalidTerm());
      return issueInvitation(
        {
          purpose: 'representative',
          party: command.party,
          scope: command.scope ?? [],
          until,
          ...defined({ sale: command.sale }),
        },
        false,
        context,
      );
    },

    RevokeInvitation(command: RevokeInvitation, state, { membership, actor }: InvitingContext & Act) {
      // The service repeats a revocation that a restore has lost.
      if (actor !== SYSTEM_ACTOR && !holdsRole(membership, 'steward')) return refuse(rejections.StewardRequired());
      if (state.status !== 'open') return refuse(rejections.InvitationNotOpen());
      return accept({ type: 'InvitationRevoked', data: { invitation: command.invitation } });
    },
  },
});

export interface AcceptingContext {
  readonly charter: Charter;
  /** The person who sends the command. */
  readonly person: Person;
  readonly membership: Membership;
  /** The poster's invitation, if the person is using the code on a poster. */
  readonly poster?: Invitation;
}

interface Offer {
  readonly terms: InvitationTerms;
  readonly codeHash: string;
  readonly expiresAt: Instant;
}

/**
 * Finds an invitation's terms, code hash and expiry. A founder's invitation is stored in the charter, and every other
 * invitation has its own stream.
 */
function findInvitationOffer(id: string, state: Invitation, charter: Charter): Offer | undefined {
  if (state.status === 'open' || state.status === 'revoked') return state;
  if (state.status !== 'absent' || charter.status === 'absent') return undefined;
  const seat = charter.openSeats.find((open) => open.invitation === id);
  return seat && { terms: { purpose: 'founder' }, codeHash: seat.codeHash, expiresAt: seat.expiresAt };
}

/** An identity can join as a founder or member only once, but may represent any number of parties. */
function hasAlreadyJoined(
  { purpose }: InvitationTerms,
  actor: string,
  { charter, person, membership }: AcceptingContext,
): boolean {
  // An identity that claims to be an existing person cannot also join as a new one.
  if (person.claims) return true;
  if (purpose === 'representative') return false;
  if (charter.status !== 'absent' && charter.firstFounder === actor) return true;
  return membership.status !== 'none' || isLinkedAs(person, 'founder') || isLinkedAs(person, 'member');
}

/**
 * Checks the code and accepts the invitation. `state` is the invitation being accepted. `offered` is the invitation
 * that the code belongs to, which differs from `state` only for a poster.
 */
function decideInvitationAcceptance(
  command: AcceptInvitation,
  state: Invitation,
  offered: Invitation,
  offer: Offer | undefined,
  context: AcceptingContext & Act,
  by: { readonly poster?: string } = {},
) {
  const { actor, now } = context;
  if (!isUuid(actor)) return refuse(rejections.PersonRequired());
  if (state.status === 'accepted') return refuse(rejections.InvitationSpent());
  if (!offer || hashSecretCode(command.code) !== offer.codeHash) return refuse(rejections.InvitationNotValid());
  if (offered.status === 'revoked') return refuse(rejections.InvitationRevoked());
  const { terms, expiresAt } = offer;
  if (now >= expiresAt || (terms.purpose === 'representative' && now >= terms.until))
    return refuse(rejections.InvitationExpired({ expiresAt }));
  if (hasAlreadyJoined(terms, actor, context)) return refuse(rejections.AlreadyLinked());
  return accept<InvitationEvent>({
    type: 'InvitationAccepted',
    data: { invitation: command.invitation, person: actor, name: command.name, ...terms, ...by },
  });
}

export const invitationAcceptanceDecider = decider<InvitationEvent, Invitation>()({
  name: invitation.name,
  initial: invitation.initial,
  evolve: invitation.evolve,
  decide: {
    AcceptInvitation(command: AcceptInvitation, state, context: AcceptingContext & Act) {
      // A poster's invitation cannot be accepted directly, because it must stay open. `AnswerPoster` handles it.
      const offer =
        state.status === 'open' && state.several
          ? undefined
          : findInvitationOffer(command.invitation, state, context.charter);
      return decideInvitationAcceptance(command, state, state, offer, context);
    },

    AnswerPoster(command: AnswerPoster, state, context: AcceptingContext & Act) {
      const { poster = invitation.initial } = context;
      const offer = 'several' in poster && poster.several ? poster : undefined;
      return decideInvitationAcceptance(command, state, poster, offer, context, { poster: command.poster });
    },
  },
});
