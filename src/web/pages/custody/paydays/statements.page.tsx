// A payday's statements, each on a printed page of its own. A statement has nothing about other members.
import type { VNode } from 'preact';
import type { PaydayTerms, Statement, StatementGoods, StatementPay } from '#custody/paydays/payday.events.ts';
import { runInSteps } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { paginate } from '#web/kit/pager.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { renderEach } from '#web/kit/render-each.ts';
import type { Visit } from '#web/visit.ts';
import { LedgerPager } from '../ledger/links.tsx';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { MEMBERS_PER_PAGE, MoneySum, negate, type PaydayProps, type SumLine } from './amounts.tsx';
import { namePayday, sortByMember } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
}

function Pay({ visit, terms: { method, share }, pay }: Props & { readonly pay: StatementPay }) {
  const words = visit.words.custody.paydays.statement;
  const { currency, corrections = [], owes } = pay;
  const lines: SumLine[] = [
    [words.fetched, pay.fetched],
    [words.costs, negate(pay.costs)],
    [method === 'sold' || !share ? '' : words.share[method]({ total: formatMoney(visit, share) }), pay.share],
    ...corrections.map(({ cause, material, amount }): SumLine => {
      const why = cause ? words.causes[cause] : visit.words.custody.paydays.sheet.corrections;
      return [material ? `${why} (${materialNameOf(visit, { material })})` : why, amount];
    }),
    [words.carried, negate(pay.carried)],
    [words.owes, owes],
  ];
  return <MoneySum visit={visit} currency={currency} lines={lines} total={[words.paid, pay.paid]} />;
}

function GoodsTable({ visit, terms: { share, prices }, goods }: Props & Pick<Statement, 'goods'>) {
  const { trade, paydays } = visit.words.custody;
  const { columns } = paydays.statement;
  const amountOf = (figure: Exclude<keyof typeof columns, 'price' | 'fetched'>) => ({
    heading: columns[figure],
    of: ({ unit, [figure]: amount }: StatementGoods) => amount && formatExactQuantity(visit, { amount, unit }),
  });
  function priceOf({ material, unit, brought }: StatementGoods) {
    const price = brought && unit === 'KGM' && prices?.find((one) => one.material === material);
    return price && share && formatMoney(visit, { amount: price.amount, currency: share.currency });
  }
  return (
    <FiguresTable
      rows={sortByMaterial(visit, goods)}
      columns={[
        { heading: trade.columns.material, of: (row) => materialNameOf(visit, row) },
        ...(['brought', 'late', 'corrected'] as const).map(amountOf),
        { heading: columns.price, of: priceOf },
        ...(['used', 'sold'] as const).map(amountOf),
        { heading: columns.fetched, of: ({ fetched }) => fetched && formatMoney(visit, ...fetched) },
        ...(['lost', 'unpriced', 'waiting'] as const).map(amountOf),
      ]}
    />
  );
}

interface PageProps extends PaydayProps {
  readonly backHref: string;
  /** On every sheet, if the payday does not stand as it is. */
  readonly notice: VNode | null;
}

export async function StatementsPage({ visit, payday: { terms, statements }, backHref, notice }: PageProps) {
  const { paydays, brought } = visit.words.custody;
  const { statement: words } = paydays;
  const asked = statements.filter(({ member }) => (visit.query['member'] || member) === member);
  const page = paginate(visit, sortByMember(visit, asked), MEMBERS_PER_PAGE);
  const renderSheet = ({ member, pay, goods }: Statement) => (
    <section class="member-statement">
      <p class="soft">
        {visit.community?.name} · {words.one} · {namePayday(visit, terms)}
      </p>
      <h2>{visit.capitalisedName(member)}</h2>
      {notice}
      {pay.length === 0 && <p>{words.nothing}</p>}
      {pay.map((one) => (
        <Pay visit={visit} terms={terms} pay={one} />
      ))}
      {goods.length > 0 && <GoodsTable visit={visit} terms={terms} goods={goods} />}
    </section>
  );
  const sheets = await runInSteps(renderEach(page.rows, renderSheet));
  return (
    <>
      <div class="no-print">
        <p class="when">
          <a href={backHref}>{namePayday(visit, terms)}</a>
        </p>
        <Headline actions={page.rows.length > 0 && <PrintButton text={brought.statements.print} isMain />}>
          {words.heading({ count: page.rows.length })}
        </Headline>
        <LedgerPager visit={visit} page={page} />
      </div>
      <div dangerouslySetInnerHTML={sheets} />
    </>
  );
}
