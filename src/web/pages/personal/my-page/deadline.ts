// Describes an upcoming deadline, for Today and the wall.
import type { Sentence } from '#messages';
import { linkTo } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { deadlinePathOf, type UpcomingDeadline } from '#personal/my-page';

export function describeDeadline(visit: Visit, deadline: UpcomingDeadline): { what: Sentence; when: string } {
  const { words, say } = visit;
  const kind = 'unratified' in deadline && deadline.unratified !== undefined ? 'unratified' : deadline.what;
  return {
    what: words.today.runsOut[kind]({ link: linkTo(visit.to(deadlinePathOf(deadline))), title: deadline.title }),
    when: (kind === 'vote-opens' ? say : say.end).moment(deadline.at),
  };
}
