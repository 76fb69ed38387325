import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { provideFinder } from '#web/finder.ts';
import * as handlers from './incident.handlers.ts';
import { IncidentsController } from './incidents.controller.ts';
import { incidentsRegistry } from './index.ts';
import { AlarmFacts } from './pages/alarm-facts.ts';
import { finder } from './pages/finder.ts';
import { AlarmPages } from './pages/alarm.controller.ts';
import { closureForm, correctionForms, emergencyNumberForm, falseAlarmForm, planForm } from './pages/incident.forms.ts';
import { IncidentPages } from './pages/incidents.controller.ts';
import { LocationPages } from './pages/location.controller.ts';
import { emergencyNumberTasks, incidentsTasks } from './pages/tasks.ts';
import { theftLinkForms, TheftPages } from './pages/theft.controller.ts';
import { IncidentScreen } from './pages/incident-screen.ts';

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
