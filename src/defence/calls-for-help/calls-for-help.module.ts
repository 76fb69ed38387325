import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import * as handlers from './call.handlers.ts';
import { CallsController } from './calls.controller.ts';
import { callsForHelpRegistry } from './index.ts';
import { CallLinkController } from './link.controller.ts';

@Module(
  featureModule({
    registry: callsForHelpRegistry,
    handlers: [handlers],
    controllers: [CallsController, CallLinkController],
  }),
)
export class CallsForHelpModule {}
