import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { CouncilTableController } from './council-table.controller.ts';
import { councilTableRegistry } from './index.ts';
import { answerForms } from './pages/answer.forms.tsx';
import { CouncilTablePages } from './pages/council-table.controller.ts';
import { recorderTasks } from './pages/recorder-tasks.ts';
import { tableVoteTasks } from './pages/tasks.ts';
import { VouchingPages } from './pages/vouching.controller.ts';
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
