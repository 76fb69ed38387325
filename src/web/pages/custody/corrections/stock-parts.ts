// What corrections add to the reader's tasks and to a lot's page.
import {
  correctionsView,
  correctorsOfEntry,
  findCorrections,
  listLotEntries,
  listUnreadCorrections,
  mayCorrect,
} from '#custody/corrections';
import { findLotUnchecked, materialCustodyView, type CustodyTables } from '#custody';
import type { StockParts } from '../lots/custody-pages.ts';
import { entryPath, summariseCorrection } from './corrections.ts';
import { CorrectionsOfLot, WaitingCorrections } from './lists.page.tsx';

const MAX_ON_A_LOT = 20;
const MAX_WAITING = 200;

function wasMergedInto(custody: CustodyTables, load: string, heap: string): boolean {
  let lot = findLotUnchecked(custody, load)?.mergedInto;
  while (lot && lot !== heap) lot = findLotUnchecked(custody, lot)?.mergedInto;
  return lot === heap;
}

export const correctionsParts: StockParts = {
  async tasks(visit) {
    const { viewer } = visit;
    const words = visit.words.custody.corrections;
    const [tables, custody] = await Promise.all([visit.read(correctionsView), visit.read(materialCustodyView)]);
    const waiting = viewer.member ? findCorrections(tables, viewer, { state: 'waiting' }).rows : [];
    const toConfirm = waiting.filter((row) =>
      correctorsOfEntry(visit.people, tables, row.proposedBy, row).seconds.includes(viewer.person ?? ''),
    );
    return [...toConfirm, ...listUnreadCorrections(tables, viewer)].map((row) => {
      const summary = summariseCorrection(visit, custody, row);
      const href = `/corrections/${row.key}`;
      return row.state === 'waiting'
        ? {
            href,
            kind: 'corrections',
            urgency: 'normal',
            title: `${words.asks({ name: visit.name(row.proposedBy) })} ${summary}`,
            action: words.check,
          }
        : { href, kind: 'corrected', urgency: 'low', title: `${words.concernsYou} ${summary}`, action: words.read };
    });
  },

  async onLot(visit, { key: lot }, custody) {
    const { viewer } = visit;
    const tables = await visit.read(correctionsView);
    const entries = listLotEntries(tables, viewer, lot).rows.filter((row) => mayCorrect(visit, tables, row));
    const [entry, another] = entries;
    // A load's weight is what the yard corrects most often.
    const isBeside = entries.some(({ cause }) => cause === 'intake');
    const found = [{ lot }, { bookedOn: lot }].flatMap(
      (where) => findCorrections(tables, viewer, where, { limit: MAX_ON_A_LOT }).rows,
    );
    const waiting = findCorrections(tables, viewer, { state: 'waiting' }, { limit: MAX_WAITING }).rows;
    found.push(...waiting.filter((row) => wasMergedInto(custody, row.lot, lot)));
    const rows = [...new Map(found.map((row) => [row.key, row])).values()].toSorted((a, b) => b.since - a.since);
    const text = visit.words.custody.corrections.correct;
    return {
      links: entry ? [{ href: another ? `/lots/${lot}/entries` : entryPath(entry), text, isBeside }] : [],
      notice: WaitingCorrections({ visit, custody, rows }),
      section: CorrectionsOfLot({ visit, custody, rows }),
    };
  },
};
