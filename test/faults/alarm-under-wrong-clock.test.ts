// An alarm is taken, sent and answered whatever the clock says, and no wrong date gets into the log.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { instantOf } from '#kernel';
import { DAY, foundRealTimeTown, MINUTE, type RealTimeTown } from '../support/real-time-town.ts';
import { newPin, SharedBrowser } from '../support/shared-phone.ts';
import { until } from '../support/until.ts';

const YEAR = 365 * DAY;

type Resent = { incident: string; kind: string; location: string; repeats: boolean; isResent?: true };

let ebbing: RealTimeTown;
beforeEach(async () => void (ebbing = await foundRealTimeTown()));
afterEach(() => ebbing?.close());

const logTime = () => ebbing.service.stores.log.head().time;
const steps = () => ebbing.events('alarm-escalated').map(({ data }) => (data as { to: string }).to);

async function raiseFire(): Promise<string> {
  const { town, digester } = ebbing;
  const { body } = await town.does(town.oren, 'POST /incidents', { kind: 'heat', site: digester });
  return (body['events'] as [{ data: { incident: string } }])[0].data.incident;
}

async function findLetter(subject: RegExp): Promise<string> {
  const folder = join(ebbing.data, 'mail');
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const find = () =>
    (existsSync(folder) ? readdirSync(folder) : [])
      .filter((name) => name.endsWith('.eml'))
      .map(read)
      .find((one) => subject.test(one));
  await until(() => find() !== undefined, `a letter like ${subject}`);
  return find()!;
}

async function giveKaiAnAddress(): Promise<void> {
  const { town, kai } = ebbing;
  await town.does(kai, 'PUT /my-page/contact', { address: 'kai@ebbing.example' });
  const CODE = /^Subject:.*\b([0-9a-f]{12})\b/m;
  const [, code] = CODE.exec(await findLetter(CODE))!;
  await town.does(kai, 'POST /my-page/contact/confirmation', { code });
}

describe.each([
  ['years behind', -7 * YEAR],
  ['years ahead, when every token and sign-in looks expired', 7 * YEAR],
  ['three weeks ahead', 21 * DAY],
])('after a boot with a clock that is %s', (_, error) => {
  test('an alarm is taken and emailed, goes further after five minutes, and stops when somebody sets out', async () => {
    await giveKaiAnAddress();
    const lastRan = ebbing.clock.now();
    await ebbing.restartAfterJump(error);
    const incident = await raiseFire();
    await findLetter(/^Subject:.*Digester/m);
    await ebbing.pass(4 * MINUTE);
    expect(steps()).toEqual([]);
    await ebbing.pass(MINUTE);
    expect(steps()).toEqual(['officers']);

    const kai = ebbing.kaisBrowser();
    expect((await kai.open('/incidents')).text).toContain('Digester');
    const page = await kai.open(`/incidents/${incident}`);
    expect(page).toMatchObject({ status: 200, html: expect.stringContaining('may have reached nobody') });
    expect((await kai.send(`/incidents/${incident}/on-my-way`)).status).toBe(303);
    await ebbing.pass(15 * MINUTE);
    expect(steps()).toEqual(['officers']);
    expect((await kai.send(`/incidents/${incident}/false-alarm`, { reason: 'Steam' })).status).toBe(303);

    expect(logTime()).toBe(lastRan + 20 * MINUTE);
    expect(ebbing.events('protocol-ended')).toEqual([]);
  });

  test('the alarm page and a device raise one too', async () => {
    const { town, digester } = ebbing;
    const { body } = await town.does(town.zara, 'POST /devices', { site: digester, name: 'Gas sensor' });
    const before = logTime();
    await ebbing.restartAfterJump(error);
    const kai = ebbing.kaisBrowser();
    expect((await kai.open(`/alarm/${digester}`)).text).toContain('Digester');
    const raised = await kai.send(`/alarm/${digester}`, { kind: 'heat' });
    expect(raised.location).toMatch(/^\/incidents\//);
    const sensor = { ...ebbing.kai, token: body['secret'] as string };
    await ebbing.town.does(sensor, 'POST /device-alarms', { kind: 'leak' });
    expect(ebbing.events('alarm-joined')).toMatchObject([{ data: { device: 'Gas sensor' } }]);
    expect(logTime()).toBe(before);
  });
});

test('somebody unlocks a shared phone to answer it, although the clock is years behind', async () => {
  const phone = SharedBrowser.with(ebbing.service.url, ebbing.cookie);
  await phone.send('/phone/sharing', { ...newPin('4711'), 'isOwner:boolean': 'on' });
  await phone.lock();
  await ebbing.restartAfterJump(-7 * YEAR);
  const incident = await raiseFire();
  const later = SharedBrowser.with(ebbing.service.url, phone.cookie);
  expect((await later.unlock(ebbing.kai.id, '4711')).status).toBe(303);
  await later.submit(`/incidents/${incident}`, `/incidents/${incident}/on-my-way`);
  expect(ebbing.events('responder-set-out')).toMatchObject([{ data: { by: ebbing.kai.id } }]);
});

test('a token that had expired by the last run raises none', async () => {
  const { token } = await ebbing.service.issuer!.mint(ebbing.kai.id, 'old', instantOf(ebbing.clock.now() - DAY));
  await ebbing.restartAfterJump(-7 * YEAR);
  await ebbing.town.refuses('InvalidToken', { ...ebbing.kai, token }, 'POST /incidents', { kind: 'heat' });
});

test('in the minute after a jump, an alarm is taken and other entries are not', async () => {
  const { town, clock } = ebbing;
  const before = clock.now();
  clock.jump(8 * 60 * MINUTE);
  await raiseFire();
  await town.refuses('ClockUntrusted', town.zara, 'POST /parties', { kind: 'external', name: 'Glassworks' });
  expect(logTime()).toBe(before);
});

test('an alarm from before a power cut of three weeks wakes nobody while deadlines are on hold', async () => {
  await raiseFire();
  await ebbing.pass(2 * MINUTE);
  await ebbing.restartAfterJump(21 * DAY);
  await ebbing.isReady();
  await ebbing.pass(5 * MINUTE);
  expect(steps()).toEqual([]);
});

test('a task that became overdue during a night without power wakes nobody in the morning', async () => {
  const { town, kai } = ebbing;
  const tasks = `/incidents/${await raiseFire()}/tasks`;
  await town.does(kai, `POST ${tasks}/${await town.makes(kai, `POST ${tasks}`, { title: 'Watch' })}/taking`, {
    minutes: 15,
  });
  await ebbing.restartAfterJump(13 * 60 * MINUTE);
  await until(() => ebbing.events('task-overdue').length === 1);
  await ebbing.pass(5 * MINUTE);
  expect(steps()).toEqual([]);
});

describe('once the clock is set, three days after the last run', () => {
  async function setClockAfter(minutes: number, answer = false): Promise<number> {
    await ebbing.restartAfterJump(-7 * YEAR);
    const incident = await raiseFire();
    const raisedAt = ebbing.clock.now() + 7 * YEAR + 3 * DAY;
    if (answer) await ebbing.town.does(ebbing.kai, `POST /incidents/${incident}/responders`, {});
    await ebbing.pass(minutes * MINUTE);
    ebbing.clock.jump(7 * YEAR + 3 * DAY);
    await ebbing.pass(MINUTE);
    await ebbing.service.ready;
    ebbing.service.clockKeeper?.look();
    return raisedAt;
  }

  test('an unanswered alarm goes out again with its true time, and still goes further', async () => {
    const raisedAt = await setClockAfter(2);
    await until(() => ebbing.events('alarm-joined').length > 0);
    expect(ebbing.events('alarm-joined')).toMatchObject([{ data: { tappedAt: instantOf(raisedAt), repeats: false } }]);
    await ebbing.pass(5 * MINUTE);
    await ebbing.pass(10 * MINUTE);
    expect(steps()).toEqual(['officers', 'members']);
  });

  test('an answered one stays quiet until its helper turns back', async () => {
    await setClockAfter(2, true);
    await until(() => ebbing.events('alarm-joined').length > 0);
    const data = ebbing.events('alarm-joined')[0]!.data as Resent;
    expect(data.repeats).toBe(true);
    await ebbing.pass(20 * MINUTE);
    expect(steps()).toEqual([]);
    await ebbing.kaisBrowser().send(`/incidents/${data.incident}/turn-back`);
    await ebbing.pass(5 * MINUTE);
    expect(steps()).toEqual(['officers']);
  });

  test('one that was moved meanwhile goes further at its new place', async () => {
    const { zara, oren, community } = ebbing.town;
    const barn = await ebbing.town.makes(zara, 'POST /places', { name: 'Barn', party: community });
    await ebbing.restartAfterJump(-7 * YEAR);
    await ebbing.town.does(zara, 'POST /incidents', { kind: 'damage', site: ebbing.digester });
    await ebbing.town.does(oren, `POST /incidents/${await raiseFire()}/location`, { site: barn });
    ebbing.clock.jump(7 * YEAR + 3 * DAY);
    await ebbing.pass(MINUTE);
    await ebbing.service.ready;
    await until(() => ebbing.events('alarm-joined').filter(({ data }) => (data as Resent).isResent).length === 2);
    await ebbing.pass(5 * MINUTE);
    const escalated = ebbing
      .events('alarm-escalated')
      .map(({ data }) => data as Resent)
      .map(({ kind, location }) => `${kind} at ${location}`);
    expect(escalated.toSorted()).toEqual(['damage at Digester', 'heat at Barn']);
  });

  test('one that is over an hour old is left alone', async () => {
    await setClockAfter(61);
    await ebbing.pass(5 * MINUTE);
    await ebbing.registerParty();
    expect(ebbing.events('alarm-joined')).toEqual([]);
  });
});

test.each(['before', 'after'])('an alarm %s the clock is set back five hours goes further on time', async (when) => {
  if (when === 'before') await raiseFire();
  ebbing.clock.jump(-5 * 60 * MINUTE);
  await ebbing.pass(MINUTE);
  if (when === 'after') await raiseFire();
  await ebbing.pass(5 * MINUTE);
  expect(steps()).toEqual(['officers']);
  await ebbing.pass(9 * MINUTE);
  expect(steps()).toEqual(['officers']);
  await ebbing.pass(MINUTE);
  expect(steps()).toEqual(['officers', 'members']);
});
