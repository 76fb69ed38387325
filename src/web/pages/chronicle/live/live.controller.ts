// Live pages: the list, the public page, and the chronicler's desk.
import { Controller } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  Acting,
  Command,
  ForCrowds,
  ForLinkedPersons,
  PageRoute,
  PublicUrl,
  SeeOther,
  Shared,
  toValidatedCommand,
  type Html,
} from '#http';
import { defined } from '#kernel';
import { matchAcceptedLanguage } from '#messages';
import { PostLiveLine, TakeDownLiveLine } from '#chronicle/live/live.commands.ts';
import { LiveReports } from '#chronicle/live/live.service.ts';
import { Forms } from '#web/forms.ts';
import { MediumForms } from '../media/medium-forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { LiveWriterPage } from './desk.page.tsx';
import { LivePageListPage } from './list.page.tsx';
import { requireUndelayedPage } from './live.forms.ts';
import { LivePage } from './live.page.tsx';
import { liveWriterPath, livePath } from './paths.ts';

/** Reduces `Accept-Language` to the first language we support. The raw header varies too much to use as a cache key. */
const requestedLanguage = ({ headers }: FastifyRequest): string =>
  matchAcceptedLanguage(headers['accept-language']) ?? '';

const readPageCursor = ({ query }: Visit) => ({ after: query['cursor'] || undefined });

@Controller('live')
export class LivePages {
  constructor(
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly mediumForms: MediumForms,
    private readonly pages: Pages,
    private readonly reports: LiveReports,
    private readonly site: PublicUrl,
  ) {}

  @PageRoute('')
  @ForCrowds()
  @Shared(requestedLanguage)
  async all(@Visiting() visit: Visit): Promise<Html> {
    const main = LivePageListPage({ visit, pages: await this.reports.list(visit, readPageCursor(visit)) });
    return this.pages.show(visit, { title: visit.words.live.title, refreshesItself: true, main });
  }

  @PageRoute(':page')
  @ForCrowds()
  @Shared(requestedLanguage)
  async one(@Visiting() visit: Visit): Promise<Html> {
    const report = await this.reports.buildReport(visit.params['page'] ?? '', visit, readPageCursor(visit));
    return this.pages.show(visit, {
      title: report.sentence ?? visit.words.live.page,
      refreshesItself: true,
      scripts: ['live-page'],
      preview: { url: this.site.url + livePath(report.key), description: report.title ?? visit.words.live.page },
      main: LivePage({ visit, report }),
    });
  }

  @Page(':page/write')
  async desk(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const page = await requireUndelayedPage(visit);
    const lines = await this.reports.listLines(page.key, visit.position, visit.viewer, readPageCursor(visit));
    return this.pages.show(visit, {
      title: visit.words.live.desk.title,
      scripts: ['share'],
      replay: await this.histories.loadReplayControls(visit, page.key),
      main: LiveWriterPage({ visit, page, lines }),
    });
  }

  @Form(':page/lines', 'desk')
  @ForLinkedPersons()
  async post(@Visiting() visit: Visit, @Acting() acting: Acting): Promise<SeeOther> {
    const text = visit.submittedField('text')?.replaceAll('\r\n', '\n').trim() || undefined;
    const command = await toValidatedCommand(PostLiveLine, { ...visit.params, ...defined({ text }) });
    const medium = await this.mediumForms.describeAttachment(visit, acting);
    return this.forms.carryOut(Object.assign(command, defined({ medium })), acting, liveWriterPath(command.page));
  }

  @Form(':page/lines/:line/removal', 'desk')
  @ForLinkedPersons()
  takeDown(@Command(TakeDownLiveLine) command: TakeDownLiveLine, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `${liveWriterPath(command.page)}#lines`);
  }
}
