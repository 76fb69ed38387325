// Exact quantities: a decimal string with a UN/CEFACT Recommendation 20 unit. No binary floating point anywhere.
import { Decimal } from 'decimal.js';
import { defineRejections } from './rejection.ts';

/** The supported units, in order: kilogram, tonne, gram, litre, cubic metre and piece. */
export const UNITS = ['KGM', 'TNE', 'GRM', 'LTR', 'MTQ', 'H87'] as const;
export type Unit = (typeof UNITS)[number];
export type Dimension = 'mass' | 'volume' | 'count';

export interface Quantity {
  /** An exact decimal such as `12.5`, without an exponent, leading zeros or trailing zeros after the point. */
  readonly amount: string;
  readonly unit: Unit;
}

/** Dimension and exact factor to the dimension's base unit (KGM, LTR, H87). */
const MEASURES: Record<Unit, { dimension: Dimension; factor: string }> = {
  KGM: { dimension: 'mass', factor: '1' },
  TNE: { dimension: 'mass', factor: '1000' },
  GRM: { dimension: 'mass', factor: '0.001' },
  LTR: { dimension: 'volume', factor: '1' },
  MTQ: { dimension: 'volume', factor: '1000' },
  H87: { dimension: 'count', factor: '1' },
};

const BASE: Record<Dimension, Unit> = { mass: 'KGM', volume: 'LTR', count: 'H87' };

/**
 * A valid amount has at most 15 digits before the decimal point and 9 after it. Within those limits, conversions and
 * sums are exact.
 */
export const AMOUNT = /^(0|[1-9][0-9]{0,14})(\.[0-9]{1,9})?$/;

/** Matches trailing zeros after the decimal point. Input may have them, but results never do. */
const PADDED = /\.\d*0$/;

const Exact = Decimal.clone({ precision: 200, toExpNeg: -9e15, toExpPos: 9e15 });

export const quantityRejections = defineRejections({
  InvalidQuantity: [
    400,
    'the amount or its unit is not valid',
    'Use a plain number with up to 15 digits before the decimal point and 9 after it, and a supported unit.',
  ],
  UnitsDoNotAgree: [
    422,
    'mass, volume and pieces cannot be added or compared with each other',
    'Use the same kind of unit throughout.',
  ],
});

/** Normalises notation: `{ amount: '12.50', unit: 'KGM' }` → `12.5 KGM`. @throws InvalidQuantity */
export function quantity(amount: string, unit: string): Quantity {
  if (!AMOUNT.test(amount) || !Object.hasOwn(MEASURES, unit))
    throw quantityRejections.InvalidQuantity({ amount, unit });
  return { amount: new Exact(amount).toFixed(), unit: unit as Unit };
}

export const dimensionOf = (unit: Unit): Dimension => MEASURES[unit].dimension;

/** Exact conversion within a dimension. @throws UnitsDoNotAgree */
export function convert(from: Quantity, unit: Unit): Quantity {
  if (from.unit === unit && !PADDED.test(from.amount)) return { amount: from.amount, unit };
  const a = MEASURES[from.unit];
  const b = MEASURES[unit];
  if (a.dimension !== b.dimension) throw quantityRejections.UnitsDoNotAgree({ from: from.unit, to: unit });
  return { amount: new Exact(from.amount).times(a.factor).div(b.factor).toFixed(), unit };
}

/** The same quantity in its dimension's base unit: KGM, LTR or H87. */
export const inBaseUnit = (q: Quantity): Quantity => convert(q, BASE[dimensionOf(q.unit)]);

/** Converts to kilograms. Returns undefined for a volume or a count, whose mass is never guessed. */
export const massOf = (q: Quantity): Quantity | undefined =>
  dimensionOf(q.unit) === 'mass' ? inBaseUnit(q) : undefined;

/** Exact sum, in the unit of the first. @throws UnitsDoNotAgree */
export const add = (a: Quantity, b: Quantity): Quantity => ({
  amount: new Exact(a.amount).plus(convert(b, a.unit).amount).toFixed(),
  unit: a.unit,
});

/** Exact sum of two amounts in the same unit. */
export const addAmounts = (a: string, b: string): string =>
  a === '0' ? b : b === '0' ? a : new Exact(a).plus(b).toFixed();

export const subtractAmounts = (a: string, b: string): string => (b === '0' ? a : new Exact(a).minus(b).toFixed());

export const multiplyAmounts = (a: string, b: string): string => new Exact(a).times(b).toFixed();

/** Exact difference a − b in the unit of a; may be negative. @throws UnitsDoNotAgree */
export const subtract = (a: Quantity, b: Quantity): Quantity => ({
  amount: new Exact(a.amount).minus(convert(b, a.unit).amount).toFixed(),
  unit: a.unit,
});

/** Exact product with a whole number. */
export const multiplyQuantity = (q: Quantity, n: number): Quantity => ({
  amount: new Exact(q.amount).times(n).toFixed(),
  unit: q.unit,
});

/** The fraction n/d of a quantity, rounded down to nine decimal places. */
export const fractionOfQuantity = (q: Quantity, { n, d }: { readonly n: number; readonly d: number }): Quantity => ({
  amount: new Exact(q.amount).times(n).div(d).toDecimalPlaces(9, Decimal.ROUND_DOWN).toFixed(),
  unit: q.unit,
});

/** Returns −1 if a is less than b, 0 if they are equal, and 1 if a is greater. @throws UnitsDoNotAgree */
export const compare = (a: Quantity, b: Quantity): number => new Exact(a.amount).cmp(convert(b, a.unit).amount);

export const isPositive = (q: Quantity): boolean => new Exact(q.amount).isPositive() && !new Exact(q.amount).isZero();

export const isNegative = (q: Quantity): boolean => new Exact(q.amount).lessThan(0);

export function negated(q: Quantity): Quantity {
  const { amount, unit } = convert(q, q.unit);
  if (amount === '0') return { amount, unit };
  return { amount: amount.startsWith('-') ? amount.slice(1) : `-${amount}`, unit };
}

/** Computes q × part / whole, rounded down to a billionth of the unit. @throws UnitsDoNotAgree */
export function scaleInProportion(q: Quantity, part: Quantity, whole: Quantity): Quantity {
  const exact = new Exact(q.amount).times(convert(part, whole.unit).amount).div(whole.amount);
  return { amount: exact.toDecimalPlaces(9, Decimal.ROUND_DOWN).toFixed(), unit: q.unit };
}

/** A row's quantity, without its other columns. */
export const quantityOf = ({ amount, unit }: Quantity): Quantity => ({ amount, unit });
