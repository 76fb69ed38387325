import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { noticesRegistry } from './index.ts';
import * as handlers from './notice.handlers.ts';
import { NoticesController } from './notices.controller.ts';
import { UnsubscriptionController } from './unsubscription.controller.ts';
import { RecordPages } from '#web/pages/personal/notices/records.controller.ts';
import { TestLetters } from '#web/pages/personal/notices/test-letter.controller.ts';

@Module(
  featureModule({
    registry: noticesRegistry,
    handlers: [handlers],
    controllers: [NoticesController, UnsubscriptionController],
    pages: [RecordPages, TestLetters],
  }),
)
export class NoticesModule {}
