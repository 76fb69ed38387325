import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { BalanceController } from './balance.controller.ts';
import { FlowController } from './flow.controller.ts';
import { HoldingController } from './holding.controller.ts';
import { lotsRegistry } from './index.ts';
import { LotController } from './lot.controller.ts';
import * as lotsHandlers from './lots.handlers.ts';
import { MaterialController } from './material.controller.ts';
import { RequestController } from './request.controller.ts';
import { TransferController } from './transfer.controller.ts';

@Module(
  featureModule({
    imports: [DirectoryModule],
    registry: lotsRegistry,
    handlers: [lotsHandlers],
    controllers: [
      MaterialController,
      LotController,
      TransferController,
      RequestController,
      BalanceController,
      HoldingController,
      FlowController,
    ],
  }),
)
export class LotsModule {}
