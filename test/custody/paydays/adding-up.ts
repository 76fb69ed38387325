// What every statement must satisfy, to the last digit.
import { expect } from '@jest/globals';
import type { Statement, StatementGoods } from '#custody/paydays/payday.events.ts';
import { addAmounts, subtractAmounts } from '#kernel';

const GAINS = ['waited', 'unpricedBefore', 'brought', 'corrected', 'made', 'back'] as const;
const OUTCOMES = ['paidAtOnce', 'used', 'soldEarlier', 'sold', 'lost', 'unpriced', 'waiting'] as const;
type Figure = (typeof GAINS | typeof OUTCOMES)[number];

const sumOf = (goods: StatementGoods, figures: readonly Figure[]) =>
  figures.map((figure) => goods[figure] ?? '0').reduce(addAmounts, '0');

const listFigure = (statements: readonly Statement[], figure: Figure) =>
  statements.flatMap(({ member, goods }) =>
    goods.flatMap(({ material, unit, [figure]: amount }) => (amount ? `${member} ${material} ${unit} ${amount}` : [])),
  );

/** Each statement begins where the last one ended, and its kilograms and corrections add up. */
export function expectStatementsToFollow(last: readonly Statement[], next: readonly Statement[]): void {
  expect(listFigure(next, 'waited')).toEqual(listFigure(last, 'waiting'));
  expect(listFigure(next, 'unpricedBefore')).toEqual(listFigure(last, 'unpriced'));
  expect(next.flatMap(({ goods }) => goods).filter((one) => sumOf(one, GAINS) !== sumOf(one, OUTCOMES))).toEqual([]);
  for (const { before, after, costs = '0', amount } of next.flatMap(({ pay }) =>
    pay.flatMap((one) => one.corrections ?? []),
  ))
    expect([before!.amount, costs, amount].reduce(subtractAmounts, after!.amount)).toBe('0');
}
