import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { provideTasks } from '#web/provide-tasks.ts';
import { ErasureController } from './erasure.controller.ts';
import * as handlers from './erasure.handlers.ts';
import { erasureRegistry } from './index.ts';
import { OwnDataController } from './own-data.controller.ts';
import { ErasurePages } from '#web/pages/personal/erasure/erasure.controller.ts';
import { erasureTasks } from '#web/pages/personal/erasure/tasks.ts';

@Module(
  featureModule({
    registry: erasureRegistry,
    handlers: [handlers],
    controllers: [ErasureController, OwnDataController],
    pages: [ErasurePages],
    providers: [provideTasks(erasureTasks)],
  }),
)
export class ErasureModule {}
