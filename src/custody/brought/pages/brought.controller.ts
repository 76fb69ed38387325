// The pages of who brought what: the table, a figure's loads, and the statements.
import { Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { assertMembersOnly } from '#community';
import { FIGURE_UNITS, ledgerView, materialCustodyView } from '#custody';
import { runInSteps, SeeOther, type Html } from '#http';
import { readPickedPeriod } from '#web/kit/period-picker.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '../../corrections/corrections.view.ts';
import { salesView } from '../../trade/sales.view.ts';
import { listLoads, sumBrought } from '../brought.queries.ts';
import { broughtView, type BroughtTables } from '../brought.view.ts';
import { shareOut, SHARING_METHODS } from '../sharing.queries.ts';
import { parseSharingTerms } from '../sharing.schemas.ts';
import { broughtHref } from './amounts.ts';
import { LoadsPage } from './loads.page.tsx';
import { SharesPage } from './shares.page.tsx';
import { loadProceeds, readTypedTerms, SharingForm } from './sharing.form.tsx';
import { loadStatements, StatementsPage } from './statements.page.tsx';
import { BroughtPage, type BroughtProps } from './table.page.tsx';

async function loadBrought(visit: Visit): Promise<{ props: BroughtProps; tables: BroughtTables }> {
  assertMembersOnly(visit.viewer);
  const tables = await visit.read(broughtView);
  const picked = readPickedPeriod(visit);
  const sums = await runInSteps(sumBrought(tables, picked.period));
  return { props: { visit, custody: await visit.read(materialCustodyView), sums, ...picked }, tables };
}

/** Undefined unless the address names an amount. Nothing is shared for a period that nobody asked for. */
async function loadSharing({ visit, period, wrongDates }: BroughtProps, tables: BroughtTables) {
  const { people, viewer, query } = visit;
  const { share, currency, prices } = query;
  const terms = parseSharingTerms({ share, currency, prices, method: parseChoice(visit, 'method', SHARING_METHODS) });
  if (!terms || wrongDates) return undefined;
  const sources = { ledger: await visit.read(ledgerView), sales: await visit.read(salesView), people, viewer };
  return runInSteps(shareOut(tables, sources, period, terms));
}

@Controller('brought')
export class BroughtPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async table(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { title } = visit.words.custody.brought;
    const { props, tables } = await loadBrought(visit);
    const { period, wrongDates, sums } = props;
    const materials = sums.filter(({ member, unit }) => member !== null && unit === 'KGM');
    const proceeds = await loadProceeds(visit, period, [...new Set(materials.map(({ material }) => material))]);
    const { terms, faults } = readTypedTerms(visit, proceeds);
    // What was typed is read by the reader's language. The new address means the same to everybody.
    if (terms && !wrongDates) return new SeeOther(broughtHref(visit, '', { period, sharing: terms }));
    const sharing = await loadSharing(props, tables).catch((error: unknown) => {
      if (!(error instanceof Rejection) || error.name !== 'PriceNeeded') throw error;
      faults.push(refusalText(visit, error));
      return undefined;
    });
    const form = { visit, period, faults, proceeds };
    const main = sharing
      ? SharesPage({ ...form, sharing })
      : BroughtPage({ ...props, form: materials.length > 0 ? SharingForm(form) : undefined });
    return this.pages.show(visit, { title, main, status: wrongDates?.status ?? (faults.length > 0 ? 400 : 200) });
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
      const page = await runInSteps(loadStatements(props, tables, ledger, visit.query['member'] || undefined));
      const corrections = await visit.read(correctionsView);
      return StatementsPage({ ...props, page, corrections, sharing: await loadSharing(props, tables) });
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
