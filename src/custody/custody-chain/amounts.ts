// The changes of a lot's amount as we know them now: each at the time when it happened, and with its corrections.
import { addAmounts, subtractAmounts, type Instant } from '#kernel';
import type { LedgerEntryRow, LedgerTables } from '../ledger/ledger.view.ts';

/** A heap can have 100,000 entries. Older ones than these count as if they were made on the lot's first day. */
const MAX_ENTRIES_READ = 500;

export interface AmountChange {
  readonly entry: LedgerEntryRow;
  readonly at: Instant;
  /** Negative for a decrease, and never zero. */
  readonly amount: string;
}

export interface Amounts {
  /** What the entries that were not read add up to, under the lot's first entry. */
  readonly opening: AmountChange | undefined;
  /** In the order of entering. */
  readonly changes: readonly AmountChange[];
}

export const isDecrease = ({ amount }: Pick<AmountChange, 'amount'>): boolean => amount.startsWith('-');

/** A split or a merge has an entry for each of its two lots. */
function findEntryOfLot({ entry }: LedgerTables, lot: string, position: number): LedgerEntryRow | undefined {
  const first = entry.get(`${position}.0`);
  const row = first?.lot === lot ? first : entry.get(`${position}.1`);
  return row?.lot === lot ? row : undefined;
}

function* walkEntries(ledger: LedgerTables, lot: string, start: number, order: 'oldest' | 'newest') {
  const seek = ledger.entry.seeker({ lot }, order);
  const step = order === 'oldest' ? 1 : -1;
  for (let position = seek(start); position !== undefined; position = seek(position + step)) {
    const row = findEntryOfLot(ledger, lot, position);
    if (row) yield row;
  }
}

/** The lot's latest entries, or those on both sides of a log position. Oldest first. */
function readEntries(ledger: LedgerTables, lot: string, around: number): LedgerEntryRow[] {
  const { rows, next } = ledger.entry.list({ where: { lot }, order: 'newest', limit: MAX_ENTRIES_READ });
  const half = MAX_ENTRIES_READ / 2;
  if (next === undefined || around >= (rows[half]?.since ?? 0)) return rows.toReversed();
  const earlier = walkEntries(ledger, lot, around, 'newest').take(half).toArray();
  return [...earlier.toReversed(), ...walkEntries(ledger, lot, around + 1, 'oldest').take(half)];
}

/** Late entries are checked by the day only, so a holder's entry can be dated before the lot came to them. */
function dateEntries(entries: readonly LedgerEntryRow[]): AmountChange[] {
  const cancelled = new Set(entries.filter(({ kind }) => kind === 'handed-over').map(({ corrects }) => corrects));
  let handedOverAt = '';
  return entries.map((entry) => {
    const { kind, corrects, count, since, amount } = entry;
    const at = count === null && entry.at < handedOverAt ? handedOverAt : entry.at;
    if (kind === 'handed-over' && corrects === null && !cancelled.has(since)) handedOverAt = at;
    return { entry, at, amount };
  });
}

/** Late entries can turn a count's loss into a find and back. Only what is left of its difference happened. */
function netCounts(changes: readonly AmountChange[]): AmountChange[] {
  const groups = Map.groupBy(changes, ({ entry, at }) => (entry.count === null ? entry.key : at));
  return [...groups.values()].map((group) =>
    group.reduce((sum, { amount }) => ({ ...sum, amount: addAmounts(sum.amount, amount) })),
  );
}

/** @param around the log position that matters most, if the lot has too many entries to read */
export function readAmounts(ledger: LedgerTables, lot: string, around = Infinity): Amounts {
  const entries = readEntries(ledger, lot, around);
  const [oldest] = entries;
  const [first] = ledger.entry.list({ where: { lot }, limit: 1 }).rows;
  if (!oldest || !first) return { opening: undefined, changes: [] };

  // A part can take back some of its heap's count. That corrects none of the part's own entries.
  const amendments = [...ledger.amendment.scan({ lot })].filter(
    ({ since, entry }) => since >= oldest.since && findEntryOfLot(ledger, lot, entry),
  );
  const amending = new Set(amendments.map(({ since }) => since));
  const byEntry = Map.groupBy(amendments, ({ entry }) => (entry < oldest.since ? 'opening' : entry));
  const amend = (amount: string, entry: number | 'opening'): string =>
    (byEntry.get(entry) ?? []).reduce((sum, one) => addAmounts(sum, one.amount), amount);

  const amended = dateEntries(entries).map((change) => {
    const { since } = change.entry;
    return { ...change, amount: amend(amending.has(since) ? '0' : change.amount, since) };
  });
  const opening = amend(subtractAmounts(oldest.balance, oldest.amount), 'opening');
  return {
    opening: opening === '0' ? undefined : { entry: first, at: first.at, amount: opening },
    changes: netCounts(amended).filter(({ amount }) => amount !== '0'),
  };
}
