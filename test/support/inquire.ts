// Answers inquiries in the calling thread, for logs in memory.
import type { EventLog, LogReader } from '#event-log';
import type { EventCatalogue } from '#kernel';
import { readLogAsOf, type Inquire } from '#runtime';

export const inquireIn =
  (log: EventLog & Pick<LogReader, 'readOf' | 'readFacts'>, catalogue: EventCatalogue): Inquire =>
  (inquiry, asked, asOf) =>
    Promise.resolve(inquiry.answer(readLogAsOf(log, catalogue, asOf), asked));
