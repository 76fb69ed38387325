// The root Nest module: the HTTP layer, the features and the pages.
import { Module, type DynamicModule, type Type } from '@nestjs/common';
import { CommunityModule } from '#community/community.module.ts';
import { custodyModules } from '#custody/custody.module.ts';
import { DefenceModule } from '#defence/defence-log/defence-log.module.ts';
import { GovernanceModule } from '#governance/governance.module.ts';
import { HttpModule, type EdgeParts } from '#engine/http/http.module.ts';
import { RecordModule } from '#history/record/record.module.ts';
import { CasesModule } from '#history/cases/cases.module.ts';
import { ProofsModule } from '#history/proofs/proofs.module.ts';
import { IncidentsModule } from '#defence/incidents/incidents.module.ts';
import { CallsForHelpModule } from '#defence/calls-for-help/calls-for-help.module.ts';
import { GatheringsModule } from '#defence/gatherings/gatherings.module.ts';
import { SiphoningModule } from '#defence/siphoning/siphoning.module.ts';
import { NetworkModule } from '#defence/network/network.module.ts';
import { AlertsModule } from '#personal/alerts/alerts.module.ts';
import { ResponseModule } from '#defence/response/response.module.ts';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { StoriesModule } from '#chronicle/stories/stories.module.ts';
import { LiveModule } from '#chronicle/live/live.module.ts';
import { DocumentariesModule } from '#chronicle/documentaries/documentaries.module.ts';
import { AdoptionModule } from '#chronicle/adoption/adoption.module.ts';
import { NeighboursModule } from '#chronicle/neighbours/neighbours.module.ts';
import { ErasureModule } from '#personal/erasure/erasure.module.ts';
import { NoticesModule } from '#personal/notices/notices.module.ts';
import { MyPageModule } from '#personal/my-page/my-page.module.ts';
import { PagesModule } from '#web/pages.module.ts';

/** The feature modules. Their views and processes are also in registry.ts, which workers load. */
export const FEATURE_MODULES: readonly Type[] = [
  CommunityModule,
  GovernanceModule,
  ...custodyModules,
  DefenceModule,
  RecordModule,
  CasesModule,
  ProofsModule,
  IncidentsModule,
  CallsForHelpModule,
  GatheringsModule,
  SiphoningModule,
  NetworkModule,
  AlertsModule,
  ResponseModule,
  MediaModule,
  StoriesModule,
  LiveModule,
  DocumentariesModule,
  AdoptionModule,
  NeighboursModule,
  ErasureModule,
  NoticesModule,
  MyPageModule,
];

@Module({})
export class AppModule {
  static of(parts: EdgeParts): DynamicModule {
    return { module: AppModule, imports: [HttpModule.of(parts), ...FEATURE_MODULES, PagesModule] };
  }
}
