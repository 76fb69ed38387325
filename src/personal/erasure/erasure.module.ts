// The wiring for erasing a person’s name and personal texts.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { ErasureController } from './erasure.controller.ts';
import {
  DropErasureRequestHandler,
  ErasePersonHandler,
  OrderErasureHandler,
  RequestErasureHandler,
} from './erasure.handlers.ts';
import { erasureRegistry } from './erasure.registry.ts';
import { OwnDataController } from './own-data.controller.ts';

@Module(
  featureModule({
    ...erasureRegistry,
    controllers: [ErasureController, OwnDataController],
    handlers: [RequestErasureHandler, DropErasureRequestHandler, ErasePersonHandler, OrderErasureHandler],
  }),
)
export class ErasureModule {}
