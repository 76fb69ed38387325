// Writes a payday's dues as statements and totals.
import { fromCents, sumOf, toCents } from './apportion.ts';
import { aboveZero, applySettlements, openBalance, type Balance } from './debts/balances.ts';
import type { DebtSettlement } from './debts/settlement.events.ts';
import { listSettlementTerms, type SettlementTables } from './debts/settlements.view.ts';
import type { Due, Dues } from './dues.ts';
import type { Debt, PaydayTotal, SettledDebt, Statement, StatementPay } from './payday.events.ts';
import { NOBODY } from './pile.ts';
import { byKey, listCorrections, listGoods } from './statement-figures.ts';

export interface PaydayFigures {
  readonly totals: readonly PaydayTotal[];
  readonly debts: readonly Debt[];
  readonly statements: readonly Statement[];
  /** The confirmed settlements of debts, if any. */
  readonly settled?: readonly SettledDebt[];
  /** The settlements that wait for their confirmation, if any. The amounts leave them out. */
  readonly unconfirmed?: readonly DebtSettlement[];
}

function formatFigures<K extends string, V>(figures: Record<K, V>, format: (value: V) => string) {
  const entries = Object.entries<V>(figures).map(([name, value]) => [name, format(value)]);
  return Object.fromEntries(entries) as Record<K, string>;
}

const withoutZeros = <K extends string>(figures: Record<K, string>) =>
  Object.fromEntries(Object.entries(figures).filter(([, value]) => Number(value) !== 0)) as Partial<Record<K, string>>;

const sumCorrections = ({ corrections }: Due): bigint => sumOf(Array.from(corrections.values(), ({ cents }) => cents));
const netOf = (due: Due): bigint => sumOf(due.fetched.values()) - due.costs + due.share + sumCorrections(due);

/** Undefined if there is nothing to tell in this currency. */
function writePay(currency: string, due: Due, carried: bigint, { net, settled }: Balance): StatementPay | undefined {
  const format = (cents: bigint) => fromCents(cents, currency);
  const { costs, share } = due;
  const corrections = listCorrections(due, currency);
  const owes = aboveZero(-net);
  const figures = withoutZeros(
    formatFigures({ fetched: sumOf(due.fetched.values()), costs, share, carried, ...settled, owes }, format),
  );
  if (Object.keys(figures).length + corrections.length === 0) return undefined;
  return {
    currency,
    ...figures,
    ...(corrections.length > 0 && { corrections }),
    paid: format(aboveZero(net)),
  };
}

function sumUp(currency: string, dues: ReadonlyMap<string, Due>, pay: readonly StatementPay[]): PaydayTotal {
  const sum = (of: (due: Due) => bigint) => sumOf(Array.from(dues.values(), of));
  const sumPay = (figure: Exclude<keyof StatementPay, 'currency' | 'corrections'>) =>
    sumOf(pay.map((one) => (one.currency === currency ? toCents({ currency, amount: one[figure] ?? '0' }) : 0n)));
  const sales = sum(({ fetched }) => sumOf(fetched.values()));
  const income = sales + sum(({ corrected }) => corrected.income);
  const costs = sum((due) => due.costs + due.corrected.costs);
  const nobody = dues.get(NOBODY);
  const shared = sum(netOf) - income + costs;
  const figures = { sales, income, costs, forCommunity: nobody ? netOf(nobody) : 0n, shared };
  const paid = { carried: sumPay('carried'), paid: sumPay('paid'), owed: sumPay('owes') };
  const settled = {
    paidBack: sumPay('paidBack'),
    letGo: sumPay('letGo'),
    setAgainst: sumPay('setAgainst'),
    takenForDebt: sumPay('takenForDebt'),
  };
  const format = (cents: bigint) => fromCents(cents, currency);
  return {
    currency,
    ...formatFigures({ ...figures, ...paid }, format),
    ...withoutZeros(formatFigures(settled, format)),
  };
}

/** @param owed What members owed after the last payday. Run it with `runInSteps`. */
export function* settle(
  dues: Dues,
  owed: readonly Debt[],
  settlements: SettlementTables,
): Generator<void, PaydayFigures> {
  const carried = new Map(owed.map((debt) => [dues.dueOf(debt.member, debt.currency), toCents(debt)]));
  const balances = new Map<Due, Balance>();
  const balanceOf = (due: Due) =>
    balances.getOrInsertComputed(due, () => {
      const before = carried.get(due) ?? 0n;
      return openBalance(before - sumCorrections(due), netOf(due) - before);
    });
  const confirmed = listSettlementTerms(settlements, 'confirmed');
  const unconfirmed = listSettlementTerms(settlements, 'waiting');
  const settled = applySettlements(confirmed, ({ member, currency }) => balanceOf(dues.dueOf(member, currency)));
  const currencies = byKey(dues.byCurrency);
  const withPay = currencies.flatMap(([, all]) => [...all.keys()]);
  const members = new Set([dues.before.accounts, dues.now.accounts].flatMap((accounts) => [...accounts.keys()]));
  const statements: Statement[] = [];
  for (const member of new Set([...members, ...withPay].toSorted())) {
    yield;
    const goods = listGoods(dues, member);
    const pay = currencies.flatMap(([currency, all]) => {
      const due = all.get(member);
      return (due && writePay(currency, due, carried.get(due) ?? 0n, balanceOf(due))) ?? [];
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
    ...(settled.length > 0 && { settled }),
    ...(unconfirmed.length > 0 && { unconfirmed }),
  };
}
