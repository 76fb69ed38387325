// Computes how much material moved in a period, as the totals at its end minus those at its start.
import { add, negated } from '#kernel';
import { MASSES, type Masses, type Totals } from '../stories/index.ts';

const subtractMasses = (end: Masses, start: Masses | undefined): Masses => ({
  takenIn: start ? add(end.takenIn, negated(start.takenIn)) : end.takenIn,
  made: start ? add(end.made, negated(start.made)) : end.made,
  handedOut: start ? add(end.handedOut, negated(start.handedOut)) : end.handedOut,
  inStock: end.inStock,
});

/**
 * The amounts that moved between two sets of totals. The exception is `inStock`, which is the stock at the end.
 * Materials that neither moved nor are in stock are left out.
 */
export function totalsBetween(start: Totals, end: Totals): Totals {
  const before = new Map(start.materials.map((one) => [one.material, one]));
  const materials = end.materials
    .map((one) => ({ ...one, ...subtractMasses(one, before.get(one.material)) }))
    .filter((one) => MASSES.some((mass) => one[mass].amount !== '0'));
  return {
    ...subtractMasses(end, start),
    refusals: end.refusals - start.refusals,
    deniedOffers: end.deniedOffers - start.deniedOffers,
    materials,
  };
}
