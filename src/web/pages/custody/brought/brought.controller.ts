// The pages of who brought what: the table, a figure's loads, the shares and the statements.
import { Rejection, type Period } from '#kernel';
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
import { correctionsView } from '#custody/corrections/corrections.view.ts';
import { listLoads, sumBrought } from '#custody/brought/brought.queries.ts';
import { broughtView, type BroughtTables } from '#custody/brought/brought.view.ts';
import { shareOut, SHARING_METHODS } from '#custody/brought/sharing.queries.ts';
import { parseSharingTerms } from '#custody/brought/sharing.schemas.ts';
import { workOutDues } from '#custody/brought/sold.ts';
import { broughtHref } from './amounts.ts';
import { LoadsPage } from './loads.page.tsx';
import { hasWaitingCorrections, SharesPage } from './shares.page.tsx';
import { loadPrices, readTypedTerms, SharingPage, suggestPeriod } from './sharing.form.tsx';
import { booksOf } from './sharing.ts';
import { loadStatements, StatementsPage } from './statements.page.tsx';
import { BroughtPage, type BroughtProps } from './table.page.tsx';

async function loadBrought(visit: Visit, usual?: Period): Promise<{ props: BroughtProps; tables: BroughtTables }> {
  assertMembersOnly(visit.viewer);
  const tables = await visit.read(broughtView);
  const picked = readPickedPeriod(visit, usual);
  const sums = await runInSteps(sumBrought(tables, picked.period));
  return { props: { visit, custody: await visit.read(materialCustodyView), sums, ...picked }, tables };
}

/** Undefined unless the address names an amount. Nothing is shared for a period that nobody asked for. */
function readTerms({ visit, wrongDates }: BroughtProps) {
  const { share, currency, prices } = visit.query;
  const terms = parseSharingTerms({ share, currency, prices, method: parseChoice(visit, 'method', SHARING_METHODS) });
  return wrongDates ? undefined : terms;
}

async function loadSharing(props: BroughtProps) {
  const terms = readTerms(props);
  return terms && shareOut(booksOf(props.visit), props.period, terms);
}

@Controller('brought')
export class BroughtPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async table(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    try {
      return await this.show(visit, visit.words.custody.brought.title, async (props, tables) => {
        const sharing = await loadSharing(props);
        if (sharing) return SharesPage({ ...props, sharing, mayChange: await hasWaitingCorrections(visit) });
        return BroughtPage({ ...props, mayShare: tables.bringer.list({ limit: 1 }).rows.length > 0 });
      });
    } catch (error) {
      if (!(error instanceof Rejection) || error.name !== 'PriceNeeded') throw error;
      return this.showForm(visit, refusalText(visit, error));
    }
  }

  @Page('sharing')
  sharing(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showForm(visit);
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
      const sharing = await loadSharing(props);
      const only = visit.query['member'] || undefined;
      const page = await runInSteps(loadStatements({ ...props, sharing }, tables, ledger, only));
      const corrections = await visit.read(correctionsView);
      return StatementsPage({ ...props, page, corrections, sharing, mayChange: await hasWaitingCorrections(visit) });
    });
  }

  private async showForm(visit: Visit, refusal?: string): Promise<Html | SeeOther> {
    const { props } = await loadBrought(visit, await suggestPeriod(visit));
    const { period, wrongDates } = props;
    const prices = await loadPrices(props);
    const { terms, problems } = readTypedTerms(visit, prices);
    // What was typed is read by the reader's language. The new address means the same to everybody.
    if (terms && !wrongDates) return new SeeOther(broughtHref(visit, '', { period, sharing: terms }));
    const sold = await workOutDues(booksOf(visit), period, prices.currency);
    const main = SharingPage({ ...props, prices, sold, problems, refusal, sharing: readTerms(props) });
    const status = wrongDates?.status ?? (refusal || problems.length > 0 ? 400 : 200);
    return this.pages.show(visit, { title: visit.words.custody.brought.sharing.open, main, status });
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
