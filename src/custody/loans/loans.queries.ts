// Queries for loans. Members see them all, and others those that they lend, borrow or own.
import { maySee, type Audience, type Instant, type Viewer } from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { toPartyAudiences } from '../material-custody/material-custody.queries.ts';
import type { loansView } from './loans.view.ts';

type T = (typeof loansView)['tables'];
export type LoanTables = ReaderOf<T>;
export type LoanRow = Read<T['loan']['columns']>;
export type LoanHandoverRow = Read<T['handover']['columns']>;

const whoMaySeeLoan = ({ lender, borrower, owner }: LoanRow): readonly Audience[] => [
  'community',
  ...toPartyAudiences(lender, borrower, owner),
];

export const isLoanOverdue = ({ returnBy }: LoanRow, now: Instant): boolean => returnBy !== null && returnBy <= now;

export function loanOfLot({ loan }: LoanTables, viewer: Viewer, lot: string): LoanRow | undefined {
  const row = loan.get(lot);
  return row && maySee(viewer, whoMaySeeLoan(row)) ? row : undefined;
}

/** Lists the loans that the viewer may see, oldest first. */
export const listLoans = ({ loan }: LoanTables, viewer: Viewer, page: RequestedPage = {}): Page<LoanRow> =>
  readVisiblePage(viewer, whoMaySeeLoan, (later) => loan.list(toPageOptions(page, later)));

/** Up to `limit` loans for each of the parties, on one side. The reader must be a member, or speak for them. */
export const listLoansOf = (
  { loan }: LoanTables,
  side: 'borrower' | 'lender',
  parties: readonly string[],
  limit: number,
): LoanRow[] => parties.flatMap((party) => loan.list({ where: { [side]: party }, limit }).rows);

/** Up to `limit` overdue loans, most overdue first. For members only. */
export const listOverdueLoans = (
  { loan }: LoanTables,
  viewer: Viewer,
  now: Instant,
  limit: number,
): readonly LoanRow[] => (maySee(viewer, ['community']) ? loan.first('returnBy', now, limit) : []);
