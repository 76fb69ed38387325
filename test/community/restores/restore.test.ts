// A restore turns no vote, and lets nobody back in.
import { readdirSync, rmSync, appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { instantOf, msOf, msOfDuration, type Duration } from '#kernel';
import { biolithic } from '../../cli/biolithic.ts';
import { SteeredClock } from '../../engine/runtime/service.ts';
import { findFreePort } from '../../support/free-port.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { call } from '../../support/requests.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';
import { TestTown, townsperson } from '../../support/town.ts';

let clock: SteeredClock, files: TemporaryDirectory, here: ServiceHere, town: TestTown, port: string;

const at = (name: string) => join(files.path, name);
const start = async () => void (here = await startTestService({ data: at('data'), clock, argv: ['--port', port] }));
const reaches = (proposal: string, state: string) =>
  town.until(`/proposals/${proposal}`, town.zara.token, (body) => body['state'] === state);

function pass(time: Duration): void {
  clock.pass(msOfDuration(time));
  here.service.clockKeeper?.look();
}

/** Lets the hours pass with the service up, so that it records its heartbeats. */
async function staysUp(time: Duration): Promise<void> {
  const { obligations } = here.service;
  for (const end = clock.now() + msOfDuration(time); clock.now() < end;) {
    await obligations.clockMoved();
    const due = obligations.nextDue();
    pass({ seconds: Math.max(1, Math.ceil((Math.min(end, due ? msOf(due) : end) - clock.now()) / 1_000)) });
  }
}

/** The backup is dated by the real clock, which the town's must then be ahead of. */
async function backUp(): Promise<void> {
  await biolithic('backup', at('copy'), '--data', at('data'));
  pass({ minutes: 4 });
}

async function restoreAfter(time: Duration): Promise<void> {
  await here.close();
  clock.pass(msOfDuration(time));
  rmSync(at('data/log.sqlite'));
  const backup = join(
    at('copy'),
    readdirSync(at('copy')).findLast((name) => name.endsWith('Z'))!,
  );
  expect(await biolithic('restore', backup, '--data', at('data'))).toMatchObject({ code: 0 });
  await start();
}

beforeEach(async () => {
  [clock, files, port] = [new SteeredClock(instantOf(Date.now())), temporaryDirectory(), String(await findFreePort())];
  await start();
  const contest = { ordinary: { hours: 6 }, close: { hours: 6 } };
  town = await TestTown.found(here, { reading: { seconds: 0 }, voting: { hours: 6 }, token: { days: 30 }, contest });
  // The first founder's token is short-lived.
  const { token } = (await town.does(town.zara, 'POST /tokens')).body as { token: string };
  town = new TestTown(here, town.community, [townsperson(here.url, town.zara.id, token), town.oren, town.iva]);
});
afterEach(async () => {
  await here.close();
  files.remove();
});

async function callVote(): Promise<string> {
  const proposal = await town.callsVote({ title: 'Soup', measure: { kind: 'resolution' } });
  await reaches(proposal, 'voting');
  await town.does(town.oren, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  return proposal;
}

test('a vote that closed in the lost time opens again, so that the lost ballots can be cast again', async () => {
  const proposal = await callVote();
  await backUp();
  await restoreAfter({ hours: 8 });
  const reopened = (body: Record<string, unknown>) => body['state'] === 'voting' && body['extended'] === 'Outage';
  await town.until(`/proposals/${proposal}`, town.zara.token, reopened);
  await staysUp({ hours: 47 });
  for (const one of [town.zara, town.iva]) await town.does(one, `PUT /proposals/${proposal}/ballot`, { choice: 'no' });
  await staysUp({ hours: 1, minutes: 1 });
  const { body } = await town.until(`/proposals/${proposal}`, town.zara.token, ({ certificate }) => !!certificate);
  expect(body['certificate']).toMatchObject({ yes: 1, no: 2 });
});

test('so does the time for a dispute', async () => {
  const proposal = await callVote();
  await staysUp({ hours: 7 });
  await reaches(proposal, 'contestable');
  await backUp();
  await restoreAfter({ hours: 7 });
  const tomorrow = instantOf(clock.now() + msOfDuration({ hours: 47 }));
  await town.until(`/proposals/${proposal}`, town.zara.token, (body) => String(body['contestableUntil']) > tomorrow);
  await staysUp({ hours: 49 });
  await reaches(proposal, 'enacted');
});

test('a phone that was signed out, ended tokens and a revoked key stay shut out', async () => {
  const phone = await browserOf(here, town.oren.id);
  const { body: key } = await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Depot' });
  const statuses = async (tokens: string[]) => [
    (await phone.open('/movements')).status,
    ...(await Promise.all(tokens.map(async (token) => (await call(here.url, 'GET', '/dashboard', { token })).status))),
  ];
  const tokens = [key['secret'] as string, town.iva.token];
  expect(await statuses(tokens)).toEqual([200, 200, 200]);
  await backUp();
  tokens.push((await town.does(town.iva, 'POST /tokens')).body['token'] as string);
  const [{ signIn }] = (await town.does(town.oren, 'GET /sign-ins')).body as unknown as [{ signIn: string }];
  await town.does(town.oren, `DELETE /sign-ins/${signIn}`);
  await town.does(town.zara, `DELETE /access-keys/${String(key['id'])}`);
  await town.does(town.iva, 'DELETE /tokens');
  await restoreAfter({ hours: 1 });
  expect(await statuses(tokens)).toEqual([303, 401, 401, 401]);
});

test('so do a poster that was cancelled, and the old phone of somebody who was let back in', async () => {
  const phone = await browserOf(here, town.iva.id);
  const { body: poster } = await town.does(town.zara, 'POST /invitations');
  await backUp();
  await town.does(town.zara, `DELETE /invitations/${String(poster['invitation'])}`);
  const replaced = { at: instantOf(clock.now()), command: 'ShutOut', actor: town.iva.id, fields: {} };
  appendFileSync(at('data/revoked.jsonl'), `\n${JSON.stringify(replaced)}`);
  await restoreAfter({ hours: 1 });
  expect((await phone.open('/movements')).status).toBe(303);
  await town.refuses('InvalidToken', town.iva, 'GET /members');
  const acceptance = { name: 'Eve', code: poster['code'] };
  const { status } = await town.tries(
    town.anybody,
    `POST /invitations/${String(poster['invitation'])}/acceptance`,
    acceptance,
  );
  expect(status).toBeGreaterThanOrEqual(400);
});

test('ending your tokens also signs out a browser, which one of them may have signed in', async () => {
  const browser = await browserOf(here, town.oren.id);
  expect((await browser.open('/movements')).status).toBe(200);
  await town.does(town.oren, 'DELETE /tokens');
  expect((await browser.open('/movements')).location).toMatch(/^\/sign-in/);
});
