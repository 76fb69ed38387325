// The chain of custody of a lot with 1,000 handovers: how long it takes, and how long other requests wait.
import { partyStream } from '#community';
import { lotStream } from '#custody';
import { instantOf, type Event } from '#kernel';
import { type Bench, sized } from './harness.ts';
import { AS_PAGE } from './heavy-town.ts';
import { type Chapter, COMMUNITY, idOf, material, memberOf } from './history.ts';
import { filledStore, Voters } from './product.ts';
import { Strain } from './strain.ts';
import { enactProtocol } from './year.ts';

const HANDOVERS = 1_000;
const PROTOCOLS = 30;
const HOUR = 3_600_000;
const BEGIN = Date.parse('2025-01-01T12:00:00Z');
const CARRIER = idOf('carrier', 0);
const LOT = { lot: idOf('crate', 0), material: material(PROTOCOLS / 2), owner: COMMUNITY };

/** The lot goes back and forth while protocols are enacted. Each handover is entered late, so two moments count. */
function* journeysOfLot(): Generator<Chapter> {
  const actor = memberOf(0);
  const carrier = { type: 'PartyRegistered', data: { party: CARRIER, kind: 'carrier', name: 'Carrier' } };
  yield { stream: partyStream(CARRIER), before: 0, actor, events: [carrier], at: BEGIN };
  const how = { method: 'weighed', custodian: COMMUNITY, location: 'Yard', provenance: 'Street', model: 'segregated' };
  const intake = { type: 'LotRegistered', data: { ...LOT, ...how, quantity: { amount: '40', unit: 'KGM' } } };
  const stream = lotStream(LOT.lot);
  yield { stream, before: 0, actor, events: [intake], at: BEGIN };
  for (let n = 0; n < sized(HANDOVERS, 20); n += 1) {
    const [from, to] = n % 2 === 0 ? [COMMUNITY, CARRIER] : [CARRIER, COMMUNITY];
    const at = BEGIN + (n + 1) * 8 * HOUR;
    const data = {
      ...LOT,
      transfer: idOf('journey', n),
      from,
      to,
      passes: 'custody',
      occurredAt: instantOf(at - HOUR),
    };
    const events: Event[] = ['CustodyOffered', 'OfferAccepted'].map((type) => ({ type, data }));
    yield { stream, before: 1 + 2 * n, actor, events, at };
    if (n % 30 === 0 && n / 30 < PROTOCOLS) yield { ...enactProtocol(n / 30), at };
  }
}

export const bench: Bench = {
  name: 'chain',
  async run({ quick }, emit) {
    const data = await filledStore({ members: 500, open: 0, events: 0, foundedAt: BEGIN - HOUR }, journeysOfLot());
    const store = { data, voters: await Voters.of(data, 3) };
    const path = `/lots/${LOT.lot}`;
    const strain = new Strain('chain', quick, emit);
    await strain.measure('api', store, { path: `${path}/custody`, headers: {} });
    await strain.measure('download', store, { path: `${path}/custody.csv`, headers: {} });
    await strain.measure('page', store, { path, headers: AS_PAGE });
    strain.emitWorst();
  },
};
