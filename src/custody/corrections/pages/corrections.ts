// Titles and links for entries and their corrections.
import { possibleConfirmersOf, type CorrectionRow, type EntryRow } from '../index.ts';
import type { CustodyTables } from '#custody';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { materialInSentence } from '../../lots/pages/naming.ts';

export interface CorrectionPageProps {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export const entryPath = ({ lot, entry }: Pick<EntryRow, 'lot' | 'entry'>): string => `/lots/${lot}/entries/${entry}`;

export const mayConfirmCorrection = ({ people, viewer }: Visit, row: CorrectionRow): boolean =>
  possibleConfirmersOf(people, row).includes(viewer.person ?? '');

/** For example, `Intake of glass`. */
export function formatEntryTitle(
  visit: Visit,
  custody: CustodyTables,
  { cause, material }: Pick<EntryRow, 'cause' | 'material'>,
): string {
  const { entryOf, kinds } = visit.words.custody.corrections;
  return entryOf({ kind: kinds[cause], material: materialInSentence(visit, custody, material) });
}

/** For example, `Intake of glass: 12.5 kg instead of 12,500 kg`. */
export function summariseCorrection(visit: Visit, custody: CustodyTables, row: CorrectionRow): string {
  const { insteadOf, nothing } = visit.words.custody.corrections;
  const right = row.quantity.amount === '0' ? nothing : formatExactQuantity(visit, row.quantity);
  return `${formatEntryTitle(visit, custody, row)}: ${insteadOf({ right, wrong: formatExactQuantity(visit, row.was) })}`;
}
