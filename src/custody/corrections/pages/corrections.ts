// Titles and links for entries and their corrections.
import { secondsFor, type CorrectionRow, type EntryRow } from '../index.ts';
import { numberOf, type CustodyTables } from '#custody';
import { exactAmount } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { numberShown, stuffOf } from '../../lots/pages/naming.ts';

export interface Shown {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export const entryPath = ({ lot, entry }: Pick<EntryRow, 'lot' | 'entry'>): string => `/lots/${lot}/entries/${entry}`;

export const lotName = ({ words }: Visit, lot: string): string => words.materials.number(numberShown(numberOf(lot)));

export const isSecond = ({ people, viewer }: Visit, row: CorrectionRow): boolean =>
  secondsFor(people, row).includes(viewer.person ?? '');

/** For example, `Intake of glass`. */
export function entryName(
  visit: Visit,
  custody: CustodyTables,
  { cause, material }: Pick<EntryRow, 'cause' | 'material'>,
): string {
  const { entryOf, kinds } = visit.words.custody.corrections;
  return entryOf(kinds[cause], stuffOf(visit, custody, material));
}

/** For example, `Intake of glass: 12.5 kg instead of 12,500 kg`. */
export function summaryOf(visit: Visit, custody: CustodyTables, row: CorrectionRow): string {
  const { insteadOf, nothing } = visit.words.custody.corrections;
  const right = row.quantity.amount === '0' ? nothing : exactAmount(visit, row.quantity);
  return `${entryName(visit, custody, row)}: ${insteadOf(right, exactAmount(visit, row.was))}`;
}
