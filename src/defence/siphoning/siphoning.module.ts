// The Nest module for monitoring outside parties.
import { Global, Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ReportAttemptHandler, WithdrawAttemptReportHandler } from './report.handlers.ts';
import { ReportedAttemptsController, SummariesController } from './siphoning.controller.ts';
import { siphoningRegistry } from './siphoning.registry.ts';
import { Trends } from './trends.service.ts';

@Global()
@Module({
  ...featureModule({
    ...siphoningRegistry,
    controllers: [SummariesController, ReportedAttemptsController],
    handlers: [ReportAttemptHandler, WithdrawAttemptReportHandler],
    providers: [Trends],
  }),
  exports: [Trends],
})
export class SiphoningModule {}
