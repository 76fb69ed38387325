// A clock that is wrong by more than the service believes, while it runs and when it starts.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { WebModule } from '#web/web.module.ts';
import { writeRunNote } from '#app/clock/last-run.ts';
import { readConfig } from '#app/config.ts';
import { startService, type Service } from '#app/service.ts';
import { createLogger } from '#engine/http/opening';
import { after, dayOf, instantOf, msOfDuration } from '#kernel';
import { biolithic } from '../cli/biolithic.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { journey } from '../support/journey.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { call } from '../support/requests.ts';
import { SEED } from '../support/seed.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { QUICK_RULES, TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

journey();

const DAY = msOfDuration({ days: 1 });
const MINUTE = 60_000;
const ZONE = 'Europe/Lisbon';

// The command line has the real clock, so the story ends at today's date.
const clock = new SteeredClock(instantOf(Date.now() - 45 * DAY));
let files: TemporaryDirectory;
let service: Service;
let town: TestTown;
let vote: string;
let steward: string;
let member: string;
let logged = '';

const note = () => join(files.path, 'last-run');
const head = () => service.stores.log.head().position;
const typesAfter = (position: number) => service.stores.log.readAll(position).map(({ type }) => type);
const health = async () => (await call(service.url, 'GET', '/health/ready')).body;
const isReady = () => until(async () => (await health())['ready'] === true, 'the service to be ready');
const pagesOf = (cookie: string) => Object.assign(new Browser(service.url), { cookie });

async function start(): Promise<void> {
  const config = readConfig(['--port', '0', '--data', files.path, '--rate-limit', '0'], {});
  service = await startService(
    WebModule,
    config,
    createLogger('warn', { write: (line) => void (logged += line) }),
    clock,
  );
  town = town.at(service.url);
  await until(() => service.obligations.status().followed >= head(), 'the deadlines to be loaded');
}

async function restartAfterJump(byMs: number): Promise<void> {
  await service.close();
  clock.jump(byMs);
  await start();
}

/** Lets time pass, and gives everything that works in the background its turn. */
async function pass(ms: number): Promise<void> {
  service.clockKeeper?.look();
  clock.pass(ms);
  service.clockKeeper?.look();
  await Promise.all([service.obligations.clockMoved(), service.backups?.backUpIfDue()]);
}

beforeAll(async () => {
  files = temporaryDirectory();
  const here = await startTestService({ data: files.path, clock });
  service = here.service;
  town = await TestTown.found(here, { ...QUICK_RULES, outage: { seconds: 0 } });
  const mira = await town.member('Mira');
  const inDays = (days: number) => after(instantOf(clock.now()), { days });
  const closesAt = instantOf(clock.now() + MINUTE);
  const measures = [
    { kind: 'adopt-protocol', protocol: 'copper-stays', clauses: [], until: inDays(20) },
    { kind: 'grant-role', person: mira.id, role: 'guardian', until: inDays(25) },
  ];
  const proposals = [];
  for (const measure of measures) {
    const proposal = await town.callsVote({ title: measure.kind, measure }, closesAt);
    await town.until(`/proposals/${proposal}`, mira.token, ({ state }) => state === 'voting');
    for (const one of [...town.founders, mira])
      await town.does(one, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    proposals.push(proposal);
  }
  await pass(MINUTE);
  for (const proposal of proposals)
    await town.until(`/proposals/${proposal}`, mira.token, ({ state }) => state === 'enacted');
  vote = await town.proposal('night-bell', [], inDays(7));
  await town.until(`/proposals/${vote}`, mira.token, ({ state }) => state === 'voting');
  steward = (await browserOf(here, town.zara.id)).cookie;
  member = (await browserOf(here, mira.id)).cookie;
  await restartAfterJump(0);
  await isReady();
});
afterAll(async () => {
  await service?.close();
  files.remove();
});

async function expectToWaitWithoutWriting(): Promise<void> {
  const written = () => [head(), readFileSync(note(), 'utf8'), existsSync(join(files.path, 'last-nightly-backup'))];
  const before = written();
  await pass(5 * MINUTE);
  await town.refuses('ClockUntrusted', town.oren, `PUT /proposals/${vote}/ballot`, { choice: 'no' });
  await town.refuses('ClockUntrusted', town.oren, 'GET /members');
  expect(await health()).toMatchObject({ checks: { clock: { reason: expect.stringContaining('confirm-date') } } });
  expect(written()).toEqual(before);
}

test('beyond the bounds, nothing is written until the time is right, and the vote, term and protocol go on', async () => {
  const ahead = fc.integer({ min: 31, max: 4_000 });
  const behind = fc.integer({ min: -20_000, max: -2 });
  const error = fc.record({ days: fc.oneof(ahead, behind), isAtStart: fc.boolean(), isMendedByRestart: fc.boolean() });
  const before = head();
  await fc.assert(
    fc.property(error, async ({ days, isAtStart, isMendedByRestart }) => {
      await (isAtStart ? restartAfterJump(days * DAY) : clock.jump(days * DAY));
      await expectToWaitWithoutWriting();
      await (isMendedByRestart ? restartAfterJump(-days * DAY) : clock.jump(-days * DAY));
      await pass(MINUTE);
      await isReady();
      rmSync(join(files.path, 'last-nightly-backup'), { force: true });
    }),
    { seed: SEED, numRuns: 10, endOnFailure: true },
  );
  expect(typesAfter(before)).toEqual([]);
  for (const said of ['the clock has jumped', 'does not believe its clock', 'believes its clock again'])
    expect(logged).toContain(said);
});

test('only health, metrics and assets answer, and a refused form keeps what was typed', async () => {
  clock.jump(400 * DAY);
  const page = await pagesOf(member).open('/yard');
  expect(page).toMatchObject({ status: 503, text: expect.stringMatching(/Its clock says .+ It last ran on/) });
  const style = /href="(\/assets\/[^"]+\.css)"/.exec(page.html)![1]!;
  const statusOf = async (path: string) => (await fetch(service.url + path)).status;
  const paths = [style, '/health/live', '/feed', '/openapi.json', '/sign-in', '/nowhere'];
  expect(await Promise.all(paths.map(statusOf))).toEqual([200, 200, 503, 503, 503, 503]);
  expect(await (await fetch(`${service.url}/metrics`)).text()).toMatch(/^biolithic_ready 0$/m);
  const text = 'A long comment that nobody would like to type a second time.';
  const refused = await pagesOf(member).send(`/proposals/${vote}/comments`, { text });
  expect(refused).toMatchObject({ status: 503, text: expect.stringContaining(text) });
  clock.jump(-400 * DAY);
});

test('no steward can confirm an earlier date', async () => {
  clock.jump(-3 * DAY);
  expect((await pagesOf(steward).open('/')).text).not.toContain('Confirm the date');
  expect((await pagesOf(steward).send('/confirm-date', { today: dayOf(clock.now(), ZONE) })).status).toBe(503);
  await expectToWaitWithoutWriting();
  clock.jump(3 * DAY);
});

test('after a long pause a steward types the date, and what fell due meanwhile is carried out', async () => {
  const before = head();
  await restartAfterJump(Date.now() - clock.now());
  const today = dayOf(clock.now(), ZONE);
  expect((await pagesOf(steward).open('/')).text).toContain('Confirm the date');
  expect((await pagesOf(member).open('/')).text).toContain('but not on a shared phone');
  expect((await pagesOf(member).send('/confirm-date', { today })).status).toBe(403);
  const mistyped = await pagesOf(steward).send('/confirm-date', { today: '2020-01-01' });
  expect(mistyped).toMatchObject({
    status: 422,
    text: expect.stringContaining('not the date that the service’s clock shows'),
  });
  await expectToWaitWithoutWriting();

  expect(await pagesOf(steward).send('/confirm-date', { today })).toMatchObject({ status: 303, location: '/' });
  await isReady();
  const ended = ['governance.polls-closed.v1', 'community.protocol-ended.v1', 'community.role-ended.v1'];
  expect(typesAfter(before)).toEqual(expect.arrayContaining(ended));
});

const run = (...words: string[]) => biolithic(...words, '--data', files.path);
const confirmToday = () => run('confirm-date', dayOf(Date.now(), ZONE));

test('the operator reads why in the status, and confirms the date of a running service', async () => {
  await service.close();
  writeRunNote(files.path, clock.now() - 60 * DAY);
  const waits = { code: 0, stdout: expect.stringMatching(/Clock +the clock says .+ biolithic confirm-date/) };
  expect(await run('status')).toMatchObject(waits);
  await start();
  expect(await run('status')).toMatchObject(waits);
  expect(await run('token', 'Zara')).toMatchObject({ code: 1, stderr: expect.stringContaining('ClockUntrusted') });
  expect(await run('confirm-date', '2020-01-01')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('the clock says'),
  });
  await expectToWaitWithoutWriting();
  expect(await confirmToday()).toMatchObject({ code: 0 });
  await isReady();
  expect((await run('status')).stdout).not.toContain('Clock');
});

test('without a note, any later date is believed, and a log with future dates works after one confirmation', async () => {
  await service.close();
  writeFileSync(note(), 'flipped bits');
  await restartAfterJump(365 * DAY);
  await isReady();
  await service.executor.execute({
    command: service.executor.commandNamed('RecordRestore', { lastPosition: 1, upTo: instantOf(clock.now()) }),
    actor: 'system',
    commandId: crypto.randomUUID(),
  });
  await service.close();
  rmSync(note());
  await restartAfterJump(-365 * DAY);
  await town.refuses('ClockUntrusted', town.oren, 'GET /members');
  await service.close();
  expect(await confirmToday()).toMatchObject({ code: 0 });
  for (const _ of ['first start', 'later start']) {
    await restartAfterJump(0);
    await isReady();
  }
});

test('a note that cannot be written stops nothing', async () => {
  await service.close();
  rmSync(note());
  mkdirSync(note());
  await restartAfterJump(366 * DAY);
  await isReady();
  expect(logged).toContain('cannot be noted');
});

test('a service without a community does not wait, but is guarded once it has one', async () => {
  const empty = temporaryDirectory();
  const own = new SteeredClock(instantOf(Date.now()));
  writeRunNote(empty.path, own.now() - 35 * DAY);
  const here = await startTestService({ data: empty.path, clock: own });
  try {
    expect(await biolithic('status', '--data', empty.path)).not.toMatchObject({
      stdout: expect.stringContaining('Clock'),
    });
    const founded = await TestTown.found(here, QUICK_RULES);
    here.service.clockKeeper?.look();
    own.jump(35 * DAY);
    await founded.refuses('ClockUntrusted', founded.oren, 'GET /members');
  } finally {
    await here.close();
    empty.remove();
  }
});
