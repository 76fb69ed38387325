// Alarms, calls for help and closing votes reach phones and webhooks, also when some are slow, refuse or disappear.
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { jwtVerify } from 'jose';
import { USUAL_EMERGENCY } from '#web/pages/community/charter/suggested-rules.ts';
import { createLogger } from '#engine/http/opening';
import { SYSTEM_ACTOR } from '#kernel';
import { Dispatcher } from '#personal/alerts/dispatch';
import type { Submission } from '#runtime';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { startTestService } from '../../support/service.ts';
import { until } from '../../support/until.ts';
import type { Somebody } from '../../support/person.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { insteadOfConnecting, openReceivers, type Receivers } from './receivers.ts';

journey();

let town: TownWithYard;
let receivers: Receivers;
let restore: () => void;
let chat: ReturnType<Receivers['webhook']>;
let siren: typeof chat;
let room: typeof chat;
let log: typeof chat;
let kims: ReturnType<Receivers['phone']>;
let zaras: typeof kims;
let maras: typeof kims;

const warnings: string[] = [];
const logger = createLogger('warn', { write: (line) => void warnings.push(line) });

beforeAll(async () => {
  receivers = await openReceivers();
  // Whatever name an endpoint has, its connection leads to the receivers here, and nothing is looked up.
  restore = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  [chat, siren] = [receivers.webhook('chat'), receivers.webhook('siren', '&only=alarm&once=yes')];
  room = receivers.webhook('room', '&format=chat&only=call-for-help');
  log = receivers.webhook('log', '&endings=yes&only=call-for-help');
  [kims, zaras, maras] = [receivers.phone('kim'), receivers.phone('zara'), receivers.phone('mara')];
  town = await openTownWithYard({
    logger,
    rules: { emergency: USUAL_EMERGENCY },
    argv: [
      '--webhooks',
      [chat, siren, room, log].map(({ option }) => option).join(' '),
      '--public-url',
      'https://commons.example',
    ],
  });
  await town.does(town.kim, 'POST /my-page/push', kims.subscription);
  await town.does(town.zara, 'POST /my-page/push', { ...zaras.subscription, language: 'de' });
  await town.does(town.mara, 'POST /my-page/push', maras.subscription);
});
afterAll(async () => {
  await town.close();
  await receivers.close();
  restore();
});
beforeEach(async () => {
  await passes({ hours: 2 });
  receivers.forget();
});

const passes: TownWithYard['passes'] = (time) => town.passes(time);
const newPlace = (name: string) => town.makes(town.kim, 'POST /places', { name, party: town.community });
const raise = (site: string, kind = 'heat') => town.makes(town.mara, 'POST /incidents', { kind, site });

/** Mara raises an alarm at a place whose contacts are Kim and Zara. */
async function alarmAt(name: string, contacts: readonly Somebody[] = [town.kim, town.zara]): Promise<string> {
  const site = await newPlace(name);
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: contacts.map(({ id }) => id) });
  return raise(site);
}

/** Zara answers at once, so the alarm goes no further, and only its own deliveries are counted. */
async function answeredAt(name: string): Promise<string> {
  const incident = await alarmAt(name);
  await town.does(town.zara, `POST /incidents/${incident}/responders`);
  return incident;
}

const callForIce = (subject: string, more: object = {}) =>
  town.makes(town.kim, 'POST /calls-for-help', {
    occasion: 'incident',
    subject,
    title: 'Bring ice',
    where: 'Vat',
    until: town.in({ hours: 3 }),
    needs: [{ kind: 'things', what: 'Ice', amount: 40 }],
    ...more,
  });

const missed = async (subject: string) =>
  (await town.reads<{ rows: object[] }>(town.mara, `/alerts?subject=${subject}`)).rows;

const titlesOn = (phone: typeof kims) => phone.shown().map(({ title }) => String(title));

/** Lets everything be sent, and forgets it. */
async function later(): Promise<void> {
  await passes({ minutes: 1 });
  receivers.forget();
}

async function does(...request: Parameters<TownWithYard['does']>): Promise<void> {
  await town.does(...request);
  await passes({});
}

describe('an alarm', () => {
  test('reaches the phones of keepers and stewards, each in its language, and every webhook', async () => {
    const incident = await raise(await newPlace('Digester'));
    expect(await town.reads(town.mara, `/alerts/reach/${incident}`)).toMatchObject({ people: 2, webhooks: 2 });
    const path = `/incidents/${incident}`;
    expect(kims.shown()).toMatchObject([{ title: 'Alarm: Fire or heat at Digester', path, isUrgent: true }]);
    expect(zaras.shown()).toMatchObject([{ title: 'Alarm: Feuer oder Hitze (Digester)' }]);
    expect(maras.shown()).toEqual([]);
    const data = { id: incident, url: `https://commons.example${path}`, kind: 'heat', location: 'Digester' };
    for (const hook of [chat, siren]) expect(hook.verified()).toMatchObject([{ type: 'alarm.raised', data }]);
    expect(receivers.at('chat')[0]?.headers).toMatchObject({ 'user-agent': 'Biolithic' });
  });

  test('is signed with the key that browsers subscribe with', async () => {
    await alarmAt('Gate');
    const { publicKey } = await town.reads<{ publicKey: string }>(town.kim, '/my-page/push');
    const { authorization = '', ...headers } = receivers.at('kim')[0]?.headers ?? {};
    expect(headers).toMatchObject({ 'content-encoding': 'aes128gcm', ttl: '86400', urgency: 'high' });
    const [, token = '', k] = /^vapid t=(.+), k=(.+)$/.exec(authorization) ?? [];
    expect(k).toBe(publicKey);
    const curve = { name: 'ECDSA', namedCurve: 'P-256' };
    const key = await crypto.subtle.importKey('raw', Buffer.from(publicKey, 'base64url'), curve, false, ['verify']);
    const { payload } = await jwtVerify(token, key, { audience: 'https://push.quay.example' });
    expect(payload.sub).toBe('https://commons.example');
    expect(payload.exp).toBeLessThan(Date.now() / 1000 + 86_400);
  });

  test('that joins another rings again only if it says something new', async () => {
    const site = await newPlace('Shed');
    // An alert has the name that its incident has when it is sent.
    for (const kind of ['break-in', 'break-in', 'hurt']) {
      await raise(site, kind);
      await passes({});
    }
    expect(
      kims
        .shown()
        .map(({ title }) => String(title))
        .toSorted(),
    ).toEqual(['Alarm: Break-in at Shed', 'Alarm: Injury and break-in at Shed']);
  });

  test('goes to the keepers and stewards if no contact can be reached, and so does its ending', async () => {
    const incident = await alarmAt('Loft', [town.lee]);
    await passes({});
    expect(await missed(incident)).toContainEqual(expect.objectContaining({ person: town.lee.id, cause: 'NoDevice' }));
    const kim = await browserOf(town.service, town.kim.id);
    const { text } = await kim.open(`/incidents/${incident}`);
    expect(text).toMatch(/Not reached by phone notification or email: [^.]*Lee/);
    expect(text).toMatch(/Alerted by phone notification: [^.]*Zara/);
    const { place } = await town.reads<{ place: string }>(town.kim, `/incidents/${incident}`);
    expect((await kim.open(`/incidents/plans/${place}`)).text).toContain('Kim Lee (cannot be reached) Mara');

    // Whoever was alerted hears the ending, although the contact can be reached by then.
    await passes({ minutes: 1 });
    const lees = await town.makes(town.lee, 'POST /my-page/push', receivers.phone('lee').subscription);
    await does(town.zara, `POST /incidents/${incident}/closure`, { cause: 'A stuck fan' });
    expect(titlesOn(kims)).toEqual(['Alarm: Fire or heat at Loft', 'All clear: Fire or heat at Loft']);
    await does(town.lee, `DELETE /my-page/push/${lees}`);
  });

  test('still reaches a keeper on a retry, although the contact has switched on alerts since', async () => {
    receivers.manners.set('kim', 503);
    await alarmAt('Hayloft', [town.lee]);
    await passes({});
    await passes({ seconds: 1 });
    receivers.forget();
    const lees = await town.makes(town.lee, 'POST /my-page/push', receivers.phone('late').subscription);
    await passes({ minutes: 1 });
    expect(titlesOn(kims)).toEqual(['Alarm: Fire or heat at Hayloft']);
    await does(town.lee, `DELETE /my-page/push/${lees}`);
  });

  test('goes to the keepers and stewards if the contact’s only phone turns out to be gone', async () => {
    await town.does(town.lee, 'POST /my-page/push', receivers.phone('dead').subscription);
    receivers.manners.set('dead', 410);
    const incident = await alarmAt('Stable', [town.lee]);
    await passes({});
    await passes({ minutes: 1 });
    await does(town.zara, `POST /incidents/${incident}/closure`, { cause: 'A stuck fan' });
    expect(titlesOn(kims)).toEqual(['Alarm: Fire or heat at Stable', 'All clear: Fire or heat at Stable']);
  });

  test('is not raised by a report that is made from its incident', async () => {
    const incident = await alarmAt('Attic');
    await later();
    await does(town.mara, 'POST /sabotage', { incident, statement: 'The fan was jammed.' });
    expect([...kims.shown(), ...chat.verified()]).toEqual([]);
  });

  test('gets its all-clear when its own incident is closed, and not when an older one at its place is', async () => {
    const site = await newPlace('Silo');
    const old = await raise(site);
    await passes({ days: 2 });
    await raise(site);
    await passes({ days: 2 });
    const newest = await raise(site);
    await later();
    for (const incident of [old, newest])
      await does(town.zara, `POST /incidents/${incident}/closure`, { cause: 'A stuck fan' });
    expect(titlesOn(kims)).toEqual([
      'Closed, but another is open: Fire or heat at Silo',
      'All clear: Fire or heat at Silo',
    ]);
  });

  test('lists the people it could not reach, for members only', async () => {
    const incident = await alarmAt('Cellar', [town.kim, town.lee]);
    expect(await missed(incident)).toMatchObject([{ kind: 'alarm', person: town.lee.id, cause: 'NoDevice' }]);
    const mara = await browserOf(town.service, town.mara.id);
    const rana = await browserOf(town.service, town.rana.id);
    expect((await mara.open(`/alerts?subject=${incident}`)).text).toContain(
      'Alarm: Cellar Lee Alerts are not switched on',
    );
    expect((await rana.open('/alerts')).status).toBe(403);
    expect((await town.tries(town.rana, 'GET /alerts')).status).toBe(403);
  });
});

describe('an alarm that gets its place afterwards', () => {
  test('alerts the people in that place’s plan, and is retried with the place', async () => {
    const site = await newPlace('Cistern');
    await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [town.mara.id] });
    receivers.manners.set('kim', 503);
    const incident = await town.makes(town.lee, 'POST /incidents', { kind: 'leak' });
    await passes({});
    receivers.forget();
    await does(town.lee, `POST /incidents/${incident}/location`, { site });
    await passes({ minutes: 1 });
    await does(town.lee, `POST /incidents/${incident}/closure`, { cause: 'A loose hose' });
    for (const phone of [maras, kims])
      expect(titlesOn(phone)).toEqual(['Alarm: Leak or gas at Cistern', 'All clear: Leak or gas at Cistern']);
  });

  test('tells webhooks the place, but does not ring a siren that asked to ring once', async () => {
    const site = await newPlace('Quarry');
    const incident = await town.makes(town.mara, 'POST /incidents', { kind: 'break-in' });
    await passes({});
    await does(town.mara, `POST /incidents/${incident}/location`, { site });
    expect(chat.verified()).toMatchObject([{ data: { id: incident } }, { data: { id: incident, location: 'Quarry' } }]);
    expect(siren.ids()).toEqual(chat.ids().slice(0, 1));
    // Something new at that place rings it again.
    await raise(site, 'hurt');
    await passes({});
    expect(siren.ids()).toHaveLength(2);
  });

  test('and joins another incident ends once for a webhook, which learns the ids of the parts', async () => {
    const site = await newPlace('Smithy');
    const whole = await raise(site);
    const part = await town.makes(town.mara, 'POST /incidents', { kind: 'heat' });
    for (const subject of [whole, part]) await callForIce(subject);
    await does(town.mara, `POST /incidents/${part}/location`, { site });
    await later();
    await does(town.lee, `POST /incidents/${whole}/closure`, { cause: 'A stuck fan' });
    expect(log.verified()).toMatchObject([{ type: 'incident.closed', data: { id: whole, parts: [part] } }]);
  });

  test('and joins another incident sends no all-clear until both are closed, and then only one', async () => {
    const site = await newPlace('Forge');
    await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [town.kim.id] });
    const whole = await raise(site);
    const part = await town.makes(town.mara, 'POST /incidents', { kind: 'heat' });
    await later();
    await does(town.mara, `POST /incidents/${part}/location`, { site });
    await does(town.mara, `POST /incidents/${whole}/responders`);
    expect([kims, zaras, maras].flatMap(titlesOn)).toEqual([]);
    await does(town.lee, `POST /incidents/${whole}/closure`, { cause: 'A stuck fan' });
    // Kim was alerted to both, and her phone shows one message for a tag. Zara was alerted only to the part. Mara was
    // never alerted, but is on her way.
    const onScreen = (phone: typeof kims) => [...new Map(phone.shown().map(({ tag, title }) => [tag, title])).values()];
    expect([kims, zaras, maras].map(onScreen)).toEqual([
      ['All clear: Fire or heat at Forge'],
      ['Entwarnung: Feuer oder Hitze (Forge)'],
      ['All clear: Fire or heat at Forge'],
    ]);
  });

  test('and joins another incident still shows whom it reached, and whom it missed', async () => {
    const whole = await alarmAt('Kiln', [town.kim]);
    const { place: site } = await town.reads<{ place: string }>(town.mara, `/incidents/${whole}`);
    const part = await town.makes(town.mara, 'POST /incidents', { kind: 'hurt' });
    await does(town.mara, `POST /incidents/${part}/location`, { site });
    const { text, html } = await (await browserOf(town.service, town.mara.id)).open(`/incidents/${whole}`);
    expect(text).toContain('The alert was sent to 2 people’s phones. It went to 2 connected services');
    expect(html).toContain(`href="/alerts?subject=${part}"`);
  });
});

test('an alarm that is moved reaches each phone that had the wrong place once', async () => {
  const [wrong, right] = [await newPlace('Sluice'), await newPlace('Jetty')];
  await town.does(town.kim, `POST /incidents/plans/${right}`, { contacts: [town.kim.id] });
  const incident = await town.makes(town.mara, 'POST /incidents', { kind: 'heat', site: wrong });
  await does(town.mara, 'POST /incidents', { kind: 'hurt', site: wrong });
  await later();
  await does(town.mara, `POST /incidents/${incident}/location`, { site: right });
  expect([kims, zaras, maras].map((phone) => phone.shown())).toMatchObject([
    [{ title: 'Alarm: Injury and fire or heat at Jetty', replaces: [`/incidents/${incident}`] }],
    [{ title: expect.stringContaining('Jetty') }],
    [],
  ]);
  await does(town.lee, `POST /incidents/${incident}/closure`, { cause: 'A spark' });
});

describe('a receiver', () => {
  test('that is slow does not delay the other receivers, the delivery count or the next alarm', async () => {
    const { promise: late, resolve: answer } = Promise.withResolvers<number>();
    receivers.manners.set('chat', late).set('kim', late);
    const first = await answeredAt('Kiln');
    await answeredAt('Press');
    await until(() => zaras.shown().length === 2 && siren.ids().length === 2);
    const reach = async () => (await town.does(town.mara, `GET /alerts/reach/${first}`)).body;
    while ((await reach())['people'] === 0) await sleep(20);
    expect(await reach()).toMatchObject({ people: 1 });
    answer(200);
    await passes({ minutes: 5 });
    expect(await reach()).toMatchObject({ people: 2, webhooks: 2 });
    expect([kims.shown().length, chat.ids().length]).toEqual([2, 2]);
  });

  test('that fails or disappears is listed, and is the only one retried, under the same id', async () => {
    receivers.manners.set('siren', 'vanishes').set('kim', 503);
    const incident = await answeredAt('Boiler');
    expect(await missed(incident)).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ webhook: 2, cause: 'Unavailable', status: null }),
        expect.objectContaining({ person: town.kim.id, cause: 'Unavailable', status: 503 }),
      ]),
    );
    receivers.manners.clear();
    await passes({ minutes: 10 });
    expect(await missed(incident)).toEqual([]);
    expect([kims.shown().length, zaras.shown().length, chat.ids().length]).toEqual([2, 1, 1]);
    expect(siren.ids()).toEqual([...chat.ids(), ...chat.ids()]);
  });

  test('that stays down is no longer retried once the alarm is stale', async () => {
    receivers.manners.set('siren', 500);
    const incident = await answeredAt('Tank');
    await passes({ minutes: 15 });
    expect(siren.ids()).toHaveLength(7);
    receivers.manners.clear();
    await passes({ days: 1 });
    expect(siren.ids()).toHaveLength(7);
    expect(await missed(incident)).toMatchObject([{ webhook: 2, cause: 'Unavailable', status: 500 }]);
  });

  test('that asks to wait is tried again when the wait is over, and not before', async () => {
    receivers.manners.set('siren', 429).set('kim', 503);
    receivers.waits.set('siren', '120').set('kim', new Date(Date.now() + 400_000).toUTCString());
    const incident = await answeredAt('Kiln');
    await passes({});
    receivers.manners.clear();
    const tries = () => [siren.ids().length, kims.shown().length];
    await passes({ seconds: 119 });
    expect(tries()).toEqual([1, 1]);
    await passes({ seconds: 1 });
    expect(tries()).toEqual([2, 1]);
    await passes({ seconds: 180 });
    expect(tries()).toEqual([2, 1]);
    await passes({ seconds: 100 });
    expect(tries()).toEqual([2, 2]);
    expect(await missed(incident)).toEqual([]);
  });

  test('that asks to wait again is obeyed again', async () => {
    receivers.manners.set('siren', 429);
    receivers.waits.set('siren', '400');
    await alarmAt('Flue');
    await passes({ seconds: 799 });
    expect(siren.ids()).toHaveLength(2);
    await passes({ seconds: 1 });
    expect(siren.ids()).toHaveLength(3);
  });

  test('that asks to wait beyond the alarm’s life gets no more of it, and delays neither others nor the next alarm', async () => {
    receivers.manners.set('siren', 429).set('chat', 500);
    receivers.waits.set('siren', '9'.repeat(400)).set('chat', 'soon');
    const incident = await answeredAt('Hopper');
    await passes({ hours: 1 });
    expect([siren.ids().length, chat.ids().length]).toEqual([1, 7]);
    expect(await missed(incident)).toContainEqual(expect.objectContaining({ webhook: 2, status: 429 }));
    await alarmAt('Chute');
    await passes({});
    expect(siren.ids()).toHaveLength(2);
  });

  test('is not retried after a false alarm, either for the alarm or for its call for help', async () => {
    receivers.manners.set('siren', 500).set('mara', 503);
    const incident = await alarmAt('Loft');
    await callForIce(incident);
    await passes({});
    await town.does(town.kim, `POST /incidents/${incident}/false-alarm`, { reason: 'Steam' });
    await passes({ minutes: 10 });
    expect(siren.ids()).toHaveLength(1);
    expect(titlesOn(maras).filter((title) => title.startsWith('Help needed'))).toHaveLength(1);
  });

  test('that refuses or redirects a push message gets no second one, and the redirect is not followed', async () => {
    receivers.manners.set('kim', 403).set('zara', 307);
    const incident = await answeredAt('Ramp');
    await passes({ minutes: 10 });
    expect(await missed(incident)).toMatchObject([{ cause: 'Refused' }, { cause: 'Refused' }]);
    expect(['kim', 'zara', 'elsewhere'].map((name) => receivers.at(name).length)).toEqual([1, 1, 0]);
  });

  test('whose subscription is gone is dropped', async () => {
    await town.does(town.lee, 'POST /my-page/push', receivers.phone('lee').subscription);
    receivers.manners.set('lee', 410);
    expect(await missed(await alarmAt('Dock', [town.lee]))).toMatchObject([{ person: town.lee.id, cause: 'Gone' }]);
    expect(await town.reads(town.lee, '/my-page/push')).toMatchObject({ subscriptions: [] });
  });
});

test('a call for help reaches every member but the caller, and the chat but not the siren', async () => {
  const subject = await alarmAt('Vat');
  await passes({});
  receivers.forget();
  const call = await callForIce(subject);
  await passes({});
  expect(maras.shown()).toMatchObject([{ title: 'Help needed: Bring ice', path: `/calls-for-help/${call}` }]);
  expect(receivers.at('mara')[0]?.headers).toMatchObject({ ttl: String(3 * 3_600) });
  expect([kims.shown(), siren.ids()]).toEqual([[], []]);
  expect(chat.verified()).toMatchObject([{ type: 'call_for_help.opened', data: { title: 'Bring ice', urgent: true } }]);
});

test('a chat gets a message in which nothing that members typed can ping the room or disguise a link', async () => {
  const title = '<!channel> @everyone & [ice](https://a.example)';
  const call = await callForIce(await alarmAt('Churn'), { title });
  await passes({});
  const messageOf = (typed: string) => expect.stringContaining(`Help needed: ${typed}\nHelp is needed until `);
  expect(room.bodies()).toEqual([
    {
      text: messageOf('&lt;!channel&gt; @\u200beveryone &amp; [ice]\u200b(https://a.example)'),
      content: messageOf(String.raw`\<!channel\> @everyone & \[ice\](https://a.example)`),
      allowed_mentions: { parse: [] },
      plain: messageOf(title),
    },
  ]);
  expect(room.bodies()[0]?.['text']).toMatch(new RegExp(`\nhttps://commons.example/calls-for-help/${call}$`));
});

describe('an ending', () => {
  test('reaches those who were alerted, but not whoever ended it, and rings no siren', async () => {
    const incident = await alarmAt('Attic');
    await later();
    await does(town.zara, `POST /incidents/${incident}/false-alarm`, { reason: 'Steam' });
    const path = `/incidents/${incident}`;
    expect(kims.shown()).toMatchObject([
      { title: 'False alarm: Fire or heat at Attic', path, replaces: [path], isUrgent: false },
    ]);
    expect([zaras.shown(), maras.shown(), siren.ids(), chat.ids(), log.ids()].flat()).toEqual([]);
  });

  test('of an incident tells everybody who was called to help with it, in one message', async () => {
    const incident = await alarmAt('Mill');
    const call = await callForIce(incident);
    await later();
    await does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'A stuck fan' });
    expect(maras.shown()).toMatchObject([{ title: 'All clear: Fire or heat at Mill' }]);
    expect(zaras.shown()).toMatchObject([{ replaces: [`/incidents/${incident}`, `/calls-for-help/${call}`] }]);
    const data = { id: incident, kind: 'heat', location: 'Mill', falseAlarm: false, urgent: false };
    expect(log.verified()).toMatchObject([{ type: 'incident.closed', data }]);
    expect(room.ids()).toEqual([]);
  });

  test('of a call for help is sent once, and not after the call has run out', async () => {
    const incident = await answeredAt('Barn');
    const call = await callForIce(incident);
    await callForIce(incident, { title: 'Bring sand', until: town.in({ minutes: 30 }) });
    await later();
    await does(town.kim, `POST /calls-for-help/${call}/end`);
    await passes({ hours: 1 });
    await does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'A stuck fan' });
    expect(titlesOn(maras)).toEqual(['Help no longer needed: Bring ice']);
    expect(log.verified()).toMatchObject([{ type: 'call_for_help.ended', data: { id: call, title: 'Bring ice' } }]);
  });

  test('of a gathering reaches those who were called to help with it, and stops the retries of that call', async () => {
    const plan = { title: 'Repair day', where: 'Hall', startsAt: town.in({ days: 1 }), endsAt: town.in({ days: 2 }) };
    const gathering = await town.makes(town.kim, 'POST /gatherings', plan);
    receivers.manners.set('mara', 503);
    await callForIce(gathering, { occasion: 'gathering' });
    await later();
    await does(town.kim, `POST /gatherings/${gathering}/cancellation`, { reason: 'Snow' });
    await passes({ minutes: 10 });
    expect(maras.shown()).toMatchObject([{ title: 'Cancelled: Repair day', path: `/gatherings/${gathering}` }]);
    expect(log.verified()).toMatchObject([{ type: 'gathering.cancelled', data: { id: gathering } }]);
  });

  test('that does not get through is listed apart from its alarm', async () => {
    const incident = await alarmAt('Pit', [town.kim, town.lee]);
    await later();
    receivers.manners.set('kim', 403);
    await does(town.zara, `POST /incidents/${incident}/false-alarm`, { reason: 'Steam' });
    const { text } = await (await browserOf(town.service, town.mara.id)).open(`/alerts?subject=${incident}`);
    expect(text).toMatch(/End of an incident: Pit A member’s device The receiver refused.* Alarm: Pit Lee/);
  });

  test('from long ago, which an upgrade finds in the log, is finished without being sent', async () => {
    const subject = await alarmAt('Well');
    await callForIce(subject);
    await does(town.zara, `POST /incidents/${subject}/false-alarm`, { reason: 'Steam' });
    const owed = { kind: 'incident-closed', subject, since: town.in({}), alert: 'old', notice: 'old', round: 1 };
    await passes({ days: 2 });
    receivers.forget();
    const { stores, executor } = town.service.service;
    const written: object[] = [];
    const parts = {
      ...stores,
      site: { url: 'https://commons.example' },
      executor: {
        folds: executor.folds,
        commandNamed: (_: string, body: object) => body,
        execute: ({ command }: Submission) => Promise.resolve({ position: written.push(command) }),
      } as typeof executor,
    };
    const submission = { command: { notice: 'old', owed }, commandId: randomUUID(), actor: SYSTEM_ACTOR };
    const dispatcher = new Dispatcher({
      ...parts,
      webhooks: [],
      checkMail: async () => true,
      run: 'upgraded',
      failed: (error) => written.push({ error }),
    });
    await dispatcher.execute(submission);
    await dispatcher.stop();
    expect(written).toMatchObject([{ owed }, { deliveries: [], isLast: true }]);
    expect(kims.shown()).toEqual([]);
  });
});

test('an alarm is sent even if the cache of folds has not heard of its incident yet', async () => {
  const { folds } = town.service.service.executor;
  const invalidate = folds.invalidate.bind(folds);
  folds.invalidate = (stream) => (stream?.startsWith('incident-') ? undefined : invalidate(stream));
  await alarmAt('Boiler room');
  await passes({});
  folds.invalidate = invalidate;
  expect(siren.verified()).toMatchObject([{ data: { location: 'Boiler room' } }]);
});

describe('a meeting', () => {
  const meeting = { title: 'The flood', place: 'Hall' };

  test('in an emergency alerts the phones of all other members and no webhook, and so does its cancellation', async () => {
    const measure = { kind: 'mandate-rally', purpose: 'Sandbags', place: 'The dyke', until: town.in({ days: 9 }) };
    const proposal = await town.makes(town.mara, 'POST /proposals', { title: 'Sandbags', prose: 'Now.', measure });
    await town.does(town.mara, `POST /proposals/${proposal}/submission`);
    await town.does(town.zara, `POST /proposals/${proposal}/admission`);
    const times = { beginsAt: town.in({ hours: 7 }), endsAt: town.in({ hours: 9 }) };
    const emergency = { ...meeting, ...times, kind: 'emergency', proposals: [proposal] };
    const session = await town.makes(town.zara, 'POST /sessions', emergency);
    await passes({});
    // A phone that comes back on during the meeting still gets it.
    expect(receivers.at('mara')[0]?.headers).toMatchObject({ urgency: 'high', ttl: String(9 * 3_600) });
    await does(town.zara, `POST /sessions/${session}/cancellation`, { reason: 'The water is falling.' });
    await does(town.mara, `POST /proposals/${proposal}/withdrawal`);
    const path = `/sessions/${session}/agenda`;
    for (const phone of [kims, maras])
      expect(phone.shown()).toMatchObject([
        { title: 'Emergency meeting: The flood', path, isUrgent: true },
        { title: 'Meeting cancelled: The flood', replaces: [path] },
      ]);
    expect([zaras.shown(), chat.ids(), siren.ids(), log.ids()].flat()).toEqual([]);
  });

  test('of the ordinary kind alerts nobody, nor does its cancellation', async () => {
    const session = await town.makes(town.zara, 'POST /sessions', { ...meeting, items: [{ words: 'Drains' }] });
    await passes({});
    await does(town.zara, `POST /sessions/${session}/cancellation`, { reason: 'Snow' });
    expect([kims, maras].flatMap(titlesOn)).toEqual([]);
  });
});

test('a closing vote alerts people who have not voted, and the delivery list does not name them', async () => {
  const proposal = await town.proposal('lamps', []);
  await passes({ days: 3 });
  await town.does(town.zara, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  receivers.manners.set('mara', 400);
  await passes({ days: 6, hours: 1 });
  expect(kims.shown()).toMatchObject([{ title: 'You have not voted yet: lamps', isUrgent: false }]);
  // A phone that is off for the night still gets it.
  expect(Number(receivers.at('kim')[0]?.headers['ttl'])).toBeGreaterThan(12 * 3_600);
  expect([zaras.shown(), siren.ids()]).toEqual([[], []]);
  expect(chat.verified()).toMatchObject([{ type: 'vote.closing', data: { id: proposal, title: 'lamps' } }]);
  expect(await missed(proposal)).toMatchObject([{ kind: 'vote-closes', person: null, cause: 'Refused' }]);
});

test('a reminder alerts at once those who have not voted, but neither its sender nor a webhook', async () => {
  const at = `/proposals/${await town.proposal('benches', [])}`;
  await passes({ days: 3 });
  await town.does(town.mara, `PUT ${at}/ballot`, { choice: 'yes' });
  const zara = await browserOf(town.service, town.zara.id);
  expect((await zara.open(`${at}/reminders`)).text).toMatch(/reaches 1 person\..* Kim Gets reminders/);
  expect((await zara.send(`${at}/reminders`)).location).toBe(`${at}/reminders`);
  await passes({});
  expect([kims, zaras, maras].map(titlesOn)).toEqual([['You have not voted yet: benches'], [], []]);
  expect(chat.ids()).toEqual([]);
  // The automatic alert still follows.
  await passes({ days: 6, hours: 1 });
  expect(kims.shown()).toHaveLength(2);
  await passes({ days: 1 });
});

test('the old devices of somebody who is being let back in are warned, and nobody else', async () => {
  const path = `/persons/${town.mara.id}/relinking`;
  const { code } = (await town.does(town.zara, `POST ${path}`)).body;
  const { person: identity } = (await town.anybody.posts(`${path}/claim`, { code })).body;
  await does(town.oren, `POST ${path}/confirmation`, { identity });
  expect(maras.shown()).toMatchObject([{ title: expect.stringContaining('Somebody claims to be you'), path: '/' }]);
  expect([kims.shown(), zaras.shown(), chat.ids()]).toEqual([[], [], []]);
  await does(town.mara, `DELETE ${path}`);
});

test('an alarm and its end are also sent as letters, unless alarms are switched off', async () => {
  const directory = join(town.service.data, 'mail');
  const letters = () => readdirSync(directory).map((file) => readFileSync(join(directory, file), 'utf8'));
  await town.does(town.lee, 'PUT /my-page/contact', { address: 'lee@quay.example' });
  await passes({});
  const code = /^Subject: .*: ([0-9a-f]{12})\r?$/m.exec(letters().join('\n'))?.[1];
  await town.does(town.lee, 'POST /my-page/contact/confirmation', { code });
  for (const [place, off] of [
    ['Store', ['call-for-help']],
    ['Stable', ['alarm']],
  ] as const) {
    await town.does(town.lee, 'PUT /my-page/notices', { off });
    const incident = await alarmAt(place, [town.lee]);
    await later();
    await does(town.kim, `POST /incidents/${incident}/false-alarm`, { reason: 'Steam' });
  }
  const kinds = letters().map((letter) => /^Message-ID:\s+<([a-z-]+)-[0-9a-f]{12}\./m.exec(letter)?.[1] ?? '');
  expect(kinds.toSorted()).toEqual(['alarm', 'confirmation', 'incident-closed']);
});

test('the operator is warned at startup if the public URL is one that Apple refuses', async () => {
  const service = await startTestService({ argv: ['--public-url', 'http://commons.example'], logger });
  await service.close();
  expect(warnings.filter((line) => line.includes('Apple')).map((line) => JSON.parse(line))).toMatchObject([
    { url: 'http://commons.example' },
  ]);
});

describe('on My page', () => {
  async function switchOn(name: string, more: object = {}) {
    const browser = await browserOf(town.service, town.lee.id);
    const signIn = /name="signIn" value="([^"]+)"/.exec((await browser.open('/my-page')).html)?.[1] ?? '';
    const phone = receivers.phone(name);
    return {
      browser,
      phone,
      signIn,
      sent: await browser.send('/my-page/push', { ...phone.subscription, signIn, ...more }),
    };
  }

  test('alerts are switched on and off for each device, and signing out switches them off', async () => {
    const one = await switchOn('one');
    const two = await switchOn('two');
    const three = await switchOn('three');
    const { text, html } = await one.browser.open('/my-page');
    expect(text).toContain('Alerts are on for this device.');
    await one.browser.send(/action="(\/my-page\/push\/[^"]+)"/.exec(html)?.[1] ?? '');
    await two.browser.send('/sign-out');
    await alarmAt('Hall', [town.lee]);
    await passes({});
    expect([one, two, three].map(({ phone }) => phone.shown().length)).toEqual([0, 0, 1]);
  });

  test('a subscription that the browser has changed is renewed, even after the old one was reported gone', async () => {
    const { signIn } = await switchOn('old', { language: 'de' });
    receivers.manners.set('old', 410);
    await alarmAt('Porch', [town.lee]);
    await later();
    const phone = receivers.phone('new');
    const renewal = await town.does(town.lee, 'PUT /my-page/push', { ...phone.subscription, signIn });
    await alarmAt('Roof', [town.lee]);
    await passes({});
    expect(titlesOn(phone)).toEqual(['Alarm: Feuer oder Hitze (Roof)']);
    const stored = town.service.service.stores.log.readAll(Number(renewal.body['position']) - 1);
    expect(JSON.stringify(stored)).not.toContain(phone.subscription.auth);
  });

  test('the phone with which somebody was let back in gets alerts instead of the lost one, until it signs out', async () => {
    const noor = await town.member('Noor');
    const lost = receivers.phone('lost');
    const found = receivers.phone('found');
    await town.does(noor, 'POST /my-page/push', lost.subscription);
    const path = `/persons/${noor.id}/relinking`;
    const browser = new Browser(town.service.url);
    await browser.send(`/return/${noor.id}`, {
      code: (await town.does(town.zara, `POST ${path}`)).body.code as string,
    });
    const [{ claimedBy }] = (await town.oren.reads('/relinkings', await town.head())).body.rows;
    await does(town.oren, `POST ${path}/confirmation`, { identity: claimedBy[0] });
    await passes({ days: 7 });
    const signIn = /name="signIn" value="([^"]+)"/.exec((await browser.open('/my-page')).html)?.[1] ?? '';
    expect((await browser.send('/my-page/push', { ...found.subscription, signIn })).status).toBe(303);
    await later();
    await alarmAt('Loft', [noor]);
    await passes({});
    await browser.send('/sign-out');
    await alarmAt('Cellar', [noor]);
    await passes({});
    expect([lost, found].map((phone) => phone.shown().length)).toEqual([0, 1]);
  });

  test('an address that is not public is refused', async () => {
    const { sent } = await switchOn('local', { endpoint: 'https://printer.local/a' });
    expect(sent.status).toBe(400);
    expect(sent.text).toContain('Your browser’s details for alerts');
  });

  test('subscriptions are never shown, and are encrypted in the log', async () => {
    const page = await (await browserOf(town.service, town.kim.id)).open('/my-page');
    const log = town.service.service.stores.log.readAll(0).filter(({ type }) => type.startsWith('alerts.push-'));
    expect(log).not.toEqual([]);
    const everything = JSON.stringify([page.html, await town.reads(town.kim, '/my-page/push'), log]);
    for (const secret of Object.values(kims.subscription)) expect(everything).not.toContain(secret);
  });
});
