import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { siphoningRegistry } from './index.ts';
import * as handlers from './report.handlers.ts';
import { ReportedAttemptsController, SummariesController } from './siphoning.controller.ts';
import { Trends } from './trends.service.ts';
import { reportForm, withdrawalForm } from '#web/pages/defence/siphoning/report.forms.ts';
import { SiphoningPages } from '#web/pages/defence/siphoning/siphoning.controller.ts';

@Module(
  featureModule({
    registry: siphoningRegistry,
    handlers: [handlers],
    controllers: [SummariesController, ReportedAttemptsController],
    pages: [reportForm, withdrawalForm, SiphoningPages],
    providers: [Trends],
  }),
)
export class SiphoningModule {}
