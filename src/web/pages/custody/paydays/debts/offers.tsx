// Offers to settle each debt, beside a member's pay on the preview.
import type { VNode } from 'preact';
import { fromCents } from '#custody/paydays/apportion.ts';
import { findBalances, findUsualAmount } from '#custody/paydays/debts/balances.ts';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import type { Statement } from '#custody/paydays/payday.events.ts';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../../ledger/links.tsx';
import { formatMoney } from '../../trade/wording.ts';

export type RenderOffers = (statement: Pick<Statement, 'member' | 'pay'>) => VNode[];

/** Undefined for a reader who cannot settle debts. */
export function offerSettling(visit: Visit, preview: NextPayday): RenderOffers | undefined {
  if (!visit.actsAs('keeper', 'steward')) return undefined;
  const words = visit.words.custody.paydays.debts;
  const balanceOf = findBalances(preview);
  return ({ member, pay }) =>
    pay.flatMap(({ currency, owes }) => {
      const cents = findUsualAmount(balanceOf({ member, currency }));
      if (cents === 0n) return [];
      const amount = fromCents(cents, currency);
      const shown = { amount: formatMoney(visit, { amount, currency }) };
      return (
        <small class="no-print">
          {!owes && <span> {words.takenOff(shown)}</span>}{' '}
          <a href={buildHref(visit, '/debt-settlements/new', { member, currency, amount })}>{words.settle(shown)}</a>
        </small>
      );
    });
}
