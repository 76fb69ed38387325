// Writes a payday's dues as statements and totals.
import { fromCents, toCents } from './apportion.ts';
import { sumCents, type Due, type Dues } from './dues.ts';
import type { Debt, PaydayTotal, Statement, StatementPay } from './payday.events.ts';
import { NOBODY } from './pile.ts';
import { byKey, listCorrections, listGoods } from './statement-figures.ts';

export interface Settlement {
  readonly totals: readonly PaydayTotal[];
  readonly debts: readonly Debt[];
  readonly statements: readonly Statement[];
}

function formatFigures<K extends string, V>(figures: Record<K, V>, format: (value: V) => string) {
  const entries = Object.entries<V>(figures).map(([name, value]) => [name, format(value)]);
  return Object.fromEntries(entries) as Record<K, string>;
}

const withoutZeros = <K extends string>(figures: Record<K, string>) =>
  Object.fromEntries(Object.entries(figures).filter(([, value]) => Number(value) !== 0)) as Partial<Record<K, string>>;

const sumCorrections = ({ corrections }: Due): bigint =>
  sumCents(Array.from(corrections.values(), ({ cents }) => cents));
const netOf = (due: Due): bigint => sumCents(due.fetched.values()) - due.costs + due.share + sumCorrections(due);
const aboveZero = (cents: bigint): bigint => (cents > 0n ? cents : 0n);

/** Undefined if there is nothing to tell in this currency. */
function writePay(currency: string, due: Due, carried: bigint): StatementPay | undefined {
  const format = (cents: bigint) => fromCents(cents, currency);
  const { costs, share } = due;
  const corrections = listCorrections(due, currency);
  const owes = aboveZero(carried - netOf(due));
  const figures = withoutZeros(
    formatFigures({ fetched: sumCents(due.fetched.values()), costs, share, carried, owes }, format),
  );
  if (Object.keys(figures).length + corrections.length === 0) return undefined;
  return {
    currency,
    ...figures,
    ...(corrections.length > 0 && { corrections }),
    paid: format(aboveZero(netOf(due) - carried)),
  };
}

function sumUp(currency: string, dues: ReadonlyMap<string, Due>, pay: readonly StatementPay[]): PaydayTotal {
  const sum = (of: (due: Due) => bigint) => sumCents(Array.from(dues.values(), of));
  const sumPay = (figure: 'carried' | 'paid' | 'owes') =>
    sumCents(pay.map((one) => (one.currency === currency ? toCents({ currency, amount: one[figure] ?? '0' }) : 0n)));
  const sales = sum(({ fetched }) => sumCents(fetched.values()));
  const income = sales + sum(({ corrected }) => corrected.income);
  const costs = sum((due) => due.costs + due.corrected.costs);
  const nobody = dues.get(NOBODY);
  const shared = sum(netOf) - income + costs;
  const figures = { sales, income, costs, forCommunity: nobody ? netOf(nobody) : 0n, shared };
  const paid = { carried: sumPay('carried'), paid: sumPay('paid'), owed: sumPay('owes') };
  return { currency, ...formatFigures({ ...figures, ...paid }, (cents) => fromCents(cents, currency)) };
}

/** @param owed What members owed after the last payday. Run it with `runInSteps`. */
export function* settle(dues: Dues, owed: readonly Debt[]): Generator<void, Settlement> {
  const carried = new Map(owed.map((debt) => [dues.dueOf(debt.member, debt.currency), toCents(debt)]));
  const currencies = byKey(dues.byCurrency);
  const members = new Set([dues.before.accounts, dues.now.accounts].flatMap((accounts) => [...accounts.keys()]));
  const statements: Statement[] = [];
  for (const member of new Set([...members, ...owed.map((debt) => debt.member)].toSorted())) {
    yield;
    const goods = listGoods(dues, member);
    const pay = currencies.flatMap(([currency, all]) => {
      const due = all.get(member);
      return (due && writePay(currency, due, carried.get(due) ?? 0n)) ?? [];
    });
    if (member !== NOBODY && goods.length + pay.length > 0) statements.push({ member, goods, pay });
  }
  const allPay = statements.flatMap(({ pay }) => pay);
  const totals = currencies.map(([currency, all]) => sumUp(currency, all, allPay));
  return {
    totals: totals.filter(
      (total) => Object.values(total).some(Number) || allPay.some((one) => one.currency === total.currency),
    ),
    debts: statements.flatMap(({ member, pay }) =>
      pay.flatMap(({ currency, owes }) => (owes ? { member, currency, amount: owes } : [])),
    ),
    statements,
  };
}
