import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DelegateController, DelegationController } from './delegation.controller.ts';
import * as handlers from './delegation.handlers.ts';
import { delegationRegistry } from './index.ts';

@Module(
  featureModule({
    registry: delegationRegistry,
    handlers: [handlers],
    controllers: [DelegationController, DelegateController],
  }),
)
export class DelegationModule {}
