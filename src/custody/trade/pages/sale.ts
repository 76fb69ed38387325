// Loads what a sale's pages show.
import { assertMembersOnly } from '#community';
import { materialCustodyView, possibleConfirmersOf } from '#custody';
import { protocolStatusView } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';
import { saleById } from '../sales.queries.ts';
import { salesView } from '../sales.view.ts';
import { findBreachOfSale } from '../../breaches/breaches.queries.ts';
import { loadBreachSources } from '../../breaches/pages/sources.ts';
import { isSold } from './lines.tsx';
import { type Instant } from '#kernel';

/** @throws Rejection NotFound */
export async function loadSale(visit: Visit) {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const id = visit.params['sale'] ?? '';
  const sales = await visit.read(salesView);
  return {
    visit,
    sales,
    breach: findBreachOfSale(await loadBreachSources(visit), id),
    custody: await visit.read(materialCustodyView),
    governance: await visit.read(protocolStatusView),
    ...(saleById(sales, visit.viewer, id) ?? notFound('sale', id)),
  };
}

/** A community's only officer confirms their own corrections. */
export function needsSecondPerson({ people, viewer }: Visit): boolean {
  const proposedBy = viewer.person ?? '';
  return !possibleConfirmersOf(people, { proposedBy }).includes(proposedBy);
}

/** Whether a keeper recorded every sold line for the buyer. Otherwise the sale cannot be cancelled. */
export function isRecordedForBuyer({ custody, to, lines }: SaleProps): boolean {
  const sold = lines.filter(isSold);
  return sold.length > 0 && sold.every(({ key }) => custody.transfer.get(key)?.enteredFor?.includes(to));
}

/** When the sold lines changed hands. */
export const listTimesSold = ({ custody, lines }: SaleProps): Instant[] =>
  lines.filter(isSold).flatMap(({ key }) => {
    const { arrivedAt, settledAt } = custody.transfer.require(key);
    return arrivedAt ?? settledAt ?? [];
  });

export type SaleProps = Awaited<ReturnType<typeof loadSale>>;
