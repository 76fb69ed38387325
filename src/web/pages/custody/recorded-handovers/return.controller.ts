// Routes for recording a return, and what the forms for selling and lending share with it.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { correctionsView, correctorsOf, lotById, materialCustodyView, type LotEvent, type LotRow } from '#custody';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { recordedHandoverRejections } from '#custody/recorded-handovers';
import { protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Acknowledgement, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { isKeeper, mayRecordReturn } from './handover-options.ts';
import { FilledReturn, parseLoadFields } from './handover.form.ts';
import { ReturnPage } from './return.page.tsx';

export async function loadRequestedLot(visit: Visit): Promise<LotRow> {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const id = visit.params['lot'] ?? '';
  return lotById(await visit.read(materialCustodyView), visit.viewer, id) ?? notFound('lot', id);
}

export async function loadLotFormData(visit: Visit) {
  const row = await loadRequestedLot(visit);
  const tables = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const refusal = await loadRuleRefusal(visit);
  return { visit, row, tables, governance, refusal };
}

/** Uses the lot id from the event, because selling part of a lot creates a new one. */
export const handedOverLotPath = (done: Acknowledgement): string =>
  `/lots/${done.dataOf<LotEvent>('CustodyOffered').lot}`;

async function isKeeperOrCarriesOutRuling(visit: Visit): Promise<boolean> {
  const { person = '' } = visit.viewer;
  const lots = [visit.params['lot'] ?? ''];
  const { empowered } = correctorsOf(visit.people, await visit.read(correctionsView), person, lots, 'sale');
  return isKeeper(visit) || empowered.includes(person);
}

@Controller('lots/:lot')
export class SalePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
  ) {}

  @Page('return')
  async returning(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const props = await loadLotFormData(visit);
    const mayRecord = mayRecordReturn(visit, props.row, await isKeeperOrCarriesOutRuling(visit));
    if (!mayRecord && !visit.refused) return new SeeOther(visit.to(`/lots/${props.row.key}`));
    const { title } = visit.words.custody.sales.back;
    return this.pages.show(visit, { title, alone: true, main: ReturnPage(props, mayRecord) });
  }

  @Form('return', 'returning')
  @ForLinkedPersons()
  async takeBack(
    @Command(FilledReturn) filled: FilledReturn,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const load = parseLoadFields(visit, await loadRequestedLot(visit), filled);
    if (!(await isKeeperOrCarriesOutRuling(visit))) throw recordedHandoverRejections.OnlyKeepersRecord();
    const to = visit.community?.community ?? '';
    const place = await this.adding.resolvePlace(visit, acting, filled, to);
    const command = Object.assign(new RecordHandover(), load, { to, place, passes: filled.passes });
    return this.forms.carryOut(command, acting, handedOverLotPath);
  }
}
