import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { CalendarController } from './calendar.controller.ts';
import { DeadlineController } from './deadline.controller.ts';
import { myPageRegistry } from './index.ts';
import { MyCalendarController } from './my-calendar.controller.ts';
import { MyPageController } from './my-page.controller.ts';
import * as handlers from './my-page.handlers.ts';
import { ReceiptController } from './receipt.controller.ts';
import { CalendarPages } from '#web/pages/personal/my-page/calendar.controller.ts';
import { MyPages } from '#web/pages/personal/my-page/my-page.controller.ts';
import { TokenPages } from '#web/pages/personal/my-page/tokens.controller.ts';

@Module(
  featureModule({
    registry: myPageRegistry,
    handlers: [handlers],
    controllers: [MyPageController, CalendarController, MyCalendarController, DeadlineController, ReceiptController],
    pages: [CalendarPages, MyPages, TokenPages],
  }),
)
export class MyPageModule {}
