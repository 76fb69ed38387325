// The title and link for the handover, lot or refusal that a case is about. Details that the reader may not see are
// left out.
import type { CaseRow, NamedSubject } from '#history/cases';
import {
  loanOfLot,
  loansView,
  lotById,
  materialCustodyView,
  transferById,
  type CustodyTables,
  type LoanTables,
} from '#custody';
import { defenceLogView, findDeniedOffer, findRefusedRequest, type DefenceTables } from '#defence/defence-log';
import type { DisputeSummary } from '#web/pages/governance/disputes/layout.tsx';
import { defined, quantityOf, type Quantity } from '#kernel';
import { describeLoanHandover, describeLoanInFull } from '#web/pages/custody/loans/describe-loan.ts';
import { formatNonBreakingLotNumber, materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { describeWeighedAmount } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';

export interface SubjectLink {
  readonly title: string;
  readonly href?: string;
}

export interface SubjectTables {
  readonly custody: CustodyTables;
  readonly defence: DefenceTables;
  readonly loans: LoanTables;
}

export const readSubjectTables = async (visit: Visit): Promise<SubjectTables> => ({
  custody: await visit.read(materialCustodyView),
  defence: await visit.read(defenceLogView),
  loans: await visit.read(loansView),
});

export const newCasePath = (named: NamedSubject): string =>
  `/cases/new?${new URLSearchParams(defined(named)).toString()}`;

/** Finds a siphon attempt or a blocked offer by id. */
export const findRefusal = ({ viewer }: Visit, { defence }: SubjectTables, id: string) =>
  findRefusedRequest(defence, viewer, id) ?? findDeniedOffer(defence, viewer, id);

export function describeSubject(
  visit: Visit,
  tables: SubjectTables,
  { about, subject, material, isLoad }: Pick<CaseRow, 'about' | 'subject' | 'material'> & { readonly isLoad?: boolean },
): SubjectLink {
  const { viewer, words } = visit;
  const { subjects } = words.cases;
  const stuff = materialInSentence(visit, tables.custody, material);
  const formatAmountOfMaterial = (row: Quantity) => describeWeighedAmount(visit, quantityOf(row), stuff);
  if (about === 'lot') {
    const href = lotById(tables.custody, viewer, subject) && `/lots/${subject}`;
    const title = subjects[isLoad ? 'load' : 'lot']({ number: formatNonBreakingLotNumber(subject), material: stuff });
    return { title, ...defined({ href }) };
  }
  if (about === 'refusal') {
    const row = findRefusal(visit, tables, subject);
    if (!row) return { title: subjects.refusal({ goods: stuff }) };
    return {
      title: subjects.refusal({ goods: formatAmountOfMaterial(row) }),
      href: `/${'party' in row ? 'refused-requests' : 'denied-offers'}/${subject}`,
    };
  }
  const row = transferById(tables.custody, viewer, subject);
  if (!row) return { title: stuff };
  const href = row.state === 'accepted' ? `/transfers/${subject}/arrival` : `/lots/${row.lot}`;
  const goods = formatAmountOfMaterial(row);
  const loan = tables.loans.handover.get(subject);
  if (loan?.step === 'lent' || loan?.step === 'returned')
    return { title: words.custody.loans.disputed[loan.step]({ goods, borrower: visit.name(loan.borrower) }), href };
  return { title: subjects.handover({ goods, receiver: visit.name(row.to) }), href };
}

/** The terms of the loan, if the disputed lot is lent or the disputed handover was part of a loan. */
export function describeDisputedLoan(
  visit: Visit,
  { custody, loans }: SubjectTables,
  { subject }: CaseRow,
): string | undefined {
  const loan = loanOfLot(loans, visit.viewer, subject);
  if (loan) return describeLoanInFull(visit, loan);
  const transfer = transferById(custody, visit.viewer, subject);
  const handover = loans.handover.get(subject);
  return transfer && handover && describeLoanHandover(visit, handover, transfer);
}

/** Only an upheld complaint about material has anything to carry out, and only since 1.4. */
const remedyStateOf = ({ isRemedyOpen, remedyClosure }: CaseRow): DisputeSummary['remedy'] =>
  isRemedyOpen ? 'waits' : remedyClosure ? 'done' : undefined;

/** For example `Disputed on 4 January 2027: Upheld, carried out`. */
export function describeCaseStanding({ words, say }: Visit, row: CaseRow): string {
  const standing = words.disputes.badges[remedyStateOf(row) ?? row.state];
  return words.cases.disputedOn({ day: say.dayAndYear(row.openedAt), standing });
}

export const summariseCase = (visit: Visit, tables: SubjectTables, row: CaseRow): DisputeSummary => ({
  href: `/cases/${row.key}`,
  title: describeSubject(visit, tables, row).title,
  state: row.state,
  remedy: remedyStateOf(row),
  by: row.party,
  openedAt: row.openedAt,
});
