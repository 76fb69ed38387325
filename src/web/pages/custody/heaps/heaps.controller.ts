// The pages that change a lot, and the list of thefts.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { heapsView, findMergeableLots, listThefts } from '#custody/heaps';
import { lotById, materialCustodyView, type CustodyTables, type LotRow } from '#custody';
import { Acting, Command, ForLinkedPersons, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { defined } from '#kernel';
import { InlineRegistration, ownerOfNewPlace } from '../lots/inline-registration.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { loadKeepingRules } from '../enforcement/warnings.ts';
import { CHANGES, MAX_CHOICES, toChangeCommand, FilledChange } from './change.form.ts';
import { ChangePage } from './change.page.tsx';
import { loadLotSituation } from './possible-changes.ts';
import { TheftsPage } from './thefts.page.tsx';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

const requireLotFromPath = ({ viewer, params: { lot = '' } }: Visit, tables: CustodyTables): LotRow =>
  lotById(tables, viewer, lot) ?? notFound('lot', lot);

@Controller()
export class HeapPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
  ) {}

  @Page('lots/:lot/change/:change')
  async change(@Visiting() visit: Visit): Promise<Html> {
    const change = CHANGES.find((one) => one === visit.params['change']) ?? notFound('page', visit.path);
    const tables = await visit.read(materialCustodyView);
    const lot = requireLotFromPath(visit, tables);
    const situation = await loadLotSituation(visit, lot);
    const refusal = await loadRuleRefusal(visit);
    const keeping = await loadKeepingRules(visit);
    const main = ChangePage({ visit, tables, lot, change, ...situation, keeping, refusal });
    return this.pages.show(visit, {
      title: visit.words.custody.heaps.forms[change].title,
      alone: true,
      main: await withSpoilageWarning(
        visit,
        change === 'merge' ? [lot, ...findMergeableLots(tables, lot, MAX_CHOICES)] : [lot],
        main,
      ),
    });
  }

  /** Redirects to the new lot if one was created, because it needs a label. */
  @Form('lots/:lot/change/:change', 'change')
  @ForLinkedPersons()
  async record(
    @Command(FilledChange) filled: FilledChange,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const lot = requireLotFromPath(visit, await visit.read(materialCustodyView));
    const { place: chosen } = filled;
    const place =
      chosen &&
      (await this.adding.resolvePlace(visit, acting, { ...filled, place: chosen }, ownerOfNewPlace(visit, lot)));
    const command = toChangeCommand(visit, { ...filled, ...defined({ place }) }, lot.unit);
    return this.forms.carryOut(command, acting, ({ id }) => `/lots/${id ?? filled.lot}`);
  }

  @Page('thefts')
  async thefts(@Visiting() visit: Visit): Promise<Html> {
    if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
    const page = listThefts(await visit.read(heapsView), visit.viewer, { after: visit.query['cursor'] || undefined });
    const main = TheftsPage({ visit, tables: await visit.read(materialCustodyView), page });
    return this.pages.show(visit, { title: visit.words.custody.heaps.thefts.title, main });
  }
}
