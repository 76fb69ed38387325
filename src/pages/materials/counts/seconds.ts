// Who is asked to confirm a count's large differences.
import { secondsTo } from '../../../community/index.ts';
import type { CountRow } from '../../../custody/counts/index.ts';
import type { Visit } from '../../visit.ts';

export function mayConfirm({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  const seconds = secondsTo(countedBy, (role) => [...people.role.scan({ role })].flatMap(({ resting, person }) => (resting ? [] : person)));
  return !isPast && seconds.includes(viewer.person ?? '');
}
