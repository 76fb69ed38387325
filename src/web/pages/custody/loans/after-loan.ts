// Where a form leads that may have put a lent part back into its lot.
import type { Acknowledgement } from '#http';
import type { LotMerged } from '#custody/lot-state/movement.events.ts';

/** The path of the lot that the part went into, or else of the given lot. */
export const lotPathAfterLoan = (done: Acknowledgement, lot: string): string =>
  `/lots/${done.events.some(({ type }) => type === 'LotMerged') ? done.dataOf<LotMerged>('LotMerged').into : lot}`;
