// Says which load an entry is about, so that it can be told from others and checked against its ticket.
import { withSourceCorrected, type LedgerTables } from '#custody';
import type { Visit } from '#web/visit.ts';
import { maySeeLedgerEntry } from '#custody/ledger/ledger.queries.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

export interface WithLedger {
  readonly ledger: LedgerTables;
}

/** Its ticket, its source and when it arrived. Draws nothing unless the entry at that log position is an intake. */
export function Load({ visit, ledger, entry }: WithLedger & { readonly visit: Visit; readonly entry: number }) {
  const row = ledger.entry.get(`${entry}.0`);
  if (row?.kind !== 'intake' || !maySeeLedgerEntry(visit.viewer, row)) return null;
  const { ticket, provenance, at } = withSourceCorrected(ledger, row);
  const parts = [ticket && visit.words.custody.tickets.ticket({ number: ticket }), provenance, visit.say.moment(at)];
  return <p>{parts.filter(Boolean).join(' · ')}</p>;
}

/** Names the published report that a correction of the entry at that log position would change. */
export function ReportOfEntry({
  visit,
  ledger,
  entry,
}: WithLedger & { readonly visit: Visit; readonly entry: number }) {
  const at = ledger.entry.get(`${entry}.0`)?.at;
  return at === undefined ? null : <InPublishedReport visit={visit} at={[at]} />;
}
