import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import * as handlers from './call.handlers.ts';
import { CallsController } from './calls.controller.ts';
import { callsForHelpRegistry } from './index.ts';
import { CallLinkController } from './link.controller.ts';
import { callForms } from './pages/call.forms.ts';
import { CallPages } from './pages/calls.controller.ts';
import { CallLinkPages } from './pages/link.controller.ts';
import { callTasks } from './pages/tasks.ts';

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
