// Tracks the browsers that a person is signed in on. Each browser holds a cookie signed by the service. The cookie
// works only while the browser is still listed in this state.
import {
  accept,
  after,
  decider,
  defineRejections,
  derivedId,
  describeEvents,
  ignoreUnknown,
  instantOf,
  isSameCode,
  msOf,
  OPERATOR,
  refuse,
  computeSignedCode,
  type Act,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import type { Charter } from '../charter/charter.ts';
import { isLinked, type Person, type PersonId } from '../directory/person.ts';
import type { RenewSignIn, SignIn, SignInByLink, SignOut } from './sign-in.commands.ts';
import type { SharingEvent } from '../phones/phone.events.ts';

export const signInStream = (person: PersonId): string => `signins-${person}`;

export type SignInEvent =
  | Event<
      'SignedIn',
      {
        readonly person: PersonId;
        readonly signIn: string;
        /** The identity that signed in. If it is later replaced, the browser loses access. */
        readonly identity: string;
        readonly expiresAt: Instant;
        readonly device?: string;
        /** Id of the single-use link that was used, if any. */
        readonly link?: string;
      }
    >
  | Event<'SignInRenewed', { readonly person: PersonId; readonly signIn: string; readonly expiresAt: Instant }>
  | Event<'SignedOut', { readonly person: PersonId; readonly signIn: string }>;

const visibleToOwner = ({ person }: { readonly person: PersonId }) => [{ person }];

export const signInEvents = describeEvents<SignInEvent>({
  SignedIn: { wire: 'community.signed-in.v1', isBookkeeping: true, visibility: visibleToOwner },
  SignInRenewed: { wire: 'community.sign-in-renewed.v1', isBookkeeping: true, visibility: visibleToOwner },
  SignedOut: { wire: 'community.signed-out.v1', isBookkeeping: true, visibility: visibleToOwner },
});

export const signInRejections = defineRejections({
  NotOnesSignIn: [403, 'you cannot manage another person’s sign-in', 'Ask them to do it themselves.'],
  SignInLinkNotValid: [
    403,
    'this link is incomplete or not valid here',
    'Open it again from the original message, or ask for a new one.',
  ],
  SignInLinkExpired: [410, 'this link has expired', 'Ask for a new one.'],
  SignInLinkUsed: [410, 'this link has already been used', 'Each link works only once. Ask for a new one.'],
  PhoneIsShared: [409, 'several people share this browser', 'Open a sign-in link in it, and choose a PIN.'],
  NotSignedIn: [404, 'that browser is already signed out', 'You do not need to do anything else.'],
});

export interface SignInLink {
  readonly person: PersonId;
  readonly link: string;
  readonly until: Instant;
}

/** The secret code of a sign-in link. */
export const signInLinkCode = (key: Uint8Array, { person, link, until }: SignInLink): string =>
  computeSignedCode(key, 'link', person, link, until);

const LINK = /^([0-9a-f-]{36})\.([0-9a-f-]{36})\.([0-9a-z]{1,7})$/;

/** Rounds down to whole seconds, because that is how a link's path stores its expiry. */
const floorToSeconds = (at: Instant): Instant => instantOf(Math.floor(msOf(at) / 1000) * 1000);

/** A sign-in link's path. The code follows the #, so the browser never sends it and no access log records it. */
export function signInPath(key: Uint8Array, { person, link, until: exactly }: SignInLink): string {
  const until = floorToSeconds(exactly);
  return `/sign-in/${person}.${link}.${(msOf(until) / 1000).toString(36)}#${signInLinkCode(key, { person, link, until })}`;
}

/**
 * Builds the first founder's sign-in link. Its id is derived from the person and the expiry, so that the decider can
 * later tell a founding link from an ordinary one.
 */
export function createFoundingLink(person: PersonId, exactly: Instant): SignInLink {
  const until = floorToSeconds(exactly);
  return { person, link: derivedId(person, until), until };
}

/** Parses the last segment of a sign-in link's path, before the #. */
export function readSignInPath(text: string): SignInLink | undefined {
  const [, person = '', link = '', until = ''] = LINK.exec(text) ?? [];
  return person === '' ? undefined : { person, link, until: instantOf(Number.parseInt(until, 36) * 1000) };
}

export interface Device {
  readonly signIn: string;
  readonly identity: string;
  readonly since: Instant;
  readonly renewedAt?: Instant;
  readonly expiresAt: Instant;
  readonly device?: string;
  /** Set while the sign-in is behind a PIN on a shared phone. */
  readonly shared?: { readonly phone: string; readonly isOwner: boolean } | undefined;
  /** The log position at which it last became a plain sign-in again. */
  readonly sharingEndedAt?: number;
}

export interface SignIns {
  /** Oldest first. */
  readonly devices: readonly Device[];
  /**
   * Ids of the most recently used sign-in links, newest last, kept so that no link works twice. Older links have
   * expired anyway.
   */
  readonly links: readonly string[];
}

/** The most browsers that a person can be signed in on. A further sign-in replaces the oldest. */
const MAX_DEVICES = 30;
const MAX_LINKS = 100;

const changeDevice = (state: SignIns, signIn: string, change: Partial<Device>): SignIns => ({
  ...state,
  devices: state.devices.map((one) => (one.signIn === signIn ? { ...one, ...change } : one)),
});

function evolve(state: SignIns, event: Recorded<SignInEvent | SharingEvent>): SignIns {
  if (event.type === 'PhoneShared' || event.type === 'PhoneOwnerChanged') {
    const { signIn, phone, isOwner } = event.data;
    return changeDevice(state, signIn, { shared: { phone, isOwner } });
  }
  if (event.type === 'PhoneSharingEnded')
    return changeDevice(state, event.data.signIn, { shared: undefined, sharingEndedAt: event.position });
  if (event.type === 'SignedOut')
    return { ...state, devices: state.devices.filter(({ signIn }) => signIn !== event.data.signIn) };
  if (event.type === 'SignInRenewed') {
    const { signIn, expiresAt } = event.data;
    return changeDevice(state, signIn, { renewedAt: instantOf(event.time), expiresAt });
  }
  if (event.type !== 'SignedIn') return ignoreUnknown(state, event);
  const { signIn, identity, expiresAt, device, link } = event.data;
  const since = instantOf(event.time);
  const one: Device = { signIn, identity, since, expiresAt, ...(device === undefined ? {} : { device }) };
  const devices = [...state.devices.filter((before) => before.expiresAt > since), one].slice(-MAX_DEVICES);
  return { devices, links: link === undefined ? state.links : [...state.links, link].slice(-MAX_LINKS) };
}

export interface SigningInContext {
  readonly charter: Charter;
  /** The person who is signing in. */
  readonly of: Person;
  readonly linkCodeOf: (link: SignInLink) => string;
}

/** How long a sign-in lasts before the founding, when there is no charter to set the period. */
const LIFETIME_BEFORE_FOUNDING = { days: 30 };

const signInExpiryOf = ({ charter, now }: SigningInContext & Act): Instant =>
  after(now, charter.status === 'absent' ? LIFETIME_BEFORE_FOUNDING : charter.rules.token);

export const signInDecider = decider<SignInEvent, SignIns>()({
  name: 'sign-ins',
  initial: { devices: [], links: [] },
  evolve,
  decide: {
    SignIn(command: SignIn, _state, context: SigningInContext & Act) {
      const { actor } = context;
      if (actor !== command.person && actor !== OPERATOR) return refuse(signInRejections.NotOnesSignIn());
      return acceptSignIn(command, context);
    },

    SignInByLink(command: SignInByLink, state, context: SigningInContext & Act) {
      const { person, link, until, code } = command;
      if (!isSameCode(code, context.linkCodeOf({ person, link, until })))
        return refuse(signInRejections.SignInLinkNotValid());
      if (context.now >= until) return refuse(signInRejections.SignInLinkExpired({ until }));
      // Until the community is founded, the service prints a founding link every time it starts. All those links stop
      // working after the founding.
      const isOver = context.charter.status !== 'absent' && link === createFoundingLink(person, until).link;
      if (isOver || state.links.includes(link)) return refuse(signInRejections.SignInLinkUsed());
      // An imported member gets their first identity only when two stewards confirm it. The operator must not be able
      // to bypass that by issuing a sign-in link.
      if (context.charter.status !== 'absent' && !isLinked(context.of))
        return refuse(signInRejections.SignInLinkNotValid());
      return acceptSignIn(command, context, link);
    },

    RenewSignIn({ person, signIn }: RenewSignIn, state, context: SigningInContext & Act) {
      if (!state.devices.some((one) => one.signIn === signIn && context.now < one.expiresAt))
        return refuse(signInRejections.NotSignedIn());
      return accept({ type: 'SignInRenewed', data: { person, signIn, expiresAt: signInExpiryOf(context) } });
    },

    SignOut({ signIn }: SignOut, state, { actor }: SigningInContext & Act) {
      if (!state.devices.some((one) => one.signIn === signIn)) return refuse(signInRejections.NotSignedIn());
      return accept({ type: 'SignedOut', data: { person: actor, signIn } });
    },
  },
});

function acceptSignIn({ person, device }: SignIn, context: SigningInContext & Act, link?: string) {
  const { of, newId } = context;
  const data = {
    person,
    signIn: newId(),
    identity: of.identity ?? person,
    expiresAt: signInExpiryOf(context),
    ...(device === undefined ? {} : { device }),
    ...(link === undefined ? {} : { link }),
  };
  return accept<SignInEvent>({ type: 'SignedIn', data });
}
