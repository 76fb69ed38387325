// Decides whether the reader may confirm a count's large differences.
import { secondsFor } from '../../corrections/index.ts';
import type { CountRow } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export function mayConfirm({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  return !isPast && secondsFor(people, { proposedBy: countedBy }).includes(viewer.person ?? '');
}
