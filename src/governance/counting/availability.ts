// The service records heartbeats while a vote is open, so that anyone can see from the log when an outage stopped
// people from voting.
import {
  accept,
  decider,
  describeEvents,
  ignoreUnknown,
  instantOf,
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
import { commandToRun, process, type Process } from '#runtime';
import { proposalReaders } from '#community';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { ConfirmAvailability, WatchAvailability } from './availability.commands.ts';
import type { MissedPeriod } from '../proposal-state/certificate.ts';

export const AVAILABILITY_STREAM = 'availability-self';

interface Heartbeat {
  /** The deadline for the next heartbeat. Omitted once no open vote needs them. */
  readonly next?: Instant;
}

export type AvailabilityEvent =
  /**
   * Starts heartbeats for a vote that has opened or been extended. A gap longer than twice `everyMs` extends the vote.
   */
  | Event<
      'AvailabilityWatched',
      Heartbeat & {
        readonly proposal: string;
        readonly since: Instant;
        readonly until: Instant;
        readonly everyMs: number;
      }
    >
  | Event<'AvailabilityConfirmed', Heartbeat>;

export const availabilityEvents = describeEvents<AvailabilityEvent>({
  AvailabilityWatched: { wire: 'governance.availability-watched.v1', isBookkeeping: true, visibility: proposalReaders },
  AvailabilityConfirmed: { wire: 'governance.availability-confirmed.v1', isBookkeeping: true, visibility: 'public' },
});

/** A period without heartbeats, in log time, and the position of the heartbeat that ended it. */
interface Gap {
  readonly from: Instant;
  readonly to: Instant;
  readonly endedAt: number;
}

export interface Availability {
  /**
   * Set while heartbeats are needed. Says when they can stop (`until`), how often they are due, and when the last and
   * next ones fall.
   */
  readonly watch?: { readonly until: Instant; readonly everyMs: number; readonly last: number; readonly next: Instant };
  /** The most recent gaps that were long enough to extend a vote open at the time. */
  readonly gaps: readonly Gap[];
}

/** The most gaps to remember. This is more than enough, since votes last a year at most and outages are rare. */
const MAX_GAPS = 1_000;

function evolve(state: Availability, event: Recorded<AvailabilityEvent>): Availability {
  if (event.type !== 'AvailabilityWatched' && event.type !== 'AvailabilityConfirmed')
    return ignoreUnknown(state, event);
  const { watch, gaps } = state;
  const { time, position } = event;
  const { next } = event.data;
  const watched = event.type === 'AvailabilityWatched' ? event.data : undefined;
  const last = watch?.last ?? (watched ? msOf(watched.since) : time);
  const everyMs = Math.min(watch?.everyMs ?? Infinity, watched?.everyMs ?? Infinity);
  const found =
    time - last > 2 * everyMs
      ? [...gaps, { from: instantOf(last), to: instantOf(time), endedAt: position }].slice(-MAX_GAPS)
      : gaps;
  if (next === undefined) return { gaps: found };
  const until = [watch?.until, watched?.until]
    .filter((one) => one !== undefined)
    .toSorted()
    .at(-1) as Instant;
  return { watch: { until, everyMs, last: time, next }, gaps: found };
}

export const availability: Fold<AvailabilityEvent, Availability> = {
  name: 'availability',
  initial: { gaps: [] },
  evolve,
};

export const availabilityDecider = decider<AvailabilityEvent, Availability>()({
  ...availability,
  name: 'confirming-availability',
  decide: {
    WatchAvailability(
      { proposal: id, since }: WatchAvailability,
      { watch },
      { proposal, now }: { readonly proposal: Proposal } & Act,
    ): Decision<AvailabilityEvent> {
      const frozen = proposal.status === 'absent' ? undefined : proposal.frozen;
      if (!frozen?.outage) return refuse(proposalRejections.WrongPhase({ phase: proposal.status }));
      const everyMs = msOfDuration(frozen.outage) / 2;
      const next = instantOf(Math.min(msOf(now) + everyMs, watch ? msOf(watch.next) : Infinity));
      return accept({
        type: 'AvailabilityWatched',
        data: { proposal: id, since, until: frozen.closesAt, everyMs, next },
      });
    },

    ConfirmAvailability(_: ConfirmAvailability, { watch }, { now }: Act): Decision<AvailabilityEvent> {
      if (!watch || now < watch.next) return refuse(proposalRejections.NotYetDue({ due: watch?.next ?? null }));
      return accept({
        type: 'AvailabilityConfirmed',
        data: now < watch.until ? { next: instantOf(msOf(now) + watch.everyMs) } : {},
      });
    },
  },
});

/**
 * The outages that lasted longer than the vote's `outage` limit while it should have been open. They include a late
 * opening, and any gap in the heartbeats that ended before the polls closed.
 */
export function outagesDuringVote(
  { frozen, opened, pollsClosedAt = 0 }: Pick<ExistingProposal, 'frozen' | 'opened' | 'pollsClosedAt'>,
  { gaps }: Pick<Availability, 'gaps'>,
): MissedPeriod[] {
  if (!frozen?.outage || !opened) return [];
  const { closesAt } = frozen;
  const longest = msOfDuration(frozen.outage);
  const open = gaps
    .filter(({ endedAt }) => endedAt <= pollsClosedAt)
    .map(({ from, to }): MissedPeriod => ({
      from: from < opened.at ? opened.at : from,
      to: to > closesAt ? closesAt : to,
    }));
  return [{ from: opened.due, to: opened.at }, ...open].filter(({ from, to }) => msOf(to) - msOf(from) > longest);
}

type InTime = Event<string, { readonly proposal: string; readonly watched?: true }>;
const toWatchTask = ({ data: { proposal, watched: asked }, time }: Recorded<InTime>) =>
  asked ? { key: proposal, data: { proposal, since: instantOf(time) } } : undefined;

export const availabilityWatchProcess = process<ProposalEvent | AvailabilityEvent, WatchAvailability>()({
  name: 'availability-watching',
  version: 1,
  opens: { VotingOpened: toWatchTask, VotingExtended: toWatchTask, OverrideVotingOpened: toWatchTask },
  discharges: { AvailabilityWatched: ({ data }) => data.proposal },
  run: ({ data }) => commandToRun<WatchAvailability>('WatchAvailability', data),
});

const SELF = 'self';
const scheduleNextHeartbeat = ({ data: { next } }: { readonly data: Heartbeat }) =>
  next === undefined ? undefined : { key: SELF, due: next };
const heartbeatKey = () => SELF;

/** Any replica can record the next heartbeat, so losing one replica is not an outage. */
export const heartbeatProcess = process<AvailabilityEvent>()({
  name: 'availability-confirming',
  version: 1,
  opens: { AvailabilityWatched: scheduleNextHeartbeat, AvailabilityConfirmed: scheduleNextHeartbeat },
  discharges: { AvailabilityWatched: heartbeatKey, AvailabilityConfirmed: heartbeatKey },
  run: () => commandToRun<ConfirmAvailability>('ConfirmAvailability', {}),
});

export const availabilityProcesses: readonly Process[] = [availabilityWatchProcess, heartbeatProcess];
