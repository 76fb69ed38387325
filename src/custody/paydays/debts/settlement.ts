// Decides on settling a debt, and on confirming or withdrawing that before the next payday.
import { accept, decider, defined, ignoreUnknown, refuse, type Act, type Fold } from '#kernel';
import { fromCents, toCents } from '../apportion.ts';
import { listWeighedMaterials, requirePayable, type NextPayday } from '../next-payday.ts';
import type { Debt, PaydayTerms, Statement } from '../payday.events.ts';
import type { Paydays } from '../payday.ts';
import { aboveZero, findBalances } from './balances.ts';
import { settlementRejections as rejections } from './rejections.ts';
import type { ConfirmDebtSettlement, SettleDebt, WithdrawDebtSettlement } from './settlement.commands.ts';
import type { DebtSettlement, SettlementEvent } from './settlement.events.ts';
import { hasSecondPerson, mayConfirm, mayWithdraw, type HoldersOf, type Involved } from './who-may.ts';

/** Null until it is entered. Whether it is still open is in `Paydays`. */
type Settlement = (Involved & { readonly isConfirmed: boolean }) | null;

const settlementFold: Fold<SettlementEvent, Settlement> = {
  name: 'debt-settlement',
  initial: null,
  evolve(state, { type, data, actor: by }) {
    if (type === 'DebtSettlementEntered')
      return { by, member: data.member, against: data.against ?? null, isConfirmed: false };
    if (type === 'DebtSettlementConfirmed') return state && { ...state, isConfirmed: true };
    return type === 'DebtSettlementWithdrawn' ? state : ignoreUnknown(state, type);
  },
};

interface Context extends Act {
  readonly holdersOf: HoldersOf;
  readonly paydays: Paydays;
}

/** Whether her new loads will share an amount. That is typed on the payday, so her pay is not known yet. */
export const awaitsShare = ({ method }: PaydayTerms, statement: Statement): boolean =>
  method !== 'sold' && listWeighedMaterials({ statements: [statement] }).length > 0;

function checkTerms({ way, against, ...debt }: DebtSettlement) {
  if (toCents(debt) === 0n || (against && toCents(against) === 0n)) return rejections.NothingToSettle();
  if ((way === 'set-against') !== (against !== undefined)) return rejections.OtherPayNeeded();
  if (against?.currency !== debt.currency) return undefined;
  if (against.member === debt.member) return rejections.OtherPayNeeded();
  return against.amount === debt.amount ? undefined : rejections.AmountsDiffer();
}

function checkAgainstBooks({ against, ...debt }: DebtSettlement, next: NextPayday) {
  const balanceOf = findBalances(next);
  const limit = (cents: bigint, { currency }: Debt) => ({ currency, limit: fromCents(cents, currency) });
  const owed = balanceOf(debt).debt;
  if (toCents(debt) > owed) return rejections.MoreThanTheDebt(limit(owed, debt));
  if (!against) return undefined;
  if (next.statements.some((one) => one.member === against.member && awaitsShare(next.terms, one))) return undefined;
  const gets = aboveZero(balanceOf(against).net);
  return toCents(against) > gets ? rejections.MoreThanThePay(limit(gets, against)) : undefined;
}

export const settlingDecider = decider<SettlementEvent, Settlement>()({
  ...settlementFold,
  decide: {
    SettleDebt(command: SettleDebt, _state, context: Context & { readonly next: NextPayday }) {
      const { member, way, reason } = command;
      const against = command.against && {
        member: command.against.member ?? member,
        ...requirePayable(command.against),
      };
      const settlement = context.newId();
      const terms = { settlement, member, ...requirePayable(command), way, ...defined({ against }) };
      const refusal = checkTerms(terms) ?? checkAgainstBooks(terms, context.next);
      if (refusal) return refuse(refusal);
      const entered: SettlementEvent = { type: 'DebtSettlementEntered', data: { ...terms, reason } };
      if (hasSecondPerson({ ...terms, by: context.actor }, context.holdersOf)) return accept<SettlementEvent>(entered);
      return accept<SettlementEvent>(entered, { type: 'DebtSettlementConfirmed', data: { settlement } });
    },
  },
});

export const answeringDecider = decider<SettlementEvent, Settlement>()({
  ...settlementFold,
  decide: {
    ConfirmDebtSettlement({ settlement }: ConfirmDebtSettlement, state, { actor, holdersOf, paydays }: Context) {
      if (!state) return refuse(rejections.NoSuchSettlement());
      if (!mayConfirm(actor, state, holdersOf)) return refuse(rejections.MayNotConfirmSettlement());
      if (!paydays.openSettlements.includes(settlement)) return refuse(rejections.SettlementNotOpen());
      if (state.isConfirmed) return accept<SettlementEvent>();
      return accept<SettlementEvent>({ type: 'DebtSettlementConfirmed', data: { settlement } });
    },

    WithdrawDebtSettlement({ settlement }: WithdrawDebtSettlement, state, { actor, holdersOf, paydays }: Context) {
      if (!state) return refuse(rejections.NoSuchSettlement());
      if (!mayWithdraw(actor, state, holdersOf)) return refuse(rejections.MayNotWithdrawSettlement());
      if (!paydays.openSettlements.includes(settlement)) return refuse(rejections.SettlementNotOpen());
      return accept<SettlementEvent>({ type: 'DebtSettlementWithdrawn', data: { settlement } });
    },
  },
});
