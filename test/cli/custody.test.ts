// `verify custody` on logs whose hashes are in order, but whose books may not be.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { logFileIn, openSqliteLog } from '#event-log';
import { SimulatedClock, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { History, kg } from '../custody/ledger/history.ts';
import { COMMAND, NOON } from '../support/given.ts';
import { biolithic } from './biolithic.ts';

const history = new History();
history.load('heap', 60);
history.change('heap', 'used', -10);

async function verified(stream: string, past: readonly Event[]) {
  const data = mkdtempSync(join(tmpdir(), 'biolithic-custody-'));
  try {
    const log = await openSqliteLog({
      directory: dirname(logFileIn(data)),
      namespace: 'yard',
      clock: new SimulatedClock(NOON),
    });
    const events = past.map((event) => catalogue.encode(event));
    await log.append({
      stream,
      expected: 'none',
      events,
      guards: [],
      commandId: COMMAND,
      attempt: 0,
      metadata: { actor: 'system' },
    });
    await log.shutdown();
    return await biolithic('verify', 'custody', '--data', data, '--namespace', 'yard');
  } finally {
    rmSync(data, { recursive: true });
  }
}

test('correct books pass the check', async () => {
  const stdout = 'It adds up at every position up to 3.\nEvents: 2. Lots: 1. Accounts: 1.\n';
  expect(await verified('lot-heap', history.events)).toMatchObject({ code: 0, stdout });
});

test('a kilogram that vanishes fails the check at its position', async () => {
  const events = history.events.map(({ type, data }) => ({
    type,
    data: 'left' in data ? { ...data, left: kg(49) } : data,
  }));
  const stderr = expect.stringContaining(
    'at position 3, lot heap had 60 KGM and changed by -10 KGM, but now has 49 KGM',
  );
  expect(await verified('lot-heap', events)).toMatchObject({ code: 1, stderr });
});

test('events that never reached their lot fail the check', async () => {
  const stderr = expect.stringContaining('its own stream says nothing');
  expect(await verified('movement-astray', history.events)).toMatchObject({ code: 1, stderr });
});
