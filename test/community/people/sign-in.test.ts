// How a browser comes to act for a person, and how that ends.
import { describe, expect, test } from '@jest/globals';
import {
  charter,
  createFoundingLink,
  FOUNDING_RULES,
  person,
  readSignInPath,
  signInLinkCode,
  signInPath,
  signInDecider,
  type CharterEvent,
  type PersonEvent,
  type SignInEvent,
  type SignInLink,
} from '#community';
import { after, derivedId } from '#kernel';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';

const [ZARA, OREN, STOLEN] = [1, 2, 3].map((n) => `0000000${n}-0000-5000-8000-000000000000`) as [
  string,
  string,
  string,
];
const KEY = new Uint8Array(32).fill(7);
const LINK: SignInLink = { person: ZARA, link: OREN, until: after(NOON, { minutes: 10 }) };
const MONTH = after(NOON, { days: 30 });
const context = {
  charter: charter.initial,
  of: person.initial,
  linkCodeOf: (link: SignInLink) => signInLinkCode(KEY, link),
};

const signedIn = (
  signIn: string,
  more: { readonly identity?: string; readonly link?: string; readonly expiresAt?: string } = {},
): SignInEvent => ({
  type: 'SignedIn',
  data: { person: ZARA, signIn, identity: ZARA, expiresAt: MONTH, ...more },
});
const founded: CharterEvent = {
  type: 'CommunityFounded',
  data: {
    community: 'c',
    name: 'Mossgate',
    timeZone: 'UTC',
    language: 'en',
    charterText: '',
    firstFounder: ZARA,
    firstFounderName: 'sealed',
    founderInvitations: [],
    rules: FOUNDING_RULES,
  },
};
const linked: PersonEvent = {
  type: 'PersonLinked',
  data: { person: ZARA, purpose: 'founder', name: 'sealed', again: false },
};
const inTown = { charter: folded(charter, founded), of: folded(person, linked) };
const replaced: PersonEvent = {
  type: 'IdentityReplaced',
  data: { person: ZARA, identity: STOLEN, relinking: 'r' } as never,
};

describe('signing in', () => {
  test('is only possible as yourself', () => {
    given(signInDecider, [], context)
      .when('SignIn', { person: ZARA }, { actor: ZARA })
      .then(signedIn(derivedId(COMMAND)));
    given(signInDecider, [], context).when('SignIn', { person: ZARA }, { actor: OREN }).thenRefused('NotOnesSignIn');
  });

  test('proves the person’s current identity', () => {
    given(signInDecider, [], { ...context, of: folded(person, replaced) })
      .when('SignIn', { person: ZARA }, { actor: ZARA })
      .then(signedIn(derivedId(COMMAND), { identity: STOLEN }));
  });
});

describe('renewing a sign-in', () => {
  const command = { person: ZARA, signIn: 'a' };

  test('gives it the full term again', () => {
    const now = after(NOON, { days: 10 });
    const expiresAt = after(NOON, { days: 100 });
    const { state } = given(signInDecider, [signedIn('a'), signedIn('b')], { ...context, ...inTown })
      .when('RenewSignIn', command, { now })
      .then({ type: 'SignInRenewed', data: { ...command, expiresAt } });
    expect(state.devices.map((device) => device.expiresAt)).toEqual([expiresAt, MONTH]);
  });

  test('does not revive one that has expired or was signed out', () => {
    given(signInDecider, [signedIn('a')], context)
      .when('RenewSignIn', command, { now: MONTH })
      .thenRefused('NotSignedIn');
    given(signInDecider, [signedIn('a'), { type: 'SignedOut', data: command }], context)
      .when('RenewSignIn', command)
      .thenRefused('NotSignedIn');
  });
});

describe('a link', () => {
  const code = signInLinkCode(KEY, LINK);
  const used = { ...LINK, code };

  test('signs in whoever opens it, once', () => {
    const first = given(signInDecider, [], context)
      .when('SignInByLink', used)
      .then(signedIn(derivedId(COMMAND), { link: OREN }));
    expect(first.state.devices).toHaveLength(1);
    given(signInDecider, [signedIn('a', { link: OREN })], context)
      .when('SignInByLink', used)
      .thenRefused('SignInLinkUsed');
  });

  test('is valid until it expires, and only if unaltered', () => {
    given(signInDecider, [], context).when('SignInByLink', used, { now: LINK.until }).thenRefused('SignInLinkExpired');
    for (const altered of [{ person: OREN }, { until: MONTH }, { link: ZARA }, { code: `x${code.slice(1)}` }]) {
      given(signInDecider, [], context)
        .when('SignInByLink', { ...used, ...altered })
        .thenRefused('SignInLinkNotValid');
    }
  });

  test('for founding stops working once there is a community, even if unused', () => {
    const link = createFoundingLink(ZARA, LINK.until);
    const command = { ...link, code: signInLinkCode(KEY, link) };
    expect(given(signInDecider, [], context).when('SignInByLink', command).decision.accepted).toBe(true);
    given(signInDecider, [], { ...context, ...inTown })
      .when('SignInByLink', command)
      .thenRefused('SignInLinkUsed');
  });

  test('gives no identity to a person who is only on a register', () => {
    expect(given(signInDecider, [], { ...context, ...inTown }).when('SignInByLink', used).decision.accepted).toBe(true);
    given(signInDecider, [], { ...context, ...inTown, of: person.initial })
      .when('SignInByLink', used)
      .thenRefused('SignInLinkNotValid');
  });

  test('is a URL with its code after the #', () => {
    const [path = '', told] = signInPath(KEY, LINK).split('#');
    expect(told).toBe(code);
    expect(readSignInPath(path.replace('/sign-in/', ''))).toEqual(LINK);
    expect(readSignInPath('nonsense')).toBeUndefined();
  });
});

test('signing out affects only one browser', () => {
  const two = [signedIn('a'), signedIn('b')];
  const out = given(signInDecider, two, context)
    .when('SignOut', { signIn: 'a' }, { actor: ZARA })
    .then({ type: 'SignedOut', data: { person: ZARA, signIn: 'a' } });
  expect(out.state.devices.map(({ signIn }) => signIn)).toEqual(['b']);
  given(signInDecider, two, context).when('SignOut', { signIn: 'c' }, { actor: ZARA }).thenRefused('NotSignedIn');
});
