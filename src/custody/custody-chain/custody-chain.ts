// A lot's chain of custody: who held it and when, dated by when it happened and not by when it was entered.
import type { Instant, Viewer } from '#kernel';
import type { LedgerTables } from '../ledger/ledger.view.ts';
import { chainOfCustody, withoutCancelledLinks } from '../material-custody/links.queries.ts';
import { findLotUnchecked } from '../material-custody/lots.queries.ts';
import type { CustodyTables, LinkRow } from '../material-custody/material-custody.queries.ts';
import type { HandoverJudged } from './finding.ts';

export const SPAN_BEGINNINGS = [
  'taken-in',
  'found',
  'made',
  'handed-over',
  'entrusted',
  'returned',
  'given-up',
] as const;

/** A time during which a lot had one holder and one owner. */
export interface Span {
  /** The lot when the span began. Before a part was split off, that is its heap. */
  readonly lot: string;
  readonly how: LinkRow['how'];
  readonly custodian: string;
  readonly owner: string;
  readonly from: Instant;
  /** Null while it lasts. */
  readonly to: Instant | null;
  readonly enteredAt: Instant;
  /** Null unless a handover began it, and the reader may know of breaches. */
  readonly handover: HandoverJudged | null;
}

/** Its `at` is never before that of the link before it, so it can be later than `statedAt`. */
export interface DatedLink extends LinkRow {
  readonly statedAt: Instant;
  readonly enteredAt: Instant;
}

export interface ChainTables {
  readonly custody: CustodyTables;
  readonly ledger: LedgerTables;
}

/** Dates each link by when it happened, which is earlier than when it was recorded if it was entered late. */
export function datedAsItHappened({ entry }: LedgerTables, chain: readonly LinkRow[]): DatedLink[] {
  let latest = '';
  return chain.map((link) => {
    const statedAt = entry.get(`${link.since}.0`)?.at ?? link.at;
    // Late entries are checked by the day only, so one can be dated before the link that it follows.
    if (statedAt > latest) latest = statedAt;
    return { ...link, at: latest, statedAt, enteredAt: link.at };
  });
}

/**
 * Yields the lot, then the one that it was split off, and so on. `before` is the log position of that split: what
 * happened to a heap afterwards did not happen to its part, whatever day it was given.
 */
export function* listAncestry(
  { custody, ledger }: ChainTables,
  id: string,
): Generator<{ lot: string; before: number }> {
  for (let one = { lot: id, before: Infinity }; ;) {
    yield one;
    const [first] = custody.link.list({ where: { lot: one.lot }, limit: 1 }).rows;
    if (first?.how !== 'split-off') return;
    one = { lot: ledger.entry.require(`${first.since}.0`).lot, before: first.since };
  }
}

/** The links from the intake on, through every split. A split is no link itself, since nothing changes hands. */
export function listLinksSinceIntake(tables: ChainTables, viewer: Viewer, id: string): DatedLink[] {
  const links = [...listAncestry(tables, id)]
    .toReversed()
    .flatMap(({ lot, before }) =>
      withoutCancelledLinks(chainOfCustody(tables.custody, viewer, lot)).filter(
        ({ how, since }) => how !== 'split-off' && since < before,
      ),
    );
  return datedAsItHappened(tables.ledger, links);
}

/** When the last of a lot was merged, used or written off. Null while something is left. */
export function findEndOfLot({ custody, ledger }: ChainTables, lot: string): Instant | null {
  if (findLotUnchecked(custody, lot)?.amount !== '0') return null;
  const { rows } = ledger.entry.list({ where: { lot }, order: 'newest' });
  return rows.find(({ amount }) => amount !== '0')?.at ?? null;
}

/** A span ends when the next begins, and the last one when the lot does. */
export function toSpan(link: DatedLink, end: Instant | null, handover: Span['handover']): Span {
  const { lot, how, custodian, owner, at: from, enteredAt } = link;
  return { lot, how, custodian, owner, from, to: end !== null && end < from ? from : end, enteredAt, handover };
}

/** Whether any part of a span lies from `start` until just before `end`. A span can be a single instant. */
export const isDuring = ({ from, to }: Span, start: Instant, end: Instant): boolean =>
  from < end && (to === null || to > start || from >= start);
