// Programs rely on the feed's names and properties, so they stay for good.
import { expect, test } from '@jest/globals';
import { EventCatalogue, type Recorded } from '#kernel';
import { toPublishedEvent } from '#runtime';
import { withoutProperties } from '#reference/data-schemas.ts';
import { listBroken, listUnpinned, readFeedSchemas } from './promised-events.ts';

const today = readFeedSchemas();

test('every name and property of the feed is pinned, by `npm run record`', () => {
  expect(listUnpinned(today)).toEqual([]);
});

test('the feed has every name and property that was pinned', () => {
  expect(listBroken(today)).toEqual([]);
});

test('a new name or a dropped property would be noticed', () => {
  const { 'community.founded.v2': founded, ...others } = today;
  expect(listBroken({ ...others, 'community.founded.v3': founded! })).toContain('community.founded.v2: object');
  expect(listBroken({ ...today, 'community.founded.v2': withoutProperties(founded!, ['timeZone']) })).toContain(
    'community.founded.v2.timeZone: string',
  );
});

test('a new stored version keeps its name on the feed', () => {
  const upcasters = { 'yard.swept.v1': () => ({ brooms: 1 }) };
  const own = new EventCatalogue([
    { Swept: { wire: 'yard.swept.v2', publishedAs: 'yard.swept.v1', visibility: 'public', upcasters } },
  ]);
  for (const stored of [own.decode('yard.swept.v1', {}), own.decode('yard.swept.v2', { brooms: 1 })])
    expect(toPublishedEvent(own, { ...stored, time: 0 } as Recorded)).toMatchObject({
      type: 'yard.swept.v1',
      data: { brooms: 1 },
    });
  expect([own.findPublished('yard.swept.v1'), own.findPublished('yard.swept.v2')]).toEqual(['Swept', undefined]);
});
