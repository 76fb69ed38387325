// What recorded handovers add to a lot's page.
import { listTransfers, loansView, type CustodyTables, type LoanTables, type LotRow } from '#custody';
import type { Visit } from '#web/visit.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { partyAsObject } from '../lots/naming.ts';
import { describeRecordedOnBehalf, isRecordedReturn } from './recorded-on-behalf.ts';
import { listBuyers, mayRecordReturn } from './handover-options.ts';

/** Describes the lot's last handover if a keeper recorded it. */
function describeLastHandover(visit: Visit, lot: LotRow, tables: CustodyTables, loans: LoanTables): string | undefined {
  const { sales } = visit.words.custody;
  const [latest] = listTransfers(tables, visit.viewer, { lot: lot.key, limit: 1 }).rows;
  const entered = describeRecordedOnBehalf(visit, latest);
  if (entered && latest?.state === 'offered') return sales.waits({ receiver: partyAsObject(visit, latest.to) });
  if (!entered || latest?.state !== 'accepted') return undefined;
  const loan = loans.handover.get(latest.key);
  return isRecordedReturn(latest) || loan?.step === 'returned'
    ? `${sales.cameBack({ giver: partyAsObject(visit, loan?.borrower ?? latest.from) })} ${entered}`
    : entered;
}

export const recordedHandoverParts: StockParts = {
  async onLot(visit, lot, tables) {
    const { sale, back } = visit.words.custody.sales;
    const loans = await visit.read(loansView);
    const notice = describeLastHandover(visit, lot, tables, loans);
    const isOnLoan = loans.loan.get(lot.key) !== undefined;
    return {
      links: [
        ...(lot.amount !== '0' && listBuyers(visit, lot)
          ? [{ href: `/lots/${lot.key}/sale`, text: sale.title, isMain: true }]
          : []),
        ...(!isOnLoan && mayRecordReturn(visit, lot) ? [{ href: `/lots/${lot.key}/return`, text: back.title }] : []),
      ],
      notice: notice === undefined ? undefined : <p class="quote">{notice}</p>,
    };
  },
};
