// Pages of barriers, rallies and emergency decisions.
import { Controller } from '@nestjs/common';
import type { ComponentChildren } from 'preact';
import { mapPage, toPageOptions } from '#community';
import { materialCustodyView } from '#custody';
import { mandatesView, protocolStatusView } from '#governance';
import { notFound, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { BarrierPage, BarriersPage } from './barriers.page.tsx';
import { EmergenciesPage, RalliesPage } from './mandates.page.tsx';

const newestFirstPaging = ({ query }: Visit) =>
  ({ ...toPageOptions({ after: query['cursor'] || undefined, limit: 20 }), order: 'newest' }) as const;

@Controller()
export class MandatePages {
  constructor(private readonly pages: Pages) {}

  @Page('barriers')
  async barriers(@Visiting() visit: Visit): Promise<Html> {
    const [{ barrier }, custody] = await Promise.all([visit.read(mandatesView), visit.read(materialCustodyView)]);
    const main = BarriersPage({ visit, custody, page: barrier.list(newestFirstPaging(visit)) });
    return this.showDefencePage(visit, visit.words.guardians.barriers.title, main);
  }

  @Page('barriers/:barrier')
  async barrier(@Visiting() visit: Visit): Promise<Html> {
    const [mandates, custody] = await Promise.all([visit.read(mandatesView), visit.read(materialCustodyView)]);
    const { barrier: id = '' } = visit.params;
    const barrier = mandates.barrier.get(id) ?? notFound('barrier', id);
    return this.showDefencePage(visit, barrier.title, BarrierPage({ visit, custody, mandates, barrier }));
  }

  @Page('rallies')
  async rallies(@Visiting() visit: Visit): Promise<Html> {
    const mandates = await visit.read(mandatesView);
    const main = RalliesPage({ visit, mandates, page: mandates.rally.list(newestFirstPaging(visit)) });
    return this.showDefencePage(visit, visit.words.guardians.rallies.title, main);
  }

  @Page('emergency-decisions')
  async emergencies(@Visiting() visit: Visit): Promise<Html> {
    const [{ decision, barrier }, { proposal }] = await Promise.all([
      visit.read(mandatesView),
      visit.read(protocolStatusView),
    ]);
    const page = mapPage(decision.list(newestFirstPaging(visit)), (row) => {
      const raised = barrier.get(row.key);
      const title = (raised ?? proposal.get(row.key))?.title ?? '';
      return { ...row, title, href: `${raised ? '/barriers' : '/proposals'}/${row.key}` };
    });
    return this.showDefencePage(visit, visit.words.guardians.emergencies.title, EmergenciesPage({ visit, page }));
  }

  private showDefencePage(visit: Visit, title: string, main: ComponentChildren): Html {
    return this.pages.show(visit, { title, main });
  }
}
