// Names a payday and its amounts. The pages and the workbook use the same words.
import type { Day } from '#kernel';
import type { PaydayTerms, StatementPay } from '#custody/paydays/payday.events.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { nameBringer } from '../brought/bringers.ts';
import { formatMoney } from '../trade/wording.ts';

export const formatDay = ({ say }: Visit, day: Day): string => say.dayAndYear(say.noonOn(day));

export function namePayday(visit: Visit, { day, paidUntil }: Pick<PaydayTerms, 'day' | 'paidUntil'>): string {
  const words = visit.words.custody.paydays;
  return (paidUntil ? words.paidUntil : words.one)({ day: formatDay(visit, day) });
}

/** What is paid in all currencies. It names a currency with nothing to pay only if there is no other. */
export function formatPaid(visit: Visit, pay: readonly Pick<StatementPay, 'currency' | 'paid'>[]): string {
  const sums = pay.map(({ currency, paid }) => ({ currency, amount: paid }));
  const paid = sums.filter(({ amount }) => Number(amount) > 0);
  return formatMoney(visit, ...(paid.length > 0 ? paid : sums.slice(0, 1))) || '–';
}

/** Empty if the member owes nothing. */
export function describeDebts(visit: Visit, pay: readonly StatementPay[]): string {
  const debts = pay.flatMap(({ currency, owes }) => (owes ? { amount: owes, currency } : []));
  return debts.length > 0 ? visit.words.custody.paydays.owes({ amount: formatMoney(visit, ...debts) }) : '';
}

export const sortByMember = <S extends { readonly member: string }>(visit: Visit, statements: readonly S[]) =>
  sortByName(statements.map((statement) => ({ ...statement, name: nameBringer(visit, statement.member) })));
