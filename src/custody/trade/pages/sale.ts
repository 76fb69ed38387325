// Loads what a sale's pages show.
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';
import { saleById } from '../sales.queries.ts';
import { salesView } from '../sales.view.ts';

/** @throws Rejection NotFound */
export async function loadSale(visit: Visit) {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const id = visit.params['sale'] ?? '';
  const sales = await visit.read(salesView);
  return {
    visit,
    sales,
    custody: await visit.read(materialCustodyView),
    governance: await visit.read(protocolStatusView),
    ...(saleById(sales, visit.viewer, id) ?? notFound('sale', id)),
  };
}

export type SaleProps = Awaited<ReturnType<typeof loadSale>>;
