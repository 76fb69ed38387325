import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { DefenceLogModule } from '#defence/defence-log/defence-log.module.ts';
import { IncidentsModule } from '#defence/incidents/incidents.module.ts';
import { sabotageRegistry } from './index.ts';
import { SabotageController } from './sabotage.controller.ts';
import * as handlers from './sabotage.handlers.ts';
import { SabotageListPages } from './pages/list.controller.ts';
import { ReportSabotagePages } from './pages/report-sabotage.controller.ts';
import { reportForms } from './pages/report.forms.ts';
import { sabotageTasks } from './pages/tasks.ts';
import { SabotageReportPages } from './pages/report.controller.ts';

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
