// The pages that settle a debt, and that confirm or withdraw a settlement.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { settlementRejections } from '#custody/paydays/debts/rejections.ts';
import { ConfirmDebtSettlement, WithdrawDebtSettlement } from '#custody/paydays/debts/settlement.commands.ts';
import { settlementsView } from '#custody/paydays/debts/settlements.view.ts';
import { workOutPayday } from '#custody/paydays/next-payday.ts';
import { listStandingPaydays, paydaysView } from '#custody/paydays/paydays.view.ts';
import { CURRENCIES } from '#custody/trade/price.ts';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { namePayday } from '../wording.ts';
import { SettlementPage } from './settlement.page.tsx';
import { readSettlement } from './settling.form.ts';
import { SettlingPage } from './settling.page.tsx';
import { readerOf } from '../view-reader.ts';

const PREVIEW = '/paydays/next';

@Controller('debt-settlements')
export class DebtSettlementPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const [member, currency = ''] = ['member', 'currency'].map((one) => visit.submittedField(one) ?? visit.query[one]);
    if (visit.isPast || !member || !CURRENCIES.includes(currency)) return new SeeOther(visit.to(PREVIEW));
    if (!visit.actsAs('keeper', 'steward')) throw settlementRejections.MayNotSettleDebt();
    const preview = await workOutPayday(readerOf(visit), visit.position, visit.now, {});
    const shareCurrency = listStandingPaydays(await visit.read(paydaysView)).at(-1)?.terms.share?.currency;
    const main = SettlingPage({ visit, preview, debtor: { member, currency }, shareCurrency });
    return this.pages.show(visit, { title: visit.words.custody.paydays.debts.form.title, main });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async settle(@Acting() acting: Acting, @Visiting() visit: Visit): Promise<SeeOther> {
    if (!visit.actsAs('keeper', 'steward')) throw settlementRejections.MayNotSettleDebt();
    return this.forms.carryOut(await readSettlement(visit), acting, PREVIEW);
  }

  @Page(':settlement')
  async one(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const { debts, next } = visit.words.custody.paydays;
    const id = visit.params['settlement'] ?? '';
    const row = (await visit.read(settlementsView)).settlement.get(id) ?? notFound('settlement', id);
    const payday = row.payday && (await visit.read(paydaysView)).payday.require(row.payday);
    const main = SettlementPage({ visit, row, paydayName: payday ? namePayday(visit, payday.terms) : next.title });
    return this.pages.show(visit, { title: debts.one, main });
  }

  @Form(':settlement/confirmation', 'one')
  @ForLinkedPersons()
  confirm(@Command(ConfirmDebtSettlement) command: ConfirmDebtSettlement, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PREVIEW);
  }

  @Form(':settlement/withdrawal', 'one')
  @ForLinkedPersons()
  withdraw(
    @Command(WithdrawDebtSettlement) command: WithdrawDebtSettlement,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PREVIEW);
  }
}
