// Whom the minutes list as present or excused. Rolls and quorums never read this: they go by `voting/presence.ts`.
import { ignoreUnknown } from '#kernel';
import type { PresenceEvent } from '../../voting/presence.ts';
import type { ApologyEvent } from '../apology.ts';
import type { MinutesEvent } from './minutes.events.ts';

export type AttendeeEvent = PresenceEvent | ApologyEvent | Extract<MinutesEvent, { type: 'AttendanceCorrected' }>;

export interface Attendee {
  readonly isListed: boolean;
  /** Whether they said so themselves, and no steward has taken that back. */
  readonly hasCheckedIn: boolean;
  readonly hasApologised: boolean;
}

export const STRANGER: Attendee = { isListed: false, hasCheckedIn: false, hasApologised: false };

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
    case 'ApologyWithdrawn':
      return { ...attendee, hasApologised: event.type === 'ApologySent' };
    default:
      return ignoreUnknown(attendee, event);
  }
}
