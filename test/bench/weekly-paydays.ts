// A town of 60 members that pays weekly. Each week has 192 loads, on ten heaps, and a sale from each heap.
import { partyStream } from '#community';
import { lotStream } from '#custody';
import { paydayStream } from '#custody/paydays/payday.events.ts';
import { dayOf, instantOf, type Event } from '#kernel';
import { type Chapter, COMMUNITY, historyOf, idOf, material, memberOf, seeded, TIME_ZONE } from './history.ts';
import { filledStore } from './product.ts';

const MEMBERS = 60;
const MATERIALS = 10;
const WORKING_DAYS = 6;
const LOADS_A_DAY = 32;
/** How much of its heap a sale takes. */
const SOLD_PART = 0.7;
const DAY = 86_400_000;
const END = Date.parse('2026-01-05T12:00:00Z');
const DEALER = idOf('dealer', 0);

export const SHED = idOf('place', 0);
export const FIRST_LOAD = idOf('load', 0);
export const OURS = { owner: COMMUNITY, custodian: COMMUNITY };

const IN_SHED = { location: 'Shed', place: SHED, model: 'segregated' };
const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

interface Heap {
  readonly lot: string;
  readonly material: string;
  readonly heldFrom: string;
  /** The log position of its last change. */
  heldSince: number;
  kilograms: number;
}

/** Writes the events that intakes, sales and paydays write, and counts log positions as it goes. */
class Books {
  private readonly heaps = new Map<string, Heap>();
  private readonly random = seeded(1);
  private loads = 0;
  private time: number;
  private position: number;

  constructor(time: number, position: number) {
    this.time = time;
    this.position = position;
  }

  /** The last week has no payday yet. */
  *write(weeks: number): Generator<Chapter> {
    const dealer = { party: DEALER, kind: 'external', name: 'Dealer' };
    yield this.append(partyStream(DEALER), [{ type: 'PartyRegistered', data: dealer }]);
    const shed = { place: SHED, name: 'Shed', party: COMMUNITY };
    yield this.append(`place-${SHED}`, [{ type: 'PlaceRegistered', data: shed }]);
    for (let week = 1; week <= weeks; week += 1) {
      for (let day = 0; day < WORKING_DAYS; day += 1) {
        this.time += DAY;
        for (let n = 0; n < LOADS_A_DAY; n += 1) yield this.takeIn();
      }
      for (const heap of this.heaps.values()) yield this.sell(heap);
      if (week < weeks) yield this.pay();
      this.time += DAY;
    }
  }

  private append(stream: string, events: Event[]): Chapter {
    this.position += events.length;
    return { stream, before: 0, actor: memberOf(0), events, at: this.time };
  }

  private takeIn(): Chapter {
    const load = { lot: idOf('load', this.loads), material: material(this.loads % MATERIALS) };
    this.loads += 1;
    const kilograms = 10 + Math.floor(this.random() * 90);
    const heldFrom = instantOf(this.time);
    const heap = this.heaps.get(load.material);
    const weighed = { ...load, ...OURS, quantity: kg(kilograms) };
    const events: Event[] = [
      { type: 'LoadTakenIn', data: { lot: load.lot, ...OURS, ...(heap && { into: heap.lot }) } },
      { type: 'LotRegistered', data: { ...weighed, ...IN_SHED, method: 'weighed', provenance: 'Street' } },
    ];
    if (heap) {
      heap.kilograms += kilograms;
      events.push({ type: 'LotMerged', data: { ...weighed, heldFrom, into: heap.lot, total: kg(heap.kilograms) } });
      heap.heldSince = this.position + events.length;
    } else this.heaps.set(load.material, { ...load, heldFrom, heldSince: this.position + events.length, kilograms });
    const member = memberOf(Math.floor(this.random() * MEMBERS));
    return this.append(lotStream(load.lot), [...events, { type: 'LoadBrought', data: { lot: load.lot, member } }]);
  }

  private sell(heap: Heap): Chapter {
    const sale = idOf('sale', this.position);
    const line = { lot: idOf('part', this.position), transfer: idOf('line', this.position), material: heap.material };
    const { kilograms, ...source } = heap;
    const sold = Math.floor(kilograms * SOLD_PART);
    const split = { ...source, ...OURS, ...IN_SHED, part: line.lot, quantity: kg(sold), left: kg(kilograms - sold) };
    const entered = { by: memberOf(0), for: [DEALER] };
    const ends = { ...line, from: COMMUNITY, owner: COMMUNITY, to: DEALER, passes: 'ownership-and-custody', entered };
    const price = { amount: '0.75', currency: 'BRL', per: 'KGM' };
    Object.assign(heap, { kilograms: kilograms - sold, heldSince: this.position + 2 });
    return this.append(`sale-${sale}`, [
      { type: 'SaleRecorded', data: { sale, to: DEALER, lines: [line] } },
      { type: 'LotSplit', data: split },
      { type: 'CustodyOffered', data: ends },
      { type: 'OfferAccepted', data: { ...ends, location: 'Dealer' } },
      { type: 'PriceSet', data: { ...line, sale, to: DEALER, price } },
    ]);
  }

  /** The statements have the usual size, but their figures are made up. */
  private pay(): Chapter {
    const payday = idOf('payday', this.position);
    const terms = { edition: 2, until: this.position, day: dayOf(this.time, TIME_ZONE), method: 'sold', costs: [] };
    const fetched = [{ amount: '12.00', currency: 'BRL' }];
    const figures = { unit: 'KGM', waited: '7', brought: '16', sold: '16', fetched, waiting: '7' };
    const goods = [...this.heaps.keys()].map((code) => ({ material: code, ...figures }));
    const pay = [{ currency: 'BRL', fetched: '120.00', paid: '120.00' }];
    const zeros = { costs: '0.00', forCommunity: '0.00', shared: '0.00', carried: '0.00', owed: '0.00' };
    const totals = [{ currency: 'BRL', sales: '7200.00', income: '7200.00', paid: '7200.00', ...zeros }];
    return this.append(paydayStream(payday), [
      { type: 'PaydayRecorded', data: { payday, terms, totals, debts: [], statements: MEMBERS } },
      ...Array.from({ length: MEMBERS }, (_, n) => ({
        type: 'MemberPaid',
        data: { payday, member: memberOf(n), goods, pay, left: MEMBERS - n - 1 },
      })),
    ]);
  }
}

/** Returns its data directory. */
export function fillWeeks(weeks: number): Promise<string> {
  const size = { members: MEMBERS, open: 0, events: 0, foundedAt: END - weeks * 7 * DAY };
  return filledStore(size, (sealedName) => {
    const founding = [...historyOf({ ...size, sealedName })].flatMap(({ events }) => events);
    return new Books(size.foundedAt, founding.length).write(weeks);
  });
}
