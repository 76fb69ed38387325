// A witness compares a log with the checkpoint that it saved earlier, and trusts nothing that the server says.
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { connectToRemoteLog, witnessLog, type WitnessedLog } from '#history/proofs';
import { consistencySpans } from '#history/proofs/tree.ts';
import { signer, SmallLog, stranger } from './rows.ts';

const kept = new SmallLog(20).head();

/** @param shown the log size that its checkpoint covers */
const serving = (log: SmallLog, shown?: number): WitnessedLog => ({
  checkpoint: async () => log.checkpoint(shown),
  consistency: async (from, to) => (to > log.rows.length ? undefined : consistencySpans(from, to).map(log.rootOf)),
});

test.each([
  ['the same log', serving(new SmallLog(20)), 'unchanged'],
  ['a longer log', serving(new SmallLog(33)), 'grown'],
  ['a replica that is behind', serving(new SmallLog(20), 11), 'lagging'],
  ['a restored backup', serving(new SmallLog(11)), 'shortened'],
  ['a restored backup that has grown again', serving(new SmallLog(33, 12)), 'rewritten'],
  ['a changed entry', serving(new SmallLog(20, 4)), 'rewritten'],
  ['a changed entry on a replica that is behind', serving(new SmallLog(20, 4), 11), 'rewritten'],
])('a witness judges %s', async (_, log, verdict) => {
  expect(await witnessLog(log, signer, kept)).toMatchObject({ verdict, checkpoint: await log.checkpoint() });
});

test('a witness refuses a checkpoint signed with another key, even on its first visit', async () => {
  await expect(witnessLog(serving(new SmallLog(5)), stranger, undefined)).rejects.toMatchObject({ flaw: 'other-key' });
});

describe('over HTTP, a witness gives up without an alarm on a server that', () => {
  let answer: RequestListener;
  const server = createServer((request, response) => answer(request, response));
  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => server.close().closeAllConnections());
  const remote = (patience?: number) =>
    connectToRemoteLog(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, patience);

  test.each<[string, RequestListener, string]>([
    ['redirects', (_, response) => response.writeHead(302, { location: '/elsewhere' }).end(), 'redirects'],
    ['is unavailable', (_, response) => response.writeHead(503).end(), 'answered with 503'],
    ['refuses for another reason', (_, response) => response.writeHead(422).end('{}'), 'answered with 422'],
    ['sends too much', (_, response) => response.write(Buffer.alloc(200_000)), 'sent far more'],
    ['hangs up', (request) => request.socket.destroy(), 'cannot be reached'],
  ])('%s', async (_, listener, why) => {
    answer = listener;
    await expect(remote().consistency(1, 2)).rejects.toMatchObject({
      name: 'LogNotReached',
      message: expect.stringContaining(why),
    });
  });

  test('never finishes its answer', async () => {
    answer = (_, response) => response.write('biolithic/');
    await expect(remote(50).checkpoint()).rejects.toThrow('did not answer within 0.05 seconds');
  });
});
