// Decides whether the reader may confirm a count's large differences.
import { possibleConfirmersOf } from '../../corrections/index.ts';
import type { CountRow } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export function mayConfirm({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  return !isPast && possibleConfirmersOf(people, { proposedBy: countedBy }).includes(viewer.person ?? '');
}
