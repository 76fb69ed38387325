// Routes for selling or giving away a lot, and for recording a return.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { OfferCustody } from '../../lots/lot.commands.ts';
import { lotById, materialCustodyView, viewerActsFor, type LotEvent, type LotRow } from '#custody';
import { RecordHandover } from '../sale.commands.ts';
import { saleRejections } from '../index.ts';
import { mandatesView, protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Acknowledgement, type Html } from '#http';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { areManyMembers, searchMembersWithSignIn, type Named } from '#web/kit/members.ts';
import { Pages } from '#web/pages.ts';
import { buildLotHoldNotice } from '../../holds/pages/on-lot.tsx';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { withRationsLeft } from '../../limits/pages/rations.ts';
import { allocationPurposesFor } from '../../lots/pages/acts.ts';
import { InlineRegistration } from '../../lots/pages/inline-registration.ts';
import { explainRuleRefusal } from '../../enforcement/pages/refusal.ts';
import { loadRefusedBuyerTest, refuseIfOnHold } from '../../lots/pages/refused-buyers.ts';
import { renderForeseenRefusal } from './foreseen-refusal.tsx';
import { listBuyers, isKeeper, isRecordedOnBehalf, mayRecordReturn } from './sale-options.ts';
import { FilledReturn, FilledSale, parseLoadFields } from './sale.form.ts';
import { ReturnPage, SalePage } from './sale.page.tsx';

export async function loadRequestedLot(visit: Visit): Promise<LotRow> {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const id = visit.params['lot'] ?? '';
  return lotById(await visit.read(materialCustodyView), visit.viewer, id) ?? notFound('lot', id);
}

export async function loadSalePageData(visit: Visit) {
  const row = await loadRequestedLot(visit);
  const [tables, governance] = [await visit.read(materialCustodyView), await visit.read(protocolStatusView)];
  const refusal = explainRuleRefusal(visit, governance, await visit.read(mandatesView));
  return { visit, row, tables, governance, refusal };
}

/** The members who can be offered the lot. If there are too many to list, the form for handovers finds them by name. */
async function listMembersToGiveTo(visit: Visit, row: LotRow): Promise<readonly Named[]> {
  if (areManyMembers(visit) || !viewerActsFor(visit, row.custodian, 'transfers')) return [];
  const members = (await searchMembersWithSignIn(visit)).filter(({ id }) => id !== row.custodian && id !== row.owner);
  return withRationsLeft(visit, row, members);
}

/** Uses the lot id from the event, because selling part of a lot creates a new one. */
export const handedOverLotPath = (done: Acknowledgement): string =>
  `/lots/${done.dataOf<LotEvent>('CustodyOffered').lot}`;

@Controller('lots/:lot')
export class SalePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('sale')
  async selling(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadSalePageData(visit);
    const buyers = listBuyers(visit, seen.row, await loadRefusedBuyerTest(visit));
    if (!buyers && !visit.refused) return new SeeOther(visit.to(`/lots/${seen.row.key}`));
    const purposes =
      seen.row.owner === visit.community?.community ? allocationPurposesFor(seen.governance, seen.row) : [];
    const onHold = visit.refused ? undefined : (await buildLotHoldNotice(visit, seen.row))?.notice;
    const { title } = visit.words.custody.sales.sale;
    return this.pages.show(visit, {
      title,
      alone: true,
      scripts: ['handover'],
      main: SalePage({
        ...seen,
        buyers,
        members: buyers?.isOpenToAll ? await listMembersToGiveTo(visit, seen.row) : [],
        purposes,
        onHold,
        foreseen: await renderForeseenRefusal(visit, seen.row, this.executor),
      }),
    });
  }

  /** A buyer with an account gets an offer, and accepts it themselves. */
  @Form('sale', 'selling')
  @ForLinkedPersons()
  async sell(
    @Command(FilledSale) filled: FilledSale,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const row = await loadRequestedLot(visit);
    const load = parseLoadFields(visit, row, filled);
    if (!visit.people.party.get(filled.to)) await refuseIfOnHold(visit, row);
    const to = await this.adding.resolveRecipient(visit, acting, filled);
    const command = isRecordedOnBehalf(visit, filled.to, to) ? new RecordHandover() : new OfferCustody();
    Object.assign(command, load, { to, passes: 'ownership-and-custody' });
    return this.forms.carryOut(command, acting, handedOverLotPath);
  }

  @Page('return')
  async returning(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await loadSalePageData(visit);
    if (!mayRecordReturn(visit, seen.row) && !visit.refused) return new SeeOther(visit.to(`/lots/${seen.row.key}`));
    const { title } = visit.words.custody.sales.back;
    return this.pages.show(visit, { title, alone: true, main: ReturnPage(seen) });
  }

  @Form('return', 'returning')
  @ForLinkedPersons()
  async takeBack(
    @Command(FilledReturn) filled: FilledReturn,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const load = parseLoadFields(visit, await loadRequestedLot(visit), filled);
    if (!isKeeper(visit)) throw saleRejections.OnlyKeepersRecord();
    const to = visit.community?.community ?? '';
    const place = await this.adding.resolvePlace(visit, acting, filled, to);
    const command = Object.assign(new RecordHandover(), load, { to, place, passes: filled.passes });
    return this.forms.carryOut(command, acting, handedOverLotPath);
  }
}
