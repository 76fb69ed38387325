import { Module } from '@nestjs/common';
import { ProofsModule } from '#history/proofs/proofs.module.ts';
import { featureModule } from '#http';
import { CalendarController } from './calendar.controller.ts';
import { DeadlineController } from './deadline.controller.ts';
import { myPageRegistry } from './index.ts';
import { MyCalendarController } from './my-calendar.controller.ts';
import { MyPageController } from './my-page.controller.ts';
import * as handlers from './my-page.handlers.ts';
import { ReceiptController } from './receipt.controller.ts';

@Module(
  featureModule({
    imports: [ProofsModule],
    registry: myPageRegistry,
    handlers: [handlers],
    controllers: [MyPageController, CalendarController, MyCalendarController, DeadlineController, ReceiptController],
  }),
)
export class MyPageModule {}
