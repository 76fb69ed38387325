// A statement's kilograms and corrections, as differences between the two divisions. They name no cause.
import { defined } from '#kernel';
import { fromCents, fromMillionths } from './apportion.ts';
import { NO_AMOUNTS } from './division.ts';
import type { Due, Dues, Part } from './dues.ts';
import type { StatementCorrection, StatementGoods } from './payday.events.ts';

export const byKey = <V>(entries: Iterable<[string, V]>): [string, V][] =>
  [...entries].toSorted(([a], [b]) => (a < b ? -1 : 1));

function compareAccounts(before: typeof NO_AMOUNTS, now: typeof NO_AMOUNTS) {
  const resold = now.soldEarlier - before.soldEarlier - before.sold;
  return {
    waited: before.waiting,
    unpricedBefore: before.unpaid,
    brought: now.brought,
    late: now.late,
    corrected: now.broughtEarlier - before.broughtEarlier - before.brought,
    made: now.made - before.made,
    back: resold < 0n ? -resold : 0n,
    paidAtOnce: now.paidAtOnce - before.paidAtOnce,
    used: now.used - before.used,
    soldEarlier: resold > 0n ? resold : 0n,
    sold: now.sold,
    lost: now.lost - before.lost,
    unpriced: now.unpaid,
    waiting: now.waiting,
  };
}

export function listGoods(dues: Dues, member: string): StatementGoods[] {
  const [before, now] = [dues.before.accounts.get(member), dues.now.accounts.get(member)];
  return byKey(new Map([...(before ?? []), ...(now ?? [])])).flatMap(([key, { material, unit }]) => {
    const amounts = Object.entries(compareAccounts(before?.get(key) ?? NO_AMOUNTS, now?.get(key) ?? NO_AMOUNTS));
    const figures = amounts.flatMap(([name, amount]) => (amount === 0n ? [] : [[name, fromMillionths(amount)]]));
    const fetched = byKey(dues.byCurrency).flatMap(([currency, all]) => {
      const cents = all.get(member)?.fetched.get(key);
      return cents ? { amount: fromCents(cents, currency), currency } : [];
    });
    if (figures.length + fetched.length === 0) return [];
    return { material, unit, ...Object.fromEntries(figures), ...(fetched.length > 0 && { fetched }) };
  });
}

/** Those that change her pay. */
export function listCorrections({ corrections }: Due, currency: string): StatementCorrection[] {
  const format = ({ quantity, cents }: Part) => ({
    quantity: fromMillionths(quantity),
    amount: fromCents(cents, currency),
  });
  return byKey(corrections).flatMap(([, { before, after, costs, cents, ...about }]) => {
    if (cents === 0n) return [];
    const borne = defined({ costs: costs === 0n ? undefined : fromCents(costs, currency) });
    const figures = { before: format(before), after: format(after), ...borne, amount: fromCents(cents, currency) };
    return { cause: 'not-stated' as const, ...about, ...figures };
  });
}
