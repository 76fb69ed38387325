import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { DisputeController } from './dispute.controller.ts';
import * as disputeHandlers from './dispute.handlers.ts';
import { disputesRegistry } from './index.ts';
import * as undoEmergencyHandlers from './undo-emergency.handlers.ts';
import { DisputePages } from '#web/pages/governance/disputes/dispute.controller.ts';
import {
  answerCorrectionForm,
  answerForm,
  correctionForm,
  disputeForm,
  stepAsideForm,
} from '#web/pages/governance/disputes/dispute.forms.tsx';
import { disputeTasks } from '#web/pages/governance/disputes/tasks.ts';

@Module(
  featureModule({
    registry: disputesRegistry,
    handlers: [undoEmergencyHandlers, disputeHandlers],
    controllers: [DisputeController],
    pages: [disputeForm, correctionForm, answerForm, answerCorrectionForm, stepAsideForm, DisputePages],
    providers: [provideTasks(disputeTasks)],
  }),
)
export class DisputesModule {}
