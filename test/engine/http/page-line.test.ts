// Pages take turns, and none is made for a client that has gone.
import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { setImmediate as nextRound } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { PageLine } from '#engine/http/requests/page-line.ts';
import { until } from '../../support/until.ts';

function openLine() {
  const line = new PageLine();
  const started: string[] = [];
  function join(name: string, isRefresh: boolean) {
    const socket = new Socket();
    const response = new ServerResponse(new IncomingMessage(socket));
    response.assignSocket(socket);
    line.join(response, isRefresh, () => started.push(name));
    return socket;
  }
  return { line, started, join };
}

test('a page that somebody opens goes before the refreshes that are waiting', async () => {
  const { started, join } = openLine();
  join('first refresh', true);
  join('second refresh', true);
  join('by hand', false);
  await until(() => started.length === 3);
  expect(started).toEqual(['by hand', 'first refresh', 'second refresh']);
});

test('no page is made for a client that has gone', async () => {
  const { started, join } = openLine();
  for (const isRefresh of [true, false]) join('gone', isRefresh).destroy();
  join('still there', true);
  await until(() => started.length > 0);
  expect(started).toEqual(['still there']);
});

test('refreshes that are never answered do not hold up the others for good', async () => {
  const { started, join } = openLine();
  for (let n = 0; n < 20; n += 1) join(String(n), true);
  await until(() => started.length === 20);
  expect(started.map(Number)).toEqual([...Array(20).keys()]);
});

test('refreshes wait while connections keep arriving, and a page that somebody opens does not', async () => {
  const { line, started, join } = openLine();
  line.noteConnection();
  join('refresh', true);
  join('by hand', false);
  for (let round = 0; round < 5; round += 1) {
    await nextRound();
    line.noteConnection();
  }
  expect(started).toEqual(['by hand']);
  await until(() => started.includes('refresh'));
});
