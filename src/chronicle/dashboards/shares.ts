// The figures that follow from a period's amounts: what was kept here, and what was diverted.
import { GAINS, sumByUnit, type Amounts, type MaterialMeasure } from '#custody';
import { addAmounts, subtractAmounts, type Quantity } from '#kernel';
import type { CustodyShown, ShownAmounts } from './dashboard.ts';

export const total = (amounts: readonly (string | null)[]): string =>
  amounts.reduce<string>((sum, one) => addAmounts(sum, one ?? '0'), '0');

type Terms<Name extends keyof Amounts> = Readonly<Record<Name, string | null>>;

export const sumIncoming = ({ takenIn, received }: Terms<'takenIn' | 'received'>): string => total([takenIn, received]);

/** What is used here has not left. */
export const sumLeaving = (amounts: Terms<'passedOn' | 'disposed' | 'lostOrStolen'>): string =>
  total([amounts.passedOn, amounts.disposed, amounts.lostOrStolen]);

export const sumWasted = ({ destroyed, lostOrStolen }: Terms<'destroyed' | 'lostOrStolen'>): string =>
  total([destroyed, lostOrStolen]);

/**
 * Some materials' thefts as people read them. If more of a material came back than was stolen, that is a figure of its
 * own, so it is never a negative theft and hides no theft of another material.
 */
export function splitThefts(materials: readonly Terms<'stolen'>[]) {
  const { back = [], gone = [] } = Object.groupBy(materials, ({ stolen }) => (Number(stolen) < 0 ? 'back' : 'gone'));
  const sum = (some: typeof materials): string => total(some.map(({ stolen }) => stolen));
  return { stolen: sum(gone), cameBack: subtractAmounts('0', sum(back)) };
}

export type ShownMeasure = keyof ShownAmounts | 'cameBack';

/** One measure of all materials: a sum for each unit that has any, kilograms first. */
export const sumInAllUnits = (
  { materials }: { readonly materials: readonly (ShownAmounts & Pick<Quantity, 'unit'>)[] },
  measure: ShownMeasure,
): Quantity[] =>
  sumByUnit(materials.map((one) => ({ amount: { ...one, ...splitThefts([one]) }[measure] ?? '0', unit: one.unit })));

const NOTABLE_SHARE = 0.05;

export const isNotable = (received: string, takenIn = '0'): boolean =>
  Number(received) > Number(takenIn) * NOTABLE_SHARE;

/** What came from outsiders, in the units in which it matters beside the intake. The tile and the equation have it all. */
export const listNotableReceived = (custody: CustodyShown): Quantity[] =>
  sumInAllUnits(custody, 'received').filter(({ amount, unit }) =>
    isNotable(amount, custody.intake.find((one) => one.unit === unit)?.amount),
  );

/** Whether anything came or left that the sums and shares leave out, because it is in litres or pieces. */
export const leavesOutUnits = ({ materials, unit }: CustodyShown): boolean =>
  materials.some((one) => one.unit !== unit && (sumIncoming(one) !== '0' || sumLeaving(one) !== '0'));

/** False for a reader who may not see the outflows. */
export const showsLosses = ({ lost }: Terms<'lost'>): boolean => lost !== null;

/** The terms that are withheld, as one. It follows from those that are public. */
export const sumOtherChanges = ({ stockAtStart, takenIn, made, wentOut, inStock }: ShownAmounts): string =>
  subtractAmounts(total([inStock, wentOut]), total([stockAtStart, takenIn, made]));

/** The terms between the stock at the start and at the end that the reader may see. */
export function listTerms({
  materials,
  lost,
}: Terms<'lost'> & { readonly materials: readonly Terms<'openingStock'>[] }): readonly MaterialMeasure[] {
  if (!showsLosses({ lost })) return ['takenIn', 'received', 'made', 'passedOn'];
  // Only a yard's first months have opening stock. Without it, what was found needs no dividing.
  const hasOpeningStock = materials.some(({ openingStock }) => openingStock !== '0');
  const gains = hasOpeningStock ? GAINS : (['takenIn', 'received', 'made', 'found'] as const);
  return [...gains, 'passedOn', 'used', 'disposed', 'lost', 'stolen'];
}

/** Rounded to four decimals, but never to all or nothing. Null unless it is between 0 and 1. */
export function shareOf(part: string, whole: string): number | null {
  const share = Number(part) / Number(whole);
  if (!(Number(whole) > 0 && share >= 0 && share <= 1)) return null;
  return part === whole || share === 0 ? share : Math.min(Math.max(Math.round(share * 10_000), 1), 9_999) / 10_000;
}

export function computeShares(amounts: Amounts) {
  const incoming = sumIncoming(amounts);
  const divertedAmount = subtractAmounts(incoming, sumWasted(amounts));
  const diverted = shareOf(divertedAmount, incoming);
  return {
    keptHere: shareOf(subtractAmounts(incoming, sumLeaving(amounts)), incoming),
    diverted,
    divertedAmount: diverted === null ? null : divertedAmount,
  };
}
