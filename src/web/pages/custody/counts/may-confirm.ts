import { possibleConfirmersOf } from '#custody/corrections';
import type { CountLine } from '#custody/counts';
import type { Visit } from '#web/visit.ts';

/** Whether the reader is a second person for a line that waits. */
export function isSecondFor({ viewer, people, isPast }: Visit, { outcome, enteredBy }: CountLine): boolean {
  if (isPast || outcome !== 'waiting') return false;
  return possibleConfirmersOf(people, { proposedBy: enteredBy }).includes(viewer.person ?? '');
}

export const isOwnWaiting = ({ viewer, isPast }: Visit, { outcome, enteredBy }: CountLine): boolean =>
  !isPast && outcome === 'waiting' && enteredBy === viewer.person;

/** A line that does not fit needs a slip from whoever typed it. Any other needs a second person, and whoever reopened it must know. */
export function waitsForReader(visit: Visit, line: CountLine): boolean {
  if (line.because === 'does-not-fit') return isOwnWaiting(visit, line);
  return isSecondFor(visit, line) || (line.because === 'grown' && isOwnWaiting(visit, line));
}
