// The pages of who brought what: the table, a figure's loads, and the statements.
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { assertMembersOnly } from '#community';
import { FIGURE_UNITS, materialCustodyView } from '#custody';
import { runInSteps, type Html } from '#http';
import { readPickedPeriod } from '#web/kit/period-picker.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { listLoads, sumBrought } from '../brought.queries.ts';
import { broughtView, type BroughtTables } from '../brought.view.ts';
import { LoadsPage } from './loads.page.tsx';
import { loadStatements, StatementsPage } from './statements.page.tsx';
import { BroughtPage, type BroughtProps } from './table.page.tsx';

@Controller('brought')
export class BroughtPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  table(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.title, BroughtPage);
  }

  @Page('loads')
  loads(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.loads, async (props, tables) => {
      const { member, source, material, cursor } = visit.query;
      const unit = parseChoice(visit, 'unit', FIGURE_UNITS);
      const filter = { member: member || undefined, source, material: material || undefined, unit };
      const page = await runInSteps(listLoads(tables, { ...filter, period: props.period, after: cursor || undefined }));
      return LoadsPage({ ...props, filter, page });
    });
  }

  @Page('statements')
  statements(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.statements.title, async (props, tables) => {
      const page = await runInSteps(loadStatements(props, tables, visit.query['member'] || undefined));
      return StatementsPage({ ...props, page });
    });
  }

  private async show(
    visit: Visit,
    title: string,
    draw: (props: BroughtProps, tables: BroughtTables) => VNode | Promise<VNode>,
  ): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const tables = await visit.read(broughtView);
    const custody = await visit.read(materialCustodyView);
    const picked = readPickedPeriod(visit);
    const sums = await runInSteps(sumBrought(tables, picked.period));
    const main = await draw({ visit, custody, sums, ...picked }, tables);
    return this.pages.show(visit, { title, main, status: picked.wrongDates?.status ?? 200 });
  }
}
