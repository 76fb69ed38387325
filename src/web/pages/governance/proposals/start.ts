// Says when a protocol started, in the same words on every page.
import type { Visit } from '#web/visit.ts';
import { findTimeInForce } from '#governance/protocol-status/courses.queries.ts';
import type { Phase } from '#governance/protocol-status/courses.rows.ts';

/** `14 April`, or `14 April, amended 12 November`. It takes the place of the day in a text such as `since {day}`. */
export function describeStart({ words, say }: Visit, phases: readonly Phase[]): string {
  const time = findTimeInForce(phases);
  if (!time) return '';
  const start = say.day(time.since);
  const day = say.day(time.amendedAt ?? time.since);
  return day === start ? start : words.decisions.protocols.amended({ start, day });
}
