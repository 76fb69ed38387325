// Computes the end dates that forms offer for a suspension or an appointment.
import { after, instantOf, msOf, type Duration, type Instant } from '#kernel';

const DAY = 86_400_000;

/** The end of a term that starts now, rounded down to midnight UTC so that a form offers the same value all day. */
export const endOfTerm = (now: Instant, term: Duration): Instant =>
  instantOf(Math.floor(msOf(after(now, term)) / DAY) * DAY);
