// My page's wiring. Its views and rules are those of the rooms it is composed of, but for the addresses of calendars.
import { Module } from '@nestjs/common';
import { domainRoom } from '../http/index.ts';
import { calendarAddressesView } from './calendar-address.ts';
import { DeadlineController } from './deadline.controller.ts';
import { MyCalendarController } from './my-calendar.controller.ts';
import { MyPageController } from './my-page.controller.ts';
import { myPageHandlings } from './my-page.handlings.ts';
import { ReceiptController } from './receipt.controller.ts';

@Module(domainRoom({ controllers: [MyPageController, MyCalendarController, DeadlineController, ReceiptController], handlings: myPageHandlings, views: [calendarAddressesView] }))
export class MyPageModule {}
