// The form for recording that a loan came back earlier, in part, or to another place.
import { hasNoAccount, viewerActsFor, type LoanRow, type LotRow } from '#custody';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { PostForm, Select } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { visiblePlaces } from '../heaps/possible-changes.ts';
import { isCommunityOrFacility, isKeeper } from '../recorded-handovers/handover-options.ts';
import { LotFormLayout, SubmitWithNote, type LotFormProps } from '../recorded-handovers/lot-form.tsx';
import { LoanAmountField } from './amount-field.tsx';
import { describeLoan, hasLenderLeft } from './describe-loan.ts';

/** The command still checks for itself. */
export function mayRecordLoanReturn(visit: Visit, row: LotRow, loan: LoanRow): boolean {
  const { lender, borrower, accepted } = loan;
  if (visit.isPast || !isKeeper(visit) || row.container !== null || (accepted && row.transfer !== null)) return false;
  if (viewerActsFor(visit, lender, 'transfers') || hasNoAccount(visit, lender) || hasLenderLeft(visit, loan))
    return true;
  return visit.people.member.get(lender)?.status === 'member' && !viewerActsFor(visit, borrower, 'transfers');
}

export const describeUnconfirmedReturn = (visit: Visit, { borrower }: LoanRow): string =>
  viewerActsFor(visit, borrower, 'transfers')
    ? ''
    : visit.words.custody.sales.back.note({ holder: visit.name(borrower) });

export function ReturnPage(seen: LotFormProps & { readonly loan: LoanRow | undefined }) {
  const { visit, tables, row, loan } = seen;
  const { loans, sales } = visit.words.custody;
  const goesToLender = loan && !hasLenderLeft(visit, loan);
  const places = visiblePlaces(visit, tables)
    .filter(({ party }) => (goesToLender && party === loan.lender) || isCommunityOrFacility(visit, party))
    .map(({ key, name }) => [key, name] as const);
  return (
    <LotFormLayout
      {...seen}
      title={sales.back.title}
      labels={{ amount: loans.back.amount, place: sales.back.place, when: loans.back.when }}
    >
      {loan && (
        <PostForm action={`/lots/${row.key}/loan/return`}>
          <p>{describeLoan(visit, loan)}</p>
          <LoanAmountField visit={visit} row={row} label={loans.back.amount} />
          <Select
            visit={visit}
            name="place"
            label={sales.back.place}
            options={goesToLender ? [['', loans.back.samePlace], ...places] : places}
          />
          <BackdateField visit={visit} summary={loans.back.earlier} label={loans.back.when} />
          <SubmitWithNote {...seen} text={sales.back.act} note={describeUnconfirmedReturn(visit, loan)} />
        </PostForm>
      )}
    </LotFormLayout>
  );
}
