// What is still open between one member and the community, as the next payday would have it.
import type { Quantity } from '#kernel';
import { broughtView } from '../brought/brought.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import type { Money } from '../trade/money.ts';
import type { NextPayday } from './next-payday.ts';
import type { ReadView } from './view-reader.ts';
import type { StatementGoods } from './payday.events.ts';
import { paydaysView } from './paydays.view.ts';

export type OutstandingGoods = Quantity & { readonly material: string };

export interface Outstanding {
  /** Before the next payday's costs, which are not known yet. */
  readonly due: readonly Money[];
  readonly owed: readonly Money[];
  /** New loads that would share an amount, which is not known yet. */
  readonly sharing: readonly OutstandingGoods[];
  readonly soldUnpaid: readonly OutstandingGoods[];
  readonly unsold: readonly OutstandingGoods[];
}

/** Whether a payday could concern her at all. Unlike working one out, this is quick. */
export async function mayHavePay(read: ReadView, position: number, member: string): Promise<boolean> {
  const { bringer, correction } = await read(broughtView, position);
  if (bringer.get(member)) return true;
  const { statement } = await read(paydaysView, position);
  if (statement.count({ member }) > 0) return true;
  const { account } = await read(ledgerView, position);
  const hasGivenOwnLot = Iterator.from(account.scan({ owner: member })).some(({ given }) => given !== '0');
  return hasGivenOwnLot || Iterator.from(correction.scan()).some(({ former }) => former === member);
}

/** @param next Worked out without any choices. */
export function findOutstanding(next: Pick<NextPayday, 'terms' | 'statements'>, member: string): Outstanding {
  const { goods = [], pay = [] } = next.statements.find((one) => one.member === member) ?? {};
  const listMoney = (figure: 'paid' | 'owes') =>
    pay.flatMap(({ currency, [figure]: amount = '0' }) => (Number(amount) > 0 ? { amount, currency } : []));
  const listGoods = (some: readonly StatementGoods[], figure: 'brought' | 'unpriced' | 'waiting') =>
    some.flatMap(({ material, unit, [figure]: amount = '0' }) =>
      Number(amount) > 0 ? { material, unit, amount } : [],
    );
  const weighed = next.terms.method === 'sold' ? [] : goods.filter(({ unit }) => unit === 'KGM');
  return {
    due: listMoney('paid'),
    owed: listMoney('owes'),
    sharing: listGoods(weighed, 'brought'),
    soldUnpaid: listGoods(goods, 'unpriced'),
    unsold: listGoods(goods, 'waiting'),
  };
}
