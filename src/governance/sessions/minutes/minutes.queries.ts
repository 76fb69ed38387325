// Queries for minutes and agreements.
import { contentHash } from '#kernel';
import type { Read } from '#runtime';
import type { AgendaItem } from '../session.events.ts';
import type { SessionRow, SessionTables } from '../sessions.queries.ts';
import type { minutesTables } from './minutes.rows.ts';

export type MinutesRow = Read<typeof minutesTables.minutes.columns>;
export type AgreementRow = Read<typeof minutesTables.agreement.columns>;

/** How many unapproved minutes of each kind a session is offered. */
const MAX_TO_APPROVE = 20;

export const agreementsOf = ({ minutes, agreement }: SessionTables, session: string): AgreementRow[] =>
  (minutes.get(session)?.agreements ?? []).map((key) => agreement.require(key));

/** The agreements under an agenda item. Without `item`: those that have none, or whose item was removed. */
export function agreementsUnder(tables: SessionTables, row: SessionRow, item: AgendaItem | undefined): AgreementRow[] {
  const listed = (item ? [item] : row.agenda).map((one) => contentHash(one));
  const isListed = (one: AgreementRow): boolean => one.item !== null && listed.includes(contentHash(one.item));
  return agreementsOf(tables, row.key).filter((one) => isListed(one) === (item !== undefined));
}

/** An agreement with what a reader needs to weigh it: whether its minutes are approved, and how it came on record. */
export function withStanding({ session, minutes }: SessionTables, row: AgreementRow) {
  const { approvedIn, approvedBy } = minutes.require(row.session);
  return { ...row, approvedIn, approvedBy, enteredAt: session.require(row.session).enteredAt };
}

export interface EarlierMinutes {
  readonly row: SessionRow;
  readonly minutes: MinutesRow;
}

/** The earlier minutes that a session has approved or still could: the latest first, and emergencies last. */
export function minutesBefore({ session, minutes }: SessionTables, later: SessionRow): EarlierMinutes[] {
  // Entering many old sessions must not push last week's minutes off the list.
  const unapproved = [false, true].map((enteredAfterwards) => ({ state: 'unapproved' as const, enteredAfterwards }));
  return [{ approvedIn: later.key }, ...unapproved]
    .flatMap((where) => minutes.list({ where, order: 'newest', limit: MAX_TO_APPROVE }).rows)
    .map((one) => ({ row: session.require(one.key), minutes: one }))
    .filter(({ row }) => row.beginsAt < later.beginsAt)
    .toSorted((a, b) => b.row.kind.localeCompare(a.row.kind) || b.row.beginsAt.localeCompare(a.row.beginsAt));
}
