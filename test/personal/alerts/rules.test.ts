// Where push messages may go, how they are encrypted, how webhooks are configured, and who may subscribe how often.
import { randomBytes } from 'node:crypto';
import type { LookupFunction } from 'node:net';
import { describe, expect, test } from '@jest/globals';
import { sendHttpPost } from '#personal/alerts/dispatch/http-post.ts';
import { encryptPushPayload, createPushKeyPair, WebPush } from '#personal/alerts/dispatch/web-push.ts';
import { alertingProcess, alertsView } from '#personal/alerts';
import { isPushKey } from '#personal/alerts/push-key.ts';
import { subscriptionDecider, type SubscriptionEvent } from '#personal/alerts/subscription.ts';
import { PUBLIC, signInDecider, type SignInEvent } from '#community';
import { readConfig } from '#app/config.ts';
import { maySee, type Event, type Viewer } from '#kernel';
import { isPublicHttps, createPublicOnlyAgent } from '#outbound';
import { catalogue } from '#registry.ts';
import { CLOSES, opened, P, pollsClosed } from '../../governance/village.ts';
import { folded, given, recorded } from '../../support/given.ts';
import { insteadOfConnecting, openReceivers } from './receivers.ts';

/** From RFC 8291, section 5 and appendix A. */
const RFC = {
  p256dh: 'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4',
  auth: 'BTBZMqHH6r4Tts7J_aSIgg',
  sender: 'yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw',
  salt: 'DGv6ra1nlYgDCS1FRnbzlw',
  text: 'When I grow up, I want to be a watermelon',
  message:
    'DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_' +
    'yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN',
};

describe('a push message', () => {
  test('is encrypted as in the example of RFC 8291', async () => {
    const message = await encryptPushPayload(
      RFC.text,
      RFC,
      createPushKeyPair(Buffer.from(RFC.sender, 'base64url')),
      RFC.salt,
    );
    expect(message.toString('base64url')).toBe(RFC.message);
  });

  test('needs a key that is a point on the curve', () => {
    const keys = [RFC.p256dh, `${RFC.p256dh}=`, RFC.p256dh.replace('Vxsr', 'Vxss'), RFC.p256dh.slice(1), ''];
    expect(keys.map(isPushKey)).toEqual([true, true, false, false, false]);
  });
});

describe('an endpoint', () => {
  test.each(['https://push.quay.example/a?b=c', 'https://PUSH.quay.example.:8443/a'])('may be %s', (endpoint) => {
    expect(isPublicHttps(endpoint)).toBe(true);
  });

  test.each([
    'http://push.quay.example/a',
    'https://user:secret@push.quay.example/a',
    'https://localhost/a',
    'https://push.localhost./a',
    'https://printer/a',
    'https://printer.local/a',
    'https://db.internal/a',
    'https://127.0.0.1/a',
    'https://2130706433/a',
    'https://0x7f.1/a',
    'https://10.0.0.1/a',
    'https://[::1]/a',
    'https://[::ffff:10.0.0.1]/a',
    'file:///a',
    'push',
  ])('may not be %s', (endpoint) => {
    expect(isPublicHttps(endpoint)).toBe(false);
  });

  /** Sends to a name with these addresses. No socket is made: the request ends with the answer of its lookup. */
  async function sentTo(...addresses: readonly string[]) {
    const all = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }));
    const lookup: LookupFunction = (_host, _options, answer) => answer(null, all);
    let allowed: unknown;
    const restore = insteadOfConnecting((options, fail) => {
      options.lookup?.(options.host ?? '', { all: true }, (error, found) => {
        allowed = found;
        fail?.(error ?? new Error('this test connects nowhere'), undefined as never);
      });
      return undefined;
    });
    const push = new WebPush(randomBytes(32), { url: 'https://commons.example' }, createPublicOnlyAgent(lookup));
    const message = { payload: {}, isUrgent: false, seconds: 1 };
    const { cause } = await push.send({ ...RFC, endpoint: 'https://push.quay.example/a' }, message).finally(restore);
    return { cause, allowed };
  }

  test.each(['127.0.0.1', '0.0.0.0', '10.1.2.3', '172.16.0.1', '192.168.1.1', '169.254.1.1', '100.64.0.1'])(
    'is refused on connection if its name resolves to %s',
    async (address) => expect(await sentTo(address)).toEqual({ cause: 'NotPublic', allowed: undefined }),
  );

  test.each(['::1', 'fd00::1', 'fe80::1', '::ffff:10.0.0.1'])(
    'is refused if one of its addresses is %s',
    async (address) =>
      expect(await sentTo('93.184.215.14', address)).toEqual({ cause: 'NotPublic', allowed: undefined }),
  );

  test('is contacted at the exact address that was checked', async () => {
    expect((await sentTo('93.184.215.14')).allowed).toEqual([{ address: '93.184.215.14', family: 4 }]);
  });
});

test('a request to a receiver that never answers times out', async () => {
  const receivers = await openReceivers();
  receivers.manners.set('mute', new Promise(() => {}));
  const posting = { url: `http://127.0.0.1:${receivers.port}/mute`, headers: {}, body: Buffer.from('{}') };
  expect(await sendHttpPost(posting, 50)).toMatchObject({ name: 'AbortError' });
  await receivers.close();
});

describe('the operator’s webhooks', () => {
  const secret = `whsec_${'ab+/'.repeat(8)}`;
  const read = (text: string) => readConfig([], { BIOLITHIC_WEBHOOKS: text }).webhooks;

  const plain = { takesEndings: false, ringsOnce: false, isChat: false };

  test('each have a secret, and get every alert but endings unless told otherwise', () => {
    expect(read(`https://chat.example/a?b=c#secret=${secret}\n http://siren.lan/#only=alarm&secret=${secret}`)).toEqual(
      [
        {
          number: 1,
          url: 'https://chat.example/a?b=c',
          secret,
          topics: ['alarm', 'call-for-help', 'vote-closes'],
          ...plain,
        },
        { number: 2, url: 'http://siren.lan/', secret, topics: ['alarm'], ...plain },
      ],
    );
  });

  test('need no secret if they are chats', () => {
    const url = 'https://ntfy.example/yard?tpl=yes&m={{.plain}}';
    expect(read(`${url}#format=chat&endings=yes`)).toMatchObject([{ url, isChat: true, takesEndings: true }]);
  });

  test.each([
    ['https://chat.example/hidden#format=slack', 'takes format=chat, or no format='],
    [`https://chat.example/hidden#secret=${secret}&endings=no`, 'takes endings=yes, or no endings='],
    [`https://chat.example/hidden#secret=${secret}&once=no`, 'takes once=yes, or no once='],
    ['chat.example/hidden', 'must be an http or https URL'],
    ['https://chat.example/hidden', 'needs #secret='],
    ['https://chat.example/hidden#secret=whsec_c2hvcnQ=', 'at least 24 bytes'],
    [`https://chat.example/hidden#secret=${secret}ab==`, 'at least 24 bytes in base64'],
    [`https://chat.example/hidden#secret=${secret}&only=alarms`, 'takes only= with some of alarm,'],
    [
      `https://chat.example/hidden#secret=${secret}&for=alarm`,
      'takes only secret=, only=, endings=yes, once=yes and format=chat',
    ],
    [`https://chat.example/hidden#secret=${secret} `.repeat(2), 'the same URL twice'],
  ])('stop the service from starting if invalid, without quoting the setting: %s', (text, reason) => {
    expect(() => read(text)).toThrow(reason);
    expect(() => read(text)).not.toThrow(/hidden|ab\+/);
  });
});

const sealed = { endpoint: 'sealed', p256dh: 'sealed', auth: 'sealed' };
const on = (subscription: string, signIn?: string): SubscriptionEvent => ({
  type: 'PushSwitchedOn',
  data: { person: 'someone', subscription, ...sealed, ...(signIn && { signIn }) },
});

describe('subscribing', () => {
  const signedIn: SignInEvent = {
    type: 'SignedIn',
    data: { person: 'someone', signIn: 'phone', identity: 'someone', expiresAt: CLOSES },
  };
  const browsers = folded(signInDecider, signedIn);
  const nine = Array.from({ length: 9 }, (_, n) => on(`s${n}`));

  test('is limited to ten devices', () => {
    given(subscriptionDecider, nine, on('s9'), { browsers })
      .when('SwitchPushOn', sealed)
      .thenRefused('TooManyAlertDevices');
  });

  test('again in one browser replaces its subscription, also at the limit', () => {
    given(subscriptionDecider, nine, on('old', 'phone'), { browsers })
      .when('SwitchPushOn', { ...sealed, signIn: 'phone' }, { newId: () => 'new' })
      .then({ type: 'PushSwitchedOff', data: { person: 'someone', subscription: 'old' } }, on('new', 'phone'));
  });

  test('ignores signed-out browsers in the limit, and is refused for them', () => {
    const past = given(subscriptionDecider, nine, on('old', 'lost'), { browsers });
    past.when('SwitchPushOn', sealed, { newId: () => 'new' }).then(on('new'));
    past.when('SwitchPushOn', { ...sealed, signIn: 'lost' }).thenRefused('NotSignedIn');
  });

  test('cannot be renewed once alerts were switched off, or for another browser', () => {
    const off: SubscriptionEvent = { type: 'PushSwitchedOff', data: { person: 'someone', subscription: 'old' } };
    const gone: SubscriptionEvent = { ...off, data: { ...off.data, isGone: true } };
    const offAgain: SubscriptionEvent = { ...off, data: { ...off.data, subscription: 'new' } };
    for (const past of [
      [on('old', 'phone'), off],
      [on('old', 'phone'), gone, on('new', 'phone'), offAgain],
      [on('old', 'tablet')],
    ])
      given(subscriptionDecider, past, { browsers })
        .when('RenewPush', { ...sealed, signIn: 'phone' })
        .thenRefused('AlertsAlreadyOff');
  });

  test('ends on all devices when somebody is let back in under a new identity', () => {
    given(alertsView, on('s'), { type: 'IdentityReplaced', data: { person: 'someone' } }).then('subscriber', {});
  });
});

test('an upgrade sends no alert for a vote that is over', () => {
  given(alertingProcess, opened).thenOwed(`vote-closes.${P}`);
  given(alertingProcess, opened, pollsClosed).thenOwed();
});

test('members see an alarm’s delivery status, but not other people’s subscriptions or reminders', () => {
  const member = (person: string): Viewer => ({ person, linked: true, member: true, roles: ['steward'], parties: [] });
  const readers = [PUBLIC, member('other'), member('someone')];
  const events: Event[] = [
    on('s'),
    { type: 'PushSwitchedOff', data: { person: 'someone' } },
    { type: 'AlertRoundTaken', data: {} },
    { type: 'AlertSent', data: { kind: 'vote-closes' } },
    { type: 'AlertSent', data: { kind: 'alarm' } },
  ];
  expect(recorded(events).map((event) => readers.map((one) => maySee(one, catalogue.audienceOf(event))))).toEqual([
    [false, false, true],
    [false, false, true],
    [false, false, false],
    [false, false, false],
    [false, true, true],
  ]);
});
