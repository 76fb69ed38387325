import type { Visit } from '#web/visit.ts';
import { materialCustodyView } from '#custody/material-custody/material-custody.view.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { breachesView } from '#custody/breaches/breaches.view.ts';

/** What the queries need, and what it takes to put a breach into words. */
export const loadBreachSources = async (visit: Visit) => ({
  visit,
  viewer: visit.viewer,
  open: visit.open,
  breaches: await visit.read(breachesView),
  sales: await visit.read(salesView),
  custody: await visit.read(materialCustodyView),
});

export type PageSources = Awaited<ReturnType<typeof loadBreachSources>>;
