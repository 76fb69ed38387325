// Routes for the Loans tab, and for lending a lot, changing its day and recording its return.
import { Controller } from '@nestjs/common';
import { loanOfLot, loansView, materialCustodyView } from '#custody';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { dayOf, defined, msOf } from '#kernel';
import { Forms } from '#web/forms.ts';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { OfferCustody } from '#custody/lots/lot.commands.ts';
import type { LotEvent } from '#custody/lot-state/lot.events.ts';
import { loadLotActions } from '../lots/actions.ts';
import { refuseIfOnHold } from '../lots/refused-buyers.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { occurredAtField } from '#custody/movements/movement.ts';
import { isRecordedOnBehalf } from '../recorded-handovers/handover-options.ts';
import { handedOverLotPath, loadRequestedLot, loadLotFormData } from '../recorded-handovers/return.controller.ts';
import { parseLoadFields } from '../recorded-handovers/handover.form.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { ExtendLoan, RecordLoanReturn } from '#custody/loans/loan.commands.ts';
import { loanRejections } from '#custody/loans/rejections.ts';
import { lotPathAfterLoan } from './after-loan.ts';
import { ExtensionPage, mayExtendLoan } from './extension.page.tsx';
import { LendPage } from './lend.page.tsx';
import { FilledLoan, FilledLoanReturn } from './loan.form.ts';
import { LoansPage } from './loans.page.tsx';
import { mayRecordLoanReturn, ReturnPage } from './return.page.tsx';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

/** Call this before registering a new borrower, whose name would otherwise become public even though the loan fails. */
function refuseUnlessDaysFit({ say, now }: Visit, until: string | undefined, lentAt: string | undefined): void {
  const { occurredAt = now } = occurredAtField(lentAt, now);
  if (until === undefined) throw loanRejections.ReturnDayNeeded();
  if (until < dayOf(msOf(occurredAt), say.timeZone)) throw loanRejections.ReturnDayHasPassed();
}

@Controller()
export class LoanPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
  ) {}

  @Page('loans')
  async list(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const loans = await visit.read(loansView);
    const custody = await visit.read(materialCustodyView);
    return this.pages.show(visit, { title: visit.words.frame.tabs.loans, main: LoansPage({ visit, loans, custody }) });
  }

  @Page('lots/:lot/loan')
  async lending(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadLotFormData(visit);
    const { key } = seen.row;
    const actions = await loadLotActions(visit, seen.tables, seen.governance, key);
    const mayLend = actions?.permissions.offer.may && !(await visit.read(loansView)).loan.get(key);
    if (!mayLend && !visit.refused) return new SeeOther(visit.to(`/lots/${key}`));
    const { title } = visit.words.custody.loans.lend;
    const main = await withSpoilageWarning(visit, [seen.row], LendPage({ ...seen, actions }));
    return this.pages.show(visit, { title, alone: true, main });
  }

  /** A borrower with an account gets an offer, and accepts it themselves. */
  @Form('lots/:lot/loan', 'lending')
  @ForLinkedPersons()
  async lend(
    @Command(FilledLoan) filled: FilledLoan,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { until } = filled;
    const row = await loadRequestedLot(visit);
    const load = parseLoadFields(visit, row, filled);
    if (filled.to === NEW_OPTION) {
      refuseUnlessDaysFit(visit, until, load.occurredAt);
      await refuseIfOnHold(visit, row);
    }
    const to = await this.adding.resolveRecipient(visit, acting, filled);
    const command = isRecordedOnBehalf(visit, filled.to, to) ? new RecordHandover() : new OfferCustody();
    Object.assign(command, load, { to, passes: 'custody', loan: defined({ until }) });
    return this.forms.carryOut(command, acting, handedOverLotPath);
  }

  @Page('lots/:lot/loan/extension')
  async extending(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadLotFormData(visit);
    const found = loanOfLot(await visit.read(loansView), visit.viewer, seen.row.key);
    const loan = found && mayExtendLoan(visit, found) ? found : undefined;
    if (!loan && !visit.refused) return new SeeOther(visit.to(`/lots/${seen.row.key}`));
    const { title } = visit.words.custody.loans.extend;
    return this.pages.show(visit, { title, alone: true, main: ExtensionPage({ ...seen, loan }) });
  }

  @Form('lots/:lot/loan/extension', 'extending')
  @ForLinkedPersons()
  extend(@Command(ExtendLoan) command: ExtendLoan, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/lots/${command.lot}`);
  }

  @Page('lots/:lot/loan/return')
  async returning(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadLotFormData(visit);
    const found = loanOfLot(await visit.read(loansView), visit.viewer, seen.row.key);
    const loan = found?.accepted && mayRecordLoanReturn(visit, seen.row, found) ? found : undefined;
    if (!loan && !visit.refused) return new SeeOther(visit.to(`/lots/${seen.row.key}`));
    const { title } = visit.words.custody.sales.back;
    return this.pages.show(visit, { title, alone: true, main: ReturnPage({ ...seen, loan }) });
  }

  @Form('lots/:lot/loan/return', 'returning')
  @ForLinkedPersons()
  async takeBack(
    @Command(FilledLoanReturn) filled: FilledLoanReturn,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const load = parseLoadFields(visit, await loadRequestedLot(visit), filled);
    const command = Object.assign(new RecordLoanReturn(), load, defined({ place: filled.place }));
    return this.forms.carryOut(command, acting, (done) => {
      const isWithdrawn = done.events.some(({ type }) => type === 'OfferWithdrawn');
      return lotPathAfterLoan(done, isWithdrawn ? command.lot : done.dataOf<LotEvent>('CustodyOffered').lot);
    });
  }
}
