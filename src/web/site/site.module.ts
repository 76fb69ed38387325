// The Nest module for what all pages share, and for Today and the search.
import { Module, type DynamicModule, type Type } from '@nestjs/common';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { SessionsModule } from '#governance/sessions/sessions.module.ts';
import { OvertakenInRecord } from '#web/pages/history/record/overtaken.ts';
import { BrowserPages } from '#http';
import { TaskSource } from '#personal/my-page';
import { PlainPages } from './browser-pages.ts';
import { ExamplePages } from './example/example.controller.ts';
import { FeatureTasks } from './feature-tasks.ts';
import { Forms } from '#web/forms.ts';
import { FramedPages } from './frame/framed-pages.ts';
import { Core } from './frame/strata.ts';
import { Overtaken } from '#web/overtaken.ts';
import { Pages } from '#web/pages.ts';
import { LocalTimeQueryHook } from './picked-moment.ts';
import { CoreDocumentController } from './reference/core-document.controller.ts';
import { LinksController } from './reference/links.controller.ts';
import { Finders } from '#web/finder.ts';
import { SearchPages } from './search/search.controller.ts';
import { combineTasks } from '#web/provide-tasks.ts';
import { Lookups } from '#web/pages/governance/voting/lookups.ts';
import { TodayPages } from './today/today.controller.ts';
import { Visits } from '#web/visits.ts';
import { ConfirmDatePages } from './clock/confirm-date.controller.ts';

@Module({})
export class SiteModule {
  static of(features: readonly Type[]): DynamicModule {
    const tasks = (visits: Visits) => new FeatureTasks(visits, combineTasks(features));
    return {
      module: SiteModule,
      global: true,
      imports: [DirectoryModule, SessionsModule],
      controllers: [ConfirmDatePages, CoreDocumentController, ExamplePages, LinksController, SearchPages, TodayPages],
      providers: [
        Core,
        Forms,
        Lookups,
        { provide: Overtaken, useClass: OvertakenInRecord },
        LocalTimeQueryHook,
        Visits,
        { provide: FeatureTasks, inject: [Visits], useFactory: tasks },
        { provide: Finders, useValue: new Finders(features) },
        { provide: TaskSource, useExisting: FeatureTasks },
        { provide: Pages, useClass: FramedPages },
        { provide: BrowserPages, useClass: PlainPages },
      ],
      exports: [BrowserPages, Forms, Lookups, Pages, TaskSource, Visits],
    };
  }
}
