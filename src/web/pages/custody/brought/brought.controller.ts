// The pages of who brought what: the table, a figure's loads, and each member's list of loads.
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { assertMembersOnly } from '#community';
import { FIGURE_UNITS, ledgerView, materialCustodyView } from '#custody';
import { runInSteps, type Html } from '#http';
import { readPickedPeriod } from '#web/kit/period-picker.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '#custody/corrections/corrections.view.ts';
import { listLoads, sumBrought } from '#custody/brought/brought.queries.ts';
import { broughtView, type BroughtTables } from '#custody/brought/brought.view.ts';
import { LoadsPage } from './loads.page.tsx';
import { loadStatements, StatementsPage } from './statements.page.tsx';
import { BroughtPage, type BroughtProps } from './table.page.tsx';

async function loadBrought(visit: Visit): Promise<{ props: BroughtProps; tables: BroughtTables }> {
  assertMembersOnly(visit.viewer);
  const tables = await visit.read(broughtView);
  const picked = readPickedPeriod(visit);
  const sums = await runInSteps(sumBrought(tables, picked.period));
  return { props: { visit, custody: await visit.read(materialCustodyView), sums, ...picked }, tables };
}

@Controller('brought')
export class BroughtPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  table(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.title, (props, tables) =>
      BroughtPage({ ...props, namesMembers: tables.bringer.list({ limit: 1 }).rows.length > 0 }),
    );
  }

  @Page('loads')
  loads(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.loads, async (props, tables) => {
      const { member, source, material, cursor } = visit.query;
      const unit = parseChoice(visit, 'unit', FIGURE_UNITS);
      const filter = { member: member || undefined, source, material: material || undefined, unit };
      const page = await runInSteps(listLoads(tables, { ...filter, period: props.period, after: cursor || undefined }));
      return LoadsPage({ ...props, filter, page, corrections: await visit.read(correctionsView) });
    });
  }

  @Page('statements')
  statements(@Visiting() visit: Visit): Promise<Html> {
    return this.show(visit, visit.words.custody.brought.statements.title, async (props, tables) => {
      const ledger = await visit.read(ledgerView);
      const only = visit.query['member'] || undefined;
      const page = await runInSteps(loadStatements(props, tables, ledger, only));
      const corrections = await visit.read(correctionsView);
      return StatementsPage({ ...props, page, corrections });
    });
  }

  private async show(
    visit: Visit,
    title: string,
    draw: (props: BroughtProps, tables: BroughtTables) => VNode | Promise<VNode>,
  ): Promise<Html> {
    const { props, tables } = await loadBrought(visit);
    return this.pages.show(visit, { title, main: await draw(props, tables), status: props.wrongDates?.status ?? 200 });
  }
}
