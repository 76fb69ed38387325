import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { EVENT_FORMAT } from '#engine/event-log/event-format.ts';
import { catalogue } from '#registry.ts';
import { readDataSchemas } from '#site/meanings/data-schemas.ts';
import { generateEventSchemas } from '../../scripts/event-schemas/generate.ts';

test('the committed schemas of events match their types', () => {
  const committed = readFileSync(new URL('../../src/site/meanings/event-schemas.json', import.meta.url), 'utf8');
  if (committed !== generateEventSchemas())
    throw new Error('An event’s type or comment has changed. Run `npm run event-schemas`, and commit the result.');
});

test('every event has a schema', () => {
  expect(Object.keys(readDataSchemas().events).toSorted()).toEqual(catalogue.types().toSorted());
});

/** What the events of each format look like. */
const FINGERPRINTS: Readonly<Record<number, string>> = {
  2: '236246c5764c427d',
  3: '4c6bf1a2bdb7582c',
  4: '348144af2748d640',
  5: '20249830c53cb3e8',
  6: 'f168dc703b07f854',
  7: 'dfc1dd34adcb6edd',
  8: '1e17e093f085c2d8',
};

test('the events are those of their format', () => {
  const wireNames = catalogue.types().flatMap((type) => catalogue.wireNamesOf(type));
  const shapes = JSON.stringify([wireNames.toSorted(), readDataSchemas()], (key, value) =>
    key === 'description' && typeof value === 'string' ? undefined : value,
  );
  const fingerprint = hash('sha256', shapes).slice(0, 16);
  if (fingerprint !== FINGERPRINTS[EVENT_FORMAT])
    throw new Error(
      `The events have changed. If format ${EVENT_FORMAT} is released and its version would misread them, raise EVENT_FORMAT. Then enter ${fingerprint} in FINGERPRINTS.`,
    );
});
