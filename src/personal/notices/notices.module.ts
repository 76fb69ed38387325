// The wiring for notices.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { noticeBindings } from './notice.handlers.ts';
import { NoticesController } from './notices.controller.ts';
import { noticesProcess } from './notices.process.ts';
import { noticesView } from './notices.view.ts';
import { UnsubscriptionController } from './unsubscription.controller.ts';

@Module(
  featureModule({
    controllers: [NoticesController, UnsubscriptionController],
    bindings: noticeBindings,
    views: [noticesView],
    processes: [noticesProcess],
  }),
)
export class NoticesModule {}
