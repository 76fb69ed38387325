// Who is asked to confirm a count's large differences.
import { secondsFor } from '../../../custody/corrections/index.ts';
import type { CountRow } from '../../../custody/counts/index.ts';
import type { Visit } from '../../visit.ts';

export function mayConfirm({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  return !isPast && secondsFor(people, { proposedBy: countedBy }).includes(viewer.person ?? '');
}
