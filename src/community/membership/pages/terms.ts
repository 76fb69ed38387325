// Times that a form offers to choose from.
import { after, instantOf, msOf, type Duration, type Instant } from '#kernel';

const DAY = 86_400_000;

/** When a term from now ends, at midnight: a form that is shown again on the same day says the same. */
export const endOfTerm = (now: Instant, term: Duration): Instant =>
  instantOf(Math.floor(msOf(after(now, term)) / DAY) * DAY);
