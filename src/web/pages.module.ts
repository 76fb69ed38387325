// The Nest module for the web pages. They store no data of their own, and read the other modules' views.
import { Global, Module } from '@nestjs/common';
import { BrowserPages } from '#http';
import { TaskSource } from '#personal/my-page';
import { PlainPages } from './browser-pages.ts';
import { ExamplePages } from './example/example.controller.ts';
import { FEATURES, FeatureTasks } from './features.ts';
import { Forms } from './forms.ts';
import { Core } from './frame/strata.ts';
import { Pages } from './pages.ts';
import { LocalTimeQueryHook } from './picked-moment.ts';
import { Lookups } from './today/lookups.ts';
import { TodayPages } from './today/today.controller.ts';
import { Visits } from './visits.ts';

@Global()
@Module({
  controllers: [ExamplePages, TodayPages, ...FEATURES.flatMap(({ routes }) => routes)],
  providers: [
    Core,
    Forms,
    Lookups,
    Pages,
    LocalTimeQueryHook,
    Visits,
    ...FEATURES.flatMap(({ providers = [] }) => providers),
    { provide: TaskSource, useClass: FeatureTasks },
    { provide: BrowserPages, useClass: PlainPages },
  ],
  exports: [BrowserPages, Forms, Pages, TaskSource, Visits],
})
export class PagesModule {}
