import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { provideFinder } from '#web/finder.ts';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { FlowController } from './flow.controller.ts';
import { lotsRegistry } from './index.ts';
import { BalanceController, LotController } from './lot.controller.ts';
import * as lotsHandlers from './lots.handlers.ts';
import { MaterialController } from './material.controller.ts';
import { RequestController } from './request.controller.ts';
import { TransferController } from './transfer.controller.ts';
import { finder } from '#web/pages/custody/lots/finder.ts';
import { InlineRegistration } from '#web/pages/custody/lots/inline-registration.ts';
import { IntakePages } from '#web/pages/custody/lots/intake.controller.ts';
import { LotPages } from '#web/pages/custody/lots/lot.controller.ts';
import { RequestPages } from '#web/pages/custody/lots/requests.controller.ts';
import { StockPages } from '#web/pages/custody/lots/stock.controller.ts';
import { materialsTasks } from '#web/pages/custody/lots/tasks.ts';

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
      FlowController,
    ],
    pages: [IntakePages, StockPages, LotPages, RequestPages],
    providers: [provideFinder(finder), InlineRegistration, provideTasks(materialsTasks)],
  }),
)
export class LotsModule {}
