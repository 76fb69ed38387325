// The service records heartbeats while people have a deadline to meet, so that anyone can see from the log when an
// outage stopped them.
import {
  accept,
  decider,
  defined,
  describeEvents,
  ignoreUnknown,
  instantOf,
  laterOf,
  msOf,
  msOfDuration,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
  type Fold,
} from '#kernel';
import { proposalReaders } from '#community';
import type { MissedPeriod } from '../proposal-state/certificate.ts';
import { CLOSED_IN_TIME } from '../proposal-state/extensions.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { undertakingSettledEvent } from '../proposal-state/undertaking.events.ts';
import type { ConfirmAvailability, WatchAvailability } from './availability.commands.ts';
import { findOutages, listMissed, type Period } from './periods.ts';

export const AVAILABILITY_STREAM = 'availability-self';

interface Heartbeat {
  /** The deadline for the next heartbeat. Omitted once nothing needs them. */
  readonly next?: Instant;
}

/** A deadline that needs heartbeats. */
interface Watched {
  readonly proposal: string;
  /** Set if the deadline is that of this dispute’s ruling. */
  readonly dispute?: string;
  readonly since: Instant;
  readonly until: Instant;
  readonly everyMs: number;
}

export type AvailabilityEvent =
  /**
   * Starts heartbeats for a vote, or for a wait that follows it. A gap longer than twice `everyMs` is an outage.
   */
  | Event<
      'AvailabilityWatched',
      Heartbeat &
        Watched & {
          /** Set if the heartbeats were running already, and an outage has yet to be made up. */
          readonly interrupted?: true;
        }
    >
  | Event<'AvailabilityConfirmed', Heartbeat>;

export const availabilityEvents = describeEvents<AvailabilityEvent>({
  AvailabilityWatched: { wire: 'governance.availability-watched.v1', isBookkeeping: true, visibility: proposalReaders },
  AvailabilityConfirmed: { wire: 'governance.availability-confirmed.v1', isBookkeeping: true, visibility: 'public' },
});

export interface Availability {
  /** Set while heartbeats are needed: what for, and when the last and next ones fall. */
  readonly watch?: { readonly deadlines: readonly Watched[]; readonly last: Instant; readonly next: Instant };
  /** The most recent times that a heartbeat was late, each from the one before it, in log time. */
  readonly gaps: readonly MissedPeriod[];
}

/** The most gaps to remember. Each is made up as soon as it ends, so this is more than enough. */
const MAX_GAPS = 1_000;
/** The most deadlines that one heartbeat reports as interrupted. The next one then follows at once. */
const MAX_INTERRUPTED = 50;
const FASTEST_PACE_MS = 60_000;

/** A proposal has one deadline at a time, and so has each of its disputes. */
export const subjectOf = ({ proposal, dispute }: Pick<Watched, 'proposal' | 'dispute'>): string => dispute ?? proposal;
export const watchKey = (subject: string): string => `watch ${subject}`;

const paceOf = (deadlines: readonly Watched[]): number => Math.min(...deadlines.map(({ everyMs }) => everyMs));

const isLate = (due: Instant, now: Instant, deadlines: readonly Watched[]): boolean =>
  msOf(now) - msOf(due) > Math.min(msOfDuration(CLOSED_IN_TIME), paceOf(deadlines));

/** The gaps in the heartbeats, including one that no heartbeat has ended yet. */
export const gapsUpTo = ({ watch, gaps }: Availability, now: Instant): readonly MissedPeriod[] =>
  watch && isLate(watch.next, now, watch.deadlines) ? [...gaps, { from: watch.last, to: now }].slice(-MAX_GAPS) : gaps;

/** The service can also go down between the setting of a deadline and its first heartbeat. */
function gapsUpToWatching(state: Availability, watched: Watched, now: Instant): readonly MissedPeriod[] {
  const gaps = gapsUpTo(state, now);
  const from = laterOf(state.watch?.last ?? watched.since, watched.since);
  return gaps === state.gaps && isLate(from, now, [watched]) ? [...gaps, { from, to: now }].slice(-MAX_GAPS) : gaps;
}

const isInterrupted = ({ since: from, until, everyMs }: Watched, gaps: readonly MissedPeriod[]): boolean =>
  findOutages({ from, until, limitMs: 2 * everyMs }, gaps).length > 0;

/** Each deadline keeps one heartbeat after it, so that there is no break before the wait that follows. */
const stillWatched = ({ watch }: Availability, gaps: readonly MissedPeriod[]): readonly Watched[] =>
  watch?.deadlines.filter((one) => one.until >= watch.next || isInterrupted(one, gaps)) ?? [];

const withDeadline = ({ watch }: Availability, watched: Watched): readonly Watched[] => [
  ...(watch?.deadlines.filter((one) => subjectOf(one) !== subjectOf(watched)) ?? []),
  watched,
];

/**
 * An outage counts from the heartbeat before it. So heartbeats come quickly after a gap, and then slow down. Otherwise
 * no time would ever count on a computer that is on for only a few hours a day. One falls on each deadline.
 */
function nextHeartbeat(deadlines: readonly Watched[], gaps: readonly MissedPeriod[], now: Instant): Instant {
  const back = gaps.at(-1)?.to;
  const afterGap = back === undefined ? Infinity : Math.max(FASTEST_PACE_MS, Math.floor((msOf(now) - msOf(back)) / 4));
  const ahead = deadlines.filter(({ until }) => until > now).map(({ until }) => msOf(until));
  return instantOf(Math.min(msOf(now) + Math.min(paceOf(deadlines), afterGap), ...ahead));
}

function evolve(state: Availability, event: Recorded<AvailabilityEvent>): Availability {
  const last = instantOf(event.time);
  switch (event.type) {
    case 'AvailabilityWatched': {
      const { next = last, interrupted: _, ...watched } = event.data;
      const gaps = gapsUpToWatching(state, watched, last);
      return { watch: { deadlines: withDeadline(state, watched), last, next }, gaps };
    }
    case 'AvailabilityConfirmed': {
      const { next } = event.data;
      const gaps = gapsUpTo(state, last);
      return next === undefined ? { gaps } : { watch: { deadlines: stillWatched(state, gaps), last, next }, gaps };
    }
    default:
      return ignoreUnknown(state, event);
  }
}

export const availability: Fold<AvailabilityEvent, Availability> = {
  name: 'availability',
  initial: { gaps: [] },
  evolve,
};

const interruption = (watched: Watched, now: Instant, next: Instant): AvailabilityEvent => ({
  type: 'AvailabilityWatched',
  data: { ...watched, since: now, next, interrupted: true },
});

export const availabilityDecider = decider<AvailabilityEvent, Availability>()({
  ...availability,
  name: 'confirming-availability',
  decide: {
    WatchAvailability(
      command: WatchAvailability,
      state,
      { period, now }: { readonly period: Period | undefined } & Act,
    ): Decision<AvailabilityEvent> {
      const isVote = period?.kind === 'vote' || period?.kind === 'room';
      if (period?.limitMs === undefined || (!isVote && period.until <= now))
        return refuse(
          proposalRejections.WrongPhase({ phase: 'not watched' }),
          undertakingSettledEvent(watchKey(subjectOf(command))),
        );
      const watched: Watched = {
        proposal: command.proposal,
        ...defined({ dispute: command.dispute }),
        // Releases before 3.0 watched no waits, so the time since one began is no sign of an outage.
        since: isVote ? command.since : now,
        until: period.until,
        everyMs: Math.floor(period.limitMs / 2),
      };
      const gaps = gapsUpToWatching(state, watched, now);
      const paced = nextHeartbeat(withDeadline(state, watched), gaps, now);
      // A heartbeat that is due may have other deadlines' outages to report, so it is never postponed.
      const next = state.watch && state.watch.next < paced ? laterOf(state.watch.next, now) : paced;
      return accept(
        { type: 'AvailabilityWatched', data: { ...watched, next } },
        ...(listMissed(period, gaps).length > 0 ? [interruption(watched, now, next)] : []),
      );
    },

    ConfirmAvailability(_: ConfirmAvailability, state, { now }: Act): Decision<AvailabilityEvent> {
      const { watch } = state;
      if (!watch || now < watch.next) return refuse(proposalRejections.NotYetDue({ due: watch?.next ?? null }));
      const gaps = gapsUpTo(state, now);
      const deadlines = stillWatched(state, gaps);
      if (deadlines.length === 0) return accept({ type: 'AvailabilityConfirmed', data: {} });
      const interrupted = deadlines.filter((one) => isInterrupted(one, gaps));
      const next = interrupted.length > MAX_INTERRUPTED ? now : nextHeartbeat(deadlines, gaps, now);
      return accept(
        { type: 'AvailabilityConfirmed', data: { next } },
        ...interrupted.slice(0, MAX_INTERRUPTED).map((one) => interruption(one, now, next)),
      );
    },
  },
});
