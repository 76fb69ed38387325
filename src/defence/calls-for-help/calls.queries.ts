// Queries on calls for help. Members see everything. Somebody who only has the link sees the appeal, its needs and
// their own pledge.
import type { Instant } from '#kernel';
import { mapPage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { isOutstanding, pledgeStateAt, tallyNeed, type Tally } from './call.ts';
import type { callsView } from './calls.view.ts';
import { isCallCode, pledgeIdFromReceipt, type Keys } from './links.ts';
import { callRejections } from './rejections.ts';

export const CALL_STATES = ['open', 'enough', 'ended'] as const;

type Tables = typeof callsView.tables;
export type CallTables = ReaderOf<Tables>;
type CallRow = Read<Tables['call']['columns']>;
export type PledgeRow = Read<Tables['pledge']['columns']>;

/** The part of a call that anybody with its link can see. */
export interface Board {
  readonly title: string;
  readonly message: string | null;
  readonly where: string;
  readonly until: Instant;
  readonly state: (typeof CALL_STATES)[number];
  readonly needs: readonly Tally[];
}

export type CallDetails = Omit<CallRow, 'needs'> & Board;

/** How many of the newest calls to search for ones that are still running. */
const RECENT_CALLS = 50;

const withCurrentState = (row: PledgeRow, now: Instant): PledgeRow => ({ ...row, state: pledgeStateAt(row, now) });

/** A call's pledges, oldest first, excluding withdrawn and removed ones. */
export const listPledges = ({ pledge }: CallTables, call: string, now: Instant): PledgeRow[] =>
  [...pledge.scan({ call })]
    .filter(({ state }) => state !== 'withdrawn' && state !== 'removed')
    .map((row) => withCurrentState(row, now));

const isRunning = ({ endedAt, until }: CallRow, now: Instant): boolean => endedAt === null && now < until;

function toCallDetails(tables: CallTables, row: CallRow, now: Instant): CallDetails {
  const pledges = listPledges(tables, row.key, now);
  const needs = row.needs.map((need) => tallyNeed(need, pledges, now));
  const running = needs.some(({ missing }) => missing > 0) ? 'open' : 'enough';
  return { ...row, needs, state: isRunning(row, now) ? running : 'ended' };
}

export function callById(tables: CallTables, id: string, now: Instant): CallDetails | undefined {
  const row = tables.call.get(id);
  return row && toCallDetails(tables, row, now);
}

/** A page of calls, newest first, optionally for one subject. */
export const listCalls = (
  tables: CallTables,
  now: Instant,
  { subject, ...page }: RequestedPage & { readonly subject?: string | undefined },
): Page<CallDetails> =>
  mapPage(
    tables.call.list({
      ...(subject === undefined ? {} : { where: { subject } }),
      order: 'newest',
      ...toPageOptions(page),
    }),
    (row) => toCallDetails(tables, row, now),
  );

export const listRunningCalls = (tables: CallTables, now: Instant): CallDetails[] =>
  tables.call
    .list({ order: 'newest', limit: RECENT_CALLS })
    .rows.filter((row) => isRunning(row, now))
    .map((row) => toCallDetails(tables, row, now));

/** The running calls for an incident, gathering or rally, and the pledges that they still expect. */
export function findExpectedHelp(tables: CallTables, subject: string, now: Instant) {
  const calls = [...tables.call.scan({ subject })].filter((row) => isRunning(row, now));
  return { calls, pledges: calls.flatMap(({ key }) => listPledges(tables, key, now)).filter(isOutstanding) };
}

/** The calls that were still running when they were ended at `at`. `subject` is a call, or its occasion. */
export function listCallsCutShort({ call }: CallTables, subject: string, at: Instant): CallRow[] {
  const named = call.get(subject);
  return (named ? [named] : [...call.scan({ subject })]).filter(({ endedAt, until }) => endedAt === at && at < until);
}

export interface Link {
  readonly call: string;
  readonly code: string;
}

/** @throws Rejection NoSuchCall, for both a wrong code and an unknown call */
export function callByLink(tables: CallTables, keys: Keys, { call, code }: Link, now: Instant): CallDetails {
  const found = isCallCode(keys, call, code) ? callById(tables, call, now) : undefined;
  if (!found) throw callRejections.NoSuchCall();
  return found;
}

export const toPublicBoard = ({ title, message, where, until, state, needs }: CallDetails): Board => ({
  title,
  message,
  where,
  until,
  state,
  needs,
});

export function pledgeByReceipt(
  tables: CallTables,
  keys: Keys,
  { call, receipt }: { readonly call: string; readonly receipt: string },
  now: Instant,
): PledgeRow | undefined {
  const id = pledgeIdFromReceipt(keys, receipt);
  const row = id === undefined ? undefined : tables.pledge.get(id);
  return row?.call === call ? withCurrentState(row, now) : undefined;
}
