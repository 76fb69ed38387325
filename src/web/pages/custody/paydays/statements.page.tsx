// A payday's statements, each on a printed page of its own. A statement has nothing about other members.
import type { VNode } from 'preact';
import type { PaydayTerms, Statement, StatementPay } from '#custody/paydays/payday.events.ts';
import { runInSteps } from '#runtime';
import { Headline } from '#web/kit/headline.tsx';
import { paginate } from '#web/kit/pager.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { renderEach } from '#web/kit/render-each.ts';
import type { Visit } from '#web/visit.ts';
import { LedgerPager } from '../ledger/links.tsx';
import { formatMoney, sortByMaterial } from '../trade/wording.ts';
import { MEMBERS_PER_PAGE, MoneySum, negate, type PaydayShown, type SumLine } from './amounts.tsx';
import { CorrectionSum } from './correction-sum.tsx';
import { listSettledLines } from './debts/wording.ts';
import { FirstEditionGoods } from './first-edition.tsx';
import { GoodsSum } from './goods-sum.tsx';
import { PastChanges, wordChanges, type WordedChange } from './past-changes.tsx';
import { nameCorrection } from './statement-wording.ts';
import { namePayday, sortByMember } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
}

function Pay({
  visit,
  terms,
  pay,
  hasOtherCurrency,
}: Props & { readonly pay: StatementPay; readonly hasOtherCurrency: boolean }) {
  const { method, share } = terms;
  const words = visit.words.custody.paydays.statement;
  const { currency, corrections = [], owes } = pay;
  const lines: SumLine[] = [
    [words.fetched, pay.fetched],
    [words.costs, negate(pay.costs)],
    [method === 'sold' || !share ? '' : words.share[method]({ total: formatMoney(visit, share) }), pay.share],
    ...corrections.map((one): SumLine => [nameCorrection(visit, terms, one), one.amount]),
    [words.carried, negate(pay.carried)],
    ...listSettledLines(visit, pay),
  ];
  const sum = { visit, currency, total: [words.paid, pay.paid] } as const;
  if (!terms.edition) return <MoneySum {...sum} lines={[...lines, [words.owes, owes]]} />;
  return (
    <MoneySum
      {...sum}
      lines={lines}
      below={[[hasOtherCurrency ? words.owesIn({ currency }) : words.owes, negate(owes)]]}
    />
  );
}

interface WorkingProps extends Props {
  readonly statement: Statement;
  readonly changes: readonly WordedChange[];
}

/** With more sums than this, a statement is printed smaller, to fit on one page. */
const FEW_SUMS = 6;

/** How the pay follows from the member's kilograms. */
function Working({ visit, terms, statement, changes }: WorkingProps) {
  const words = visit.words.custody.paydays.statement;
  const goods = sortByMaterial(visit, statement.goods);
  const corrections = statement.pay.flatMap(({ currency, corrections: all = [] }) =>
    all.map((correction) => ({ currency, correction })),
  );
  return (
    <div class={goods.length + corrections.length > FEW_SUMS ? 'working is-long' : 'working'}>
      {goods.length > 0 && (
        <>
          <h3>{words.goods.title}</h3>
          <div class="sums">
            {goods.map((one) => (
              <GoodsSum visit={visit} terms={terms} goods={one} />
            ))}
          </div>
        </>
      )}
      {corrections.length > 0 && (
        <>
          <h3>{words.correction.title}</h3>
          {corrections.some(({ correction }) => correction.material) && <p class="soft">{words.correction.hint}</p>}
          <div class="sums">
            {corrections.map((one) => (
              <CorrectionSum visit={visit} terms={terms} {...one} />
            ))}
          </div>
        </>
      )}
      <PastChanges visit={visit} changes={changes} statement={statement} />
    </div>
  );
}

interface PageProps {
  readonly visit: Visit;
  readonly payday: Pick<PaydayShown, 'terms' | 'changes' | 'statements'>;
  readonly backHref: string;
  /** On every sheet, if the payday does not stand as it is. */
  readonly notice: VNode | null;
}

export async function StatementsPage({ visit, payday, backHref, notice }: PageProps) {
  const { terms, statements } = payday;
  const { paydays, brought } = visit.words.custody;
  const { statement: words } = paydays;
  const asked = statements.filter(({ member }) => (visit.query['member'] || member) === member);
  const page = paginate(visit, sortByMember(visit, asked), MEMBERS_PER_PAGE);
  const changes = wordChanges(visit, terms, payday.changes ?? []);
  const title = namePayday(visit, terms);
  const renderSheet = (statement: Statement) => (
    <section class="member-statement">
      <p class="soft">
        {visit.community?.name} · {words.one} · {title}
      </p>
      <h2>{visit.capitalisedName(statement.member)}</h2>
      {notice}
      {statement.pay.length === 0 && <p>{words.nothing}</p>}
      {statement.pay.map((one) => (
        <Pay visit={visit} terms={terms} pay={one} hasOtherCurrency={statement.pay.length > 1} />
      ))}
      {terms.edition ? (
        <Working visit={visit} terms={terms} statement={statement} changes={changes} />
      ) : (
        <FirstEditionGoods visit={visit} terms={terms} goods={statement.goods} />
      )}
    </section>
  );
  const sheets = await runInSteps(renderEach(page.rows, renderSheet));
  return (
    <>
      <div class="no-print">
        <p class="when">
          <a href={backHref}>{title}</a>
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
