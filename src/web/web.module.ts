// The web app: every page and form, the frame around them, and the API reference at /docs.
import { Global, Module, type Type } from '@nestjs/common';
import { TermsWriter } from '#governance/sessions/documents.service.ts';
import { ApiDocsPages, BrowserPages, ownControllers, PageHooks } from '#http';
import { TaskSource } from '#personal/my-page/task-source.service.ts';
import { ServiceModule } from '#service.module.ts';
import { Forms } from './forms.ts';
import { Overtaken } from './overtaken.ts';
import { Pages } from './pages.ts';
import { chroniclePages } from './pages/chronicle/pages.ts';
import { communityPages } from './pages/community/pages.ts';
import { custodyPages } from './pages/custody/pages.ts';
import { defencePages } from './pages/defence/pages.ts';
import { governancePages } from './pages/governance/pages.ts';
import { historyPages } from './pages/history/pages.ts';
import { personalPages } from './pages/personal/pages.ts';
import { PageTermsWriter } from './pages/governance/sessions/minutes/terms.ts';
import { Lookups } from './pages/governance/voting/lookups.ts';
import { OvertakenInRecord } from './pages/history/record/overtaken.ts';
import { PlainPages } from './site/browser-pages.ts';
import { ConfirmDatePages } from './site/clock/confirm-date.controller.ts';
import { ExamplePages } from './site/example/example.controller.ts';
import { FeatureTasks } from './site/feature-tasks.ts';
import { FramedPages } from './site/frame/framed-pages.ts';
import { Core } from './site/frame/strata.ts';
import { SiteHooks } from './site/hooks.ts';
import { LocalTimeQueryHook } from './site/picked-moment.ts';
import { LazyDocsPages } from './site/reference/docs-pages.ts';
import { LinksController } from './site/reference/links.controller.ts';
import { SearchPages } from './site/search/search.controller.ts';
import { TodayPages } from './site/today/today.controller.ts';
import { Visits } from './visits.ts';

const all = [communityPages, governancePages, custodyPages, defencePages, historyPages, chroniclePages, personalPages];

/** Global, because the service injects `TaskSource` and `TermsWriter` with `@Optional()`, and cannot import this. */
@Global()
@Module({
  imports: [ServiceModule],
  controllers: ownControllers([
    ConfirmDatePages,
    ExamplePages,
    LinksController,
    SearchPages,
    TodayPages,
    ...all.flatMap(({ controllers }) => controllers),
  ]),
  providers: [
    Core,
    Forms,
    LocalTimeQueryHook,
    Lookups,
    Visits,
    { provide: ApiDocsPages, useClass: LazyDocsPages },
    { provide: BrowserPages, useClass: PlainPages },
    { provide: Overtaken, useClass: OvertakenInRecord },
    { provide: PageHooks, useClass: SiteHooks },
    { provide: Pages, useClass: FramedPages },
    { provide: TaskSource, useClass: FeatureTasks },
    { provide: TermsWriter, useClass: PageTermsWriter },
    ...all.flatMap<Type>(({ providers }) => providers),
  ],
  exports: [TaskSource, TermsWriter],
})
export class WebModule {}
