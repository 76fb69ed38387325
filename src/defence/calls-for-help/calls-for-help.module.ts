// The Nest module for calls for help.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import {
  ChangeCallForHelpHandler,
  EndCallForHelpHandler,
  MarkPledgeArrivedHandler,
  OpenCallForHelpHandler,
  PledgeHelpHandler,
  RemovePledgeHandler,
  WithdrawPledgeHandler,
} from './call.handlers.ts';
import { callsForHelpRegistry } from './calls-for-help.registry.ts';
import { CallsController } from './calls.controller.ts';
import { CallLinkController } from './link.controller.ts';

@Module(
  featureModule({
    ...callsForHelpRegistry,
    controllers: [CallsController, CallLinkController],
    handlers: [
      OpenCallForHelpHandler,
      ChangeCallForHelpHandler,
      EndCallForHelpHandler,
      MarkPledgeArrivedHandler,
      RemovePledgeHandler,
      PledgeHelpHandler,
      WithdrawPledgeHandler,
    ],
  }),
)
export class CallsForHelpModule {}
