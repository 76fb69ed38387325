// How settlements change what members owe and get on a payday.
import { fromCents, toCents } from '../apportion.ts';
import type { Debt, SettledDebt, SettledFigures, Statement } from '../payday.events.ts';
import type { DebtSettlement } from './settlement.events.ts';

type Account = Pick<Debt, 'member' | 'currency'>;

/** One member's position in one currency, in cents. */
export interface Balance {
  /** What she was paid too much and has not settled, even if her new pay would cover it. */
  debt: bigint;
  /** What she gets. Negative if she owes. */
  net: bigint;
  readonly settled: Record<keyof SettledFigures, bigint>;
}

export type BalanceOf = (account: Account) => Balance;

const FIGURE_OF_WAY = { 'paid-back': 'paidBack', 'let-go': 'letGo', 'set-against': 'setAgainst' } as const;

export const aboveZero = (cents: bigint): bigint => (cents > 0n ? cents : 0n);
const lesser = (a: bigint, b: bigint): bigint => (a < b ? a : b);

/** @param debt What she owed before, less this payday's corrections. */
export const openBalance = (debt: bigint, net: bigint): Balance => ({
  debt: aboveZero(debt),
  net,
  settled: { paidBack: 0n, letGo: 0n, setAgainst: 0n, takenForDebt: 0n },
});

/** Both amounts shrink in proportion if the debt or the other pay has become too small. */
function limitSetOff(stated: bigint, other: bigint, debt: bigint, available: bigint) {
  const wanted = lesser(stated, debt);
  const needed = (2n * wanted * other + stated) / (2n * stated);
  if (needed <= available) return { cents: wanted, taken: needed };
  return { cents: (available * stated) / other, taken: available };
}

function applySettlement({ settlement, way, against, ...debt }: DebtSettlement, balanceOf: BalanceOf): SettledDebt {
  const own = balanceOf(debt);
  function credit(cents: bigint): SettledDebt {
    own.settled[FIGURE_OF_WAY[way]] += cents;
    own.debt = aboveZero(own.debt - cents);
    own.net += cents;
    return { settlement, amount: fromCents(cents, debt.currency) };
  }
  if (!against) return credit(way === 'paid-back' ? toCents(debt) : lesser(toCents(debt), own.debt));
  const other = balanceOf(against);
  const { cents, taken } = limitSetOff(toCents(debt), toCents(against), own.debt, aboveZero(other.net));
  other.settled.takenForDebt += taken;
  other.net -= taken;
  return { ...credit(cents), taken: fromCents(taken, against.currency) };
}

/**
 * Changes the balances, and says with how much each settlement counts. Money that was paid back comes first, and counts
 * in full. The others follow in their order, and count for no more than the debt that is left.
 */
export function applySettlements(settlements: readonly DebtSettlement[], balanceOf: BalanceOf): SettledDebt[] {
  const isPaidBack = ({ way }: DebtSettlement) => Number(way === 'paid-back');
  return settlements.toSorted((a, b) => isPaidBack(b) - isPaidBack(a)).map((one) => applySettlement(one, balanceOf));
}

/** A statement's amounts have all of their currency's decimals, and may be negative. */
const readCents = (amount = '0'): bigint => BigInt(amount.replace('.', ''));

/** The balances that a preview leaves to settle, once the settlements that still wait are confirmed too. */
export function findBalances(preview: {
  readonly statements: readonly Statement[];
  readonly unconfirmed?: readonly DebtSettlement[];
}): BalanceOf {
  const payByMember = new Map(preview.statements.map(({ member, pay }) => [member, pay]));
  function readBalance({ member, currency }: Account): Balance {
    const pay = payByMember.get(member)?.find((one) => one.currency === currency);
    if (!pay) return openBalance(0n, 0n);
    const credits = [pay.paidBack, pay.letGo, pay.setAgainst, ...(pay.corrections ?? []).map(({ amount }) => amount)];
    const debt = credits.reduce((rest, amount) => rest - readCents(amount), readCents(pay.carried));
    return openBalance(debt, readCents(pay.paid) - readCents(pay.owes));
  }
  const balances = new Map<string, Balance>();
  const balanceOf: BalanceOf = (account) =>
    balances.getOrInsertComputed(`${account.member} ${account.currency}`, () => readBalance(account));
  applySettlements(preview.unconfirmed ?? [], balanceOf);
  return balanceOf;
}

/** What a keeper is likely to settle: what is still owed after the new pay, or else what that pay covers. */
export const findUsualAmount = ({ debt, net }: Balance): bigint => (net < 0n ? -net : debt);
