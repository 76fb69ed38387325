// The personal area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { AlertPages } from './alerts/alerts.controller.ts';
import { ErasurePages } from './erasure/erasure.controller.ts';
import { OwnDataPages } from './erasure/own-data.controller.ts';
import { CalendarPages } from './my-page/calendar.controller.ts';
import { MyPages } from './my-page/my-page.controller.ts';
import { TokenPages } from './my-page/tokens.controller.ts';
import { RecordPages } from './notices/records.controller.ts';
import { TestLetters } from './notices/test-letter.controller.ts';

export const personalPages = {
  controllers: [AlertPages, ErasurePages, OwnDataPages, CalendarPages, MyPages, TokenPages, RecordPages, TestLetters],
  providers: [],
};
