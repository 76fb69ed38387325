import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { CouncilTableController } from './council-table.controller.ts';
import { councilTableRegistry } from './index.ts';
import { answerForms } from '#web/pages/governance/council-table/answer.forms.tsx';
import { CouncilTablePages } from '#web/pages/governance/council-table/council-table.controller.ts';
import { recorderTasks } from '#web/pages/governance/council-table/recorder-tasks.ts';
import { tableVoteTasks } from '#web/pages/governance/council-table/tasks.ts';
import { VouchingPages } from '#web/pages/governance/council-table/vouching.controller.ts';
import * as handlers from './council-table.handlers.ts';

@Module(
  featureModule({
    registry: councilTableRegistry,
    handlers: [handlers],
    controllers: [CouncilTableController],
    pages: [CouncilTablePages, VouchingPages, ...answerForms],
    providers: [provideTasks(tableVoteTasks), provideTasks(recorderTasks)],
  }),
)
export class CouncilTableModule {}
