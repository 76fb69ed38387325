// How much left against a protocol or a barrier. It names nobody, and does no access control.
import { inBaseUnit, type Day, type Instant, type Quantity, subtractAmounts } from '#kernel';
import type { ReadView } from '#runtime';
import { idOfRule } from '../lot-state/sold-lot.events.ts';
import { salesView } from '../trade/sales.view.ts';
import { breachesView, type BreachLine, type BreachState } from './breaches.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { countsReturnsTwice } from '../ledger/undoing.rows.ts';

/** In kilograms, litres or pieces. */
export type BreachAmount = Quantity & { readonly material: string };

/** Both lookups take a protocol's code or a barrier's id. They cost by the number of its reports and breaches. */
export async function readBreachAmounts(read: ReadView) {
  const [{ breach, mention }, sales, ledger] = await Promise.all([
    read(breachesView),
    read(salesView),
    read(ledgerView),
  ]);
  const listLines = (rule: string, state: BreachState): (BreachLine & { readonly at: Instant })[] =>
    [...mention.scan({ about: rule })]
      .map((one) => breach.require(one.breach))
      .flatMap((row) => (row.state === state ? row.lines.map((line) => ({ ...line, at: row.occurredAt })) : []));
  return {
    /** With the day and the amount that the ledger counts as passed on, so corrections and returns are included. */
    listBooked: (rule: string): (BreachAmount & { readonly day: Day; readonly at: Instant })[] =>
      listLines(rule, 'booked')
        .filter(({ broke }) => broke.some((one) => idOfRule(one) === rule))
        .flatMap(({ transfer, at }) => (transfer === undefined ? [] : { ...sales.line.require(transfer), at }))
        .map(({ material, day, at, arrived, returned, unit }) => ({
          material,
          day,
          at,
          ...inBaseUnit({ amount: subtractAmounts(arrived ?? '0', countsReturnsTwice(ledger) ? '0' : returned), unit }),
        })),
    /** What has left according to the reports that wait. The ledger still counts it as stock. */
    listWaiting: (rule: string): BreachAmount[] =>
      listLines(rule, 'waiting').map(({ material, quantity }) => ({ material, ...inBaseUnit(quantity) })),
  };
}
