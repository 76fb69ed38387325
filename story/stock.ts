// Finds lots for the story and for the everyday work, so that neither takes what the other needs.
import { OUTSIDERS } from './cast.ts';
import type { Lot, Script } from './script.ts';

const OUTSIDE = new Set(OUTSIDERS.map(({ name }) => name));

export const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

/** Nothing else will pick this lot. */
export function keep(lot: Lot): Lot {
  lot.isKept = true;
  return lot;
}

export const isFree = (lot: Lot): boolean => lot.amount > 0 && !lot.isKept && !OUTSIDE.has(lot.custodian);

/** The community's free lots of a material, oldest first. */
export const ourLots = (s: Script, material: string, custodian?: string): Lot[] =>
  s.lots.filter(
    (lot) =>
      lot.material === material &&
      lot.owner === 'community' &&
      lot.custodian === (custodian ?? lot.custodian) &&
      isFree(lot),
  );

/** The newest of them. */
export function ourLot(s: Script, material: string, custodian?: string): Lot {
  const lot = ourLots(s, material, custodian).at(-1);
  if (!lot) throw new Error(`there is no free lot of ${material} at ${s.instant}`);
  return lot;
}
