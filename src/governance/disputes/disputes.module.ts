import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DisputeController } from './dispute.controller.ts';
import * as disputeHandlers from './dispute.handlers.ts';
import { disputesRegistry } from './index.ts';
import * as undoEmergencyHandlers from './undo-emergency.handlers.ts';

@Module(
  featureModule({
    registry: disputesRegistry,
    handlers: [undoEmergencyHandlers, disputeHandlers],
    controllers: [DisputeController],
  }),
)
export class DisputesModule {}
