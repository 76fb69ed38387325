// The form for changing the day on which a loan is due back. It is folded away on the lot's page.
import { representativeKey } from '#community';
import { hasNoAccount, viewerActsFor, type LoanRow, type LotRow } from '#custody';
import { dayOf } from '#kernel';
import { Field, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { onBehalfOf } from '../lots/actions.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { LotFormLayout, type LotFormProps } from '../recorded-handovers/lot-form.tsx';
import { describeLoan, hasLenderLeft } from './describe-loan.ts';

interface Props {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly loan: LoanRow;
}

/** Keepers act for every facility, but only a representative has its loans as their own. */
function isOwnLoan(visit: Visit, { borrower }: LoanRow): boolean {
  const { person = '' } = visit.viewer;
  const isAppointed = visit.people.representative.get(representativeKey(borrower, person)) !== undefined;
  return borrower === person || (isAppointed && viewerActsFor(visit, borrower, 'transfers'));
}

/** The command still checks for itself. */
export function mayExtendLoan(visit: Visit, loan: LoanRow): boolean {
  if (visit.isPast || isOwnLoan(visit, loan)) return false;
  if (visit.people.member.get(loan.lender)?.status === 'suspended') return false;
  const standsIn = isKeeper(visit) && (hasNoAccount(visit, loan.lender) || hasLenderLeft(visit, loan));
  return standsIn || viewerActsFor(visit, loan.lender, 'transfers');
}

function ExtensionForm({ visit, row, loan }: Props) {
  const { say } = visit;
  const { extend: words, lend } = visit.words.custody.loans;
  return (
    <PostForm action={`/lots/${row.key}/loan/extension`} onBehalfOf={onBehalfOf(visit, loan.lender)}>
      <Field
        visit={visit}
        name="until"
        type="date"
        label={lend.until}
        hint={row.leaveBy === null ? undefined : words.limitStays({ day: say.end.date(row.leaveBy) })}
        min={dayOf(say.now, say.timeZone)}
        required
      />
      <div class="acts">
        <button class="btn line">{words.act}</button>
      </div>
    </PostForm>
  );
}

export const ExtensionFold = (seen: Props) =>
  mayExtendLoan(seen.visit, seen.loan) ? (
    <details class="reply">
      <summary>{seen.visit.words.custody.loans.extend.title}</summary>
      <ExtensionForm {...seen} />
    </details>
  ) : null;

/** Shows the form again after a refusal. */
export function ExtensionPage({ loan, ...seen }: LotFormProps & { readonly loan: LoanRow | undefined }) {
  const { extend, lend } = seen.visit.words.custody.loans;
  return (
    <LotFormLayout {...seen} title={extend.title} labels={{ until: lend.until }}>
      {loan && (
        <>
          <p>{describeLoan(seen.visit, loan)}</p>
          <ExtensionForm {...seen} loan={loan} />
        </>
      )}
    </LotFormLayout>
  );
}
