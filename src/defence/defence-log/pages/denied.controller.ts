// The page that lists denied offers, for members only.
import { Controller } from '@nestjs/common';
import { eachShown } from '#community';
import { materialCustody, type DecidingBarrier, type DecidingClause } from '#custody';
import { defenceLog, deniedOffers } from '../index.ts';
import { membersOnly, protocolStatus } from '#governance';
import type { Html } from '#http';
import { ruleNamed } from '#web/kit/rules.ts';
import { what } from '#custody/lots/pages/naming.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { DeniedPage } from './denied.page.tsx';

@Controller('denied-offers')
export class DeniedOfferPages {
  constructor(private readonly pages: Pages) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    membersOnly(visit.viewer);
    const [defence, governance, custody] = await Promise.all([
      visit.read(defenceLog),
      visit.read(protocolStatus),
      visit.read(materialCustody),
    ]);
    const rows = deniedOffers(defence, visit.viewer, { limit: 25, after: visit.query['cursor'] || undefined });
    const page = eachShown(rows, (row) => {
      const deciding = new Set([
        ...(row.clauses as readonly DecidingClause[]).map(({ protocol }) => protocol),
        ...(row.barriers as readonly DecidingBarrier[]).map(({ barrier }) => barrier),
      ]);
      const rules = [...deciding].flatMap((by) => ruleNamed(governance, by) ?? []);
      return { ...row, what: what(visit, custody, row), rules };
    });
    return this.pages.show(visit, {
      title: visit.words.defence.deniedOffers,
      section: 'defence',
      main: DeniedPage({ visit, page }),
    });
  }
}
