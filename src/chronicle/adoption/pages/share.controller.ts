// The public page that shares a protocol with other communities.
import { Controller } from '@nestjs/common';
import { latestText, sharedProtocol } from '../index.ts';
import { materialCustody } from '#custody';
import { defenceLog } from '#defence/defence-log';
import { protocolStatus, textsView } from '#governance';
import { notFound, PublicUrl, type Html } from '#http';
import { standingOf } from '#governance/proposals/pages/proposal.ts';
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
      visit.read(protocolStatus),
      visit.read(textsView),
      visit.read(materialCustody),
      visit.read(defenceLog),
    ]);
    const tables = { people: visit.people, governance, texts, custody, defence };
    const file = sharedProtocol(tables, protocol, this.site.url) ?? notFound('protocol', protocol);
    const { proposal } = latestText(texts, protocol) ?? notFound('protocol', protocol);
    const vote = governance.proposal.get(proposal);
    return this.pages.show(visit, {
      title: file.title,
      section: 'decisions',
      main: SharePage({ visit, file, proposal, standing: vote && standingOf(visit, governance, vote) }),
    });
  }
}
