// The pages for gatherings. They are public, except for the material report, and calls for help that are not shown to all.
import { Controller } from '@nestjs/common';
import { materialCustodyView } from '#custody';
import { PostAnnouncement, TakeDownAnnouncement } from '#defence/gatherings/gathering.commands.ts';
import {
  listGatherings,
  listUpcomingGatherings,
  gatheringsView,
  isUpcomingOrRunning,
  isOrganiser,
} from '#defence/gatherings';
import { MaterialReports } from '#defence/gatherings/material.service.ts';
import { Acting, Command, ForLinkedPersons, PublicUrl, type Html, type SeeOther, Secrets } from '#http';
import { maySee } from '#kernel';
import { renderCallsForHelpSection, renderPublicCalls } from '../calls-for-help/section.tsx';
import { Forms } from '#web/forms.ts';
import { renderLivePageSection } from '#web/pages/chronicle/live/section.tsx';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { requireGathering } from './gathering.forms.ts';
import { GatheringPage, summariseGathering } from './gathering.page.tsx';
import { GatheringListPage } from './list.page.tsx';
import { MaterialReportSection } from './material.tsx';

@Controller('gatherings')
export class GatheringPages {
  constructor(
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly pages: Pages,
    private readonly reports: MaterialReports,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { now, query, words } = visit;
    const tables = await visit.read(gatheringsView);
    const all = listGatherings(tables, now, { after: query['cursor'] || undefined });
    const main = GatheringListPage({ visit, ahead: listUpcomingGatherings(tables, now), all });
    return this.pages.show(visit, { title: words.gatherings.title, main });
  }

  @Page(':gathering')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const gathering = await requireGathering(visit);
    const { key, title, state } = gathering;
    const organises = isOrganiser(visit.viewer, gathering) && isUpcomingOrRunning(gathering) && !visit.isPast;
    const help = maySee(visit.viewer, ['community'])
      ? await renderCallsForHelpSection(visit, { occasion: 'gathering', subject: key, mayCall: organises })
      : await renderPublicCalls(visit, key, this.secrets);
    const live = await renderLivePageSection(visit, {
      occasion: 'gathering',
      page: key,
      isAhead: isUpcomingOrRunning(gathering),
    });
    const material =
      state === 'over' &&
      maySee(visit.viewer, ['community']) &&
      MaterialReportSection({
        visit,
        site: gathering.site,
        custody: await visit.read(materialCustodyView),
        report: await this.reports.reportFor(gathering, visit.position),
      });
    const movedFrom = (await visit.read(gatheringsView)).movedFrom.get(key);
    return this.pages.show(visit, {
      title,
      scripts: ['share'],
      preview: { url: `${this.site.url}/gatherings/${key}`, description: summariseGathering(visit, gathering) },
      replay: await this.histories.loadReplayControls(visit, key),
      main: GatheringPage({ visit, gathering, movedFrom, organises, help: [live, help], material }),
    });
  }

  @Form(':gathering/announcements', 'one')
  @ForLinkedPersons()
  announce(@Command(PostAnnouncement) command: PostAnnouncement, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/gatherings/${command.gathering}`);
  }

  @Form(':gathering/announcements/:announcement/removal', 'one')
  @ForLinkedPersons()
  takeDown(@Command(TakeDownAnnouncement) command: TakeDownAnnouncement, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/gatherings/${command.gathering}`);
  }
}
