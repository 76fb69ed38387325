import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ErasureController } from './erasure.controller.ts';
import * as handlers from './erasure.handlers.ts';
import { erasureRegistry } from './index.ts';
import { OwnDataController } from './own-data.controller.ts';

@Module(
  featureModule({
    registry: erasureRegistry,
    handlers: [handlers],
    controllers: [ErasureController, OwnDataController],
  }),
)
export class ErasureModule {}
