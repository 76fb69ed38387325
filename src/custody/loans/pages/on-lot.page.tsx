// A loan on its lot's page, with the one step that the reader can take: accept it, give it back, or record its return.
import type { ComponentChildren } from 'preact';
import { pickNoticeLanguage } from '#community';
import {
  isLoanOverdue,
  viewerActsFor,
  type CustodyTables,
  type LoanRow,
  type LotRow,
  type TransferRow,
} from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Badge } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { wordsIn } from '#web/words';
import { onBehalfOf } from '../../lots/pages/acts.ts';
import { ActionPanel, offersPathOf } from '../../lots/pages/answers.page.tsx';
import { describeMaterialAmount, partyAsObject } from '../../lots/pages/naming.ts';
import { describeWhoSeesPlace } from '../../lots/pages/place-options.ts';
import { describeRecordedOnBehalf } from '../../sales/pages/recorded-on-behalf.ts';
import { describeLoan, lenderNameOf, returnDayOf } from './describe-loan.ts';
import { describeUnconfirmedReturn } from './return.page.tsx';

export interface LoanOnLot {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly loan: LoanRow;
}

export function LoanNotice({ visit, row, loan, note }: LoanOnLot & { readonly note?: string | undefined }) {
  const { overdue, givenBack } = visit.words.custody.loans;
  return (
    <p class="quote">
      {describeLoan(visit, loan)} {note}{' '}
      {row.offeredTo === loan.lender
        ? givenBack
        : isLoanOverdue(loan, visit.now) && <Badge tone="alarm">{overdue}</Badge>}
    </p>
  );
}

/** Says on a lot's page that a lent part is in it again, and who has not confirmed that. */
export function PutBackNotice({
  visit,
  tables,
  transfer,
}: Pick<LoanOnLot, 'visit' | 'tables'> & { readonly transfer: TransferRow }) {
  const { cameBack, calledOff } = visit.words.custody.loans.putBack;
  const { state, from, to, settledAt, offeredAt } = transfer;
  const told = { goods: describeMaterialAmount(visit, tables, transfer), day: visit.say.day(settledAt ?? offeredAt) };
  return (
    <p class="quote">
      {state === 'accepted'
        ? `${cameBack({ ...told, borrower: partyAsObject(visit, from) })} ${describeRecordedOnBehalf(visit, transfer) ?? ''}`
        : calledOff({ ...told, borrower: partyAsObject(visit, to) })}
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
      <p>{words.terms({ lender: lenderNameOf(visit, loan), day: returnDayOf(visit, loan) })}</p>
      <OfferAnswers {...seen} act={words.act} values={{ location }} />
    </ActionPanel>
  );
}

export function AcceptReturnForm(seen: LoanOnLot) {
  const { visit, row, loan } = seen;
  const { acceptBack: words } = visit.words.custody.loans;
  return (
    <ActionPanel title={words.title}>
      <p>
        {words.text({ borrower: visit.name(loan.borrower) })}{' '}
        {describeWhoSeesPlace(visit, { from: loan.borrower, owner: row.owner, to: loan.lender })}
      </p>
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

export function GivenBackPanel({ visit, row }: LoanOnLot) {
  const { givenBack, undoGivingBack: words } = visit.words.custody.loans;
  const action = `${offersPathOf(row, row.transfer ?? '')}/withdrawal`;
  return (
    <Section class="deed" title={words.title}>
      <p>{givenBack}</p>
      <div class="acts">
        <ActionButton action={action} variant="secondary" onBehalfOf={onBehalfOf(visit, row.custodian)}>
          {words.act}
        </ActionButton>
      </div>
    </Section>
  );
}

export function RecordReturnForm(seen: LoanOnLot) {
  const { visit, row, loan } = seen;
  const { loans, sales } = visit.words.custody;
  const action = `/lots/${row.key}/loan/return`;
  return (
    <LoanPanel {...seen} title={loans.back.title}>
      <p>{describeLoan(visit, loan)}</p>
      <div class="acts">
        <ActionButton action={action}>{sales.back.act}</ActionButton>
      </div>
      <p>
        {describeUnconfirmedReturn(visit, loan)}{' '}
        {describeWhoSeesPlace(visit, { from: loan.borrower, owner: row.owner })}
      </p>
      <p>
        <a href={action}>{loans.back.otherwise}</a>
      </p>
    </LoanPanel>
  );
}

/** Borrowers often take a thing and never say so. The lender withdraws the offer, or a keeper does it for them. */
export function EndUnacceptedLoanForm(seen: LoanOnLot) {
  const { visit, row, loan } = seen;
  const { back: words } = visit.words.custody.loans;
  const form = viewerActsFor(visit, loan.lender, 'transfers')
    ? { action: `${offersPathOf(row, row.transfer ?? '')}/withdrawal`, onBehalfOf: onBehalfOf(visit, loan.lender) }
    : { action: `/lots/${row.key}/loan/return` };
  return (
    <LoanPanel {...seen} title={words.title}>
      <p>{describeLoan(visit, loan)}</p>
      <div class="acts">
        <ActionButton {...form}>{words.unaccepted}</ActionButton>
      </div>
    </LoanPanel>
  );
}
