// Whose a run's products are. They belong to those who brought the inputs, by mass, and keep the days of their loads.
import { inBaseUnit, type Quantity } from '#kernel';
import { withoutRejects } from '../runs/recording/run.ts';
import { apportion, toParts } from './apportion.ts';
import { totalOf, type Portion } from './pile.ts';
import type { Supply } from './queue.ts';
import type { Goods, Run } from './step.ts';

type Amount = Goods & { readonly amount: bigint };

export interface RunInput extends Amount {
  readonly kind: 'input';
  /** The log position at which its run was entered. */
  readonly position: number;
  /** Its part of each product. All inputs of a run list them in the same order. */
  readonly products: readonly Amount[];
}

export function listInputs({ position, figures }: Run, places: number): RunInput[] {
  const partsOf = (quantity: Quantity) => toParts(inBaseUnit(quantity).amount, places);
  const toAmount = ({ material, quantity }: Run['figures']['inputs'][number]): Amount => ({
    material,
    unit: inBaseUnit(quantity).unit,
    amount: partsOf(quantity),
  });
  const inputs = figures.inputs.filter(({ quantity }) => partsOf(quantity) > 0n);
  const masses = new Map(inputs.map(({ mass }, index) => [index, partsOf(mass)]));
  const products = withoutRejects(figures.outputs)
    .map(toAmount)
    .map((product) => ({ product, shares: apportion(product.amount, masses) }));
  return inputs.map((input, index) => ({
    kind: 'input',
    position,
    ...toAmount(input),
    products: products.map(({ product, shares }) => ({ ...product, amount: shares.get(index) ?? 0n })),
  }));
}

/** The part of a product that these portions of an input make. Over all of the input, that is all of its part. */
export function divideProduct({ taker: input, portions, lacking }: Supply<RunInput>, index: number): Portion[] {
  const whole = input.products[index]?.amount ?? 0n;
  const madeWhileLacking = (amount: bigint) => (whole * (input.amount - amount)) / input.amount;
  const made = madeWhileLacking(lacking) - madeWhileLacking(lacking + totalOf(portions));
  const shares = apportion(made, new Map(portions.map(({ amount }, n) => [n, amount])));
  return portions.map((portion, n) => ({ ...portion, amount: shares.get(n) ?? 0n }));
}
