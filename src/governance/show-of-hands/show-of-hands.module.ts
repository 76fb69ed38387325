import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { showOfHandsRegistry } from './index.ts';
import { MeetingController } from './meeting.controller.ts';
import * as handlers from './meeting.handlers.ts';
import { handsForms } from './pages/hands.forms.ts';

@Module(
  featureModule({
    registry: showOfHandsRegistry,
    handlers: [handlers],
    controllers: [MeetingController],
    pages: [...handsForms],
  }),
)
export class ShowOfHandsModule {}
