// The wiring for My page. Apart from calendar addresses, its views and rules belong to other modules.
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
