// What moved in a period: the totals at its end, less those at its start.
import { add, negated } from '#kernel';
import { MASSES, type Masses, type Totals } from '../stories/index.ts';

const less = (end: Masses, start: Masses | undefined): Masses => ({
  takenIn: start ? add(end.takenIn, negated(start.takenIn)) : end.takenIn,
  made: start ? add(end.made, negated(start.made)) : end.made,
  handedOut: start ? add(end.handedOut, negated(start.handedOut)) : end.handedOut,
  inStock: end.inStock,
});

/** `inStock` is as of the end. Materials that neither moved nor are in stock are left out. */
export function totalsBetween(start: Totals, end: Totals): Totals {
  const before = new Map(start.materials.map((one) => [one.material, one]));
  const materials = end.materials
    .map((one) => ({ ...one, ...less(one, before.get(one.material)) }))
    .filter((one) => MASSES.some((mass) => one[mass].amount !== '0'));
  return {
    ...less(end, start),
    refusals: end.refusals - start.refusals,
    deniedOffers: end.deniedOffers - start.deniedOffers,
    materials,
  };
}
