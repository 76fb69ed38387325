// The public page that shares a protocol with other communities.
import { Controller } from '@nestjs/common';
import { buildProtocolFile } from '#chronicle/adoption';
import { materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import { protocolStatusView, textsView, mandatesView, findTimeInForce, listProtocolPhases } from '#governance';
import { notFound, PublicUrl, type Html } from '#http';
import { listProtocolLines } from '#web/pages/governance/proposals/rule-votes.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { SharePage } from './share.page.tsx';

@Controller('protocols/:protocol')
export class SharePages {
  constructor(
    private readonly pages: Pages,
    private readonly site: PublicUrl,
  ) {}

  @Page('share')
  async share(@Visiting() visit: Visit): Promise<Html> {
    const { protocol = '' } = visit.params;
    const [governance, texts, custody, defence] = await Promise.all([
      visit.read(protocolStatusView),
      visit.read(textsView),
      visit.read(materialCustodyView),
      visit.read(defenceLogView),
    ]);
    const tables = { people: visit.people, governance, texts, custody, defence };
    const file = buildProtocolFile(tables, visit.viewer, protocol, this.site.url) ?? notFound('protocol', protocol);
    const { since } = findTimeInForce(listProtocolPhases(governance, protocol)) ?? notFound('protocol', protocol);
    const start = visit.say.day(since);
    const sources = { visit, tables: governance, mandates: await visit.read(mandatesView) };
    const votes = listProtocolLines(sources, protocol);
    return this.pages.show(visit, {
      title: file.title,
      preview: { url: this.site.url + visit.path, description: shortenToExcerpt(file.prose) },
      main: SharePage({ visit, file, votes, start }),
    });
  }
}
