// Describes a handover that a keeper recorded on behalf of somebody without an account.
import type { TransferRow } from '#custody';
import type { Visit } from '#web/visit.ts';

/** Returns undefined if both sides acted for themselves. */
export function describeRecordedOnBehalf(visit: Visit, transfer: TransferRow | undefined): string | undefined {
  if (!transfer?.enteredBy || !transfer.enteredFor) return undefined;
  const absent = transfer.enteredFor.map((party) => visit.name(party));
  return visit.words.custody.sales.entered({
    keeper: visit.nameOf(transfer.enteredBy),
    absent: visit.say.list(absent),
  });
}

/** Whether a keeper recorded that a lot went back to its owner, without the word of whoever had it. */
export const isRecordedReturn = ({ state, from, to, owner, enteredFor }: TransferRow): boolean =>
  state === 'accepted' && to === owner && enteredFor !== null && enteredFor.includes(from);
