// Routes of the form for selling. It opens empty, or from a lot's page with that lot chosen.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { type LotRow, materialCustodyView } from '#custody';
import { Acting, Command, ForLinkedPersons, SeeOther, toValidatedCommand, type Html } from '#http';
import { defined } from '#kernel';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { buildLotHoldNotice } from '../holds/on-lot.tsx';
import { InlineRegistration, type ChosenRecipient } from '../lots/inline-registration.ts';
import { refuseIfOnHold } from '../lots/refused-buyers.ts';
import { renderForeseenRefusal } from '../recorded-handovers/foreseen-refusal.tsx';
import { loadRequestedLot } from '../recorded-handovers/return.controller.ts';
import { Sell } from '#custody/trade/trade.commands.ts';
import { FilledSale, typedOnLine, parseSale } from './lines.form.ts';
import { assignRequests } from './requests.tsx';
import { SellPage } from './sell.page.tsx';
import { loadSellForm } from './sell.ts';

@Controller()
export class SellPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('sales/new')
  selling(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
    return this.showForm(visit);
  }

  @Page('lots/:lot/sale')
  async sellingLot(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showForm(visit, await loadRequestedLot(visit));
  }

  /** A search for more lots is posted, so that the lines so far are kept and their prices stay out of the address. */
  @Form('sales/new', 'selling')
  @ForLinkedPersons()
  search(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showForm(visit);
  }

  @Form('sales', 'selling')
  @ForLinkedPersons()
  async sell(
    @Command(FilledSale) filled: FilledSale,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { rows, lines: typed, goods, occurredAt } = await parseSale(visit, filled, this.executor.folds);
    const to = await this.resolveBuyer(visit, acting, filled, rows);
    const answers = assignRequests(visit, await visit.read(materialCustodyView), to, goods);
    const lines = typed.map((line) => ({ ...line, ...answers.get(line.lot) }));
    const command = await toValidatedCommand(Sell, { to, lines, ...defined({ occurredAt }) });
    return this.forms.carryOut(command, acting, ({ id }) => `/sales/${id}`);
  }

  private async resolveBuyer(
    visit: Visit,
    acting: Acting,
    chosen: ChosenRecipient,
    rows: readonly LotRow[],
  ): Promise<string> {
    if (!visit.people.party.get(chosen.to)) for (const row of rows) await refuseIfOnHold(visit, row);
    return this.adding.resolveRecipient(visit, acting, chosen);
  }

  private async showForm(visit: Visit, start?: LotRow): Promise<Html | SeeOther> {
    const form = await loadSellForm(visit, start);
    if (!form.buyers && !visit.refused) return new SeeOther(visit.to(start ? `/lots/${start.key}` : '/transfers'));
    const onHold = start && !visit.refused ? (await buildLotHoldNotice(visit, start))?.notice : undefined;
    const planned = form.chosen.map((row) => ({
      row,
      fields: {
        passes: 'ownership-and-custody',
        amount: typedOnLine(visit, row.key, 'amount'),
        purpose: typedOnLine(visit, row.key, 'purpose'),
      },
    }));
    return this.pages.show(visit, {
      title: visit.words.custody.sales.sale.title,
      tab: 'handovers',
      alone: true,
      scripts: ['handover', 'prices'],
      main: SellPage({ ...form, onHold, foreseen: await renderForeseenRefusal(visit, planned, this.executor) }),
    });
  }
}
