// Routes for a sale's page, its delivery note, and the forms on it.
import { readAll, readEach } from '#web/kit/all-faults.ts';
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { defined, readsCommunity } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages, type Tab } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { loadSalePageParts } from '../lots/capabilities.ts';
import { tradeRejections } from '#custody/trade/rejections.ts';
import {
  AcceptSale,
  CancelSale,
  ConfirmSale,
  ConfirmSaleCorrection,
  CorrectSale,
  DeclineSale,
  DropSaleCorrection,
  WithdrawSale,
} from '#custody/trade/trade.commands.ts';
import {
  assertFiguresChecked,
  FilledAnswer,
  listChosenLots,
  parseChangedPrice,
  parseLineAmount,
} from './lines.form.ts';
import { isCancelled, isOnOffer, isSold } from './lines.tsx';
import { DeliveryNotePage, isOnNote, loadNamesOfNote } from './note.page.tsx';
import { SalePage } from './sale.page.tsx';
import { loadSale, type SaleProps } from './sale.ts';
import { acceptedWith } from './weights.tsx';
import { formatSaleName, nameLine } from './wording.ts';
import { describeWaitsAt } from '../enforcement/warnings.ts';
import { isOutsider } from '#web/kit/members.ts';

const tabOf = ({ visit, lines }: SaleProps): Tab =>
  readsCommunity(visit.viewer) && lines.some((line) => (isSold(line) || isCancelled(line)) && line.kind !== 'other')
    ? 'sales'
    : 'handovers';

/** Tells members if it went to an outsider while a vote on its material waited to take effect. */
function describeWaits({ visit, custody, to, lines }: SaleProps) {
  const left = lines.filter((line) => isSold(line) || isOnOffer(line));
  const transfer = left[0] && custody.transfer.get(left[0].key);
  if (!transfer || !visit.viewer.member || !isOutsider(visit, to)) return [];
  return describeWaitsAt(
    visit,
    left.map(({ material }) => material),
    transfer.sentAt ?? transfer.settledAt ?? visit.now,
  );
}

@Controller('sales/:sale')
export class TradePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async sale(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadSale(visit);
    // A lot or a container that was offered by itself is answered on its own page.
    const alone = seen.sales.whole.get(seen.sale) || visit.refused ? undefined : seen.lines.find(isOnOffer);
    const container = alone && seen.custody.lot.get(alone.lot)?.container;
    if (alone) return new SeeOther(visit.to(container ? `/containers/${container}` : `/lots/${alone.lot}`));
    const refusal = await loadRuleRefusal(visit);
    const sold = seen.lines.filter(isSold).map((line) => ({
      transfer: seen.custody.transfer.require(line.key),
      name: seen.lines.length > 1 ? nameLine(visit, seen.lines, line) : undefined,
    }));
    const parts = await loadSalePageParts(visit, sold);
    return this.pages.show(visit, {
      title: formatSaleName(visit, seen.sale),
      tab: tabOf(seen),
      scripts: visit.actsAs('keeper') ? ['prices'] : [],
      main: SalePage({
        ...seen,
        refusal,
        parts,
        waits: await describeWaits(seen),
      }),
    });
  }

  @Page('note')
  async note(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadSale(visit);
    if (!seen.lines.some(isOnNote)) return new SeeOther(visit.to(`/sales/${seen.sale}`));
    const { title } = visit.words.custody.trade.note;
    return this.pages.show(visit, {
      title,
      tab: tabOf(seen),
      main: DeliveryNotePage({ ...seen, names: await loadNamesOfNote(seen) }),
    });
  }

  /** A keeper's button for a buyer without an account has no lines, and accepts all. */
  @Form('acceptance', 'sale')
  @ForLinkedPersons()
  async accept(
    @Command(FilledAnswer) { sale }: FilledAnswer,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const chosen = listChosenLots(visit);
    const hasLines = visit.submittedNames.some((name) => name.startsWith('lines.'));
    const ticked = (await loadSale(visit)).lines.filter(({ lot }) => chosen.includes(lot));
    const lines = readEach(ticked, ({ lot, unit }) => ({
      lot,
      ...defined({ arrived: parseLineAmount(visit, lot, unit) }),
    }));
    if (hasLines && lines.length === 0) throw tradeRejections.NoLineChosen();
    return this.carryOut(Object.assign(new AcceptSale(), { sale, ...(hasLines && { lines }) }), acting);
  }

  @Form('confirmation', 'sale')
  @ForLinkedPersons()
  confirm(@Command(ConfirmSale) command: ConfirmSale, @Acting() acting: Acting): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  @Form('refusal', 'sale')
  @ForLinkedPersons()
  decline(@Command(DeclineSale) command: DeclineSale, @Acting() acting: Acting): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  @Form('withdrawal', 'sale')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawSale) command: WithdrawSale, @Acting() acting: Acting): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  @Form('corrections', 'sale')
  @ForLinkedPersons()
  async correct(
    @Command(FilledAnswer) { sale }: FilledAnswer,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const sold = (await loadSale(visit)).lines.filter(isSold);
    const lines = readEach(sold, ({ lot, unit }) => {
      const { arrived, sent, price } = readAll({
        sent: () => parseLineAmount(visit, lot, unit, 'sent'),
        arrived: () => parseLineAmount(visit, lot, unit),
        price: () => parseChangedPrice(visit, lot, unit),
      });
      return { lot, ...defined({ arrived, sent }), ...price };
    });
    await assertFiguresChecked(
      visit,
      sold.map((line, index) => ({
        ...line,
        price: lines[index]?.price,
        quantity: acceptedWith(line, lines[index]?.arrived),
      })),
    );
    return this.carryOut(Object.assign(new CorrectSale(), { sale, lines }), acting);
  }

  @Form('cancellation', 'sale')
  @ForLinkedPersons()
  cancel(@Command(CancelSale) command: CancelSale, @Acting() acting: Acting): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  @Form('corrections/:correction/confirmation', 'sale')
  @ForLinkedPersons()
  confirmCorrection(
    @Command(ConfirmSaleCorrection) command: ConfirmSaleCorrection,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  @Form('corrections/:correction/refusal', 'sale')
  @ForLinkedPersons()
  dropCorrection(
    @Command(DropSaleCorrection) command: DropSaleCorrection,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.carryOut(command, acting);
  }

  private carryOut(command: { readonly sale: string }, acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sales/${command.sale}`);
  }
}
