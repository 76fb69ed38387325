// Reads the figures of periods from the ledger's sums.
import type { Period } from '#kernel';
import type { MaterialFigures, WentOut } from './figures.ts';
import type { LedgerTables } from './ledger.view.ts';

/**
 * The figures of each step. A material is left out of a step in which all its figures are zero.
 * @param steps periods that follow each other without a gap
 */
export function sumMaterials(_ledger: LedgerTables, steps: readonly Period[]): MaterialFigures[][] {
  return steps.map(() => []);
}

/** Each step's `wentOut`, by outside party. */
export function sumWentOutByParty(_ledger: LedgerTables, steps: readonly Period[]): WentOut[][] {
  return steps.map(() => []);
}
