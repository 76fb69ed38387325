// My page's wiring. Its views and rules are those of the modules it is composed of, but for the addresses of calendars.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { calendarAddressesView } from './calendar-address.ts';
import { DeadlineController } from './deadline.controller.ts';
import { MyCalendarController } from './my-calendar.controller.ts';
import { MyPageController } from './my-page.controller.ts';
import { myPageBindings } from './my-page.handlers.ts';
import { ReceiptController } from './receipt.controller.ts';

@Module(
  featureModule({
    controllers: [MyPageController, MyCalendarController, DeadlineController, ReceiptController],
    bindings: myPageBindings,
    views: [calendarAddressesView],
  }),
)
export class MyPageModule {}
