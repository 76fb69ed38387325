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
import { ClaimPages } from '#web/pages/governance/paper-votes/claims.controller.ts';
import { EnteringPages } from '#web/pages/governance/paper-votes/entering/entering.controller.ts';
import { BatchPages } from '#web/pages/governance/paper-votes/papers/count.controller.ts';
import {
  closeCanvassForm,
  newStationForm,
  officersForm,
} from '#web/pages/governance/paper-votes/papers/station.forms.ts';
import { StationPages } from '#web/pages/governance/paper-votes/papers/stations.controller.ts';
import { findingForm, objectionForm, openRollForm } from '#web/pages/governance/paper-votes/roll/objection.forms.tsx';
import { RollPages } from '#web/pages/governance/paper-votes/roll/roll.controller.ts';
import { pollingTasks } from '#web/pages/governance/paper-votes/tasks.ts';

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
