// Who gets what on a payday, and how that follows from the income.
import type { PaydayTotal, StatementGoods } from '#custody/paydays/payday.events.ts';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { sumByUnit } from '#custody/ledger/figures.queries.ts';
import { subtractAmounts } from '#kernel';
import { paginate } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { LedgerPager } from '../ledger/links.tsx';
import { formatAmounts, formatMoney } from '../trade/wording.ts';
import type { RenderOffers } from './debts/offers.tsx';
import { listSettledLines } from './debts/wording.ts';
import { formatPaid, sortByMember, describeDebts } from './wording.ts';

export type PaydayShown = Omit<NextPayday, 'debts'>;

export interface PaydayProps {
  readonly visit: Visit;
  readonly payday: PaydayShown;
}

export const MEMBERS_PER_PAGE = 500;

export type SumLine = readonly [label: string, amount: string | undefined];

export const negate = (amount = '0'): string => subtractAmounts('0', amount);

interface SumProps {
  readonly visit: Visit;
  readonly currency: string;
  /** Those that are 0 are left out. */
  readonly lines: readonly SumLine[];
  readonly total: SumLine;
  /** What follows the total. Those that are 0 are left out. */
  readonly below?: readonly SumLine[];
}

const hasAmount = ([, amount]: SumLine): boolean => Number(amount ?? 0) !== 0;

export function MoneySum({ visit, currency, lines, total, below = [] }: SumProps) {
  return (
    <table class="money-sum">
      <tbody>
        {[...lines.filter(hasAmount), total, ...below.filter(hasAmount)].map((line) => (
          <tr class={line === total ? 'total' : undefined}>
            <th scope="row">{line[0]}</th>
            <td class="n">{formatMoney(visit, { amount: line[1] ?? '0', currency })}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function PaidInAll({ visit, payday: { totals, statements } }: PaydayProps) {
  const count = statements.filter(({ pay }) => pay.some(({ paid }) => Number(paid) > 0)).length;
  return <Phrase of={visit.words.custody.paydays.paid({ total: formatPaid(visit, totals), count })} />;
}

/** Corrections are shown after the costs that their sales bore, as on the statements. */
function Total({ visit, payday, total }: PaydayProps & { readonly total: PaydayTotal }) {
  const words = visit.words.custody.paydays.totals;
  const costs = payday.terms.costs.find(({ currency }) => currency === total.currency)?.amount ?? '0';
  const corrections = subtractAmounts(subtractAmounts(total.income, total.sales), subtractAmounts(total.costs, costs));
  const lines: SumLine[] = [
    [words.sales, total.sales],
    [words.corrections, corrections],
    [words.costs, negate(costs)],
    [words.forCommunity, negate(total.forCommunity)],
    [words.shared, total.shared],
    [words.carried, negate(total.carried)],
    ...listSettledLines(visit, total),
    [words.owed, total.owed],
  ];
  return <MoneySum visit={visit} currency={total.currency} lines={lines} total={[words.paid, total.paid]} />;
}

const sumUnpaid = (goods: readonly StatementGoods[]) =>
  sumByUnit(goods.flatMap(({ unpriced: amount, unit }) => (amount ? { amount, unit } : [])));

export function PaydayAmounts({
  visit,
  payday,
  hrefOf,
  offers,
}: PaydayProps & { readonly hrefOf: (member: string) => string; readonly offers?: RenderOffers | undefined }) {
  const { paydays: words, brought } = visit.words.custody;
  const hasPostponed = Boolean(payday.terms.postponed?.length);
  // A member whose sale is postponed expects pay, so she is listed even if she gets none.
  const isLeftUnpaid = (goods: readonly StatementGoods[]) => hasPostponed && goods.some((one) => one.unpriced);
  const withPay = payday.statements.filter(({ pay, goods }) => pay.length > 0 || isLeftUnpaid(goods));
  const page = paginate(visit, sortByMember(visit, withPay), MEMBERS_PER_PAGE);
  const unpriced = sumUnpaid(payday.statements.flatMap(({ goods }) => goods));
  const describeUnpaid = hasPostponed ? words.unpaid : words.unpriced;
  return (
    <section class="payday-amounts">
      {page.rows.length > 0 && (
        <table>
          <thead>
            <tr>
              <th scope="col">{brought.member}</th>
              <th scope="col" class="n">
                {words.gets}
              </th>
            </tr>
          </thead>
          <tbody>
            {page.rows.map(({ member, name, pay, goods }) => (
              <tr>
                <th scope="row">
                  <a href={hrefOf(member)}>{name}</a>
                  {isLeftUnpaid(goods) && (
                    <small>{words.unpaid({ amount: formatAmounts(visit, sumUnpaid(goods)) })}</small>
                  )}
                </th>
                <td class="n">
                  {formatPaid(visit, pay)}
                  <small> {describeDebts(visit, pay)}</small>
                  {offers?.({ member, pay })}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <LedgerPager visit={visit} page={page} />
      {payday.totals.map((total) => (
        <Total visit={visit} payday={payday} total={total} />
      ))}
      {unpriced.length > 0 && <p class="soft">{describeUnpaid({ amount: formatAmounts(visit, unpriced) })}</p>}
    </section>
  );
}
