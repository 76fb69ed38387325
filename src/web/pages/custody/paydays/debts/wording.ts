// Puts settlements into words, for the pages and the spreadsheet.
import { listActiveHolders } from '#community';
import type { SettlementRow } from '#custody/paydays/debts/settlements.view.ts';
import type { HoldersOf } from '#custody/paydays/debts/who-may.ts';
import type { SettledFigures } from '#custody/paydays/payday.events.ts';
import { subtractAmounts } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { nameBringer } from '../../brought/bringers.ts';
import { formatMoney } from '../../trade/wording.ts';

export const SETTLED_FIGURES = ['paidBack', 'letGo', 'setAgainst', 'takenForDebt'] as const;

export const holdersIn =
  ({ people }: Visit): HoldersOf =>
  (office) =>
    listActiveHolders(people, office);

/** The lines that settlements add to a sum of money. */
export const listSettledLines = (visit: Visit, figures: SettledFigures) =>
  SETTLED_FIGURES.map((figure) => {
    const amount = figures[figure] ?? '0';
    const label = visit.words.custody.paydays.debts.figures[figure];
    return [label, figure === 'takenForDebt' ? subtractAmounts('0', amount) : amount] as const;
  });

export function describeSettlement(visit: Visit, row: SettlementRow): string {
  const { member, way, against } = row;
  const other = against && { other: nameBringer(visit, against.member), taken: formatMoney(visit, against) };
  const named = { name: nameBringer(visit, member), amount: formatMoney(visit, row), other: '', taken: '', ...other };
  return visit.words.custody.paydays.debts.ways[way](named);
}

/** Undefined if it counts in full. */
export function describeShortfall(visit: Visit, { amount, currency, counted }: SettlementRow): string | undefined {
  if (!counted || counted.amount === amount) return undefined;
  return visit.words.custody.paydays.debts.countsLess({ amount: formatMoney(visit, { ...counted, currency }) });
}
