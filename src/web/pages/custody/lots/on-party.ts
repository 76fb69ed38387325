// The sections that custody's features add to a party's page.
import type { Visit } from '#web/visit.ts';
import { renderBreaches } from '../breaches/lists.tsx';
import { renderPartyReports } from '../limits/reports.page.tsx';
import { renderLoansOf } from '../loans/loan-section.tsx';
import { renderPurchases } from '../trade/purchases.tsx';
import { listPurchaseLinks } from './capabilities.ts';

export const renderPartySections = async (visit: Visit, party: string) => ({
  breaches: await renderBreaches(visit, party),
  purchases: await renderPurchases(visit, party, (transfer) => listPurchaseLinks(visit, transfer)),
  loans: await renderLoansOf(visit, party),
  reports: await renderPartyReports(visit, party),
});
