// The service: the rules, projections and routes of its seven areas. It needs the engine, but not the web app.
import { Module } from '@nestjs/common';
import { ChronicleModule } from '#chronicle/chronicle.module.ts';
import { CommunityModule } from '#community/community.module.ts';
import { CustodyModule } from '#custody/custody.module.ts';
import { DefenceModule } from '#defence/defence.module.ts';
import { HttpModule } from '#engine/http/http.module.ts';
import { GovernanceModule } from '#governance/governance.module.ts';
import { HistoryModule } from '#history/history.module.ts';
import { PersonalModule } from '#personal/personal.module.ts';
import { ReferenceModule } from '#reference/reference.module.ts';

const areas = [
  CommunityModule,
  GovernanceModule,
  CustodyModule,
  DefenceModule,
  HistoryModule,
  ChronicleModule,
  PersonalModule,
];

/** Nest runs global guards in the order of their modules, and the features' guards need the caller from `HttpModule`'s. */
@Module({ imports: [HttpModule, ...areas, ReferenceModule], exports: [...areas, ReferenceModule] })
export class ServiceModule {}
