// Reminds a borrower once before the last day of a loan, and once after it. Reminders are scheduled for a borrower and
// a day, not for a lot. So loans that end together share one, and it names whatever is still due when it is sent.
import type { CommunityTables } from '#community';
import type { CustodyTables, LoanTables, LotEvent } from '#custody';
import { derivedId, instantOf, msOf, type Instant, type Recorded } from '#kernel';
import type { AddressedNotice } from './addressed-notice.ts';
import { materialHandlersOf } from './material-handlers.ts';
import type { PendingNotice, Scheduled } from './notice.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
/** A loan ends at local midnight, and reminders go out this long after a midnight, so that they wake nobody. */
const MORNING = 9 * HOUR;
/** Nobody needs a reminder of a day that was agreed less than this long ago. */
const FRESH_FOR = 6 * HOUR;

/**
 * The first reminder comes on the morning before the last day, or on the last day of a loan that is too fresh for that.
 * The second comes on the morning after. If the loan was entered later still, it waits for another morning, by which
 * time its return may have been entered too.
 */
function scheduleReminders(borrower: string, until: Instant, agreedAt: number): Scheduled<'loan-due'>[] {
  const earliest = agreedAt + FRESH_FOR;
  const morningAfter = msOf(until) + MORNING;
  const times = {
    before: [morningAfter - 2 * DAY, morningAfter - DAY].find((time) => time >= earliest),
    after: morningAfter + Math.max(0, Math.ceil((earliest - morningAfter) / DAY)) * DAY,
  };
  const subject = derivedId(borrower, until);
  return Object.entries(times).flatMap(([when, time]) => {
    if (time === undefined) return [];
    const data = { kind: 'loan-due', subject, since: instantOf(time), facts: { borrower, until } } as const;
    return { key: `loan-due.${subject}.${when}`, due: data.since, data };
  });
}

type OfLot<Type> = Recorded<Extract<LotEvent, { type: Type }>>;

export const remindOfLoan = ({ data: { to, loan }, time }: OfLot<'OfferAccepted'>): Scheduled<'loan-due'>[] =>
  loan?.returnBy === undefined ? [] : scheduleReminders(to, loan.returnBy, time);

/** The former day's reminders stay, because other loans may end on it. */
export const remindOfExtendedLoan = ({ data, time }: OfLot<'LoanExtended'>): Scheduled<'loan-due'>[] =>
  data.unaccepted ? [] : scheduleReminders(data.borrower, data.returnBy, time);

export interface LoanReminderTables {
  readonly community: CommunityTables;
  readonly custody: CustodyTables;
  readonly loans: LoanTables;
}

/** Returns undefined if nothing is due on that day any more, or if the day has passed before its first reminder. */
export function addressLoanReminder(
  { since, facts = {} }: PendingNotice,
  { community, custody, loans }: LoanReminderTables,
  now: Instant,
): AddressedNotice | undefined {
  const { borrower = '', until = since } = facts;
  const isOverdue = until <= since;
  if (!isOverdue && until <= now) return undefined;
  const lots = [...loans.loan.scan({ borrower })].flatMap(({ key, lender, owner, returnBy, accepted }) => {
    const lot = accepted && returnBy === until ? custody.lot.get(key) : undefined;
    // A lot that is offered back only waits for the other side to confirm that it has come.
    return lot && lot.offeredTo !== lender && lot.offeredTo !== owner ? lot : [];
  });
  const [first] = lots;
  if (!first) return undefined;
  const names = new Set(lots.map(({ material }) => custody.material.get(material)?.name ?? material));
  return {
    persons: materialHandlersOf(borrower, community, now),
    facts: {
      title: [...names].join(', '),
      at: until,
      path: lots.length === 1 ? `/lots/${first.key}` : '/loans',
      ...(isOverdue && { isOverdue }),
    },
  };
}
