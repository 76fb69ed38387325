// What a payday owes each member: the division as the books stand now, less that at the last payday.
import { isDeepStrictEqual } from 'node:util';
import { materialKey } from '../ledger/figures.ts';
import { PRICE_PLACES, type Money } from '../trade/money.ts';
import { addTo, apportion, isAboutEqual, roundOff, sumOf, toCents, toParts } from './apportion.ts';
import type { Division, Sale } from './division.ts';
import { choosePartsOf, type FirstParts } from './first-edition.ts';
import type { PaydayTerms, StatementCorrection } from './payday.events.ts';
import { NOBODY } from './pile.ts';

/** A member's part of some sales or of an amount, in millionths and in cents. */
export interface Part {
  readonly quantity: bigint;
  readonly cents: bigint;
}

/** after.cents − before.cents − costs = cents. */
interface Correction extends Pick<StatementCorrection, 'material' | 'unit' | 'day'> {
  readonly before: Part;
  readonly after: Part;
  readonly costs: bigint;
  readonly cents: bigint;
}

/** What is due to one member in one currency, in cents. */
export interface Due {
  /** By material and unit. */
  readonly fetched: Map<string, bigint>;
  costs: bigint;
  share: bigint;
  /** By material and unit, or by the payday whose amount is divided again. */
  readonly corrections: Map<string, Correction>;
  /** What the corrections add to the income and to the costs. */
  readonly corrected: { income: bigint; costs: bigint };
}

/** A new sale, or one that has changed since it was paid. */
interface DueSale {
  readonly was: Sale | undefined;
  readonly is: Sale | undefined;
  readonly paidBy: PaydayTerms;
}

const NO_PART: Part = { quantity: 0n, cents: 0n };

/** Run it with `runInSteps`. */
export function* listDueSales(before: Division, now: Division): Generator<void, DueSale[]> {
  const due: DueSale[] = [];
  for (const key of new Set([...before.sales.keys(), ...now.sales.keys()])) {
    yield;
    const [old, is] = [before.sales.get(key), now.sales.get(key)];
    const was = old && old.payday >= 0 ? old : undefined;
    const paidBy = now.paydays[(was ?? is)?.payday ?? -1];
    const isUnchanged = isDeepStrictEqual([was?.line.value, was?.taken], [is?.line.value, is?.taken]);
    if (paidBy && !isUnchanged) due.push({ was, is, paidBy });
  }
  return due;
}

/** A correction bears the rate of costs that its sale bore. */
function costsOn(cents: bigint, currency: string, { costs }: PaydayTerms): bigint {
  const borne = costs.find((one) => one.currency === currency);
  if (!borne) return 0n;
  const whole = toCents({ currency, amount: borne.of });
  return (2n * cents * toCents(borne) + whole) / (2n * whole);
}

/** Each member's share of a payday's amount. */
function divideShare({ weighed }: Division, index: number, terms: PaydayTerms): Map<string, Part> {
  const { share, method, prices = [] } = terms;
  const members = [...(weighed.get(index) ?? [])];
  const priceOf = (material: string) =>
    toParts(prices.find((one) => one.material === material)?.amount ?? '0', PRICE_PLACES);
  function weigh(own: ReadonlyMap<string, bigint>): bigint {
    if (method !== 'value') return method === 'equally' ? 1n : sumOf(own.values());
    return roundOff(sumOf(Array.from(own, ([material, amount]) => amount * priceOf(material))), PRICE_PLACES);
  }
  const cents = apportion(share ? toCents(share) : 0n, new Map(members.map(([member, own]) => [member, weigh(own)])));
  return new Map(
    members.map(([member, own]) => [member, { quantity: sumOf(own.values()), cents: cents.get(member) ?? 0n }]),
  );
}

const addParts = (a: Part, b: Part): Part => ({ quantity: a.quantity + b.quantity, cents: a.cents + b.cents });

function addCorrection({ corrections }: Due, key: string, more: Omit<Correction, 'cents'>): void {
  const sum = corrections.get(key) ?? { before: NO_PART, after: NO_PART, costs: 0n };
  const [before, after] = [addParts(sum.before, more.before), addParts(sum.after, more.after)];
  const costs = sum.costs + more.costs;
  corrections.set(key, { ...more, before, after, costs, cents: after.cents - before.cents - costs });
}

export class Dues {
  /** By currency, and then by member. */
  readonly byCurrency = new Map<string, Map<string, Due>>();
  readonly before: Division;
  readonly now: Division;
  private readonly firstParts: FirstParts;

  constructor(before: Division, now: Division, firstParts: FirstParts) {
    this.before = before;
    this.now = now;
    this.firstParts = firstParts;
  }

  /** Also divides earlier amounts again whose loads have changed. Run it with `runInSteps`. */
  *addSales(sales: readonly DueSale[]): Generator<void, void> {
    for (const sale of sales)
      yield sale.paidBy === this.now.paydays.at(-1) ? this.addSale(sale) : this.correctSale(sale);
    for (const index of new Set([...this.before.weighed.keys(), ...this.now.weighed.keys()])) {
      const terms = this.before.paydays[index];
      const hasChanged = !isDeepStrictEqual(this.before.weighed.get(index), this.now.weighed.get(index));
      if (terms?.share && hasChanged) yield this.correctShare(index, terms, terms.share);
    }
  }

  /** What the new sales fetched, for each member and for nobody. */
  listFetched(currency: string): Map<string, bigint> {
    const dues = [...(this.byCurrency.get(currency) ?? [])];
    return new Map(dues.map(([member, { fetched }]) => [member, sumOf(fetched.values())]));
  }

  /** Adds the new payday's own share and costs. */
  addTerms(index: number, terms: PaydayTerms): void {
    const { share, costs } = terms;
    for (const one of costs)
      for (const [member, cents] of apportion(toCents(one), this.listFetched(one.currency)))
        this.dueOf(member, one.currency).costs = cents;
    if (!share) return;
    for (const [member, { cents }] of divideShare(this.now, index, terms))
      this.dueOf(member, share.currency).share = cents;
  }

  dueOf(member: string, currency: string): Due {
    const dues = this.byCurrency.getOrInsertComputed(currency, () => new Map<string, Due>());
    const corrected = { income: 0n, costs: 0n };
    return dues.getOrInsertComputed(member, () => ({
      fetched: new Map(),
      costs: 0n,
      share: 0n,
      corrections: new Map(),
      corrected,
    }));
  }

  /** Each member's part, if the sale is in this currency. A sale so small that it took nothing is nobody's. */
  private divideSale(sale: Sale | undefined, currency: string): Map<string, Part> {
    if (sale?.line.value?.currency !== currency) return new Map();
    const whole = toCents(sale.line.value);
    const shares = apportion(whole, choosePartsOf(sale, this.firstParts));
    if (shares.size === 0) shares.set(NOBODY, whole);
    const partOf = (member: string) => ({ quantity: sale.taken.get(member) ?? 0n, cents: shares.get(member) ?? 0n });
    return new Map([...shares.keys(), ...sale.taken.keys()].map((member) => [member, partOf(member)]));
  }

  private addSale({ is }: DueSale): void {
    if (!is?.line.value) return;
    const { currency } = is.line.value;
    for (const [member, { cents }] of this.divideSale(is, currency))
      addTo(this.dueOf(member, currency).fetched, materialKey(is.line), cents);
  }

  private correctSale({ was, is, paidBy }: DueSale): void {
    const { material, unit } = (was ?? is)!.line;
    for (const currency of new Set([was, is].flatMap((sale) => sale?.line.value?.currency ?? []))) {
      const parts = listChangedParts(this.divideSale(was, currency), this.divideSale(is, currency));
      for (const { member, before, after } of parts) {
        const due = this.dueOf(member, currency);
        const costs = costsOn(after.cents, currency, paidBy) - costsOn(before.cents, currency, paidBy);
        due.corrected.income += after.cents - before.cents;
        due.corrected.costs += costs;
        addCorrection(due, materialKey({ material, unit }), { material, unit, before, after, costs });
      }
    }
  }

  private correctShare(index: number, terms: PaydayTerms, { currency }: Money): void {
    const parts = listChangedParts(divideShare(this.before, index, terms), divideShare(this.now, index, terms));
    const { day } = terms;
    for (const { member, before, after } of parts)
      addCorrection(this.dueOf(member, currency), `${day} ${index}`, { day, unit: 'KGM', before, after, costs: 0n });
  }
}

/** One change can move a millionth in all later sales, which is no reason to list them. */
const listChangedParts = (was: ReadonlyMap<string, Part>, is: ReadonlyMap<string, Part>) =>
  [...new Set([...was.keys(), ...is.keys()])]
    .map((member) => ({ member, before: was.get(member) ?? NO_PART, after: is.get(member) ?? NO_PART }))
    .filter(({ before, after }) => before.cents !== after.cents || !isAboutEqual(before.quantity, after.quantity));
