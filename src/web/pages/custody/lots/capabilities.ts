// Combines the pages of custody's sub-features, with the most used first.
import type { VNode } from 'preact';
import type { CustodyTables, LotRow } from '#custody';
import { casesOnLots } from '#web/pages/history/cases/on-subject.tsx';
import { buildLotHoldNotice } from '../holds/on-lot.tsx';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import type { Link, LotParts, SoldLine } from './custody-pages.ts';
import { recordedHandoverParts } from '../recorded-handovers/stock-parts.tsx';
import { loansParts } from '../loans/stock-parts.tsx';
import { intakeParts } from '../intake/stock-parts.ts';
import { broughtParts } from '../brought/stock-parts.tsx';
import { correctionsParts } from '../corrections/stock-parts.ts';
import { handoversParts } from '../handovers/stock-parts.tsx';
import { heapsParts } from '../heaps/stock-parts.ts';
import { countsParts } from '../counts/stock-parts.ts';
import { containersParts } from '../containers/stock-parts.ts';
import { runsParts } from '../runs/stock-parts.ts';
import { ledgerParts } from '../ledger/stock-parts.ts';
import { namesParts } from '../names/stock-parts.ts';
import { reportsParts } from '../limits/stock-parts.tsx';
import { tradeParts } from '../trade/stock-parts.tsx';
import { breachParts } from '../breaches/stock-parts.ts';
import { renderSpoilageWarning } from '../holds/spoilage.tsx';

const ALL = [
  loansParts,
  recordedHandoverParts,
  tradeParts,
  breachParts,
  intakeParts,
  correctionsParts,
  broughtParts,
  handoversParts,
  heapsParts,
  countsParts,
  containersParts,
  runsParts,
  ledgerParts,
  namesParts,
  reportsParts,
  casesOnLots,
];

export async function custodyTasks(visit: Visit): Promise<Task[]> {
  if (visit.isPast || visit.viewer.person === undefined) return [];
  return (await Promise.all(ALL.map(async ({ tasks }) => tasks?.(visit) ?? []))).flat();
}

/** Sub-features whose actions are hidden while a lot is on hold, because they would be rejected. */
const STOPPED_BY_HOLD = [
  loansParts,
  recordedHandoverParts,
  intakeParts,
  correctionsParts,
  handoversParts,
  heapsParts,
  containersParts,
  runsParts,
];

export async function loadLotPageParts(visit: Visit, lot: LotRow, tables: CustodyTables): Promise<LotParts[]> {
  const hold = await buildLotHoldNotice(visit, lot);
  const parts = ALL.map(async (pages) => {
    const part = (await pages.onLot?.(visit, lot, tables)) ?? {};
    return hold && STOPPED_BY_HOLD.includes(pages) ? { ...part, links: [] } : part;
  });
  return [hold ?? { notice: await renderSpoilageWarning(visit, [lot]) }, ...(await Promise.all(parts))];
}

export const loadSalePageParts = (visit: Visit, lines: readonly SoldLine[]): Promise<VNode[]> =>
  Promise.all(ALL.flatMap(({ onSale }) => onSale?.(visit, lines) ?? []));

export const listPurchaseLinks = async (visit: Visit, transfer: string): Promise<Link[]> =>
  (await Promise.all(ALL.flatMap(({ onPurchase }) => onPurchase?.(visit, transfer) ?? []))).flat();
