// Loads what a sale's pages show.
import { assertMembersOnly } from '#community';
import { correctionsView, correctorsOf, materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import { notFound } from '#http';
import type { Visit } from '#web/visit.ts';
import { displacesCorrection } from '#custody/lot-state/remedy.ts';
import { saleById } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { findBreachOfSale } from '#custody/breaches/breaches.queries.ts';
import { loadBreachSources } from '../breaches/sources.ts';
import { isSold } from './lines.tsx';
import type { Instant } from '#kernel';

/** @throws Rejection NotFound */
export async function loadSale(visit: Visit) {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const id = visit.params['sale'] ?? '';
  const sales = await visit.read(salesView);
  const shown = saleById(sales, visit.viewer, id) ?? notFound('sale', id);
  const corrections = await visit.read(correctionsView);
  const custody = await visit.read(materialCustodyView);
  const lots = shown.lines.map(({ lot }) => lot);
  return {
    visit,
    sales,
    correctorsFor: (proposedBy: string) => correctorsOf(visit.people, corrections, proposedBy, lots, 'sale'),
    breach: findBreachOfSale(await loadBreachSources(visit), id),
    custody,
    governance: await visit.read(protocolStatusView),
    ...shown,
  };
}

/** A community's only officer confirms their own corrections. */
export function needsSecondPerson({ visit, correctorsFor }: SaleProps): boolean {
  const { person = '' } = visit.viewer;
  return !correctorsFor(person).seconds.includes(person);
}

export function mayCorrectSale({ visit, correctorsFor }: SaleProps): boolean {
  const { person = '' } = visit.viewer;
  return visit.actsAs('keeper') || (!visit.isPast && correctorsFor(person).empowered.includes(person));
}

/** Whether a waiting correction must be answered before the reader can enter one. */
export function mustWait({ visit, waiting, correctorsFor }: SaleProps): boolean {
  const { person = '' } = visit.viewer;
  return waiting !== null && !displacesCorrection(person, waiting.proposedBy, correctorsFor(person));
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
