// Queries on gatherings. They also work out each gathering's state, and which programme items are running now or come
// next.
import { msOf, type Instant } from '#kernel';
import { mapPage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import type { ProgrammeItem } from './gathering.events.ts';
import type { gatheringsView } from './gatherings.view.ts';

export const GATHERING_STATES = ['coming', 'on', 'over', 'cancelled'] as const;
type GatheringState = (typeof GATHERING_STATES)[number];

export const TIMINGS = ['over', 'now', 'next', 'later'] as const;
export type TimedItem = ProgrammeItem & { readonly timing: (typeof TIMINGS)[number] };

type Tables = ReaderOf<typeof gatheringsView.tables>;
type Row = Read<typeof gatheringsView.tables.gathering.columns>;

export type GatheringDetails = Omit<Row, 'programme'> & {
  readonly state: GatheringState;
  readonly programme: readonly TimedItem[];
};

/** How many of the most recently planned gatherings to search for upcoming ones. */
const RECENT_GATHERINGS = 200;

function gatheringStateAt({ startsAt, endsAt, cancelledBecause }: Row, now: Instant): GatheringState {
  if (cancelledBecause !== null) return 'cancelled';
  if (now < startsAt) return 'coming';
  return now < endsAt ? 'on' : 'over';
}

/**
 * Marks each programme item as over, now, next or later.
 * @param items sorted by start time
 * @param end when the gathering ends
 */
function withTimings(items: readonly ProgrammeItem[], end: Instant, now: Instant): TimedItem[] {
  const nextStartAfter = (at: Instant) => items.find(({ startsAt }) => startsAt > at)?.startsAt;
  const next = items.find(({ startsAt, isCancelled }) => startsAt > now && !isCancelled)?.startsAt;
  return items.map((item) => {
    const { startsAt, endsAt = nextStartAfter(startsAt) ?? end } = item;
    if (now < startsAt) return { ...item, timing: startsAt === next && !item.isCancelled ? 'next' : 'later' };
    return { ...item, timing: now < endsAt && !item.isCancelled ? 'now' : 'over' };
  });
}

function toGatheringDetails(row: Row, now: Instant): GatheringDetails {
  const state = gatheringStateAt(row, now);
  return {
    ...row,
    state,
    // Treat a cancelled gathering as ended, so that all its programme items show as over.
    programme: withTimings(row.programme, row.endsAt, state === 'cancelled' ? row.endsAt : now),
  };
}

export function gatheringById({ gathering }: Tables, id: string, now: Instant): GatheringDetails | undefined {
  const row = gathering.get(id);
  return row && toGatheringDetails(row, now);
}

/** A page of gatherings, the most recently planned first. */
export const listGatherings = ({ gathering }: Tables, now: Instant, page: RequestedPage): Page<GatheringDetails> =>
  mapPage(gathering.list({ order: 'newest', ...toPageOptions(page) }), (row) => toGatheringDetails(row, now));

/**
 * Gatherings that have not ended, soonest first. Cancelled ones stay listed until their end, so that nobody turns up
 * for nothing.
 */
export const listUpcomingGatherings = ({ gathering }: Tables, now: Instant): GatheringDetails[] =>
  gathering
    .list({ order: 'newest', limit: RECENT_GATHERINGS })
    .rows.filter(({ endsAt }) => now < endsAt)
    .toSorted((a, b) => msOf(a.startsAt) - msOf(b.startsAt))
    .map((row) => toGatheringDetails(row, now));

export const isUpcomingOrRunning = ({ state }: GatheringDetails): boolean => state === 'coming' || state === 'on';
