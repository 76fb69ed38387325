// Says who has a loan, from whom, and until when, and what a handover meant for it.
import { hasLeft } from '#community';
import type { LoanHandoverRow, LoanRow, LotRow, TransferRow } from '#custody';
import { readsCommunity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { partyAsObject, partyRelativeToReader } from '../lots/naming.ts';

export const returnDayOf = ({ say }: Visit, { returnBy }: Pick<LoanRow, 'returnBy'>): string | undefined =>
  returnBy === null ? undefined : say.end.date(returnBy);

/** Undefined if members read of their own community's loan, which goes without saying. */
export const lenderNameOf = (visit: Visit, { lender }: LoanRow): string | undefined =>
  partyRelativeToReader(visit, lender).is === 'us' ? undefined : partyAsObject(visit, lender);

export function describeLoan(visit: Visit, loan: LoanRow): string {
  const { terms, offered, stillOwed } = visit.words.custody.loans;
  const borrower = partyAsObject(visit, loan.borrower);
  const day = returnDayOf(visit, loan);
  if (!loan.accepted) return offered({ borrower, day });
  const lent = terms({ lender: lenderNameOf(visit, loan), borrower, day });
  return readsCommunity(visit.viewer) && hasLeft(visit.people, loan.borrower) ? `${lent} ${stillOwed}` : lent;
}

/** Like `describeLoan`, but also says who changed the day. */
export function describeLoanInFull(visit: Visit, loan: LoanRow): string {
  const { extendedBy, extendedAt } = loan;
  if (extendedBy === null || extendedAt === null) return describeLoan(visit, loan);
  const changed = { name: visit.nameOf(extendedBy), day: visit.say.day(extendedAt) };
  return `${describeLoan(visit, loan)} ${visit.words.custody.loans.extend.changed(changed)}`;
}

export const hasLenderLeft = ({ people }: Visit, { lender }: LoanRow): boolean =>
  ['left', 'expelled'].includes(people.member.get(lender)?.status ?? '');

/** A return is in time if the lot came back by its day, whenever that was recorded. */
export function describeLoanHandover(visit: Visit, handover: LoanHandoverRow, transfer: TransferRow): string {
  const { lent, passedOn, returned, inTime, late } = visit.words.custody.loans.handover;
  const { step, returnBy } = handover;
  if (step !== 'returned') return (step === 'lent' ? lent : passedOn)({ day: returnDayOf(visit, handover) });
  const backAt = transfer.state === 'accepted' ? (transfer.arrivedAt ?? transfer.settledAt) : null;
  if (returnBy === null || backAt === null) return returned;
  return (backAt < returnBy ? inTime : late)({ day: visit.say.end.date(returnBy) });
}

export function nameLoanStep({ words }: Visit, { step }: LoanHandoverRow): string {
  const names: Readonly<Record<string, string>> = words.custody.loans.steps;
  return names[step] ?? step;
}

/** Who really has a lot. The books give a leaver's lots to the community, even one that the leaver still owes. */
export const holderOf = ({ community }: Visit, { custodian }: LotRow, loan: LoanRow | undefined): string =>
  loan?.accepted && custodian === community?.community ? loan.borrower : custodian;
