// The Loans tab: what the reader has borrowed, what is overdue, and the rest.
import { listLoans, listLoansOf, listOverdueLoans, type CustodyTables, type LoanTables } from '#custody';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { LoanSection } from './loan-section.tsx';
import { readsCommunity } from '#kernel';

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly loans: LoanTables;
}

const PER_SECTION = 50;

/** Members page through every loan. Others get those of their own parties. */
function listForReader({ visit: { viewer, query, now }, loans }: Props) {
  const own = [viewer.person ?? '', ...(readsCommunity(viewer) ? [] : viewer.parties)];
  const borrowed = listLoansOf(loans, 'borrower', own, PER_SECTION);
  const page = readsCommunity(viewer)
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
    count: readsCommunity(viewer) ? loans.loan.count() : borrowed.length + lent.length,
  };
}

export function LoansPage(seen: Props) {
  const { visit } = seen;
  const { list: words } = visit.words.custody.loans;
  const { borrowed, lent, next, count } = listForReader(seen);
  return (
    <>
      <Headline
        detail={count > 0 && !visit.isPast && words.how}
        actions={
          count > 0 && (
            <More visit={visit}>
              <SpreadsheetLink visit={visit} list="/loans" />
            </More>
          )
        }
      >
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
