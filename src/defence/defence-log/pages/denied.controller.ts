// The page that lists denied offers, for members only.
import { Controller } from '@nestjs/common';
import { mapPage } from '#community';
import { materialCustodyView, type DecidingBarrier, type DecidingClause } from '#custody';
import { defenceLogView, listDeniedOffers } from '../index.ts';
import { assertMembersOnly, protocolStatusView } from '#governance';
import type { Html } from '#http';
import { findRuleLink } from '#web/kit/rules.ts';
import { describeMaterialAmount } from '#custody/lots/pages/naming.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { DeniedOffersPage } from './denied.page.tsx';

@Controller('denied-offers')
export class DeniedOfferPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const [defence, governance, custody] = await Promise.all([
      visit.read(defenceLogView),
      visit.read(protocolStatusView),
      visit.read(materialCustodyView),
    ]);
    const rows = listDeniedOffers(defence, visit.viewer, { limit: 25, after: visit.query['cursor'] || undefined });
    const page = mapPage(rows, (row) => {
      const deciding = new Set([
        ...(row.clauses as readonly DecidingClause[]).map(({ protocol }) => protocol),
        ...(row.barriers as readonly DecidingBarrier[]).map(({ barrier }) => barrier),
      ]);
      const rules = [...deciding].flatMap((by) => findRuleLink(governance, by) ?? []);
      return { ...row, what: describeMaterialAmount(visit, custody, row), rules };
    });
    return this.pages.show(visit, {
      title: visit.words.defence.deniedOffers,
      main: DeniedOffersPage({ visit, page }),
    });
  }
}
