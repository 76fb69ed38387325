// How long members must know beforehand that a meeting will decide a proposal, on phones or by hands.
import { type Rules, bodyOf, rulesFor } from '#community';
import { after, msOfDuration, type Duration, type Instant } from '#kernel';

const NOTICE = { days: 3 };

export const rulesOfMeeting = (meeting: { readonly council?: boolean }, rules: Rules): Rules =>
  rulesFor({ decidedBy: bodyOf(meeting) }, rules);

export const noticeOf = ({ reading }: Rules): Duration =>
  msOfDuration(reading) > msOfDuration(NOTICE) ? reading : NOTICE;

/** The earliest start of a meeting that could decide a proposal announced now. */
export const earliestMeetingTime = (rules: Rules, now: Instant): Instant => after(now, noticeOf(rules));
