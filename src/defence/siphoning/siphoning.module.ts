import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { siphoningRegistry } from './index.ts';
import * as handlers from './report.handlers.ts';
import { ReportedAttemptsController, SummariesController } from './siphoning.controller.ts';
import { Trends } from './trends.service.ts';

@Module(
  featureModule({
    registry: siphoningRegistry,
    handlers: [handlers],
    controllers: [SummariesController, ReportedAttemptsController],
    providers: [Trends],
  }),
)
export class SiphoningModule {}
