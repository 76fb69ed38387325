import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { noticesRegistry } from './index.ts';
import * as handlers from './notice.handlers.ts';
import { NoticesController } from './notices.controller.ts';
import { UnsubscriptionController } from './unsubscription.controller.ts';

@Module(
  featureModule({
    registry: noticesRegistry,
    handlers: [handlers],
    controllers: [NoticesController, UnsubscriptionController],
  }),
)
export class NoticesModule {}
