// The totals that a story can quote, and their figures.
import type { Day, Quantity } from '#kernel';
import type { ReadView } from '#runtime';
import { readFiguresSoFar, type FiguresSoFar } from '../dashboards/index.ts';
import type { Reference } from './story.events.ts';
import { computeTotals, MASSES, TOTALS, type Totals } from './totals.ts';

export const QUOTABLE_AMOUNTS = ['takenIn', 'received', 'made', 'passedOn', 'inStock'] as const;
export const QUOTABLE_COUNTS = ['keptFromOutsiders', 'refusals', 'deniedOffers'] as const;

/** `handedOut` is net. Only quotes from before 1.1 have it. */
export const QUOTED_TOTALS = [...QUOTABLE_AMOUNTS, ...QUOTABLE_COUNTS, 'handedOut'] as const;
export type QuotedTotalName = (typeof QUOTED_TOTALS)[number];

export interface QuotedTotal {
  readonly kind: 'total';
  readonly total: QuotedTotalName;
  readonly materialName: string | null;
  readonly figure: Quantity | number;
  /** The dashboard has the same figure for a period that begins on this day. Null for a quote from before 1.1. */
  readonly from: Day | null;
}

type Asked = Pick<Reference, 'subject' | 'material' | 'unit'>;

/** Undefined for an unknown total or material. Counts are not kept by material. */
export function pickTotal(figures: FiguresSoFar, { subject, material, unit = 'KGM' }: Asked): QuotedTotal | undefined {
  const { from, kept, blockedOffers } = figures;
  const count = QUOTABLE_COUNTS.find((one) => one === subject);
  if (count && material === undefined) {
    const figure = { keptFromOutsiders: kept.count, refusals: kept.siphonAttempts, deniedOffers: blockedOffers }[count];
    return { kind: 'total', total: count, materialName: null, figure, from };
  }
  // Stored quotes can call it `handedOut`.
  const total = subject === 'handedOut' ? 'passedOn' : QUOTABLE_AMOUNTS.find((one) => one === subject);
  const own = figures.materials.find((one) => one.material === material && one.unit === unit);
  if (!total || (material !== undefined && !own)) return undefined;
  const amounts = own ?? figures.totals.find((one) => one.unit === unit);
  const figure = { amount: amounts?.[total] ?? '0', unit };
  return { kind: 'total', total, materialName: own?.name ?? null, figure, from };
}

function pickOlderTotal(totals: Totals, { subject, material }: Asked): QuotedTotal | undefined {
  const total = TOTALS.find((one) => one === subject);
  const mass = MASSES.find((one) => one === subject);
  const own = totals.materials.find((one) => one.material === material);
  const figure = material === undefined ? total && totals[total] : mass && own?.[mass];
  if (!total || figure === undefined) return undefined;
  return { kind: 'total', total, materialName: own?.name ?? null, figure, from: null };
}

/** Quotes at the same log position share one `ReadView`, so each position is added up only once. */
function cacheByPosition<T>(compute: (read: ReadView) => Promise<T>): (read: ReadView) => Promise<T> {
  const cache = new WeakMap<ReadView, Promise<T>>();
  return (read) => {
    const result = cache.get(read) ?? compute(read);
    cache.set(read, result);
    return result;
  };
}

const readFigures = cacheByPosition(readFiguresSoFar);
const readOlderTotals = cacheByPosition(computeTotals);

export const quoteTotal = async (reference: Reference, read: ReadView): Promise<QuotedTotal | undefined> =>
  reference.countsByDay
    ? pickTotal(await readFigures(read), reference)
    : pickOlderTotal(await readOlderTotals(read), reference);
