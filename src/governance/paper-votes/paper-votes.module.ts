import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { ClaimController } from './claim.controller.ts';
import { paperVotesRegistry } from './index.ts';
import { ObjectionController } from './objection.controller.ts';
import * as objectionHandlers from './objection.handlers.ts';
import { PollingController } from './paper-votes.controller.ts';
import * as pollingHandlers from './paper-votes.handlers.ts';
import { ClaimPages } from './pages/claims.controller.ts';
import { EnteringPages } from './pages/entering/entering.controller.ts';
import { BatchPages } from './pages/papers/count.controller.ts';
import { closeCanvassForm, newStationForm, officersForm } from './pages/papers/station.forms.ts';
import { StationPages } from './pages/papers/stations.controller.ts';
import { findingForm, objectionForm, openRollForm } from './pages/roll/objection.forms.tsx';
import { RollPages } from './pages/roll/roll.controller.ts';
import { pollingTasks } from './pages/tasks.ts';

@Module(
  featureModule({
    imports: [EvidenceModule],
    registry: paperVotesRegistry,
    handlers: [objectionHandlers, pollingHandlers],
    controllers: [PollingController, ClaimController, ObjectionController],
    pages: [
      StationPages,
      BatchPages,
      newStationForm,
      officersForm,
      closeCanvassForm,
      RollPages,
      openRollForm,
      objectionForm,
      findingForm,
      ClaimPages,
      EnteringPages,
    ],
    providers: [provideTasks(pollingTasks)],
  }),
)
export class PaperVotesModule {}
