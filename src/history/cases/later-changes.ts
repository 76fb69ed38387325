// What has changed about a handover since it was accepted. A change that follows a ruling can be disputed anew.
import { altersFigure, type CorrectionTables, findArrivalEntry, type SalesTables } from '#custody';

/** The log position of the last change to the amount that arrived, or 0. */
export const findLastAmountChange = (corrections: CorrectionTables, transfer: string): number =>
  findArrivalEntry(corrections, transfer)?.since ?? 0;

/** The log position of the last change to a sold line, or 0. */
export const findLastSaleChange = ({ change }: SalesTables, transfer: string): number =>
  Math.max(0, ...[...change.scan({ transfer })].filter(altersFigure).map(({ since }) => since));
