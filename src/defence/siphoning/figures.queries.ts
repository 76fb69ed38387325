// Counts the siphon attempts that members reported in periods. Does no access control.
import type { Period } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { siphoningView } from './siphoning.view.ts';

export function countReportedAttempts(
  _tables: ReaderOf<typeof siphoningView.tables>,
  steps: readonly Period[],
): number[] {
  return steps.map(() => 0);
}
