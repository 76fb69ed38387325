// Counts the siphon attempts that members reported in periods. Does no access control.
import type { Period } from '#kernel';
import type { ReaderOf } from '#runtime';
import { countEntriesBySteps } from '../day-counts/index.ts';
import type { siphoningView } from './siphoning.view.ts';

/** A report counts on the day on which the attempt happened, and not at all once it is withdrawn. */
export const countReportedAttempts = (
  tables: ReaderOf<typeof siphoningView.tables>,
  steps: readonly Period[],
): number[] => countEntriesBySteps(tables, 'report', steps);
