import { possibleConfirmersOf } from '../../corrections/index.ts';
import type { CountRow } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export function mayConfirmCount({ viewer, people, isPast }: Visit, { countedBy }: CountRow): boolean {
  return !isPast && possibleConfirmersOf(people, { proposedBy: countedBy }).includes(viewer.person ?? '');
}
