// How long members must know beforehand that a meeting will decide a proposal, on phones or by hands.
import { type Rules } from '#community';
import { after, msOfDuration, type Duration, type Instant } from '#kernel';

const NOTICE = { days: 3 };

export const noticeOf = ({ reading }: Rules): Duration =>
  msOfDuration(reading) > msOfDuration(NOTICE) ? reading : NOTICE;

/** The earliest start of a meeting that could decide a proposal announced now. */
export const earliestMeetingTime = (rules: Rules, now: Instant): Instant => after(now, noticeOf(rules));
