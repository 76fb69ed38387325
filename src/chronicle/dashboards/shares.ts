// The figures that follow from a period's amounts: what was kept here, what was diverted, and the CO₂e avoided.
import { GAINS, sumByUnit, type Amounts, type MaterialFigures, type MaterialMeasure } from '#custody';
import { addAmounts, multiplyAmounts, subtractAmounts } from '#kernel';
import type { Co2e, MaterialCo2e } from './dashboard.ts';

export const total = (amounts: readonly (string | null)[]): string =>
  amounts.reduce<string>((sum, one) => addAmounts(sum, one ?? '0'), '0');

type Terms<Name extends keyof Amounts> = Readonly<Record<Name, string | null>>;

export const sumIncoming = ({ takenIn, received }: Terms<'takenIn' | 'received'>): string => total([takenIn, received]);

/** What is used here has not left. */
export const sumLeaving = (amounts: Terms<'passedOn' | 'disposed' | 'lostOrStolen'>): string =>
  total([amounts.passedOn, amounts.disposed, amounts.lostOrStolen]);

export const sumWasted = ({ destroyed, lostOrStolen }: Terms<'destroyed' | 'lostOrStolen'>): string =>
  total([destroyed, lostOrStolen]);

/** False for visitors. */
export const showsLosses = ({ lost }: Terms<'lost'>): boolean => lost !== null;

/** The terms between the stock at the start and at the end that the reader may see. */
export const listTerms = (amounts: Terms<'lost'>): readonly MaterialMeasure[] =>
  showsLosses(amounts) ? [...GAINS, 'passedOn', 'used', 'disposed', 'lost', 'stolen'] : ['takenIn', 'made', 'wentOut'];

/** Rounded to four decimals, but never to all or nothing. Null unless it is between 0 and 1. */
function shareOf(part: string, whole: string): number | null {
  const share = Number(part) / Number(whole);
  if (!(Number(whole) > 0 && share >= 0 && share <= 1)) return null;
  return part === whole || share === 0 ? share : Math.min(Math.max(Math.round(share * 10_000), 1), 9_999) / 10_000;
}

export function computeShares(amounts: Amounts) {
  const incoming = sumIncoming(amounts);
  return {
    keptHere: shareOf(subtractAmounts(incoming, sumLeaving(amounts)), incoming),
    diverted: shareOf(subtractAmounts(incoming, sumWasted(amounts)), incoming),
  };
}

export interface Factor {
  readonly amount: string;
  readonly source: string;
}

export function estimateMaterialCo2e(amounts: Amounts, factor: Factor | undefined): MaterialCo2e {
  const [incoming, wasted] = [sumIncoming(amounts), sumWasted(amounts)];
  // Wasting older stock takes back the credit that it got, and getting back an older theft earns none. So periods
  // never add up to more than the whole.
  const counted = wasted.startsWith('-') ? incoming : subtractAmounts(incoming, wasted);
  return {
    counted,
    factor: factor?.amount ?? null,
    source: factor?.source ?? null,
    avoided: factor ? multiplyAmounts(counted, factor.amount) : null,
  };
}

export function sumCo2e(materials: readonly (Pick<MaterialFigures, 'unit'> & MaterialCo2e)[]): Co2e {
  const counting = materials.filter(({ counted }) => Number(counted) > 0);
  const lacking = counting.filter(({ factor }) => factor === null);
  const massOf = (some: typeof materials) => total(some.map(({ unit, counted }) => (unit === 'KGM' ? counted : '0')));
  return {
    avoided: materials.every(({ factor }) => factor === null) ? null : total(materials.map(({ avoided }) => avoided)),
    withoutFactor: sumByUnit(lacking.map(({ counted, unit }) => ({ amount: counted, unit }))),
    shareWithoutFactor: shareOf(massOf(lacking), massOf(counting)),
  };
}
