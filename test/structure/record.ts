// `npm run record -- [TOUR]`: records the events' schemas, meanings, fingerprint and pins, the forms, the package's
// exports, and the views' hashes. If the frozen logs lack an event or a table, it freezes the log of that tour.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { EVENT_FORMAT } from '#engine/event-log/event-format.ts';
import { errorMessageOf } from '#kernel';
import * as registry from '#registry.ts';
import { generateEventSchemas } from '../../scripts/event-schemas/generate.ts';
import { generateEventMeanings, MEANINGS_FILE } from '../../scripts/event-schemas/meanings.ts';
import { pinExports } from '../package/exports.ts';
import { fingerprintOf, FORMATS_FILE, readFormats, withFingerprint } from './event-formats.ts';
import { pinForms } from './forms.ts';
import { pinEvents } from './promised-events.ts';
import { discardFrozenLogs, readFrozenLogs } from './view-hashes/frozen-logs.ts';
import { PINS_FILE, projectLogs, recordPins } from './view-hashes/pins.ts';

/** The schemas are committed, because an installation has no TypeScript to make them. */
function recordEvents(): void {
  const schemas = generateEventSchemas();
  const formats = withFingerprint(readFormats(), EVENT_FORMAT, fingerprintOf(schemas));
  writeFileSync(new URL('../../src/reference/event-schemas.json', import.meta.url), schemas);
  writeFileSync(MEANINGS_FILE, generateEventMeanings());
  writeFileSync(FORMATS_FILE, `${JSON.stringify(formats, undefined, 2)}\n`);
  console.error(`Recorded the events’ schemas and meanings, and the fingerprint of format ${EVENT_FORMAT}.`);
}

const project = () => projectLogs(registry, readFrozenLogs());

/** Keeps the log only if it reaches something that the others do not. */
function freezeTour(tour: string, before: ReturnType<typeof project>) {
  const set = `${tour.replace(/\W+/g, '-')}-${Object.keys(before.pins.hashes).length + 1}`;
  if (set in before.pins.hashes) throw new Error(`The frozen log ${set} exists. Freeze the tour by hand.`);
  const { status } = spawnSync(process.execPath, ['scripts/test.mjs', 'tours/tours', '-t', `tour of ${tour}$`], {
    stdio: 'inherit',
    env: { ...process.env, BIOLITHIC_TEST_FREEZE: set },
  });
  const after = project();
  if (status === 0 && after.unreached.length < before.unreached.length) return after;
  discardFrozenLogs(set);
  return before;
}

function recordViews(tour: string): void {
  const before = project();
  const { pins, unreached } = before.unreached.length > 0 && tour ? freezeTour(tour, before) : before;
  recordPins(PINS_FILE, pins);
  console.error('Recorded the views’ hashes.');
  if (unreached.length > 0)
    throw new Error(
      `No frozen log reaches these:\n${unreached.join('\n')}\nName a tour that passes and reaches them, as in \`npm run record -- polls\`.`,
    );
}

try {
  recordEvents();
  pinEvents();
  pinForms();
  pinExports();
  recordViews(process.argv.slice(2).join(' '));
} catch (error) {
  console.error(errorMessageOf(error));
  process.exitCode = 1;
}
