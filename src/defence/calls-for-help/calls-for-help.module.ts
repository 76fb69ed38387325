import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import * as handlers from './call.handlers.ts';
import { CallsController } from './calls.controller.ts';
import { callsForHelpRegistry } from './index.ts';
import { CallLinkController } from './link.controller.ts';
import { callForms } from '#web/pages/defence/calls-for-help/call.forms.ts';
import { CallPages } from '#web/pages/defence/calls-for-help/calls.controller.ts';
import { CallLinkPages } from '#web/pages/defence/calls-for-help/link.controller.ts';
import { callTasks } from '#web/pages/defence/calls-for-help/tasks.ts';

@Module(
  featureModule({
    registry: callsForHelpRegistry,
    handlers: [handlers],
    controllers: [CallsController, CallLinkController],
    pages: [CallPages, CallLinkPages, ...callForms],
    providers: [provideTasks(callTasks)],
  }),
)
export class CallsForHelpModule {}
