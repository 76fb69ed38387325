// When viewing the past, lists the late entries and corrections that have since changed the record of that time.
import type { VNode } from 'preact';
import { communityView, readAnyName } from '#community';
import { materialCustodyView } from '#custody';
import {
  findRetroactiveEntries,
  maySeeBooksOf,
  timingOfEntry,
  type RetroactiveFilter,
} from '#custody/ledger/ledger.queries.ts';
import { ledgerView, type LedgerEntryRow, isOfOpeningStock } from '#custody/ledger';
import { runInSteps } from '#http';
import { defined, dayOf } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import { HappenedAndRecordedDates } from './timing.tsx';
import type { Visit } from '#web/visit.ts';
import { formatSignedAmount } from './entries.page.tsx';
import { formatLotName, formatNonBreakingLotNumber } from '../lots/naming.ts';

const MAX_SHOWN = 3;

/**
 * Puts a list of those late entries and corrections above a page that shows the past. The page itself still shows what
 * was known at the time.
 * Visitors can read the community's figures too. They are told that there are such entries, but not which.
 */
export async function withLaterEntries(visit: Visit, filter: RetroactiveFilter, page: VNode): Promise<VNode> {
  if (!visit.isPast) return page;
  const { viewer, position, now, words } = visit;
  const tables = await visit.readPresent(ledgerView);
  const isListed = !filter.changesFigures || maySeeBooksOf(viewer);
  const reader = isListed ? viewer : { ...viewer, member: true };
  const rows = await runInSteps(findRetroactiveEntries(tables, reader, { position, now }, filter, MAX_SHOWN + 1));
  if (rows.length === 0) return page;
  if (!isListed)
    return (
      <>
        <Section class="later-entries" title={words.lateEntries.changed}>
          <p>{words.lateEntries.knownOnly}</p>
        </Section>
        {page}
      </>
    );
  // Read names as they are now, because the receiver may not have been registered yet at the viewed time.
  const people = await visit.readPresent(communityView);
  const custody = await visit.readPresent(materialCustodyView);
  const { kinds, steps, heldBy, movements } = words.custody.ledger;
  const describeLaterEntry = (row: LedgerEntryRow): string => {
    const what = row.kind;
    const side = row.amount.startsWith('-') ? 'down' : 'up';
    const kind =
      what === 'split' || what === 'merged'
        ? steps[side][what]({ lot: formatNonBreakingLotNumber(row.otherLot ?? '') })
        : isOfOpeningStock(tables, row)
          ? words.dashboards.measures.openingStock
          : kinds[what];
    const corrected = row.reweighed === null ? movements.corrected({ kind }) : movements.reweighed;
    const holder = row.formerCustodian && readAnyName(people, row.custodian, viewer, visit.open);
    return [
      filter.lot === undefined && custody.material.get(row.material)?.name,
      formatLotName(visit, row.lot),
      row.corrects === null ? kind : corrected,
      holder && heldBy({ name: holder }),
      formatSignedAmount({ visit, row }),
    ]
      .filter(Boolean)
      .join(' · ');
  };
  const query = new URLSearchParams({
    ...defined({ lot: filter.lot, party: filter.party, material: filter.material }),
    ...(filter.changesFigures && { measure: 'inStock' }),
    to: dayOf(visit.say.now, visit.say.timeZone),
    after: String(position),
    before: now,
  });
  return (
    <>
      <Section class="later-entries" title={words.lateEntries.changed}>
        <p>{words.lateEntries.known}</p>
        <ul class="news">
          {rows.slice(0, MAX_SHOWN).map((row) => (
            <li>
              <a href={`/movements?lot=${row.lot}&asOf=${row.since}`}>{describeLaterEntry(row)}</a>
              <HappenedAndRecordedDates visit={visit} timing={timingOfEntry(tables, viewer, row)} />
            </li>
          ))}
        </ul>
        <a href={`/movements?${query}`}>{rows.length > MAX_SHOWN ? words.lateEntries.more : words.lateEntries.who}</a>
      </Section>
      {page}
    </>
  );
}
