// Queries on calls for help. Members see everything; somebody with the link sees only the board and their own pledge.
import { eachShown, paging, type PageOf } from '#community';
import type { Instant } from '#kernel';
import type { Page, Read, ReaderOf } from '#runtime';
import type { Need, Occasion } from './call.events.ts';
import { stateAt, tally, type Pledge, type Tally } from './call.ts';
import type { callsView } from './calls.view.ts';
import { isCallCode, pledgeProvenBy, type Keys } from './links.ts';
import { callRejections } from './rejections.ts';

export const CALL_STATES = ['open', 'enough', 'ended'] as const;

type Tables = typeof callsView.tables;
export type CallTables = ReaderOf<Tables>;
type CallRow = Read<Tables['call']['columns']>;
export type PledgeRow = Read<Tables['pledge']['columns']> & Pledge;

/** The part of a call that anybody with its link can see. */
export interface Board {
  readonly title: string;
  readonly message: string | null;
  readonly where: string;
  readonly until: Instant;
  readonly state: (typeof CALL_STATES)[number];
  readonly needs: readonly Tally[];
}

export type CallSeen = CallRow & Board & { readonly occasion: Occasion };

/** How many of the newest calls to search for ones that are still running. */
const LOOKED_AT = 50;

const timedPledge = (row: PledgeRow, now: Instant): PledgeRow => ({ ...row, state: stateAt(row, now) });

/** A call's pledges, oldest first, excluding withdrawn and removed ones. */
export const pledgesTo = ({ pledge }: CallTables, call: string, now: Instant): PledgeRow[] =>
  ([...pledge.scan({ call })] as PledgeRow[])
    .filter(({ state }) => state !== 'withdrawn' && state !== 'removed')
    .map((row) => timedPledge(row, now));

const isRunning = ({ endedAt, until }: CallRow, now: Instant): boolean => endedAt === null && now < until;

function seen(tables: CallTables, row: CallRow, now: Instant): CallSeen {
  const pledges = pledgesTo(tables, row.key, now);
  const needs = (row.needs as readonly Need[]).map((need) => tally(need, pledges, now));
  const running = needs.some(({ missing }) => missing > 0) ? 'open' : 'enough';
  return { ...row, occasion: row.occasion as Occasion, needs, state: isRunning(row, now) ? running : 'ended' };
}

export function callById(tables: CallTables, id: string, now: Instant): CallSeen | undefined {
  const row = tables.call.get(id);
  return row && seen(tables, row, now);
}

/** A page of calls, newest first, optionally for one subject. */
export const callsWhere = (
  tables: CallTables,
  now: Instant,
  { subject, ...page }: PageOf & { readonly subject?: string | undefined },
): Page<CallSeen> =>
  eachShown(
    tables.call.list({ ...(subject === undefined ? {} : { where: { subject } }), order: 'newest', ...paging(page) }),
    (row) => seen(tables, row, now),
  );

export const runningCalls = (tables: CallTables, now: Instant): CallSeen[] =>
  tables.call
    .list({ order: 'newest', limit: LOOKED_AT })
    .rows.filter((row) => isRunning(row, now))
    .map((row) => seen(tables, row, now));

export interface Link {
  readonly call: string;
  readonly code: string;
}

/** @throws Rejection NoSuchCall, for both a wrong code and an unknown call */
export function callByLink(tables: CallTables, keys: Keys, { call, code }: Link, now: Instant): CallSeen {
  const found = isCallCode(keys, call, code) ? callById(tables, call, now) : undefined;
  if (!found) throw callRejections.NoSuchCall();
  return found;
}

export const boardOf = ({ title, message, where, until, state, needs }: CallSeen): Board => ({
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
  const id = pledgeProvenBy(keys, receipt);
  const row = id === undefined ? undefined : (tables.pledge.get(id) as PledgeRow | undefined);
  return row?.call === call ? timedPledge(row, now) : undefined;
}
