// A loan on its lot's page, with the one step that the reader can take: accept it, give it back, or record its return.
import type { ComponentChildren } from 'preact';
import {
  happenedAtOf,
  isLoanOverdue,
  viewerActsFor,
  type CustodyTables,
  type LoanHandoverRow,
  type LoanRow,
  type LotRow,
  type TransferRow,
} from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Badge } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { onBehalfOf } from '../lots/actions.ts';
import { ActionPanel, offersPathOf } from '../lots/answers.page.tsx';
import { describeMaterialAmount, partyAsObject } from '../lots/naming.ts';
import { describeRecordedOnBehalf } from '../recorded-handovers/recorded-on-behalf.ts';
import { describeLoanHandover, describeLoanInFull, hasLenderLeft, lenderNameOf, returnDayOf } from './describe-loan.ts';
import { ExtensionFold } from './extension.page.tsx';
import { describeUnconfirmedReturn } from './return.page.tsx';

export interface LoanOnLot {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly loan: LoanRow;
}

export function LoanNotice({ note, ...seen }: LoanOnLot & { readonly note?: string | undefined }) {
  const { visit, row, loan } = seen;
  const { overdue, givenBack } = visit.words.custody.loans;
  return (
    <>
      <p class="quote">
        {describeLoanInFull(visit, loan)} {note}{' '}
        {row.offeredTo === loan.lender
          ? givenBack
          : isLoanOverdue(loan, visit.now) && <Badge tone="alarm">{overdue}</Badge>}
      </p>
      <ExtensionFold {...seen} />
    </>
  );
}

/** Says on a lot's page that a lent part is in it again, and who has not confirmed that. */
export function PutBackNotice({
  visit,
  tables,
  transfer,
  handover,
}: Pick<LoanOnLot, 'visit' | 'tables'> & {
  readonly transfer: TransferRow;
  readonly handover: LoanHandoverRow | undefined;
}) {
  const { cameBack, calledOff } = visit.words.custody.loans.putBack;
  const { state, from, to } = transfer;
  const told = {
    goods: describeMaterialAmount(visit, tables, transfer),
    day: visit.say.day(happenedAtOf(transfer)),
  };
  return (
    <p class="quote">
      {state === 'accepted'
        ? [
            cameBack({ ...told, borrower: partyAsObject(visit, handover?.borrower ?? from) }),
            describeRecordedOnBehalf(visit, transfer),
            handover?.returnBy && describeLoanHandover(visit, handover, transfer),
          ]
            .filter(Boolean)
            .join(' ')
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
  const offer = offersPathOf(row, row.transfer ?? '');
  const party = onBehalfOf(visit, row.offeredTo ?? '');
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

/**
 * One tap, because a member who takes a ladder has nothing to weigh and no store to choose. A loan that was entered
 * late is accepted as of its own day.
 */
export function AcceptLoanForm(seen: LoanOnLot & { readonly offer: TransferRow }) {
  const {
    visit,
    loan,
    offer: { sentAt },
  } = seen;
  const { accept: words } = visit.words.custody.loans;
  const { location } = visit.communityWords.custody.loans;
  return (
    <ActionPanel title={words.title}>
      <p>
        {words.terms({ lender: lenderNameOf(visit, loan), day: returnDayOf(visit, loan) })}{' '}
        {sentAt !== null && words.since({ day: visit.say.day(sentAt) })}
      </p>
      <OfferAnswers {...seen} act={words.act} values={{ location, ...(sentAt !== null && { occurredAt: sentAt }) }} />
    </ActionPanel>
  );
}

/** The return is dated to when the borrower gave it back, however long the lender takes to confirm that. */
export function AcceptReturnForm(seen: LoanOnLot & { readonly offer: TransferRow }) {
  const { visit, loan, offer } = seen;
  const occurredAt = offer.sentAt ?? offer.offeredAt;
  const { acceptBack: words } = visit.words.custody.loans;
  return (
    <ActionPanel title={words.title}>
      <p>{words.text({ borrower: visit.name(loan.borrower), day: visit.say.day(occurredAt) })}</p>
      <OfferAnswers {...seen} act={words.act} values={{ occurredAt }} />
      <p>
        <a href={`/transfers/${offer.key}/arrival`}>{words.later}</a>
      </p>
    </ActionPanel>
  );
}

export function GiveBackForm(seen: LoanOnLot) {
  const { visit, row, loan } = seen;
  const { giveBack: words } = visit.words.custody.loans;
  return (
    <LoanPanel {...seen} title={words.title}>
      <p>
        {describeLoanInFull(visit, loan)} {words.note}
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
  // It cannot go back to the place of a lender who has left, so the keeper has to choose one.
  if (hasLenderLeft(visit, loan))
    return (
      <LoanPanel {...seen} title={loans.back.title}>
        <p>
          {describeLoanInFull(visit, loan)} {loans.waitsFor.keeper({ lender: visit.capitalisedName(loan.lender) })}
        </p>
        <div class="acts">
          <ButtonLink href={action}>{sales.back.title}</ButtonLink>
        </div>
        <ExtensionFold {...seen} />
      </LoanPanel>
    );
  return (
    <LoanPanel {...seen} title={loans.back.title}>
      <p>{describeLoanInFull(visit, loan)}</p>
      <div class="acts">
        <ActionButton action={action}>{sales.back.act}</ActionButton>
      </div>
      <p>{describeUnconfirmedReturn(visit, loan)}</p>
      <p>
        <a href={action}>{loans.back.otherwise}</a>
      </p>
      <ExtensionFold {...seen} />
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
      <p>{describeLoanInFull(visit, loan)}</p>
      <div class="acts">
        <ActionButton {...form}>{words.unaccepted}</ActionButton>
      </div>
      <ExtensionFold {...seen} />
    </LoanPanel>
  );
}
