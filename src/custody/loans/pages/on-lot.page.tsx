// A loan on its lot's page, with the one step that the reader can take: accept it, give it back, or record its return.
import type { ComponentChildren } from 'preact';
import { pickNoticeLanguage } from '#community';
import { isLoanOverdue, viewerActsFor, type CustodyTables, type LoanRow, type LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm, Select } from '#web/kit/form.tsx';
import { Badge } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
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

export function LoanNotice({ visit, row, loan }: LoanOnLot) {
  const { overdue, givenBack } = visit.words.custody.loans;
  return (
    <p class="quote">
      {describeLoan(visit, loan)}{' '}
      {row.offeredTo === loan.lender
        ? givenBack
        : isLoanOverdue(loan, visit.now) && <Badge tone="alarm">{overdue}</Badge>}
    </p>
  );
}

/** Yellow only once the loan is overdue, because until then nothing waits for the reader. */
function LoanPanel({
  visit,
  loan,
  title,
  children,
}: LoanOnLot & { readonly title: string; readonly children: ComponentChildren }) {
  return isLoanOverdue(loan, visit.now) ? (
    <ActionPanel title={visit.words.custody.loans.isOverdue}>{children}</ActionPanel>
  ) : (
    <Section class="deed" title={title}>
      {children}
    </Section>
  );
}

function OfferAnswers({
  visit,
  row,
  act,
  values = {},
}: LoanOnLot & { readonly act: string; readonly values?: Record<string, string> }) {
  const [offer, party] = [offersPathOf(row, row.transfer ?? ''), onBehalfOf(visit, row.offeredTo ?? '')];
  return (
    <div class="acts">
      <ActionButton action={`${offer}/acceptance`} values={values} onBehalfOf={party}>
        {act}
      </ActionButton>
      <ActionButton action={`${offer}/refusal`} variant="secondary" onBehalfOf={party}>
        {visit.words.materials.answer.decline}
      </ActionButton>
    </div>
  );
}

/** One tap, because a member who takes a ladder has nothing to weigh and no store to choose. */
export function AcceptLoanForm(seen: LoanOnLot) {
  const { visit, loan } = seen;
  const { accept: words } = visit.words.custody.loans;
  const { location } = wordsIn(pickNoticeLanguage(visit.community?.language ?? null)).custody.loans;
  return (
    <ActionPanel title={words.title}>
      <p>{words.terms({ lender: partyAsObject(visit, loan.lender), day: returnDayOf(visit, loan) })}</p>
      <OfferAnswers {...seen} act={words.act} values={{ location }} />
    </ActionPanel>
  );
}

export function AcceptReturnForm(seen: LoanOnLot) {
  const { visit, loan } = seen;
  const { acceptBack: words } = visit.words.custody.loans;
  return (
    <ActionPanel title={words.title}>
      <p>{words.text({ borrower: visit.name(loan.borrower) })}</p>
      <OfferAnswers {...seen} act={words.act} />
    </ActionPanel>
  );
}

export function GiveBackForm(seen: LoanOnLot) {
  const { visit, row, loan } = seen;
  const { giveBack: words } = visit.words.custody.loans;
  return (
    <LoanPanel {...seen} title={words.title}>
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
    </LoanPanel>
  );
}

export function RecordReturnForm(seen: LoanOnLot) {
  const { visit, tables, row, loan } = seen;
  const { loans, sales } = visit.words.custody;
  const { back: words } = loans;
  const places = visiblePlaces(visit, tables)
    .filter(({ party }) => party === loan.lender || isCommunityOrFacility(visit, party))
    .map(({ key, name }) => [key, name] as const);
  return (
    <LoanPanel {...seen} title={words.title}>
      <p>{describeLoan(visit, loan)}</p>
      <PostForm action={`/lots/${row.key}/loan/return`}>
        <div class="acts">
          <button class="btn">{sales.back.act}</button>
        </div>
        {!viewerActsFor(visit, loan.borrower, 'transfers') && (
          <p>{sales.back.note({ holder: visit.name(loan.borrower) })}</p>
        )}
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
          <div class="acts">
            <button class="btn line">{words.thisWay}</button>
          </div>
        </details>
      </PostForm>
    </LoanPanel>
  );
}
