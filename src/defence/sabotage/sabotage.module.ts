import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { DefenceLogModule } from '#defence/defence-log/defence-log.module.ts';
import { IncidentsModule } from '#defence/incidents/incidents.module.ts';
import { sabotageRegistry } from './index.ts';
import { SabotageController } from './sabotage.controller.ts';
import * as handlers from './sabotage.handlers.ts';
import { SabotageListPages } from '#web/pages/defence/sabotage/list.controller.ts';
import { ReportSabotagePages } from '#web/pages/defence/sabotage/report-sabotage.controller.ts';
import { reportForms } from '#web/pages/defence/sabotage/report.forms.ts';
import { sabotageTasks } from '#web/pages/defence/sabotage/tasks.ts';
import { SabotageReportPages } from '#web/pages/defence/sabotage/report.controller.ts';

@Module(
  featureModule({
    imports: [DefenceLogModule, IncidentsModule],
    registry: sabotageRegistry,
    handlers: [handlers],
    controllers: [SabotageController],
    pages: [SabotageListPages, ReportSabotagePages, SabotageReportPages, ...reportForms],
    providers: [provideTasks(sabotageTasks)],
  }),
)
export class SabotageModule {}
