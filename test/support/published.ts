// Reads the events that a service publishes, from an export or from a feed.
import { expect } from '@jest/globals';
import type { Somebody } from './person.ts';
import { bearer, type Followed } from './sse.ts';
import type { TestTown } from './town.ts';
import { until } from './until.ts';

export interface Published {
  readonly position: number;
  readonly type: string;
  readonly data: object;
}

/** Reads every page of an export. */
export async function exportedTo(
  { url }: Pick<TestTown, 'url'>,
  reader: Pick<Somebody, 'token'>,
  query = '',
): Promise<{ events: Published[]; text: string }> {
  let text = '';
  let path = `/events?limit=37${query}` as string | undefined;
  while (path !== undefined) {
    const response = await fetch(url + path, { headers: bearer(reader) });
    expect(response.status).toBe(200);
    text += await response.text();
    path = /<([^>]+)>; rel="next"/.exec(response.headers.get('link') ?? '')?.[1];
  }
  const lines = text.split('\n').filter(Boolean);
  return { events: lines.map((line) => JSON.parse(line) as Published), text };
}

/** Causes an event that everybody sees, and returns its position. */
export async function addSentinel(town: TestTown): Promise<number> {
  const material = `sentinel-${await town.head()}`;
  const body = { material, name: material, productClass: 'reclaimed' };
  return (await town.does(town.zara, 'POST /materials', body)).body['position'] as number;
}

/** Waits for a sentinel, and returns what the feed gave up to it. */
export async function readUpTo(feed: Followed, sentinel: number): Promise<Published[]> {
  await until(() => feed.events.some(({ id }) => Number(id) >= sentinel));
  const sent = feed.events.filter(({ id }) => Number(id) <= sentinel);
  expect(sent.filter(({ id, event, data }) => Number(id) !== data.position || event !== data.type)).toEqual([]);
  return sent.map(({ data }) => data);
}
