import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { limitsRegistry } from './index.ts';
import * as handlers from './limits.handlers.ts';
import { QuotaController } from './quota.controller.ts';
import { ReportController } from './report.controller.ts';

@Module(
  featureModule({ registry: limitsRegistry, handlers: [handlers], controllers: [QuotaController, ReportController] }),
)
export class LimitsModule {}
