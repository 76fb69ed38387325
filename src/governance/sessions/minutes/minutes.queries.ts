// Queries for minutes and agreements.
import {
  listCouncillors,
  type CommunityTables,
  type Decided,
  type Rules,
  bodyOf,
  hasCouncil,
  isForCouncil,
} from '#community';
import { instantOf, maySee, msOf, readsCommunity, type Audience, type Viewer } from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type RequestedPage } from '#runtime';
import { itemOf, type TableVote } from '../../proposal-state/table-vote.ts';
import { findWaitingTableVote } from '../../protocol-status/council.queries.ts';
import { findVisibleProposal, type GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';
import { presenceKey } from '../../voting/presence.rows.ts';
import type { AgendaItem } from '../session.events.ts';
import type { SessionRow, SessionTables } from '../sessions.queries.ts';
import type { Minutes, Objection } from './document.ts';
import { withPresentSubject } from './earlier-words.ts';
import type { AgreementState, minutesTables } from './minutes.rows.ts';
import { toReadableText } from './readable.ts';
import { approvingOf, type Approving } from './shortfall.ts';
import { hasOutcome, titlePositionOf, type MinutesItem, type MinutesText, type Stamp, heldAtOf } from './text.ts';
import { listCertifiedRounds } from '../../protocol-status/votes.queries.ts';

export type MinutesRow = Read<typeof minutesTables.minutes.columns>;
export type AgreementRow = Read<typeof minutesTables.agreement.columns>;
export type ObjectionRow = Read<typeof minutesTables.objection.columns>;

/** How many unapproved minutes of each kind a session is offered. */
const MAX_TO_APPROVE = 20;

/** Those who may attend a meeting. */
export const countMembers = ({ member }: CommunityTables): number =>
  member.count({ status: 'member' }) + member.count({ status: 'suspended' });

/** Who a meeting was for, as of its beginning: how many members there were or, for the council's, who sat on it. */
export const findInvited = (then: CommunityTables, text: MinutesText) =>
  text.council ? { councillors: listCouncillors(then, instantOf(heldAtOf(text))) } : { members: countMembers(then) };

export const textOf = ({ text, change }: SessionTables, session: string): MinutesText => ({
  ...text.require(session).text,
  changes: [...change.scan({ session })].map((row) => row.change),
});

/** A proposal has its title of the meeting. A visitor never gets one that was replaced before it became public. */
export function findItemTitle(
  governance: GovernanceTables,
  viewer: Viewer,
  text: MinutesText,
  item: MinutesItem,
): string | undefined {
  if ('words' in item) return item.words;
  const now = findVisibleProposal(governance, viewer, item.proposal);
  const rounds = now && now.textRevision > 1 ? [now, ...listCertifiedRounds(governance, item.proposal)] : [];
  const freezes = rounds.flatMap(({ frozenAt }) => frozenAt ?? []);
  const position = titlePositionOf(text, item, freezes);
  if (!now || position === undefined) return now?.title;
  const then = governance.proposal.getAt(item.proposal, position);
  if (then?.textRevision === now.textRevision) return now.title;
  return readsCommunity(viewer) || then?.shown !== 'community' ? then?.title : undefined;
}

/** The titles of a session's agenda, in order. */
export function listAgendaTitles(tables: SessionTables, governance: GovernanceTables, viewer: Viewer, session: string) {
  const text = textOf(tables, session);
  return text.items
    .filter(({ isTakenOff }) => !isTakenOff)
    .map((item) => findItemTitle(governance, viewer, text, item));
}

export const toObjection = (row: ObjectionRow): Objection => ({
  objection: row.key,
  agreement: row.agreement ?? undefined,
  by: row.by,
  statement: row.statement,
  position: row.since,
  time: msOf(row.at),
});

/** The part of a session's minutes that the view has, as far as the viewer may read it. */
export const writtenOf = (
  tables: SessionTables,
  viewer: Viewer,
  session: string,
): Pick<Minutes, 'text' | 'objections'> => ({
  text: toReadableText(textOf(tables, session), viewer),
  objections: [...tables.objection.scan({ session })].map(toObjection),
});

const readersOf = ({ session, key }: AgreementRow): Audience[] => [{ decision: session, part: key }];

export const mayReadAgreement = (viewer: Viewer, row: AgreementRow): boolean => maySee(viewer, readersOf(row));

export function findVisibleAgreement(
  { agreement }: SessionTables,
  viewer: Viewer,
  id: string,
): AgreementRow | undefined {
  const row = agreement.get(id);
  return row && mayReadAgreement(viewer, row) ? row : undefined;
}

/** A page of the agreements that the viewer may read. By default, the latest come first. */
export const listAgreements = (
  { agreement }: SessionTables,
  viewer: Viewer,
  {
    state,
    order = 'newest',
    ...page
  }: RequestedPage & { readonly state?: AgreementState | undefined; readonly order?: 'oldest' | 'newest' },
): Page<AgreementRow> =>
  readVisiblePage(viewer, readersOf, (later) =>
    agreement.list({ ...toPageOptions(page, later), order, ...(state && { where: { state } }) }),
  );

/** An agreement with what a reader needs to weigh it: whether its minutes are approved, and how it came on record. */
export function withStanding<Row extends AgreementRow>(tables: SessionTables, row: Row) {
  const { approvedIn, approvedBy, approvalLacks } = tables.minutes.require(row.session);
  const { text } = tables.text.require(row.session);
  const changed = [...tables.change.scan({ subject: row.key })].findLast(({ change }) => change.isLate)?.change;
  const instantOrNull = (stamp: Stamp | undefined) => (stamp ? instantOf(stamp.time) : null);
  const dates = { enteredAt: instantOrNull(text.entered), changedAt: instantOrNull(changed) };
  return {
    ...row,
    item: row.item && withPresentSubject(text, row.item),
    approvedIn,
    approvedBy,
    approvalLacks,
    ...dates,
  };
}

/**
 * For each of a meeting's items that has a record: whether a vote on it is counted, or waits for witnesses.
 * @param canStillCount false once the meeting's records can no longer be confirmed
 */
export function readItemVotes(
  governance: GovernanceTables,
  session: string,
  canStillCount = true,
): Map<string, boolean> {
  const records = [...governance.tableVote.scan({ session })].filter(({ state }) => state !== 'taken-back');
  const stands = ({ state, proposal, record }: TableVote): boolean =>
    state === 'counted' ||
    (canStillCount && findWaitingTableVote(governance, governance.proposal.require(proposal))?.record === record);
  return new Map([...Map.groupBy(records, itemOf)].map(([item, tables]) => [item, tables.some(stands)]));
}

/**
 * The items of the last meeting that got no outcome, or whose vote is void, unless this one has them already.
 * The last meeting is the latest of the same title, or else the latest that does not repeat.
 * @param mayCopyFrom whether that meeting's items may appear on this one's agenda
 */
export function listItemsNotReached(
  tables: SessionTables,
  row: SessionRow,
  readVotes: (session: string) => Map<string, boolean>,
  mayCopyFrom: (session: string) => boolean,
): MinutesItem[] {
  const held = tables.session
    .list({ where: { state: 'closed', kind: 'ordinary' }, order: 'newest' })
    .rows.filter(
      ({ openedAt, beginsAt, council }) => openedAt !== null && beginsAt < row.beginsAt && council === row.council,
    )
    .toSorted((a, b) => b.beginsAt.localeCompare(a.beginsAt));
  const last = held.find(({ title }) => title === row.title) ?? held.find(({ series }) => series === null);
  if (!last || !mayCopyFrom(last.key)) return [];
  const text = textOf(tables, last.key);
  const subjectOf = (item: AgendaItem): string => ('words' in item ? item.words : item.proposal);
  const listed = new Set(row.agenda.map(subjectOf));
  const votes = readVotes(last.key);
  return text.items.filter(
    (item) => !item.isTakenOff && !(votes.get(item.id) ?? hasOutcome(text, item)) && !listed.has(subjectOf(item)),
  );
}

export interface EarlierMinutes {
  readonly row: SessionRow;
  readonly minutes: MinutesRow;
}

/** Each body approves its own minutes. A council without powers cannot meet again, so the members approve its last. */
export const approvesMinutesOf = (later: Decided, earlier: Decided, rules: Rules | undefined): boolean =>
  bodyOf(later) === bodyOf(earlier) || (isForCouncil(earlier) && !hasCouncil(rules));

/**
 * A councillor can still confirm an approval after the close, until that meeting's own minutes are fixed. But a meeting
 * cannot have approved what was written after it.
 */
export function canApproveAt({ minutes, text }: SessionTables, later: SessionRow, earlier: string): boolean {
  const closedAt = text.get(later.key)?.text.closed?.position ?? 0;
  const isUnchanged = (text.get(earlier)?.since ?? Infinity) < closedAt;
  return later.state === 'open' || (later.council && isUnchanged && minutes.get(later.key)?.state === 'unapproved');
}

export const isListedAt = ({ attendee }: SessionTables, session: string, person: string): boolean =>
  attendee.get(presenceKey(session, person))?.isListed === true;

/** The earlier minutes that a session has approved or still could: the latest first, and emergencies last. */
export function minutesBefore(
  { session, minutes }: SessionTables,
  later: SessionRow,
  rules: Rules | undefined,
): EarlierMinutes[] {
  // Entering many old sessions must not push last week's minutes off the list.
  const unapproved = [false, true].map((enteredAfterwards) => ({ state: 'unapproved' as const, enteredAfterwards }));
  return [{ approvedIn: later.key }, ...unapproved]
    .flatMap((where) => minutes.list({ where, order: 'newest', limit: MAX_TO_APPROVE }).rows)
    .map((one) => ({ row: session.require(one.key), minutes: one }))
    .filter(({ row }) => row.beginsAt < later.beginsAt)
    .filter((one) => one.minutes.approvedIn === later.key || approvesMinutesOf(later, one.row, rules))
    .toSorted((a, b) => b.row.kind.localeCompare(a.row.kind) || b.row.beginsAt.localeCompare(a.row.beginsAt));
}

/** The facts by which a later session may or may not approve a session's minutes. */
export const readApproving = (tables: SessionTables, earlier: string, later: string): Approving =>
  approvingOf(textOf(tables, earlier), textOf(tables, later), tables.attendance.require(later));
