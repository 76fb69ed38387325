// The pages of who brought what: the table, a figure's loads, and the statements.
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

/** Undefined unless the address names an amount. Nothing is shared for a period that nobody asked for. */
async function loadSharing({ visit, period, wrongDates }: BroughtProps, tables: BroughtTables) {
  const { share, currency } = visit.query;
  const terms = parseSharingTerms({ share, currency, method: parseChoice(visit, 'method', SHARING_METHODS) });
  if (!terms || wrongDates) return undefined;
  return runInSteps(shareOut(tables, { ledger: await visit.read(ledgerView), people: visit.people }, period, terms));
}

@Controller('brought')
export class BroughtPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async table(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const { terms, fault } = readTypedTerms(visit);
    const { period, wrongDates } = readPickedPeriod(visit);
    // What was typed is read by the reader's language. The new address means the same to everybody.
    if (terms && !wrongDates) return new SeeOther(broughtHref(visit, '', { period, sharing: terms }));
    const draw = async (props: BroughtProps, tables: BroughtTables) => {
      const sharing = await loadSharing(props, tables);
      const canShare = props.sums.some(({ member, unit }) => member !== null && unit === 'KGM');
      if (!sharing && !canShare) return BroughtPage({ ...props, form: undefined });
      const form = { visit, period, fault, proceeds: await loadProceeds(visit, period) };
      return sharing ? SharesPage({ ...form, sharing }) : BroughtPage({ ...props, form: SharingForm(form) });
    };
    return this.show(visit, visit.words.custody.brought.title, draw, fault ? 400 : 200);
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
    status = 200,
  ): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const tables = await visit.read(broughtView);
    const custody = await visit.read(materialCustodyView);
    const picked = readPickedPeriod(visit);
    const sums = await runInSteps(sumBrought(tables, picked.period));
    const main = await draw({ visit, custody, sums, ...picked }, tables);
    return this.pages.show(visit, { title, main, status: picked.wrongDates?.status ?? status });
  }
}
