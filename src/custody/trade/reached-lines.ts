// Foresees what the correction of an entry would do to the sales that its material went into.
import { add, type Quantity, type Viewer } from '#kernel';
import type { Load } from '#runtime';
import { affectedHandovers } from '../corrections/correction-effects.ts';
import { changeToReach } from '../corrections/correction.ts';
import { loadTrail } from '../corrections/history.ts';
import { saleLineOf, type SaleLine, type SalesTables } from './sales.queries.ts';

export interface PlannedCorrection {
  readonly lot: string;
  /** The entry's log position. Defaults to the lot's registration. */
  readonly entry?: number | undefined;
  /** The new amount. Null strikes the entry out. Left out if it is not known yet. */
  readonly quantity?: Quantity | null;
}

export interface ReachedLine {
  readonly line: SaleLine;
  /** False if the buyer's weight stays. */
  readonly follows: boolean;
  /** How much the line would change by. Left out if it stays, or the new amount is not known. */
  readonly change?: Quantity | undefined;
}

function findLinesReachedBy(
  { lot, entry, quantity }: PlannedCorrection,
  sales: SalesTables,
  viewer: Viewer,
  load: Load,
): ReachedLine[] {
  const trail = loadTrail(lot, entry, load);
  if (!trail) return [];
  const linesSoldAt = (position: number | undefined): SaleLine[] => {
    const line = saleLineOf(sales, viewer, sales.entry.get(String(position))?.transfer ?? '');
    return line?.state === 'accepted' ? [line] : [];
  };
  const amount = quantity === null ? { ...trail.entry.change, amount: '0' } : quantity;
  const change = amount && changeToReach(amount, trail);
  if (change?.amount === '0') return [];
  const following = affectedHandovers(trail).flatMap(({ position }) => linesSoldAt(position));
  return [
    ...following.map((line) => ({ line, follows: true, change })),
    ...linesSoldAt(trail.measurement?.position).map((line) => ({ line, follows: false })),
  ];
}

/** Each line is listed once, although several of a run's products may have gone into it. */
export function findReachedLines(
  corrections: readonly PlannedCorrection[],
  sales: SalesTables,
  viewer: Viewer,
  load: Load,
): ReachedLine[] {
  const lines = new Map<string, ReachedLine>();
  for (const reached of corrections.flatMap((one) => findLinesReachedBy(one, sales, viewer, load))) {
    const earlier = lines.get(reached.line.key)?.change;
    const change = earlier && reached.change ? add(earlier, reached.change) : (earlier ?? reached.change);
    lines.set(reached.line.key, { ...reached, change });
  }
  return [...lines.values()].filter(({ change }) => change?.amount !== '0');
}
