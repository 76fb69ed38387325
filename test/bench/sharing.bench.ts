// A month's share-out by what was sold, after a year of loads: how long it takes, and how long other requests wait.
import { partyStream } from '#community';
import { lotStream } from '#custody';
import type { Event } from '#kernel';
import { type Bench, sized } from './harness.ts';
import { AS_PAGE } from './heavy-town.ts';
import { type Chapter, COMMUNITY, idOf, material, memberOf } from './history.ts';
import { filledStore, Voters } from './product.ts';
import { Strain } from './strain.ts';

const LOADS = 100_000;
const MEMBERS = 500;
const MATERIALS = 10;
/** One load in so many is sold. Most of the rest still wait, which makes the queues long. */
const SOLD_ONE_IN = 7;
const DAY = 86_400_000;
const BEGIN = Date.parse('2025-01-01T12:00:00Z');
const DEALER = idOf('dealer', 0);

function* loadsOfYear(): Generator<Chapter> {
  const append = (stream: string, events: Event[], at = BEGIN) => ({
    stream,
    before: 0,
    actor: memberOf(0),
    events,
    at,
  });
  const dealer = { party: DEALER, kind: 'external', name: 'Dealer' };
  yield append(partyStream(DEALER), [{ type: 'PartyRegistered', data: dealer }]);
  const loads = sized(LOADS, 500);
  for (let n = 0; n < loads; n += 1) {
    const lot = { lot: idOf('load', n), material: material(n % MATERIALS), owner: COMMUNITY };
    const quantity = { amount: String(10 + (n % 90)), unit: 'KGM' };
    const how = {
      method: 'weighed',
      custodian: COMMUNITY,
      location: 'Yard',
      provenance: 'Street',
      model: 'segregated',
    };
    const transfer = idOf('sale', n);
    const ends = { ...lot, transfer, from: COMMUNITY, to: DEALER, passes: 'ownership-and-custody' };
    const price = { amount: '0.75', currency: 'BRL', per: 'KGM' };
    const sale = [
      { type: 'CustodyOffered', data: ends },
      { type: 'PriceSet', data: { lot: lot.lot, material: lot.material, transfer, sale: transfer, to: DEALER, price } },
      { type: 'OfferAccepted', data: ends },
    ];
    const events = [
      { type: 'LotRegistered', data: { ...lot, quantity, ...how } },
      { type: 'LoadBrought', data: { lot: lot.lot, member: memberOf(Math.floor(n / MATERIALS) % MEMBERS) } },
      ...(n % SOLD_ONE_IN === 0 ? sale : []),
    ];
    yield append(lotStream(lot.lot), events, BEGIN + Math.floor((n * 365) / loads) * DAY);
  }
}

export const bench: Bench = {
  name: 'sharing',
  async run({ quick }, emit) {
    const data = await filledStore({ members: MEMBERS, open: 0, events: 0, foundedAt: BEGIN - DAY }, loadsOfYear());
    const store = { data, voters: await Voters.of(data, 3) };
    const asked = 'from=2025-12-01&to=2025-12-31&share=10000&currency=BRL&method=sold';
    const strain = new Strain('sharing', quick, emit);
    await strain.measure('shares', store, { path: `/brought?${asked}`, headers: AS_PAGE });
    await strain.measure('statements', store, { path: `/brought/statements?${asked}`, headers: AS_PAGE });
    strain.emitWorst();
  },
};
