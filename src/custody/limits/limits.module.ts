import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { limitsRegistry } from './index.ts';
import * as handlers from './limits.handlers.ts';
import { QuotaController } from './quota.controller.ts';
import { ReportController } from './report.controller.ts';
import { ReportPages } from '#web/pages/custody/limits/reports.controller.ts';
import { reportForm } from '#web/pages/custody/limits/stock-parts.tsx';

@Module(
  featureModule({
    registry: limitsRegistry,
    handlers: [handlers],
    controllers: [QuotaController, ReportController],
    pages: [ReportPages, reportForm],
  }),
)
export class LimitsModule {}
