// Charts for other websites to frame. `@Embedded` makes every reader a visitor.
import { Controller } from '@nestjs/common';
import { Embedded, notFound, parsePeriod, type Html } from '#http';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '#chronicle/dashboards';
import { loadDashboard } from '../dashboards/load.ts';
import { showCustodyEmbed, showProtocolsEmbed } from './embeds.page.tsx';

function loadFigures(visit: Visit): Promise<Dashboard> {
  const { timeZone } = visit.community ?? notFound('community', 'this');
  return loadDashboard(visit, parsePeriod(visit.query, timeZone));
}

@Controller('embed')
export class EmbedPages {
  @Page('protocols')
  @Embedded()
  async protocols(@Visiting() visit: Visit): Promise<Html> {
    return showProtocolsEmbed(visit, await loadFigures(visit));
  }

  @Page('custody')
  @Embedded()
  async custody(@Visiting() visit: Visit): Promise<Html> {
    return showCustodyEmbed(visit, await loadFigures(visit));
  }
}
