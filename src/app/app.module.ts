// The application: the service's seven areas, and the web app above them. `startService` adds the engine.
import { Module } from '@nestjs/common';
import { ChronicleModule } from '#chronicle/chronicle.module.ts';
import { CommunityModule } from '#community/community.module.ts';
import { CustodyModule } from '#custody/custody.module.ts';
import { DefenceModule } from '#defence/defence.module.ts';
import { GovernanceModule } from '#governance/governance.module.ts';
import { HistoryModule } from '#history/history.module.ts';
import { PersonalModule } from '#personal/personal.module.ts';
import { WebModule } from '#web/web.module.ts';

@Module({
  imports: [
    CommunityModule,
    GovernanceModule,
    CustodyModule,
    DefenceModule,
    HistoryModule,
    ChronicleModule,
    PersonalModule,
    WebModule,
  ],
})
export class AppModule {}
