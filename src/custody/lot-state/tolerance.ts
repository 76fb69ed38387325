// Decides whether the amount that arrived is close enough to the amount offered.
import {
  compare,
  dimensionOf,
  isNegative,
  isPositive,
  negated,
  subtract,
  multiplyQuantity,
  type Quantity,
} from '#kernel';
import type { Arrival } from './lot.events.ts';

/** Small differences are tolerated, because no two scales agree and loads dry out on the way. */
const TOLERANCE_PERCENT = 2;

/** Pieces can be counted exactly, so they have no tolerance. */
export const tolerancePercent = ({ unit }: Quantity): number => (dimensionOf(unit) === 'count' ? 0 : TOLERANCE_PERCENT);

export function classifyDifference(offered: Quantity, arrived: Quantity): Arrival['difference'] {
  const change = subtract(arrived, offered);
  const size = isNegative(change) ? negated(change) : change;
  if (!isPositive(size)) return undefined;
  return compare(multiplyQuantity(size, 100), multiplyQuantity(offered, tolerancePercent(offered))) > 0
    ? 'open'
    : 'tolerated';
}

export const DIFFERENCE_STATES = ['tolerated', 'open', 'agreed', 'disputed'] as const;
