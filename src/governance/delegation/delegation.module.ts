import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DelegateController, DelegationController } from './delegation.controller.ts';
import * as handlers from './delegation.handlers.ts';
import { delegationRegistry } from './index.ts';
import { DelegationPages } from '#web/pages/governance/delegation/delegation.controller.ts';

@Module(
  featureModule({
    registry: delegationRegistry,
    handlers: [handlers],
    controllers: [DelegationController, DelegateController],
    pages: [DelegationPages],
  }),
)
export class DelegationModule {}
