// The Loans tab: what the reader has borrowed, what is overdue, and the rest.
import {
  isLoanOverdue,
  listLoans,
  listLoansOf,
  listOverdueLoans,
  type CustodyTables,
  type LoanRow,
  type LoanTables,
} from '#custody';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount } from '../../lots/pages/naming.ts';
import { describeLoan } from './describe-loan.ts';

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly loans: LoanTables;
}

const PER_SECTION = 50;

function LoanSection({
  visit,
  custody,
  title,
  rows,
}: Props & { readonly title: string; readonly rows: readonly LoanRow[] }) {
  const { overdue, givenBack } = visit.words.custody.loans;
  return rows.length === 0 ? null : (
    <Section title={title}>
      <List>
        {rows.map((loan) => {
          const lot = custody.lot.get(loan.key);
          return (
            lot && (
              <ListItem
                href={visit.to(`/lots/${loan.key}`)}
                title={describeMaterialAmount(visit, custody, lot)}
                detail={
                  lot.offeredTo === loan.lender
                    ? `${describeLoan(visit, loan)} ${givenBack}`
                    : describeLoan(visit, loan)
                }
              >
                {isLoanOverdue(loan, visit.now) && <Badge tone="alarm">{overdue}</Badge>}
              </ListItem>
            )
          );
        })}
      </List>
    </Section>
  );
}

/** Members page through every loan. Others get those of their own parties. */
function listForReader({ visit: { viewer, query, now }, loans }: Props) {
  const own = [viewer.person ?? '', ...(viewer.member ? [] : viewer.parties)];
  const borrowed = listLoansOf(loans, 'borrower', own, PER_SECTION);
  const page = viewer.member
    ? listLoans(loans, viewer, { after: query['cursor'] || undefined, limit: PER_SECTION })
    : { rows: listLoansOf(loans, 'lender', own, PER_SECTION), next: undefined };
  const overdue = listOverdueLoans(loans, viewer, now, PER_SECTION);
  // What the reader has borrowed, and what is overdue, come first and only on the first page.
  const isFirst = !query['cursor'];
  const rest = page.rows.filter(({ key }) => !overdue.some((one) => one.key === key));
  const lent = [...(isFirst ? overdue : []), ...rest].filter(({ key }) => !borrowed.some((one) => one.key === key));
  return {
    borrowed: isFirst ? borrowed : [],
    lent,
    next: page.next,
    count: viewer.member ? loans.loan.count() : borrowed.length + lent.length,
  };
}

export function LoansPage(seen: Props) {
  const { visit } = seen;
  const { list: words } = visit.words.custody.loans;
  const { borrowed, lent, next, count } = listForReader(seen);
  return (
    <>
      <Headline detail={count > 0 && !visit.isPast && words.how}>
        <Phrase of={words.heading({ count })} />
      </Headline>
      <div class="halves">
        <LoanSection {...seen} title={words.yours} rows={borrowed} />
        <LoanSection {...seen} title={words.others} rows={lent} />
      </div>
      <Pager visit={visit} next={next} label={words.more} />
    </>
  );
}
