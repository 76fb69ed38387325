// Dates for downloads. They always have their year, because a download may be read years later.
import { boundsOfDay, type Day, type Period } from '#kernel';
import type { Visit } from '#web/visit.ts';

export const formatReportDay = ({ say }: Visit, day: Day): string =>
  say.dayAndYear(boundsOfDay(day, say.timeZone).start);

export const formatReportPeriod = (visit: Visit, { from, to }: Period): string =>
  visit.words.documentaries.period({ start: formatReportDay(visit, from), end: formatReportDay(visit, to) });
