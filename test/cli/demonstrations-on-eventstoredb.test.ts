// The example, trials and the story put their events in EventStoreDB, each start from nothing in a namespace of its own.
import { join } from 'node:path';
import { existsSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { findFreePort } from '../support/free-port.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { until } from '../support/until.ts';
import { begin, biolithic } from './biolithic.ts';

const files = temporaryDirectory();
const at = (name: string) => join(files.path, name);
let server: TestServer;

beforeAll(async () => void (server = await TestServer.start()));
afterAll(async () => {
  await server.stop();
  files.remove();
});

const start = (kind: string, name: string, eventLog = server.connectionString) =>
  begin(['start', kind, '--data', at(name), '--port', '0', '--event-log', eventLog]);

const countLinks = (namespace: string) =>
  server.store.records.filter(({ stream }) => stream === `${namespace}-events`).length;

/** Returns the namespace that it has printed. */
async function runOnce(kind: string, name: string): Promise<string> {
  const running = start(kind, name);
  const [, namespace = ''] = await running.seen(/in the namespace ([\w-]+)\./);
  running.interrupt();
  await running.ended;
  return namespace;
}

test('each new trial takes a namespace, and keeps it', async () => {
  const first = await runOnce('--trial', 'first');
  expect(first).toMatch(/^trial-/);
  expect(await runOnce('--trial', 'second')).not.toBe(first);
  expect(await runOnce('--trial', 'first')).toBe(first);
});

test('a trial whose events are not in the log that it is given says so', async () => {
  await runOnce('--trial', 'lost');
  const empty = await TestServer.start();
  for (const eventLog of [empty.connectionString, 'sqlite']) {
    const { code, stderr } = await start('--trial', 'lost', eventLog).ended;
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('events are not in this log') });
  }
  await empty.stop();
});

test('without a store, the example says so and leaves nothing', async () => {
  const nowhere = `esdb://127.0.0.1:${await findFreePort()}?tls=false`;
  const { code, stderr } = await start('--example', 'none', nowhere).ended;
  expect({ code, stderr }).toEqual({
    code: 1,
    stderr: expect.stringContaining('nothing answers at the cluster’s address'),
  });
  expect([at('none'), at('none.making')].filter(existsSync)).toEqual([]);
});

test('the example plays its year into the store once, and commands find its namespace by themselves', async () => {
  const namespace = await runOnce('--example', 'example');
  expect(countLinks(namespace)).toBeGreaterThan(5_000);
  expect(await runOnce('--example', 'example')).toBe(namespace);
  const verified = await biolithic('verify', 'log', '--data', at('example'), '--event-log', server.connectionString);
  expect(verified).toMatchObject({ code: 0, stdout: expect.stringContaining('The copy is what the cluster holds') });
  // A minute, and many times that on a busy machine.
}, 1_200_000);

test('the story follows BIOLITHIC_EVENT_LOG', async () => {
  const story = begin(['story'], { env: { BIOLITHIC_EVENT_LOG: server.connectionString } });
  const [, namespace = ''] = await story.seen(/in the namespace (story-\w+)\./);
  await until(() => countLinks(namespace) > 10, 'the story’s first events');
  story.interrupt();
  await story.ended;
});
