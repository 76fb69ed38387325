// What the figures must be, worked out from the lots' own states and without the ledger's postings or sums.
import type { HeldLot, MaterialFigures, Moments, StockChange } from '#custody';
import type { Period, Recorded } from '#kernel';
import { foldInto, lotsNamedBy } from '../random-acts.ts';

/** Amounts are whole billionths of a kilogram, litre or piece. */
export function toBillionths(amount: string): bigint {
  const [whole = '', fraction = ''] = amount.split('.');
  return BigInt(whole + fraction.padEnd(9, '0'));
}

export const total = (amounts: readonly bigint[]): bigint => amounts.reduce((sum, one) => sum + one, 0n);

const BASES = {
  KGM: ['KGM', 1n],
  TNE: ['KGM', 1000n],
  LTR: ['LTR', 1n],
  MTQ: ['LTR', 1000n],
  H87: ['H87', 1n],
} as const;
const baseOf = ({ quantity }: HeldLot) => BASES[quantity.unit as keyof typeof BASES];

export const rowOfLot = (lot: HeldLot): string => `${lot.material} ${baseOf(lot)[0]}`;
export const amountIn = (lot: HeldLot | undefined): bigint =>
  lot ? toBillionths(lot.quantity.amount) * baseOf(lot)[1] : 0n;

const MEASURES: Readonly<Record<string, StockChange>> = { intake: 'takenIn', found: 'otherFinds', taken: 'stolen' };

interface StockEffect {
  readonly day: string;
  readonly time: number;
  readonly row: string;
  readonly measure: StockChange;
  /** Negative if the stock falls. */
  readonly change: bigint;
  readonly party?: string;
  readonly isCorrection: boolean;
}

interface Fields {
  readonly lot: string;
  readonly into?: string;
  readonly load?: string;
  readonly cause?: string;
  readonly operation?: string;
  readonly corrects?: number;
  readonly occurredAt?: string;
  readonly neverLeft?: { readonly acceptance: number };
}

/** What an event did to the lot that it names first. */
interface Step {
  readonly position: number;
  readonly day: string;
  readonly time: number;
  readonly lot: string;
  readonly into: string | undefined;
  readonly from: string;
  readonly to: string;
}

/** Which sales each return undoes, worked out once from the handovers' final amounts. */
class Returns {
  readonly passed = new Map<Step, bigint>();
  private readonly bought = new Map<string, Step[]>();
  private readonly all: { back: Step; sales: Step[]; row: string }[] = [];
  private readonly us: unknown[];

  constructor(history: readonly Recorded[]) {
    const data = history.map((event) => event.data as { community?: string; party?: string; kind?: string });
    this.us = data.flatMap(({ community, party, kind }) => (kind === 'facility' ? party : (community ?? [])));
  }

  follow({ type, data }: Recorded, step: Step, row: string): void {
    const { lot, into, from, to } = step;
    const sales = this.bought.get(lot) ?? [];
    if (type === 'LotSplit' && !(data as Fields).neverLeft) this.bought.set((data as { part: string }).part, sales);
    if (into) this.bought.set(into, [...new Set([...sales, ...(this.bought.get(into) ?? [])])]);
    if (from === to) return;
    const own = sales.filter((one) => one.from === to || [one.from, to].every((party) => this.us.includes(party)));
    if (own.length > 0) this.all.push({ back: step, sales: own.toSorted((a, b) => b.position - a.position), row });
    this.bought.set(lot, own.length > 0 ? [] : [step]);
  }

  *listUndone() {
    const kept = new Map(this.passed);
    for (const { back, sales, row } of this.all)
      for (const sale of sales) {
        const [rest = 0n, sold = 0n] = [kept.get(back), kept.get(sale)];
        const amount = rest < sold ? rest : sold;
        kept.set(back, rest - amount).set(sale, sold - amount);
        if (amount > 0n) yield { sale, back, row, amount };
      }
  }
}

export function listStockEffects(history: readonly Recorded[], outsiders: readonly string[], timeZone: string) {
  const { format } = new Intl.DateTimeFormat('sv', { timeZone });
  const isOurs = (party: string) => !outsiders.includes(party);
  const lots = new Map<string, HeldLot>();
  const steps = [] as Step[];
  const effects = [] as StockEffect[];
  const returns = new Returns(history);
  for (const event of history.filter((one) => lotsNamedBy(one).length > 0)) {
    const { lot, into, load = lot, cause = 'intake', corrects, occurredAt, neverLeft } = event.data as Fields;
    const before = lots.get(lot);
    foldInto(lots, event);
    const after = lots.get(lot);
    if (!after) continue;
    const happened = occurredAt === undefined ? event.time : Date.parse(occurredAt);
    const own: Step = {
      position: event.position,
      day: format(happened),
      time: happened,
      lot,
      into: event.type === 'LotMerged' ? into : undefined,
      from: (before ?? after).owner,
      to: after.owner,
    };
    const common = { row: rowOfLot(after), isCorrection: (corrects ?? neverLeft) !== undefined };
    const pass = (step: Step, amount: bigint): void => {
      const { day, time, from, to } = step;
      returns.passed.set(step, (returns.passed.get(step) ?? 0n) + amount);
      if (isOurs(from) === isOurs(to)) return;
      if (isOurs(from)) effects.push({ ...common, day, time, measure: 'passedOn', change: -amount, party: to });
      else effects.push({ ...common, day, time, measure: 'received', change: amount, party: from });
    };
    steps.push(own);
    returns.follow(event, own, common.row);
    pass(own, amountIn(after));
    const lowered = steps.find(({ position }) => position === neverLeft?.acceptance);
    if (lowered) pass(lowered, amountIn(after) - amountIn(before));
    if (event.type !== 'LotRegistered' && event.type !== 'QuantityBooked') continue;
    // Go back to the entry, and replay what happened to its lot as if the change had been made then.
    const change = amountIn(after) - amountIn(before);
    const replay = steps.filter(({ position }) => position >= (corrects ?? event.position));
    const { day, time, from } = replay[0]!;
    const { operation } = history.find(({ position }) => position === replay[0]!.position)!.data as Fields;
    const disposal = operation === 'R1' || operation?.startsWith('D') ? 'destroyed' : 'recovered';
    const measure = cause === 'disposed' ? disposal : (MEASURES[cause] ?? (cause as StockChange));
    if (isOurs(from)) effects.push({ ...common, day, time, measure, change });
    let carrier = load;
    for (const step of replay) {
      if (step.lot !== carrier) continue;
      pass(step, change);
      carrier = step.into ?? carrier;
    }
  }
  for (const { sale, back, row, amount } of returns.listUndone()) {
    if (!isOurs(sale.from) || isOurs(sale.to)) continue;
    const undone = { row, party: sale.to, isCorrection: true };
    effects.push({ ...undone, day: sale.day, time: sale.time, measure: 'passedOn', change: amount });
    effects.push({ ...undone, day: back.day, time: back.time, measure: 'received', change: -amount });
  }
  return effects;
}

export type Figures = Record<string, bigint>;

/** Adds up amounts by name, and leaves out the zeros. */
export function sumByName(amounts: readonly (readonly [name: string, amount: bigint])[]): Figures {
  const sums: Figures = {};
  for (const [name, amount] of amounts) sums[name] = (sums[name] ?? 0n) + amount;
  return Object.fromEntries(Object.entries(sums).filter(([, amount]) => amount !== 0n));
}

/** The measures that each change counts in. They rise with the stock, or as it falls. */
const COUNTS_IN: Record<StockChange, { readonly rising?: string[]; readonly falling?: string[] }> = {
  takenIn: { rising: ['takenIn'] },
  openingStock: { rising: ['openingStock', 'found'] },
  otherFinds: { rising: ['otherFinds', 'found'] },
  made: { rising: ['made'], falling: ['usedHere'] },
  received: { rising: ['received'], falling: ['wentOut'] },
  passedOn: { falling: ['passedOn', 'wentOut'] },
  used: { falling: ['used', 'usedHere'] },
  recovered: { falling: ['recovered', 'disposed'] },
  destroyed: { falling: ['destroyed', 'disposed'] },
  lost: { falling: ['lost', 'lostOrStolen'] },
  stolen: { falling: ['stolen', 'lostOrStolen'] },
};

export function countEffect({ measure, change }: StockEffect): [measure: string, amount: bigint][] {
  const { rising = [], falling = [] } = COUNTS_IN[measure];
  return [
    ...rising.map((one): [string, bigint] => [one, change]),
    ...falling.map((one): [string, bigint] => [one, -change]),
  ];
}

/** A period's figures, named like `glass KGM takenIn`. */
export const expectedFigures = (
  effects: readonly StockEffect[],
  { from, to, since, until }: Period & Moments,
): Figures =>
  sumByName(
    effects
      .filter(({ day, time }) => day <= to && !(until && time >= Date.parse(until)))
      .flatMap((effect) => {
        const { day, time, row, change } = effect;
        const isEarlier = day < from || (since !== undefined && time < Date.parse(since));
        const counted = isEarlier ? [['stockAtStart', change] as const] : countEffect(effect);
        return [['inStock', change] as const, ...counted].map(([name, amount]) => [`${row} ${name}`, amount] as const);
      }),
  );

export const nameFigures = (rows: readonly MaterialFigures[]): Figures =>
  sumByName(
    rows.flatMap(({ material, unit, ...amounts }) =>
      Object.entries(amounts).map(([name, amount]) => [`${material} ${unit} ${name}`, toBillionths(amount)] as const),
    ),
  );
