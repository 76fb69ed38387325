// An invitation can be accepted once, until it expires. The invited person proves that it is theirs with a secret code,
// known only to them and the service.
import { createHmac, hash } from 'node:crypto';
import { defined, describeEvents, ignoreUnknown, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { Encrypted } from '#runtime';
import type { Scope } from '../directory/party.ts';
import type { PersonId } from '../directory/person.ts';

export const invitationStream = (invitation: string): string => `invitation-${invitation}`;

/** What the invited person will become. */
export type InvitationTerms =
  | { readonly purpose: 'founder' | 'member' }
  | {
      readonly purpose: 'representative';
      readonly party: string;
      readonly scope: readonly Scope[];
      readonly until: Instant;
      /** Id of the sale from which a buyer was invited. */
      readonly sale?: string;
    };

export type InvitationEvent =
  /** `several` marks a poster's invitation, whose code lets anybody apply. */
  | Event<
      'InvitationIssued',
      {
        readonly invitation: string;
        readonly codeHash: string;
        readonly expiresAt: Instant;
        readonly several?: true;
      } & InvitationTerms
    >
  /** `poster` is set if the person used the code on a poster. It is the id of the poster's invitation. */
  | Event<
      'InvitationAccepted',
      {
        readonly invitation: string;
        readonly person: PersonId;
        readonly name: Encrypted;
        readonly poster?: string;
      } & InvitationTerms
    >
  | Event<'InvitationRevoked', { readonly invitation: string }>;

export const invitationEvents = describeEvents<InvitationEvent>({
  InvitationIssued: { wire: 'community.invitation-issued.v1', visibility: 'officers' },
  InvitationAccepted: {
    wire: 'community.invitation-accepted.v1',
    visibility: ({ person }) => [{ role: 'steward' }, { role: 'guardian' }, { person }],
  },
  InvitationRevoked: { wire: 'community.invitation-revoked.v1', visibility: 'officers' },
});

export type Invitation =
  | { readonly status: 'absent' }
  | {
      readonly status: 'open' | 'revoked';
      readonly terms: InvitationTerms;
      readonly codeHash: string;
      readonly expiresAt: Instant;
      readonly several?: true;
    }
  | {
      readonly status: 'accepted';
      readonly terms: InvitationTerms;
      readonly person: PersonId;
      readonly name: Encrypted;
    };

/** Copies only the terms out of a larger object. */
const pickInvitationTerms = (terms: InvitationTerms): InvitationTerms =>
  terms.purpose === 'representative'
    ? {
        purpose: terms.purpose,
        party: terms.party,
        scope: terms.scope,
        until: terms.until,
        ...defined({ sale: terms.sale }),
      }
    : { purpose: terms.purpose };

function evolve(state: Invitation, event: Recorded<InvitationEvent>): Invitation {
  switch (event.type) {
    case 'InvitationIssued': {
      const { codeHash, expiresAt, several } = event.data;
      return {
        status: 'open',
        terms: pickInvitationTerms(event.data),
        codeHash,
        expiresAt,
        ...(several ? { several } : {}),
      };
    }
    case 'InvitationAccepted':
      return {
        status: 'accepted',
        terms: pickInvitationTerms(event.data),
        person: event.data.person,
        name: event.data.name,
      };
    case 'InvitationRevoked':
      return state.status === 'open' ? { ...state, status: 'revoked' } : state;
    default:
      return ignoreUnknown(state, event);
  }
}

export const invitation: Fold<InvitationEvent, Invitation> = {
  name: 'invitation',
  initial: { status: 'absent' },
  evolve,
};

/**
 * How many times per hour one IP address may accept a poster's invitation. The limit is high because a whole meeting
 * may share one address, and stewards review every applicant anyway.
 */
export const POSTER_ANSWERS_PER_HOUR = 1_000;

/** The name of the service-wide secret key from which invitation codes are derived. */
export const INVITATION_KEY = 'invitation';

/**
 * Derives an invitation's secret code, which is 43 base64url characters. The service can derive it again at any time,
 * but nobody can without the key.
 */
export const deriveInvitationCode = (key: Uint8Array, invitation: string): string =>
  createHmac('sha256', key).update(invitation).digest('base64url');

/**
 * The path for accepting an invitation. The code follows the #, so the browser never sends it and no access log records
 * it.
 */
export const joinPath = (key: Uint8Array, invitation: string): string =>
  `/join/${invitation}#${deriveInvitationCode(key, invitation)}`;

/** A code's SHA-256, in hexadecimal. Events store only this hash. */
export const hashSecretCode = (code: string): string => hash('sha256', code, 'hex');
