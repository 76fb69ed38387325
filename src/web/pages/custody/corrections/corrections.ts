// Titles and links for entries and their corrections.
import type { CorrectionTables } from '#custody/corrections/corrections.queries.ts';
import type { CorrectionRow, EntryRow } from '#custody/corrections';
import type { CustodyTables } from '#custody';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { materialInSentence } from '../lots/naming.ts';
import { isWeightOfSale } from '../recorded-handovers/handover-options.ts';
import { communityView } from '#community';

export interface CorrectionPageProps {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export const entryPath = ({ lot, entry }: Pick<EntryRow, 'lot' | 'entry'>): string => `/lots/${lot}/entries/${entry}`;

/** For example, `Intake of glass`. */
export function formatEntryTitle(
  visit: Visit,
  custody: CustodyTables,
  { cause, material, lot, entry }: Pick<EntryRow, 'cause' | 'material' | 'lot' | 'entry'>,
): string {
  const { entryOf, kinds } = visit.words.custody.corrections;
  // A find is booked on a lot that exists. Opening stock starts its own.
  const isOpeningStock = cause === 'found' && custody.link.get(`${entry}.0`)?.how === 'found';
  const isOfSale = cause === 'arrival' && isWeightOfSale(visit, custody, lot, entry);
  const kind = isOpeningStock ? kinds.openingStock : kinds[isOfSale ? 'sale' : cause];
  return entryOf({ kind, material: materialInSentence(visit, custody, material) });
}

/** For example, `Intake of glass: 12.5 kg instead of 12,500 kg`. */
export function summariseCorrection(visit: Visit, custody: CustodyTables, row: CorrectionRow): string {
  const { insteadOf, nothing } = visit.words.custody.corrections;
  const right = row.quantity.amount === '0' ? nothing : formatExactQuantity(visit, row.quantity);
  return `${formatEntryTitle(visit, custody, row)}: ${insteadOf({ right, wrong: formatExactQuantity(visit, row.was) })}`;
}

/** The affected parties that had an account to be told with, when the correction was made. */
export async function listPartiesTold(visit: Visit, { told, since, settledAt }: CorrectionRow): Promise<string[]> {
  const { party, member, representative } = await visit.atPosition(since).read(communityView);
  const isRepresented = (id: string) =>
    [...representative.scan({ party: id })].some(({ until }) => until > (settledAt ?? ''));
  return told.filter((id) => (party.get(id) ? isRepresented(id) : !member.get(id)?.onPaper));
}

/** Names an entry's author. If the entry has changed since, it also says which amount was theirs. */
export function describeAuthor(
  visit: Visit,
  { original }: CorrectionTables,
  { key, by }: Pick<EntryRow, 'key' | 'by'>,
) {
  const { enteredBy, enteredAs } = visit.words.custody.corrections;
  const entered = original.get(key);
  const name = visit.name(by);
  return entered ? enteredAs({ name, amount: formatExactQuantity(visit, entered) }) : enteredBy({ name });
}

/** `Entered by Ana · Confirmed by Ben`, or only the first. */
export function describeCorrectors(visit: Visit, proposedBy: string, confirmedBy: string | null): string {
  const words = visit.words.custody.corrections;
  const entered = words.enteredBy({ name: visit.name(proposedBy) });
  const isAlone = confirmedBy === null || confirmedBy === proposedBy;
  return isAlone ? entered : `${entered} · ${words.confirmedBy({ name: visit.name(confirmedBy) })}`;
}
