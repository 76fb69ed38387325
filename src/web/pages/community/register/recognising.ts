// Lists the people who have claimed their first sign-in, and whose identity a steward must confirm. Each person's
// device shows a number, which the steward compares with this list.
import { listClaimedFirstSignIns, type RelinkingShown, type Somebody } from '#community';
import type { Visit } from '#web/visit.ts';

const MAX_ROWS = 200;

export interface Recognising {
  /** The people that this steward can confirm. */
  readonly waiting: readonly RelinkingShown[];
  /** The people whose letter or link this steward created. Another steward must confirm them. */
  readonly own: readonly RelinkingShown[];
}

export function listAwaitingRecognition({ people, now }: Pick<Visit, 'people' | 'now'>, viewer: Somebody): Recognising {
  const answered = listClaimedFirstSignIns(people, viewer, now, MAX_ROWS);
  return {
    waiting: answered.filter(({ movedBy }) => movedBy !== viewer.person),
    own: answered.filter(({ movedBy }) => movedBy === viewer.person),
  };
}
