// A clock that is days ahead of the last run, which a long weekend explains as well as an error does.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { ENDING_PROCESSES } from '#app/clock/clock-keeper.ts';
import { dayOf, instantOf } from '#kernel';
import { processes } from '#registry.ts';
import { Browser } from '../support/plain-browser.ts';
import { DAY, foundRealTimeTown, MINUTE, type RealTimeTown } from '../support/real-time-town.ts';
import { until } from '../support/until.ts';

let ebbing: RealTimeTown;
beforeEach(async () => void (ebbing = await foundRealTimeTown()));
afterEach(() => ebbing?.close());

const today = () => dayOf(ebbing.clock.now(), 'Europe/Lisbon');
const isHeld = async () => JSON.stringify(await ebbing.health()).includes('would end');
const protocolEnds = () => until(() => ebbing.events('protocol-ended').length === 1, 'the protocol to end');

async function bootThreeWeeksLater(): Promise<void> {
  await ebbing.restartAfterJump(21 * DAY);
  await ebbing.isReady();
  expect(await isHeld()).toBe(true);
}

test('three weeks ahead, the service is ready and ends nothing, however often it boots', async () => {
  const written = () => [
    ebbing.service.stores.log.head().position,
    readFileSync(join(ebbing.data, 'last-run'), 'utf8'),
  ];
  const before = written();
  await bootThreeWeeksLater();
  await ebbing.pass(90 * MINUTE);
  await ebbing.restartAfterJump(0);
  await ebbing.isReady();
  await ebbing.town.does(ebbing.kai, 'GET /members');
  expect(written()).toEqual(before);
  expect(processes.map(({ name }) => name)).toEqual(expect.arrayContaining(ENDING_PROCESSES));

  ebbing.clock.jump(-21 * DAY);
  await ebbing.pass(MINUTE);
  await ebbing.pass(MINUTE);
  expect((await ebbing.registerParty()).body['time']).toBe(instantOf(ebbing.clock.now()));
  expect(ebbing.events('protocol-ended')).toEqual([]);
});

test('a jump while it runs is held too', async () => {
  ebbing.clock.jump(21 * DAY);
  await ebbing.pass(MINUTE);
  await until(isHeld, 'the hold');
  await ebbing.pass(MINUTE);
  expect(ebbing.events('protocol-ended')).toEqual([]);
});

test('a long weekend in which nothing ends needs nobody', async () => {
  await ebbing.restartAfterJump(4 * DAY);
  await ebbing.service.ready;
  expect(ebbing.service.stores.clock.now()).toBe(ebbing.clock.now());
});

test('a member who agrees with the date ends the hold, and neither a visitor nor another date does', async () => {
  await bootThreeWeeksLater();
  const kai = ebbing.kaisBrowser();
  expect((await kai.open('/members')).html).toMatch(/<noscript>.*Is today .*Yes, that is today/);
  const visitor = new Browser(ebbing.service.url);
  expect((await visitor.open('/sign-in')).html).not.toContain('Is today');
  expect((await visitor.send('/confirm-date', { today: today() })).status).toBe(401);
  expect((await kai.send('/confirm-date', { today: '2020-01-01' })).status).toBe(422);
  expect((await kai.send('/confirm-date', { today: today(), to: '//elsewhere.example' })).status).toBe(400);
  expect(await isHeld()).toBe(true);

  expect(await kai.send('/confirm-date', { today: today(), to: '/members' })).toMatchObject({ location: '/members' });
  await protocolEnds();
});

test('a form that is sent during the hold is kept, and goes through with the date', async () => {
  await bootThreeWeeksLater();
  const kai = ebbing.kaisBrowser();
  const address = 'kai@ebbing.example';
  const asked = await kai.send('/my-page/contact', { address });
  expect(asked).toMatchObject({ status: 503, text: expect.stringContaining('Yes, send it') });
  const kept = [...asked.html.matchAll(/type="hidden" name="(.+?)" value="(.*?)"/g)].map(([, ...field]) => field);
  const fields = Object.fromEntries(kept);
  expect((await kai.send('/my-page/contact', { ...fields, 'agreed-date': '2020-01-01' })).status).toBe(503);
  expect((await kai.send('/my-page/contact', fields, { 'sec-fetch-site': 'cross-site' })).status).toBe(503);
  expect(await isHeld()).toBe(true);

  expect((await kai.send('/my-page/contact', fields)).status).toBe(303);
  expect(ebbing.events('contact-entered')).toMatchObject([{ time: ebbing.clock.now() }]);
  await protocolEnds();
});

test('a stranger’s request does not end the hold', async () => {
  await bootThreeWeeksLater();
  const answer = await fetch(`${ebbing.service.url}/invitations/${crypto.randomUUID()}/acceptance`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{}',
  });
  expect(answer.status).toBe(503);
  expect(await isHeld()).toBe(true);
});

test('a program’s command ends the hold, but not with a token that has expired meanwhile', async () => {
  const { token } = await ebbing.service.issuer!.mint(ebbing.kai.id, 'short', instantOf(ebbing.clock.now() + DAY));
  await bootThreeWeeksLater();
  await ebbing.town.refuses('InvalidToken', { ...ebbing.kai, token }, 'GET /members');
  await ebbing.town.refuses('InvalidToken', { ...ebbing.kai, token }, 'POST /parties', {
    kind: 'external',
    name: 'Mill',
  });
  expect(await isHeld()).toBe(true);

  expect((await ebbing.registerParty()).body['time']).toBe(instantOf(ebbing.clock.now()));
  await protocolEnds();
});
