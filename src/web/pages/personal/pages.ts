// Lists the pages and forms of the personal area for `WebModule`.
import type { AreaPages } from '../area-pages.ts';
import { AlertPages } from './alerts/alerts.controller.ts';
import { ErasurePages } from './erasure/erasure.controller.ts';
import { CalendarPages } from './my-page/calendar.controller.ts';
import { MyPages } from './my-page/my-page.controller.ts';
import { TokenPages } from './my-page/tokens.controller.ts';
import { RecordPages } from './notices/records.controller.ts';
import { TestLetters } from './notices/test-letter.controller.ts';

export const personalPages: AreaPages = {
  controllers: [AlertPages, ErasurePages, CalendarPages, MyPages, TokenPages, RecordPages, TestLetters],
  providers: [],
};
