// The Nest module for incidents.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import {
  AddIncidentNoteHandler,
  CloseFalseAlarmHandler,
  CloseIncidentHandler,
  RaiseAlarmHandler,
  ReportSabotageHandler,
  SaveAlarmPlanHandler,
  SetEmergencyNumberHandler,
} from './incident.handlers.ts';
import { IncidentsController } from './incidents.controller.ts';
import { incidentsRegistry } from './incidents.registry.ts';

@Module(
  featureModule({
    ...incidentsRegistry,
    controllers: [IncidentsController],
    handlers: [
      RaiseAlarmHandler,
      ReportSabotageHandler,
      AddIncidentNoteHandler,
      CloseIncidentHandler,
      CloseFalseAlarmHandler,
      SaveAlarmPlanHandler,
      SetEmergencyNumberHandler,
    ],
  }),
)
export class IncidentsModule {}
