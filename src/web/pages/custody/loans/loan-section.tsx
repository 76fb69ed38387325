// A list of loans: for the Loans tab, and for the pages about one person or party.
import type { VNode } from 'preact';
import {
  isLoanOverdue,
  listLoansOf,
  loanOfLot,
  loansView,
  materialCustodyView,
  type CustodyTables,
  type LoanRow,
} from '#custody';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount, isReader } from '../lots/naming.ts';
import { describeLoan } from './describe-loan.ts';

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly title: string;
  readonly rows: readonly LoanRow[];
  readonly note?: string | undefined;
}

const MAX_OF_ONE_PARTY = 200;

export function LoanSection({ visit, custody, title, rows, note }: Props) {
  const { overdue, givenBack } = visit.words.custody.loans;
  return rows.length === 0 ? null : (
    <Section title={title}>
      {note !== undefined && <p>{note}</p>}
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

/** What a person or party has borrowed and lent, as far as the reader may see it. `note` is shown once, if there is any. */
export async function renderLoansOf(visit: Visit, party: string, note?: string): Promise<VNode> {
  const { list: words } = visit.words.custody.loans;
  const loans = await visit.read(loansView);
  const custody = await visit.read(materialCustodyView);
  const listSide = (side: 'borrower' | 'lender') =>
    listLoansOf(loans, side, [party], MAX_OF_ONE_PARTY).filter(({ key }) => loanOfLot(loans, visit.viewer, key));
  const borrowed = listSide('borrower');
  const lent = listSide('lender');
  const title = isReader(visit, party) ? words.yours : words.theirs;
  return (
    <>
      <LoanSection visit={visit} custody={custody} title={title} rows={borrowed} note={note} />
      <LoanSection
        visit={visit}
        custody={custody}
        title={words.others}
        rows={lent}
        note={borrowed.length === 0 ? note : undefined}
      />
    </>
  );
}
