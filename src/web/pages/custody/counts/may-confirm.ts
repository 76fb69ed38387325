import { possibleConfirmersOf } from '#custody/corrections';
import type { CountRow } from '#custody/counts';
import type { Visit } from '#web/visit.ts';

export function mayConfirmCount({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  return !isPast && possibleConfirmersOf(people, { proposedBy: countedBy }).includes(viewer.person ?? '');
}
