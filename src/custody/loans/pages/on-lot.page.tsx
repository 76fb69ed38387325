// A loan on its lot's page, with the one step that the reader can take: accept it, give it back, or record its return.
import { pickNoticeLanguage } from '#community';
import { isLoanOverdue, viewerActsFor, type CustodyTables, type LoanRow, type LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm, Select } from '#web/kit/form.tsx';
import { Badge } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import { wordsIn } from '#web/words';
import { visiblePlaces } from '../../heaps/pages/possible-changes.ts';
import { onBehalfOf } from '../../lots/pages/acts.ts';
import { LoadAmountField } from '../../lots/pages/acts.page.tsx';
import { ActionPanel, offersPathOf } from '../../lots/pages/answers.page.tsx';
import { partyAsObject } from '../../lots/pages/naming.ts';
import { describeWhoSeesPlace } from '../../lots/pages/place-options.ts';
import { isCommunityOrFacility } from '../../sales/pages/sale-options.ts';
import { describeLoan, returnDayOf } from './describe-loan.ts';

export interface LoanOnLot {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly loan: LoanRow;
}

export const LoanNotice = ({ visit, loan }: LoanOnLot) => (
  <p class="quote">
    {describeLoan(visit, loan)}{' '}
    {isLoanOverdue(loan, visit.now) && <Badge tone="alarm">{visit.words.custody.loans.overdue}</Badge>}
  </p>
);

/** One tap, because a member who takes a ladder has nothing to weigh and no store to choose. */
export function AcceptLoanForm({ visit, row, loan }: LoanOnLot) {
  const { accept: words } = visit.words.custody.loans;
  const { location } = wordsIn(pickNoticeLanguage(visit.community?.language ?? null)).custody.loans;
  const offer = offersPathOf(row, row.transfer ?? '');
  return (
    <ActionPanel title={words.title}>
      <p>{words.terms({ lender: partyAsObject(visit, loan.lender), day: returnDayOf(visit, loan) })}</p>
      <div class="acts">
        <ActionButton action={`${offer}/acceptance`} values={{ location }}>
          {words.act}
        </ActionButton>
        <ActionButton action={`${offer}/refusal`} variant="secondary">
          {visit.words.materials.answer.decline}
        </ActionButton>
      </div>
    </ActionPanel>
  );
}

export function GiveBackForm({ visit, row, loan }: LoanOnLot) {
  const { giveBack: words } = visit.words.custody.loans;
  return (
    <ActionPanel title={words.title({ isOverdue: isLoanOverdue(loan, visit.now) })}>
      <p>
        {describeLoan(visit, loan)} {words.note}
      </p>
      <div class="acts">
        <ActionButton
          action={offersPathOf(row)}
          values={{ to: loan.lender, passes: 'custody' }}
          onBehalfOf={onBehalfOf(visit, row.custodian)}
        >
          {words.act}
        </ActionButton>
      </div>
    </ActionPanel>
  );
}

export function RecordReturnForm({ visit, tables, row, loan }: LoanOnLot) {
  const { loans, sales } = visit.words.custody;
  const { back: words } = loans;
  const places = visiblePlaces(visit, tables)
    .filter(({ party }) => party === loan.lender || isCommunityOrFacility(visit, party))
    .map(({ key, name }) => [key, name] as const);
  return (
    <ActionPanel title={words.title({ isOverdue: isLoanOverdue(loan, visit.now) })}>
      <p>{describeLoan(visit, loan)}</p>
      <PostForm action={`/lots/${row.key}/loan/return`}>
        <details open={['amount', 'place'].some((name) => visit.refused?.typed.get(name))}>
          <summary>{words.otherwise}</summary>
          <LoadAmountField visit={visit} label={words.amount} held={quantityOf(row)} />
          <Select
            visit={visit}
            name="place"
            label={sales.back.place}
            hint={describeWhoSeesPlace(visit, { from: loan.borrower, owner: row.owner })}
            options={[['', words.samePlace], ...places]}
          />
        </details>
        <div class="acts">
          <button class="btn">{sales.back.act}</button>
        </div>
        {!viewerActsFor(visit, loan.borrower, 'transfers') && (
          <p>{sales.back.note({ holder: visit.name(loan.borrower) })}</p>
        )}
      </PostForm>
    </ActionPanel>
  );
}
