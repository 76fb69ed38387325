import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { catalogue } from '#registry.ts';
import { readDataSchemas } from '#web/meanings/data-schemas.ts';
import { generateEventSchemas } from '../../scripts/event-schemas/generate.ts';

test('the committed schemas of events match their types', () => {
  const committed = readFileSync(new URL('../../src/web/meanings/event-schemas.json', import.meta.url), 'utf8');
  if (committed !== generateEventSchemas())
    throw new Error('An event’s type or comment has changed. Run `npm run event-schemas`, and commit the result.');
});

test('every event has a schema', () => {
  expect(Object.keys(readDataSchemas().events).toSorted()).toEqual(catalogue.types().toSorted());
});
