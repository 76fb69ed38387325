// Adds up sold lines. Totals add the lines' rounded values, and never mix currencies or units.
import {
  addAmounts,
  inBaseUnit,
  isPositive,
  multiplyAmounts,
  negated,
  subtractAmounts,
  type Quantity,
  type Unit,
} from '#kernel';
import { PRICE_PLACES, roundProduct, type Money } from './money.ts';
import { isGift, sumMoney } from './price.ts';
import type { SaleLine } from './sales.queries.ts';
import { sumByUnit } from '../ledger/figures.queries.ts';

export interface Proceeds extends Money {
  /** The amount that was sold in this currency. */
  readonly priced: string;
  /** For one kilogram, litre or piece. Null if corrections have left no amount. */
  readonly average: string | null;
}

export interface MaterialTotal extends Quantity {
  readonly material: string;
  readonly given: string;
  readonly withoutPrice: string;
  readonly returned: string;
  readonly values: readonly Proceeds[];
}

export interface SalesTotals {
  readonly total: readonly Money[];
  readonly withoutPrice: readonly Quantity[];
  readonly byMaterial: readonly MaterialTotal[];
  readonly byBuyer: readonly (MaterialTotal & { readonly to: string })[];
  readonly toMembers: readonly MaterialTotal[];
}

const baseUnitOf = ({ unit }: Quantity): Unit => inBaseUnit({ amount: '0', unit }).unit;

const sumInBaseUnit = (all: readonly Quantity[]): string =>
  all.map((one) => inBaseUnit(one).amount).reduce(addAmounts, '0');

/** One sum each for kilograms, litres and pieces, if there are any. */
export const sumAmounts = (all: readonly Quantity[]): Quantity[] => sumByUnit(all.map(inBaseUnit));

/** What the lines fetched, less what came back. */
export const sumValuesKept = (lines: readonly SaleLine[]): Money[] => sumMoney(lines.map(({ valueKept }) => valueKept));

export const keptOf = ({ kept, unit }: SaleLine): Quantity => ({ amount: kept, unit });
const sumKept = (lines: readonly SaleLine[]): string => sumInBaseUnit(lines.map(keptOf));

const differenceOf = ({ sent, buyersWeight, unit }: SaleLine) => ({
  amount: subtractAmounts(buyersWeight ?? sent, sent),
  unit,
});

export const sumSurpluses = (lines: readonly SaleLine[]) => sumAmounts(lines.map(differenceOf).filter(isPositive));

/** How much less the buyer's scale showed than was sent. A line that weighed more is a find, and is left out. */
export const sumShortfalls = (lines: readonly SaleLine[]): Quantity[] =>
  sumAmounts(lines.map(differenceOf).map(negated).filter(isPositive));

function toProceeds(total: Money, lines: readonly SaleLine[]): Proceeds {
  const priced = sumKept(lines.filter(({ value }) => value?.currency === total.currency));
  const average = priced === '0' ? null : multiplyAmounts(roundProduct([total.amount], PRICE_PLACES, priced), '1');
  return { ...total, priced, average };
}

const sumByMaterial = (all: readonly SaleLine[]): MaterialTotal[] =>
  [...Map.groupBy(all, ({ material }) => material)].flatMap(([material, ofMaterial]) =>
    [...Map.groupBy(ofMaterial, baseUnitOf)].map(([unit, lines]) => ({
      material,
      unit,
      amount: sumKept(lines),
      given: sumKept(lines.filter(({ price }) => isGift(price))),
      withoutPrice: sumKept(lines.filter(({ price }) => !price)),
      returned: sumInBaseUnit(lines.map((line) => ({ amount: line.returned, unit: line.unit }))),
      values: sumValuesKept(lines).map((total) => toProceeds(total, lines)),
    })),
  );

export function sumSales(lines: readonly SaleLine[]): SalesTotals {
  const sorted = lines.toSorted((a, b) => a.material.localeCompare(b.material));
  const { outside = [], member = [] } = Object.groupBy(sorted, ({ kind }) => kind);
  return {
    total: sumValuesKept(lines),
    withoutPrice: sumAmounts(lines.filter(({ price }) => !price).map(keptOf)),
    byMaterial: sumByMaterial(outside),
    byBuyer: [...Map.groupBy(outside, ({ to }) => to)].flatMap(([to, some]) =>
      sumByMaterial(some).map((sum) => ({ to, ...sum })),
    ),
    toMembers: sumByMaterial(member),
  };
}
