// A representative sees the party's events only while representing it, on the feed and in exports.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Townsperson } from '../support/person.ts';
import { addSentinel, exportedTo, readUpTo } from '../support/published.ts';
import { bearer, listen, type Listening } from '../support/sse.ts';
import { openTownWithCast, type TownWithCast } from '../support/town-with-cast.ts';
import { join, type Invitation } from '../support/town.ts';

const OFFERED = 'custody.custody-offered.v1';

let town: TownWithCast;
let lot: string;

beforeAll(async () => {
  town = await openTownWithCast();
  await town.addsMaterial('flakes');
  lot = await town.lot('flakes', town.community);
});
afterAll(() => town.close());

/** Offers a lot to the carts and takes it back. The carts see that, and nobody's standing changes. */
async function offer(): Promise<void> {
  await town.does(town.kaito, `POST /lots/${lot}/offers/${await town.offer(town.kaito, lot, town.carts)}/withdrawal`);
}

async function deputyForThirtyDays(): Promise<Townsperson> {
  const term = { scope: ['transfers'], until: town.in({ days: 30 }) };
  const { body } = await town.does(town.zara, `POST /parties/${town.carts}/invitations`, term);
  return join(town.url, body as Invitation, 'Deputy');
}

const feedOf = (reader: Townsperson, after: number): Promise<Listening> =>
  listen(`${town.url}/feed?after=${after}&types=${OFFERED},custody.material-registered.v1`, bearer(reader));

const offersOn = async (feed: Listening): Promise<number> =>
  (await readUpTo(feed, await addSentinel(town))).filter(({ type }) => type === OFFERED).length;

const offersExported = async (reader: Townsperson, after: number): Promise<number> =>
  (await exportedTo(town, reader, `&types=${OFFERED}`)).events.filter(({ position }) => position > after).length;

test('a representative sees the party’s events live and later, and a removed one no longer does, even on an open feed', async () => {
  const from = await town.head();
  const deputy = await deputyForThirtyDays();
  const feed = await feedOf(deputy, await town.head());
  await offer();
  expect([await offersOn(feed), await offersExported(deputy, from)]).toEqual([1, 1]);
  await town.does(town.zara, `DELETE /parties/${town.carts}/representatives/${deputy.id}`);
  await offer();
  expect([await offersOn(feed), await offersExported(deputy, from)]).toEqual([1, 0]);
  feed.close();
});

test('a representative whose term is over sees neither new nor past events', async () => {
  const from = await town.head();
  const deputy = await deputyForThirtyDays();
  await offer();
  const before = await feedOf(deputy, from);
  expect([await offersOn(before), await offersExported(deputy, from)]).toEqual([1, 1]);
  before.close();
  await town.passes({ days: 30 });
  await offer();
  const later = await feedOf(deputy, from);
  expect([await offersOn(later), await offersExported(deputy, from)]).toEqual([0, 0]);
  later.close();
});
