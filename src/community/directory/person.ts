// A person's state: which sign-in identity belongs to their id, which invitations linked them to the community, and the
// tokens minted for them.
import { describeEvents, ignoreUnknown, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { Encrypted } from '#runtime';
import type { PersonErased } from './erasure.events.ts';
import { relinkingEvents, type RelinkingEvent } from './relinking.events.ts';

export type PersonId = string;

export const personStream = (person: PersonId): string => `person-${person}`;

/** What a person was invited as. */
export const PURPOSES = ['founder', 'member', 'representative'] as const;
export type Purpose = (typeof PURPOSES)[number];

export type PersonEvent =
  | RelinkingEvent
  | Event<
      'PersonLinked',
      {
        readonly person: PersonId;
        readonly purpose: Purpose;
        /** The invitation that the person accepted. Absent for the first founder, who needs none. */
        readonly invitation?: string;
        /** The party's id, for a representative. */
        readonly party?: string;
        readonly name: Encrypted;
        /** True if the person was already linked as a founder or member. */
        readonly again: boolean;
      }
    >
  | Event<'NameCorrected', { readonly person: PersonId; readonly name: Encrypted }>
  | Event<
      'TokenMinted',
      {
        readonly person: PersonId;
        readonly tokenId: string;
        readonly expiresAt: Instant;
        /** A person's id, or `operator`. */
        readonly by: string;
        /** Set if the person has a confirmed address and wants to be notified of new tokens. */
        readonly told?: true;
        /**
         * The identity that the token is issued for, if that differs from the person's id. It differs after a
         * relinking, and while a new identity is claiming to be the person.
         */
        readonly identity?: string;
      }
    >
  | Event<'TokensEnded', { readonly person: PersonId }>;

export const personEvents = describeEvents<PersonEvent>({
  ...relinkingEvents,
  PersonLinked: {
    wire: 'community.person-linked.v1',
    visibility: ({ person }) => ['community', { person }],
    routineOf: ({ person }) => person,
  },
  NameCorrected: { wire: 'community.name-corrected.v1', visibility: ({ person }) => ['community', { person }] },
  TokenMinted: { wire: 'community.token-minted.v1', isBookkeeping: true, visibility: ({ person }) => [{ person }] },
  TokensEnded: { wire: 'community.tokens-ended.v1', isBookkeeping: true, visibility: ({ person }) => [{ person }] },
});

interface Link {
  readonly purpose: Purpose;
  readonly invitation?: string;
  readonly party?: string;
}

export interface Person {
  /** One entry for each time the person was linked to the community, oldest first. Empty if they never joined. */
  readonly links: readonly Link[];
  readonly name?: Encrypted;
  /** The identity that signs in as this person after a relinking. If absent, the person's id is their identity. */
  readonly identity?: string;
  /** Earlier identities of this person that have since been replaced. */
  readonly former?: readonly string[];
  /** Set on an unlinked identity that claims to be an existing person. */
  readonly claims?: { readonly person: PersonId; readonly relinking: string };
  readonly relinking?: Relinking;
  /** The log position at which the person last ended their tokens. Those minted before it no longer work. */
  readonly tokensEndedAt?: number;
  /** The log position at which a new sign-in took over. Ballots cast before it cannot be changed. */
  readonly ballotsFixedAt?: number;
  readonly isErased?: true;
}

/** A relinking in progress. One steward starts it, and a second person confirms it. */
interface Relinking {
  readonly relinking: string;
  readonly by: PersonId;
  readonly codeHash: string;
  readonly letterHash?: string;
  readonly expiresAt: Instant;
  readonly confirmed?: { readonly identity: string; readonly effectiveAt: Instant };
}

/** The person that an identity signs in as. Undefined if the identity was replaced or the person was erased. */
export function resolvePersonOfIdentity(
  identity: string,
  load: <E extends Event, S>(fold: Fold<E, S>, stream: string) => S,
): PersonId | undefined {
  const own = load(person, personStream(identity));
  if (own.isErased) return undefined;
  const claimed = own.claims && load(person, personStream(own.claims.person));
  if (claimed?.identity === identity) return own.claims?.person;
  return own.identity === undefined && !claimed?.former?.includes(identity) ? identity : undefined;
}

/** Whether the identity is the person's current one, a former one, or a confirmed replacement. */
export const isIdentityOf = (identity: string, { identity: present, former = [], relinking }: Person): boolean =>
  [present, ...former, relinking?.confirmed?.identity].includes(identity);

export const isLinked = (state: Person): boolean => state.links.length > 0 || state.identity !== undefined;

export const isLinkedAs = (state: Person, purpose: Purpose): boolean =>
  state.links.some((link) => link.purpose === purpose);

/**
 * The parties that the person was ever invited to represent. To find out whether they still represent one, check that
 * party's stream.
 */
export const partiesEverRepresented = (state: Person): readonly string[] => [
  ...new Set(state.links.flatMap(({ party }) => party ?? [])),
];

function applyRelinkingEvent(
  state: Person,
  event: Recorded<Exclude<PersonEvent, { type: 'PersonLinked' | 'NameCorrected' | 'TokensEnded' }>>,
): Person {
  const { relinking, ...rest } = state;
  switch (event.type) {
    case 'RelinkingMoved': {
      const { relinking: id, by, codeHash, letterHash, expiresAt } = event.data;
      return {
        ...rest,
        relinking: { relinking: id, by, codeHash, expiresAt, ...(letterHash === undefined ? {} : { letterHash }) },
      };
    }
    case 'PersonClaimed':
      return { ...state, claims: { person: event.data.person, relinking: event.data.relinking } };
    case 'RelinkingConfirmed': {
      const { identity, effectiveAt } = event.data;
      return relinking ? { ...state, relinking: { ...relinking, confirmed: { identity, effectiveAt } } } : state;
    }
    case 'RelinkingStopped':
      return rest;
    case 'IdentityReplaced':
      return {
        ...rest,
        identity: event.data.identity,
        former: relinkedIdentitiesOf(state),
        ...(event.data.fixesBallots ? { ballotsFixedAt: event.position } : {}),
      };
    case 'TokenMinted':
      return state;
    default:
      return ignoreUnknown(state, event);
  }
}

/** The identities that the person was relinked to, oldest first. */
const relinkedIdentitiesOf = ({ former = [], identity }: Person): readonly string[] =>
  identity === undefined ? former : [...former, identity];

function evolve(state: Person, event: Recorded<PersonEvent | PersonErased>): Person {
  if (event.type === 'PersonErased') return { links: [], former: relinkedIdentitiesOf(state), isErased: true };
  if (event.type === 'NameCorrected') return { ...state, name: event.data.name };
  if (event.type === 'TokensEnded') return { ...state, tokensEndedAt: event.position };
  if (event.type !== 'PersonLinked') return applyRelinkingEvent(state, event);
  const { purpose, invitation, party, name } = event.data;
  const link: Link = {
    purpose,
    ...(invitation === undefined ? {} : { invitation }),
    ...(party === undefined ? {} : { party }),
  };
  return { ...state, links: [...state.links, link], name };
}

export const person: Fold<PersonEvent, Person> = { name: 'person', initial: { links: [] }, evolve };
