// What a payday owes each member: the division as the books stand now, less that at the last payday.
import { materialKey } from '../ledger/figures.ts';
import type { Money } from '../trade/money.ts';
import { apportion, toCents } from './apportion.ts';
import { addTo, type Division, type Sale } from './division.ts';
import type { CorrectionCause, PaydayTerms } from './payday.events.ts';
import { NOBODY } from './queue.ts';

interface Correction {
  readonly cause: CorrectionCause;
  readonly material?: string;
  cents: bigint;
}

/** What is due to one member in one currency, in cents. */
export interface Due {
  /** By material and unit. */
  readonly fetched: Map<string, bigint>;
  costs: bigint;
  share: bigint;
  readonly corrections: Map<string, Correction>;
  /** What the corrections add to the income and to the costs. The member sees only their difference. */
  readonly corrected: { income: bigint; costs: bigint };
}

export const sumCents = (all: Iterable<bigint>): bigint => [...all].reduce((sum, one) => sum + one, 0n);

/** A sale so small that it took nothing from anybody is nobody's. */
function divideSale({ line: { value }, taken }: Sale): Map<string, bigint> {
  const shares = value ? apportion(toCents(value), taken) : new Map<string, bigint>();
  return value && shares.size === 0 ? shares.set(NOBODY, toCents(value)) : shares;
}

function isUnchanged(was: Sale, is: Sale): boolean {
  const [old, now] = [was.line.value, is.line.value];
  if (old?.amount !== now?.amount || old?.currency !== now?.currency || was.taken.size !== is.taken.size) return false;
  for (const [member, amount] of is.taken) if (was.taken.get(member) !== amount) return false;
  return true;
}

/** Undefined if the sale itself is as it was. */
function findSaleChange(was: Sale | undefined, is: Sale | undefined): CorrectionCause | undefined {
  if (!is) return 'cancelled';
  if (was && was.line.returned !== is.line.returned) return 'returned';
  const describe = (sale?: Sale) => JSON.stringify([sale?.line.value, sale?.line.gone, sale?.line.sold]);
  return describe(was) === describe(is) ? undefined : 'sale-corrected';
}

/** A correction bears the rate of costs that its sale bore. */
function costsOn(cents: bigint, currency: string, { costs }: PaydayTerms): bigint {
  const borne = costs.find((one) => one.currency === currency);
  if (!borne) return 0n;
  const whole = toCents({ currency, amount: borne.of });
  return (2n * cents * toCents(borne) + (cents < 0n ? -whole : whole)) / (2n * whole);
}

/** Each member's share of a payday's amount. */
function divideShare({ weighed }: Division, index: number, terms: PaydayTerms): Map<string, bigint> {
  const { share, method, prices = [] } = terms;
  const priceOf = (material: string) =>
    method === 'value' ? Number(prices.find((one) => one.material === material)?.amount ?? 0) : 1;
  const weights = Array.from(weighed[index] ?? [], ([member, own]): [string, number] => [
    member,
    method === 'equally' ? 1 : [...own].reduce((sum, [material, kilograms]) => sum + kilograms * priceOf(material), 0),
  ]);
  return apportion(share ? toCents(share) : 0n, weights);
}

export class Dues {
  /** By currency, and then by member. */
  readonly byCurrency = new Map<string, Map<string, Due>>();
  /** What the new sales took from each member, by material and unit. */
  readonly sold = new Map<string, Map<string, number>>();
  readonly before: Division;
  readonly now: Division;
  private readonly causes = new Map<string, CorrectionCause>();

  constructor(before: Division, now: Division) {
    this.before = before;
    this.now = now;
  }

  /** @param earlier The paydays before this one. Run it with `runInSteps`. */
  *compareSales(earlier: readonly PaydayTerms[]): Generator<void, void> {
    for (const key of new Set([...this.before.sales.keys(), ...this.now.sales.keys()])) {
      yield;
      const [was, is] = [this.before.sales.get(key), this.now.sales.get(key)];
      const payday = (is ?? was)?.payday;
      const paidBy = payday === undefined ? undefined : earlier[payday];
      if (is && payday === earlier.length) this.addSale(is);
      else if (paidBy && !(was && is && isUnchanged(was, is))) this.correctSale(was, is, paidBy);
    }
    for (const [index, terms] of earlier.entries()) if (terms.share) yield this.correctShare(index, terms, terms.share);
  }

  /** What the new sales fetched, for each member and for nobody. */
  listFetched(currency: string): Map<string, bigint> {
    const dues = [...(this.byCurrency.get(currency) ?? [])];
    return new Map(dues.map(([member, { fetched }]) => [member, sumCents(fetched.values())]));
  }

  /** Adds the new payday's own share and costs. */
  addTerms(index: number, terms: PaydayTerms): void {
    const { share, costs } = terms;
    for (const one of costs) {
      const weights = Array.from(this.listFetched(one.currency), ([member, cents]) => [member, Number(cents)] as const);
      for (const [member, cents] of apportion(toCents(one), weights)) this.dueOf(member, one.currency).costs = cents;
    }
    if (!share) return;
    for (const [member, cents] of divideShare(this.now, index, terms)) this.dueOf(member, share.currency).share = cents;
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

  /** By how much the member's earlier loads of a material have changed since the last payday. */
  correctedLoads(member: string, goods: string): number {
    const { brought = 0, earlier = 0 } = this.before.accounts.get(member)?.get(goods) ?? {};
    return Number(((this.now.accounts.get(member)?.get(goods)?.earlier ?? 0) - brought - earlier).toFixed(6));
  }

  /** Why a member's pay changed although the sales did not. For a run's product, any of her loads may be the cause. */
  private findLoadChange(member: string, material?: string): CorrectionCause {
    const accounts = [this.before, this.now].flatMap((one) => [...(one.accounts.get(member) ?? [])]);
    const direct = accounts.filter(([, one]) => one.material === material && one.brought + one.earlier > 0);
    const hasChanged = ([goods]: readonly [string, unknown]) =>
      this.correctedLoads(member, goods) !== 0 || Boolean(this.now.accounts.get(member)?.get(goods)?.late);
    return (direct.length > 0 ? direct : accounts).some(hasChanged) ? 'load-changed' : 'other-entry';
  }

  private addSale(sale: Sale): void {
    const { value } = sale.line;
    if (!value) return;
    const goods = materialKey(sale.line);
    for (const [member, cents] of divideSale(sale)) {
      const { fetched } = this.dueOf(member, value.currency);
      fetched.set(goods, (fetched.get(goods) ?? 0n) + cents);
      addTo(
        this.sold.getOrInsertComputed(member, () => new Map<string, number>()),
        goods,
        sale.taken.get(member) ?? 0,
      );
    }
  }

  private correctSale(was: Sale | undefined, is: Sale | undefined, paidBy: PaydayTerms): void {
    const change = findSaleChange(was, is);
    for (const [sale, sign] of [[was, -1n] as const, [is, 1n] as const]) {
      if (!sale?.line.value) continue;
      const { material, value } = sale.line;
      for (const [member, cents] of divideSale(sale)) {
        const due = this.dueOf(member, value.currency);
        const costs = costsOn(sign * cents, value.currency, paidBy);
        due.corrected.income += sign * cents;
        due.corrected.costs += costs;
        addCorrection(due, { cause: change ?? this.causeFor(member, material), material, cents: sign * cents - costs });
      }
    }
  }

  /** A corrected load divides its payday's amount again. */
  private correctShare(index: number, terms: PaydayTerms, { currency }: Money): void {
    const [was, is] = [divideShare(this.before, index, terms), divideShare(this.now, index, terms)];
    for (const member of new Set([...was.keys(), ...is.keys()])) {
      const cents = (is.get(member) ?? 0n) - (was.get(member) ?? 0n);
      if (cents !== 0n) addCorrection(this.dueOf(member, currency), { cause: this.causeFor(member), cents });
    }
  }

  private causeFor(member: string, material?: string): CorrectionCause {
    return this.causes.getOrInsertComputed(`${member} ${material}`, () => this.findLoadChange(member, material));
  }
}

function addCorrection({ corrections }: Due, correction: Correction): void {
  const key = `${correction.cause} ${correction.material}`;
  corrections.getOrInsertComputed(key, () => ({ ...correction, cents: 0n })).cents += correction.cents;
}
