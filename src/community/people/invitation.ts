// An invitation: single-use, expiring, proven by a code that only its holder and the service know.
import { createHmac, hash } from 'node:crypto';
import { describeEvents, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { Sealed } from '#runtime';
import type { Scope } from '../parties/party.ts';
import type { PersonId } from './person.ts';

export const invitationStream = (invitation: string): string => `invitation-${invitation}`;

/** What the invited become. */
export type Terms =
  | { readonly purpose: 'founder' | 'member' }
  | {
      readonly purpose: 'representative';
      readonly party: string;
      readonly scope: readonly Scope[];
      readonly until: Instant;
    };

export type InvitationEvent =
  /** `several`: for a poster, whose code lets anybody apply. */
  | Event<
      'InvitationIssued',
      {
        readonly invitation: string;
        readonly codeHash: string;
        readonly expiresAt: Instant;
        readonly several?: true;
      } & Terms
    >
  /** `poster`: the invitation by which this one was had. */
  | Event<
      'InvitationAccepted',
      {
        readonly invitation: string;
        readonly person: PersonId;
        readonly name: Sealed;
        readonly poster?: string;
      } & Terms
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
      readonly terms: Terms;
      readonly codeHash: string;
      readonly expiresAt: Instant;
      readonly several?: true;
    }
  | { readonly status: 'accepted'; readonly terms: Terms; readonly person: PersonId; readonly name: Sealed };

/** The terms alone. */
export const termsOf = (terms: Terms): Terms =>
  terms.purpose === 'representative'
    ? { purpose: terms.purpose, party: terms.party, scope: terms.scope, until: terms.until }
    : { purpose: terms.purpose };

function evolve(state: Invitation, event: Recorded<InvitationEvent>): Invitation {
  switch (event.type) {
    case 'InvitationIssued': {
      const { codeHash, expiresAt, several } = event.data;
      return { status: 'open', terms: termsOf(event.data), codeHash, expiresAt, ...(several ? { several } : {}) };
    }
    case 'InvitationAccepted':
      return { status: 'accepted', terms: termsOf(event.data), person: event.data.person, name: event.data.name };
    case 'InvitationRevoked':
      return state.status === 'open' ? { ...state, status: 'revoked' } : state;
    default:
      return state;
  }
}

export const invitation: Fold<InvitationEvent, Invitation> = {
  name: 'invitation',
  initial: { status: 'absent' },
  evolve,
};

/** From one address a poster is answered so often at the most: a whole assembly may sit behind one, but stewards look at each who applies. */
export const ANSWERS_AN_HOUR = 100;

/** Purpose of the service-wide key that codes are made with. */
export const INVITATION_KEY = 'invitation';

/** The code that proves an invitation: 43 base64url characters; it can be told again, and nobody without the key can make one. */
export const invitationCode = (key: Uint8Array, invitation: string): string =>
  createHmac('sha256', key).update(invitation).digest('base64url');

/** Address by which an invitation is accepted, below the service's own. What follows # never leaves the browser: no log on the way has it. */
export const joinPath = (key: Uint8Array, invitation: string): string =>
  `/join/${invitation}#${invitationCode(key, invitation)}`;

/** SHA-256 of a code, 64 hexadecimal digits: all that events keep of it. */
export const codeHash = (code: string): string => hash('sha256', code, 'hex');
