// The lots that a part's material was in before it was split off.
import type { Instant } from '#kernel';
import type { CorrectionTables } from '../corrections/corrections.queries.ts';
import type { LedgerEntryRow, LedgerTables } from '../ledger/ledger.view.ts';
import type { CustodyTables, LinkRow } from '../material-custody/material-custody.queries.ts';

export interface ChainTables {
  readonly custody: CustodyTables;
  readonly ledger: LedgerTables;
  readonly corrections: CorrectionTables;
}

export interface Ancestor {
  readonly lot: string;
  /** The entry at which the material left it. What was entered later did not happen to the part, whatever its day. */
  readonly parting?: { readonly since: number; readonly at: Instant };
}

/**
 * The rest of a mistyped handover is booked as a split of the receiver's lot, but it never left. So it parted from the
 * others at that handover's entry.
 */
function findParting({ ledger, corrections }: ChainTables, birth: LinkRow): LedgerEntryRow {
  const split = ledger.entry.require(`${birth.since}.0`);
  if (split.custodian === birth.custodian && split.owner === birth.owner) return split;
  const [correction] = [...corrections.correction.scan({ bookedOn: split.lot })]
    .filter(({ neverLeft, since }) => neverLeft && since < birth.since)
    .toSorted((a, b) => b.since - a.since);
  return correction ? ledger.entry.require(`${correction.entry}.0`) : split;
}

/** Yields the lot, then the one that it was split off, and so on. */
export function* listAncestry(tables: ChainTables, id: string): Generator<Ancestor> {
  for (let one: Ancestor = { lot: id }; ;) {
    yield one;
    const [birth] = tables.custody.link.list({ where: { lot: one.lot }, limit: 1 }).rows;
    if (birth?.how !== 'split-off') return;
    const parting = findParting(tables, birth);
    one = { lot: parting.lot, parting };
  }
}
