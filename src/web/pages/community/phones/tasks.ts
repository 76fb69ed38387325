// Tells a person and the stewards that somebody may be guessing the person's PIN.
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { wrongPinsView } from '#community/phones/wrong-pins.view.ts';

const SHOWN_FOR = { days: 7 };

export async function wrongPinTasks(visit: Visit): Promise<Task[]> {
  const { person = '', roles } = visit.viewer;
  const { wrongPins: words } = visit.words.phone;
  const { wait } = await visit.read(wrongPinsView);
  const rows = roles.includes('steward') ? [...wait.scan()] : [wait.get(person) ?? []].flat();
  return rows
    .filter(({ at }) => visit.now < after(at, SHOWN_FOR))
    .map(({ key, wrongPins: count, at }) => ({
      kind: 'wrong-pins',
      urgency: 'low',
      title: words.title({ name: visit.name(key), count, when: visit.formatDayAndTime(at) }),
      ...(key === person
        ? { href: '/my-page#devices', action: words.own }
        : { href: `/members/${key}`, action: words.other }),
    }));
}
