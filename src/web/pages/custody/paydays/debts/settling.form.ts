// Reads what a keeper has typed into the form that settles a debt.
import { SettleDebt } from '#custody/paydays/debts/settlement.commands.ts';
import { malformedField, toValidatedCommand } from '#http';
import { defined } from '#kernel';
import { readAll } from '#web/kit/all-faults.ts';
import type { Visit } from '#web/visit.ts';
import { readMoney } from '../choices.form.ts';

export interface Account {
  readonly member: string;
  readonly currency: string;
}

export const toPayOption = ({ member, currency }: Account): string => `${member} ${currency}`;

function requireField(visit: Visit, name: string): string {
  const typed = visit.submittedField(name)?.trim();
  if (!typed) throw malformedField(name, `${name} is missing`, 'missing');
  return typed;
}

function requireMoney(visit: Visit, name: string, currency: string) {
  requireField(visit, name);
  return readMoney(visit, name, currency);
}

/** In the debt's own currency, the second amount may be left empty. */
function readOtherPay(visit: Visit, debtCurrency: string) {
  const [member, currency = ''] = requireField(visit, 'against').split(' ');
  const isImplied = currency === debtCurrency && !visit.submittedField('taken')?.trim();
  return { member, ...(!isImplied && requireMoney(visit, 'taken', currency)) };
}

/** @throws Rejection MalformedRequest */
export function readSettlement(visit: Visit): Promise<SettleDebt> {
  const currency = visit.submittedField('currency') ?? '';
  const { debt, other, ...rest } = readAll({
    way: () => requireField(visit, 'way'),
    debt: () => requireMoney(visit, 'amount', currency),
    other: () => (visit.submittedField('way') === 'set-against' ? readOtherPay(visit, currency) : undefined),
    reason: () => requireField(visit, 'reason'),
  });
  const against = other && { ...debt, ...other };
  return toValidatedCommand(SettleDebt, {
    member: visit.submittedField('member'),
    ...debt,
    ...rest,
    ...defined({ against }),
  });
}
