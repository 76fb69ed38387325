// Browsers that a person is signed in with. Each holds a cookie that only the service can make, and that ends with its entry here.
import {
  accept,
  after,
  decider,
  defineRejections,
  derivedId,
  describeEvents,
  instantOf,
  isSameCode,
  msOf,
  OPERATOR,
  refuse,
  signedCode,
  type Act,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import type { Charter } from '../charter/charter.ts';
import { isLinked, type Person, type PersonId } from './person.ts';
import type { RenewSignIn, SignIn, SignInByLink, SignOut } from './sign-in.commands.ts';

export const signInStream = (person: PersonId): string => `signins-${person}`;

export type SignInEvent =
  | Event<
      'SignedIn',
      {
        readonly person: PersonId;
        readonly signIn: string;
        /** The identity that it proves: when another one takes its place, the browser is a stranger's. */
        readonly identity: string;
        readonly expiresAt: Instant;
        readonly device?: string;
        /** The link that it came by, which holds once. */
        readonly link?: string;
      }
    >
  | Event<'SignInRenewed', { readonly person: PersonId; readonly signIn: string; readonly expiresAt: Instant }>
  | Event<'SignedOut', { readonly person: PersonId; readonly signIn: string }>;

const own = ({ person }: { readonly person: PersonId }) => [{ person }];

export const signInEvents = describeEvents<SignInEvent>({
  SignedIn: { wire: 'community.signed-in.v1', visibility: own },
  SignInRenewed: { wire: 'community.sign-in-renewed.v1', visibility: own },
  SignedOut: { wire: 'community.signed-out.v1', visibility: own },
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
  NotSignedIn: [404, 'that browser is already signed out', 'You do not need to do anything else.'],
});

export interface SignInLink {
  readonly person: PersonId;
  readonly link: string;
  readonly until: Instant;
}

/** Proves a link that signs in. */
export const signInLinkCode = (key: Uint8Array, { person, link, until }: SignInLink): string =>
  signedCode(key, 'link', person, link, until);

const LINK = /^([0-9a-f-]{36})\.([0-9a-f-]{36})\.([0-9a-z]{1,7})$/;

/** An address has room for whole seconds. */
const wholeSeconds = (at: Instant): Instant => instantOf(Math.floor(msOf(at) / 1000) * 1000);

/** Address of a link, below the service's own. What follows # never leaves the browser: no log on the way has it. */
export function signInPath(key: Uint8Array, { person, link, until: exactly }: SignInLink): string {
  const until = wholeSeconds(exactly);
  return `/sign-in/${person}.${link}.${(msOf(until) / 1000).toString(36)}#${signInLinkCode(key, { person, link, until })}`;
}

/** The link by which the first founder gets in. It is told from others by its id, which follows from the rest. */
export function foundingLink(person: PersonId, exactly: Instant): SignInLink {
  const until = wholeSeconds(exactly);
  return { person, link: derivedId(person, until), until };
}

/** What such an address says before the #. */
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
}

export interface SignIns {
  /** In the order in which they came. */
  readonly devices: readonly Device[];
  /** Links that were used, newest last: older ones have expired by themselves. */
  readonly links: readonly string[];
}

/** Of each person, at most: the oldest makes room. */
const MOST_DEVICES = 30;
const MOST_LINKS = 100;

function evolve(state: SignIns, event: Recorded<SignInEvent>): SignIns {
  if (event.type === 'SignedOut')
    return { ...state, devices: state.devices.filter(({ signIn }) => signIn !== event.data.signIn) };
  if (event.type === 'SignInRenewed') {
    const { signIn, expiresAt } = event.data;
    const renewedAt = instantOf(event.time);
    const devices = state.devices.map((one) => (one.signIn === signIn ? { ...one, renewedAt, expiresAt } : one));
    return { ...state, devices };
  }
  if (event.type !== 'SignedIn') return state;
  const { signIn, identity, expiresAt, device, link } = event.data;
  const since = instantOf(event.time);
  const one: Device = { signIn, identity, since, expiresAt, ...(device === undefined ? {} : { device }) };
  const devices = [...state.devices.filter((before) => before.expiresAt > since), one].slice(-MOST_DEVICES);
  return { devices, links: link === undefined ? state.links : [...state.links, link].slice(-MOST_LINKS) };
}

export interface SigningInContext {
  readonly charter: Charter;
  /** Who signs in. */
  readonly of: Person;
  readonly linkCodeOf: (link: SignInLink) => string;
}

/** How long a browser stays signed in where no charter says how long tokens hold. */
const BEFORE_THE_CHARTER = { days: 30 };

const expiryOf = ({ charter, now }: SigningInContext & Act): Instant =>
  after(now, charter.status === 'absent' ? BEFORE_THE_CHARTER : charter.rules.token);

export const signIns = decider<SignInEvent, SignIns>()({
  name: 'sign-ins',
  initial: { devices: [], links: [] },
  evolve,
  decide: {
    SignIn(command: SignIn, _state, context: SigningInContext & Act) {
      const { actor } = context;
      if (actor !== command.person && actor !== OPERATOR) return refuse(signInRejections.NotOnesSignIn());
      return signedIn(command, context);
    },

    SignInByLink(command: SignInByLink, state, context: SigningInContext & Act) {
      const { person, link, until, code } = command;
      if (!isSameCode(code, context.linkCodeOf({ person, link, until })))
        return refuse(signInRejections.SignInLinkNotValid());
      if (context.now >= until) return refuse(signInRejections.SignInLinkExpired({ until }));
      // Each start of a service without a community prints one: whatever is left of them opens nothing once there is one.
      const isOver = context.charter.status !== 'absent' && link === foundingLink(person, until).link;
      if (isOver || state.links.includes(link)) return refuse(signInRejections.SignInLinkUsed());
      // Who is on a register alone gets an identity from two stewards, and from no operator.
      if (context.charter.status !== 'absent' && !isLinked(context.of))
        return refuse(signInRejections.SignInLinkNotValid());
      return signedIn(command, context, link);
    },

    RenewSignIn({ person, signIn }: RenewSignIn, state, context: SigningInContext & Act) {
      if (!state.devices.some((one) => one.signIn === signIn && context.now < one.expiresAt))
        return refuse(signInRejections.NotSignedIn());
      return accept({ type: 'SignInRenewed', data: { person, signIn, expiresAt: expiryOf(context) } });
    },

    SignOut({ signIn }: SignOut, state, { actor }: SigningInContext & Act) {
      if (!state.devices.some((one) => one.signIn === signIn)) return refuse(signInRejections.NotSignedIn());
      return accept({ type: 'SignedOut', data: { person: actor, signIn } });
    },
  },
});

function signedIn({ person, device }: SignIn, context: SigningInContext & Act, link?: string) {
  const { of, newId } = context;
  const data = {
    person,
    signIn: newId(),
    identity: of.identity ?? person,
    expiresAt: expiryOf(context),
    ...(device === undefined ? {} : { device }),
    ...(link === undefined ? {} : { link }),
  };
  return accept<SignInEvent>({ type: 'SignedIn', data });
}
