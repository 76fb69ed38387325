// Whom the minutes list as present or excused. Rolls and quorums never read this: they go by `voting/presence.ts`.
import type { Admission } from '#community';
import { ignoreUnknown, type Instant } from '#kernel';
import type { PresenceEvent } from '../../voting/presence.ts';
import type { ApologyEvent } from '../apology.ts';
import type { MinutesEvent } from './minutes.events.ts';
import { spanOf, type MinutesText } from './text.ts';

export type AttendeeEvent = PresenceEvent | ApologyEvent | Extract<MinutesEvent, { type: 'AttendanceCorrected' }>;

export const PRESENCE_EVENTS = [
  'CheckedIn',
  'CheckedOut',
  'MarkedPresent',
  'MarkedAbsent',
  'PresenceConfirmed',
] as const;
export const APOLOGY_EVENTS = ['ApologySent', 'ApologyWithdrawn'] as const;

export interface Attendee {
  readonly isListed: boolean;
  /** Whether they said so themselves, and no steward has taken that back. */
  readonly hasCheckedIn: boolean;
  /** The start for which they sent apologies. These do not hold for a session that has moved since. */
  readonly apologisedFor: Instant | null;
}

export const INITIAL_ATTENDEE: Attendee = { isListed: false, hasCheckedIn: false, apologisedFor: null };

/** Whoever leaves stays on the list, unless the session had yet to be opened. */
export function evolveAttendee(attendee: Attendee, event: AttendeeEvent, wasOpened: boolean): Attendee {
  switch (event.type) {
    case 'CheckedIn':
    case 'PresenceConfirmed':
      return { ...attendee, isListed: true, hasCheckedIn: true };
    case 'MarkedPresent':
      return { ...attendee, isListed: true };
    case 'CheckedOut':
      return wasOpened ? attendee : { ...attendee, isListed: false, hasCheckedIn: false };
    case 'MarkedAbsent':
      return { ...attendee, isListed: false, hasCheckedIn: false };
    case 'AttendanceCorrected':
      return { ...attendee, isListed: event.data.present };
    case 'ApologySent':
      return { ...attendee, apologisedFor: event.data.beginsAt };
    case 'ApologyWithdrawn':
      return { ...attendee, apologisedFor: null };
    default:
      return ignoreUnknown(attendee, event);
  }
}

/** For a session that was held without the service, anybody who has ever been a member may have been there. */
export function wasMemberAt(text: Omit<MinutesText, 'changes'>, admissions: readonly Admission[]): boolean {
  const [from, to] = text.called ? spanOf(text) : [0, Infinity];
  return admissions.some(({ position, until = Infinity }) => position <= to && until > from);
}
