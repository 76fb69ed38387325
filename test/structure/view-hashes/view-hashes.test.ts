// A service rebuilds a view when its version changes. So that must rise whenever the same log gives different rows.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeEach, describe, expect, test } from '@jest/globals';
import { diffLines } from 'diff';
import type { PartyEvent } from '#community';
import * as registry from '#registry.ts';
import { process, temporal, view, type Projection } from '#runtime';
import { temporaryDirectory } from '../../support/temporary.ts';
import { readFrozenLogs } from './frozen-logs.ts';
import { assertVersionsRose, PINS_FILE, projectLogs, readPins, recordPins } from './pins.ts';

const logs = readFrozenLogs();

describe('every view and process', () => {
  const { pins, unreached } = projectLogs(registry, logs);

  test('makes the rows that are recorded for its version', () => {
    const recorded = readPins(PINS_FILE);
    assertVersionsRose(recorded, pins);
    if (!isDeepStrictEqual(recorded, pins))
      throw new Error('pins.json is out of date. Run `npm run record`, and commit the result.');
  });

  test('is reached by the frozen logs, in each table and for each event', () => {
    if (unreached.length > 0)
      throw new Error(
        `No frozen log reaches these, so a change to them would go unnoticed:\n${unreached.join('\n')}\nName a tour that does, as in \`npm run record -- polls\`.`,
      );
  });
});

describe('recording hashes', () => {
  const place = temporaryDirectory();
  const file = join(place.path, 'pins.json');
  const tables = { party: temporal({ name: 'text' }) };
  type Handlers = Projection<PartyEvent, typeof tables>;

  function project({ version = 2, handlers = {}, sets = logs, key = 'greeting' } = {}) {
    const names = view<PartyEvent>()({
      name: 'names',
      version,
      tables,
      project: { PartyRegistered: ({ data }, rows) => rows.party.open(data.party, { name: data.name }), ...handlers },
    });
    const greetings = process<PartyEvent>()({
      name: 'greetings',
      version: 1,
      opens: { PartyRegistered: () => ({ key }) },
      discharges: {},
      run: () => ({ command: 'Greet', body: {} }),
    });
    return projectLogs({ catalogue: registry.catalogue, views: [names], processes: [greetings] }, sets);
  }
  const record = (changes: Parameters<typeof project>[0]) => recordPins(file, project(changes).pins);
  const renaming: Handlers = { PartyRenamed: ({ data }, rows) => rows.party.change(data.party, { name: data.name }) };
  const silent: Handlers = { PartyRegistered: () => {} };

  beforeEach(() => writeFileSync(file, JSON.stringify(project().pins)));
  afterAll(() => place.remove());

  test.each([
    ['changed rows', { handlers: renaming }, /view names makes different rows.*`version` to 3/],
    ['changed rows beside new logs', { handlers: renaming, sets: { ...logs, more: [] } }, /view names makes different/],
    ['rows that are no longer made', { handlers: silent }, /view names makes different rows/],
    ['changed obligations', { key: 'welcome' }, /process greetings makes different rows.*`version` to 2/],
    ['logs that replace all recorded ones', { sets: { renamed: [] } }, /Put them back/],
    ['a lower version', { version: 1 }, /view names has gone back.*`version` to 3/],
  ])('refuses %s, and writes nothing', (_, changes, message) => {
    expect(() => record(changes)).toThrow(message);
    expect(readPins(file)).toEqual(project().pins);
  });

  test.each([
    ['changed rows under a higher version', { handlers: renaming, version: 3 }],
    ['new logs under the same version', { sets: { ...logs, more: [] } }],
  ])('accepts %s', (_, changes) => {
    record(changes);
    expect(readPins(file)).toEqual(project(changes).pins);
  });

  test('refuses rows from logs that gave none before', () => {
    writeFileSync(file, JSON.stringify(project({ handlers: silent }).pins));
    expect(() => record({})).toThrow(/view names makes different rows/);
  });

  test('only adds lines for a new set of logs', () => {
    const first = logs['1.0'] ?? [];
    record({ sets: { '1.0': first } });
    const before = readFileSync(file, 'utf8');
    record({ sets: { '1.0': first, more: first } });
    const changes = diffLines(before, readFileSync(file, 'utf8'));
    expect(changes.filter(({ removed }) => removed)).toEqual([]);
    expect(changes.filter(({ added }) => added)).toHaveLength(1);
  });

  test('needs no new version for different code that makes the same rows', () => {
    const handlers: Handlers = {
      PartyRegistered({ data: { party, name } }, rows) {
        rows.party.open(party, { name: '' });
        rows.party.put(party, { name });
      },
    };
    expect(project({ handlers }).pins).toEqual(project().pins);
  });

  test('names the tables and events that no log reaches', () => {
    expect(project().unreached).toEqual([]);
    expect(project({ sets: {} }).unreached).toEqual(
      expect.arrayContaining(['view names: table party', 'view names: event PartyRegistered']),
    );
  });
});
