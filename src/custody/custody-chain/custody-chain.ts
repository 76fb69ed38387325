// A lot's chain of custody: who held it and when, dated by when it happened and not by when it was entered.
import { readsCommunity, laterOf, type Instant, type Viewer } from '#kernel';
import type { LedgerTables } from '../ledger/ledger.view.ts';
import { chainOfCustody, withoutCancelledLinks } from '../material-custody/links.queries.ts';
import type { LinkRow } from '../material-custody/material-custody.queries.ts';
import { readAmounts } from './amounts.ts';
import { listAncestry, type Ancestor, type ChainTables } from './ancestry.ts';
import type { HandoverJudged, RuleInForce } from './finding.ts';
import {
  FILLINGS,
  joinStretches,
  listStretches,
  listStretchesBehind,
  type Emptying,
  type Filling,
  type Stretch,
} from './stretches.ts';

export const SPAN_BEGINNINGS = [...FILLINGS, 'handed-over', 'entrusted', 'returned', 'given-up'] as const;

/** A time during which a lot had one holder and one owner, and something was in it. */
export interface Tenure {
  /** The lot when the span began. Before a part was split off, that is its heap. */
  readonly lot: string;
  readonly how: LinkRow['how'] | Filling;
  readonly custodian: string;
  readonly owner: string;
  readonly from: Instant;
  /** Null while it lasts. */
  readonly to: Instant | null;
  /** Set if it ended because nothing was left. */
  readonly emptied: Emptying | null;
  readonly enteredAt: Instant;
}

/** A tenure, with what the rules said. Only those who may know of breaches are told that. */
export interface Span extends Tenure {
  readonly rules: readonly RuleInForce[];
  /** Null unless a handover began it. */
  readonly handover: HandoverJudged | null;
}

/** Its `at` is never before that of the link before it, so it can be later than `statedAt`. */
export interface DatedLink extends LinkRow {
  readonly statedAt: Instant;
  readonly enteredAt: Instant;
}

const withStatedTime = ({ entry }: LedgerTables, link: LinkRow): DatedLink => {
  const statedAt = entry.get(`${link.since}.0`)?.at ?? link.at;
  return { ...link, at: statedAt, statedAt, enteredAt: link.at };
};

/** Late entries are checked by the day only, so one can be dated before the link that it follows. */
function keepInOrder(links: readonly DatedLink[]): DatedLink[] {
  let latest = '';
  return links.map((link) => ({ ...link, at: (latest = laterOf(latest, link.at)) }));
}

/** Dates each link by when it happened, which is earlier than when it was recorded if it was entered late. */
export const datedAsItHappened = (ledger: LedgerTables, chain: readonly LinkRow[]): DatedLink[] =>
  keepInOrder(chain.map((link) => withStatedTime(ledger, link)));

/** A trust begins by the books. If a late entry shows that the lot had left by then, it was never in trust. */
function withoutOvertakenTrusts(links: readonly DatedLink[]): DatedLink[] {
  const kept: DatedLink[] = [];
  const isTrustAfter = (at: Instant, link: DatedLink | undefined): boolean =>
    (link?.how === 'entrusted' || link?.how === 'returned') && link.at > at;
  for (const link of links) {
    while (isTrustAfter(link.at, kept.at(-1))) kept.pop();
    kept.push(link);
  }
  return kept;
}

/** The links from the intake on, through every split. A split is no link itself, since nothing changes hands. */
function listLinks({ custody, ledger }: ChainTables, viewer: Viewer, ancestry: readonly Ancestor[]): DatedLink[] {
  const links = ancestry.flatMap(({ lot, parting }) =>
    withoutCancelledLinks(chainOfCustody(custody, viewer, lot)).filter(
      ({ how, since }) => how !== 'split-off' && since < (parting?.since ?? Infinity),
    ),
  );
  return withoutOvertakenTrusts(links.map((link) => withStatedTime(ledger, link)));
}

const listStretchesThroughSplits = (ledger: LedgerTables, ancestry: readonly Ancestor[]): Stretch[] =>
  ancestry.reduce<Stretch[]>((inherited, { lot, parting }) => {
    const stretches = joinStretches(inherited, listStretches(readAmounts(ledger, lot, parting?.since)));
    return parting ? listStretchesBehind(stretches, parting.at) : stretches;
  }, []);

const isOrigin = ({ how }: LinkRow): boolean => FILLINGS.some((one) => one === how);

/** Whoever took the lot in has held whatever came first. Nothing is handed over before it has come. */
function fitLink(link: DatedLink, stretches: readonly Stretch[]): DatedLink {
  if (isOrigin(link)) return { ...link, at: '' };
  const stretch = stretches.find(({ to }) => to === null || to >= link.at);
  const isEarly = link.transfer !== null && stretch !== undefined && stretch.entry.since < link.since;
  return isEarly ? { ...link, at: laterOf(link.at, stretch.from) } : link;
}

/** A lot lasts at least until its last handover. */
function fitStretches(stretches: readonly Stretch[], links: readonly DatedLink[]): readonly Stretch[] {
  const last = stretches.at(-1);
  const handover = links.findLast(({ transfer }) => transfer !== null);
  return last?.to && handover ? stretches.with(-1, { ...last, to: laterOf(last.to, handover.at) }) : stretches;
}

/** `link` is set if it began the tenure. */
interface LinkedTenure {
  readonly tenure: Tenure;
  readonly link: DatedLink | undefined;
}

/** The part of a stretch that lies between a link and the next one. */
function intersect(link: DatedLink, next: DatedLink | undefined, stretch: Stretch): LinkedTenure[] {
  const isPassedOn = next !== undefined && (stretch.to === null || next.at <= stretch.to);
  const from = laterOf(link.at, stretch.from);
  const end = isPassedOn ? { to: next.at, emptied: null } : { to: stretch.to, emptied: stretch.emptied };
  if (end.to !== null && end.to < from) return [];
  const { custodian, owner } = link;
  const { how, entry } = stretch;
  const isBegunByLink = link.at >= stretch.from;
  const beginning = isBegunByLink
    ? { lot: link.lot, how: link.how, enteredAt: link.enteredAt }
    : { lot: entry.lot, how, enteredAt: entry.recordedAt };
  return [{ tenure: { ...beginning, custodian, owner, from, ...end }, link: isBegunByLink ? link : undefined }];
}

/** When our heaps were filled and empty is our business, so an outsider's links lie in one stretch without gaps. */
const toOutsidersStretches = (stretches: readonly Stretch[]): Stretch[] =>
  stretches.slice(-1).map((last) => ({ ...last, from: '' }));

/** Oldest first, and empty for a load that was struck out. Non-members get only those that they had a part in. */
export function listTenures(tables: ChainTables, viewer: Viewer, lot: string): LinkedTenure[] {
  const ancestry = [...listAncestry(tables, lot)].toReversed();
  const stated = listLinks(tables, viewer, ancestry);
  const isOurReader = readsCommunity(viewer);
  const filled = isOurReader
    ? listStretchesThroughSplits(tables.ledger, ancestry)
    : toOutsidersStretches(listStretches(readAmounts(tables.ledger, lot)));
  const links = keepInOrder(isOurReader ? stated.map((link) => fitLink(link, filled)) : stated);
  const stretches = fitStretches(filled, links);
  return links.flatMap((link, index) => stretches.flatMap((one) => intersect(link, links[index + 1], one)));
}

/** Whether any part of a span lies from `start` until just before `end`. A span can be a single instant. */
export const isDuring = ({ from, to }: Tenure, start: Instant, end: Instant): boolean =>
  from < end && (to === null || to > start || from >= start);
