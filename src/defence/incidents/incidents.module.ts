import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { provideFinder } from '#web/finder.ts';
import * as handlers from './incident.handlers.ts';
import { IncidentsController } from './incidents.controller.ts';
import { incidentsRegistry } from './index.ts';
import { AlarmFacts } from '#web/pages/defence/incidents/alarm-facts.ts';
import { finder } from '#web/pages/defence/incidents/finder.ts';
import { AlarmPages } from '#web/pages/defence/incidents/alarm.controller.ts';
import {
  closureForm,
  correctionForms,
  emergencyNumberForm,
  falseAlarmForm,
  planForm,
} from '#web/pages/defence/incidents/incident.forms.ts';
import { IncidentPages } from '#web/pages/defence/incidents/incidents.controller.ts';
import { LocationPages } from '#web/pages/defence/incidents/location.controller.ts';
import { emergencyNumberTasks, incidentsTasks } from '#web/pages/defence/incidents/tasks.ts';
import { theftLinkForms, TheftPages } from '#web/pages/defence/incidents/theft.controller.ts';
import { IncidentScreen } from '#web/pages/defence/incidents/incident-screen.ts';

@Module(
  featureModule({
    registry: incidentsRegistry,
    handlers: [handlers],
    controllers: [IncidentsController],
    pages: [
      AlarmPages,
      IncidentPages,
      LocationPages,
      TheftPages,
      ...theftLinkForms,
      closureForm,
      falseAlarmForm,
      ...correctionForms,
      planForm,
      emergencyNumberForm,
    ],
    providers: [
      AlarmFacts,
      IncidentScreen,
      provideFinder(finder),
      ...[incidentsTasks, emergencyNumberTasks].map(provideTasks),
    ],
  }),
)
export class IncidentsModule {}
