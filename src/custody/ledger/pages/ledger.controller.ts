// Routes for tracing a lot, checking the books, listing movements and printing labels.
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { heapsView } from '../../heaps/index.ts';
import { lotsFound, materialCustody } from '#custody';
import { allPages, entries, ledgerAccounts, ledgerView, tracing } from '../index.ts';
import { inTurns, PublicUrl, SeeOther, Views, type Html } from '#http';
import { isUuid } from '#kernel';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { askedIn } from '../../lots/pages/stock.ts';
import { BooksPage } from './books.page.tsx';
import { MovementsPage } from './entries.page.tsx';
import { LABELS_ON_A_SHEET, LabelsPage } from './labels.page.tsx';
import { withLaterEntries } from './later.page.tsx';
import type { Reader } from './links.tsx';
import { TracePage } from './trace.page.tsx';

const idIn = ({ query }: Visit, name: string): string | undefined => (isUuid(query[name]) ? query[name] : undefined);
const cursorIn = ({ query }: Visit): string | undefined => query['cursor'] || undefined;

@Controller()
export class LedgerPages {
  constructor(
    private readonly pages: Pages,
    private readonly publicUrl: PublicUrl,
    private readonly views: Views,
  ) {}

  @Page('lots/:lot/trace')
  trace(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.show(visit, visit.words.custody.ledger.trace.title, async (reader) => {
      const lot = visit.params['lot'] ?? '';
      const trace = await inTurns(tracing(await visit.read(ledgerView), visit.viewer, lot));
      // The lot's own page says why there is nothing to see.
      return trace
        ? withLaterEntries(visit, this.views, { lot }, TracePage({ ...reader, trace }))
        : new SeeOther(visit.to(`/lots/${encodeURIComponent(lot)}`));
    });
  }

  @Page('ledger')
  books(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.show(visit, visit.words.custody.ledger.books.title, async (reader) => {
      const [tables, filter] = [await visit.read(ledgerView), askedIn(visit)];
      const accounts = await inTurns(allPages((page) => ledgerAccounts(tables, visit.viewer, { ...filter, ...page })));
      const about = { material: filter.material, party: filter.owner };
      return withLaterEntries(visit, this.views, about, BooksPage({ ...reader, accounts, filter }));
    });
  }

  @Page('movements')
  movements(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.show(visit, visit.words.custody.ledger.movements.title, async (reader) => {
      const filter = { lot: idIn(visit, 'lot'), party: idIn(visit, 'party'), material: askedIn(visit).material };
      const [ledger, heaps] = [await visit.read(ledgerView), await visit.read(heapsView)];
      const page = entries(ledger, visit.viewer, { ...filter, after: cursorIn(visit) });
      return withLaterEntries(visit, this.views, filter, MovementsPage({ ...reader, ledger, filter, page, heaps }));
    });
  }

  @Page('labels')
  labels(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.show(visit, visit.words.custody.ledger.labels.title, async (reader) => {
      const page = lotsFound(reader.custody, visit.viewer, {
        ...askedIn(visit),
        limit: LABELS_ON_A_SHEET,
        after: cursorIn(visit),
      });
      return LabelsPage({ ...reader, page, url: this.publicUrl.url });
    });
  }

  private async show(
    visit: Visit,
    title: string,
    draw: (reader: Reader) => Promise<VNode | SeeOther>,
  ): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const main = await draw({ visit, custody: await visit.read(materialCustody) });
    return main instanceof SeeOther ? main : this.pages.show(visit, { title, section: 'materials', main });
  }
}
