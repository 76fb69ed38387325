// Exports deadlines and events as iCalendar (RFC 5545), for people's calendar apps.
import ical, { ICalCalendarMethod, ICalEventStatus, ICalEventTransparency } from 'ical-generator';
import { formatDeadlineInWords, instantOf, formatTimeInWords, type Instant } from '#kernel';
import { isolate } from '#messages';
import { nextStep } from '#runtime';

/** An event or a deadline. */
export interface CalendarEntry {
  /** Stays the same when the entry is rescheduled. */
  readonly uid: string;
  readonly at: Instant;
  /** The end time, if the entry has a duration. */
  readonly until?: Instant;
  readonly location?: string;
  /** True for a deadline, and false for a start time. */
  readonly isEnd?: boolean;
  readonly isCalledOff?: boolean;
  readonly summary: string;
  readonly description: string;
  /** The URL of the entry's page. */
  readonly url: string;
  /**
   * The log position of the entry's last change. Calendar apps replace their copy of the entry when this number goes
   * up.
   */
  readonly since: number;
}

export interface CalendarParts {
  readonly name: string;
  /** An IANA time zone, used for the times in descriptions. The entries' own times are in UTC. */
  readonly timeZone: string;
  /** A BCP 47 language tag, such as `en`. */
  readonly language: string;
  readonly entries: readonly CalendarEntry[];
  /** Gives the log time at a position, in ms. */
  readonly timeOf: (position: number) => number;
}

export const CALENDAR = 'text/calendar; charset=utf-8';

/** Matches control characters, which iCalendar cannot represent. */
const CONTROL_CHARACTERS = /[\p{Cc}--[\n\t]]/gv;

/** The library escapes the texts of events, but not the calendar's name. */
const escapeCalendarText = (text: string): string => text.replaceAll(/[\\;,]/g, '\\$&').replaceAll('\n', '\\n');

const sanitiseText = (text: string): string => isolate(text.toWellFormed().replace(CONTROL_CHARACTERS, ' '));

const ENTRIES_IN_A_STEP = 50;
const END = 'END:VCALENDAR';

/** A calendar's text without its last line. */
function renderWithoutEnd({ name, timeZone, language, entries, timeOf }: CalendarParts): string {
  const prodId = { company: 'Biolithic', product: 'Biolithic', language: 'EN' };
  const calendar = ical({ name: escapeCalendarText(sanitiseText(name)), method: ICalCalendarMethod.PUBLISH, prodId });
  for (const { uid, at, until, location, isEnd, isCalledOff, summary, description, url, since } of entries) {
    const changed = instantOf(timeOf(since));
    calendar.createEvent({
      id: uid,
      start: at,
      end: until ?? null,
      location: location === undefined ? null : sanitiseText(location),
      stamp: changed,
      lastModified: changed,
      sequence: since,
      summary: sanitiseText(summary),
      description: sanitiseText(
        `${description}\n${(isEnd ? formatDeadlineInWords : formatTimeInWords)(at, timeZone, language)} (${timeZone})`,
      ),
      url,
      status: isCalledOff ? ICalEventStatus.CANCELLED : null,
      // An entry such as a vote's close should not mark anybody as busy.
      transparency: ICalEventTransparency.TRANSPARENT,
    });
  }
  return calendar.toString().trimEnd().slice(0, -END.length);
}

/**
 * Renders the calendar. The same input gives the same file, because SEQUENCE and LAST-MODIFIED come from log positions.
 */
export async function renderCalendar(parts: CalendarParts): Promise<string> {
  const head = renderWithoutEnd({ ...parts, entries: [] });
  // Insert X-WR-TIMEZONE by hand. The library would put it after the events, which RFC 5545 does not allow.
  let text = head.replace('METHOD:PUBLISH\r\n', `METHOD:PUBLISH\r\nX-WR-TIMEZONE:${parts.timeZone}\r\n`);
  for (let at = 0; at < parts.entries.length; at += ENTRIES_IN_A_STEP) {
    await nextStep();
    text += renderWithoutEnd({ ...parts, entries: parts.entries.slice(at, at + ENTRIES_IN_A_STEP) }).slice(head.length);
  }
  return `${text}${END}\r\n`;
}
