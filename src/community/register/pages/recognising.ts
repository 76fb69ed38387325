// Who has answered a letter, and has to be recognised: each shows a number on the own screen, which stands beside the name here.
import { lettersAnswered, type RelinkingShown, type Somebody } from '#community';
import type { Visit } from '#web/visit.ts';

const MOST = 200;

export interface Recognising {
  /** Those whom the reader can confirm. */
  readonly waiting: readonly RelinkingShown[];
  /** Those for whom the reader has made the code. */
  readonly own: readonly RelinkingShown[];
}

export function recognisingIn({ people, now }: Pick<Visit, 'people' | 'now'>, viewer: Somebody): Recognising {
  const answered = lettersAnswered(people, viewer, now, MOST);
  return {
    waiting: answered.filter(({ movedBy }) => movedBy !== viewer.person),
    own: answered.filter(({ movedBy }) => movedBy === viewer.person),
  };
}
