// The processes that start heartbeats for each deadline, keep them going, and have an outage made up when it ends.
import { defined, instantOf, msOf, type Instant } from '#kernel';
import { commandToRun, process, type Process } from '#runtime';
import type { ExtendRuling } from '../disputes/dispute.commands.ts';
import type { DisputeEvent } from '../disputes/dispute.events.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { undertakingKeyOf, type UndertakingEvent } from '../proposal-state/undertaking.events.ts';
import type { ConfirmAvailability, MakeUpForOutage, WatchAvailability } from './availability.commands.ts';
import { subjectOf, watchKey, type AvailabilityEvent } from './availability.ts';
import { makeUpKey } from './making-up.ts';

type Events = ProposalEvent | DisputeEvent | AvailabilityEvent | UndertakingEvent;
interface Subject {
  readonly proposal: string;
  readonly dispute?: string;
}
interface AboutSubject {
  readonly data: Subject;
  readonly time: number;
}

const watchKeyOf = ({ data }: AboutSubject): string => watchKey(subjectOf(data));
const proposalWatchKeyOf = ({ data }: AboutSubject): string => watchKey(data.proposal);
const toWatchTask = (event: AboutSubject) => ({
  key: watchKeyOf(event),
  data: { proposal: event.data.proposal, ...defined({ dispute: event.data.dispute }), since: instantOf(event.time) },
});
const watchUntil = (event: AboutSubject, until: Instant | undefined) =>
  until !== undefined && msOf(until) > event.time ? toWatchTask(event) : undefined;

export const availabilityWatchProcess = process<Events, WatchAvailability>()({
  name: 'availability-watching',
  version: 2,
  opens: {
    VotingOpened: (event) => (event.data.watched || event.data.inRoom ? toWatchTask(event) : undefined),
    VotingExtended: toWatchTask,
    OverrideVotingOpened: toWatchTask,
    VotingClosed: (event) => watchUntil(event, event.data.canvassUntil),
    CanvassExtended: toWatchTask,
    UnsealingBegan: (event) => watchUntil(event, event.data.until),
    ProposalContestable: (event) =>
      event.data.outcome === 'passed' || event.data.renewable ? toWatchTask(event) : undefined,
    ProposalTimelocked: (event) => watchUntil(event, event.data.vetoUntil),
    DisputeOpened: toWatchTask,
    DisputeJoined: toWatchTask,
    RulingExtended: toWatchTask,
  },
  discharges: {
    AvailabilityWatched: (event) => (event.data.interrupted ? [] : watchKeyOf(event)),
    // A failed proposal's contest period ends with nothing but its task.
    UndertakingSettled: (event) => undertakingKeyOf(event).replace(/^contest (.+)/, watchKey('$1')),
    // Releases before 3.0 watched no waits. These events keep an upgrade from watching those that are over.
    PollsClosed: watchKeyOf,
    ProposalWithdrawn: watchKeyOf,
    CanvassClosed: watchKeyOf,
    ProposalCertified: watchKeyOf,
    ProposalContestable: watchKeyOf,
    ProposalTimelocked: watchKeyOf,
    ProposalReleased: watchKeyOf,
    ProposalVetoed: watchKeyOf,
    ProposalReturned: watchKeyOf,
    ProposalAnnulled: proposalWatchKeyOf,
    DisputeRuled: watchKeyOf,
    DisputeLapsed: watchKeyOf,
  },
  run: ({ data }) => commandToRun<WatchAvailability>('WatchAvailability', data),
});

const SELF = 'self';
const scheduleNextHeartbeat = ({ data: { next } }: { readonly data: { readonly next?: Instant } }) =>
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

const makeUpKeyOf = ({ data }: AboutSubject): string => makeUpKey(subjectOf(data));

export const makingUpProcess = process<Events, Subject>()({
  name: 'outage-making-up',
  version: 1,
  opens: {
    AvailabilityWatched(event) {
      const { proposal, dispute, interrupted } = event.data;
      return interrupted && { key: makeUpKeyOf(event), data: { proposal, ...defined({ dispute }) } };
    },
  },
  discharges: {
    VotingExtended: makeUpKeyOf,
    ProposalReturned: makeUpKeyOf,
    CanvassExtended: makeUpKeyOf,
    UnsealingBegan: makeUpKeyOf,
    ProposalContestable: makeUpKeyOf,
    ProposalTimelocked: makeUpKeyOf,
    RulingExtended: makeUpKeyOf,
    UndertakingSettled: undertakingKeyOf,
  },
  run: ({ data: { proposal, dispute } }) =>
    dispute === undefined
      ? commandToRun<MakeUpForOutage>('MakeUpForOutage', { proposal })
      : commandToRun<ExtendRuling>('ExtendRuling', { proposal, dispute }),
});

export const availabilityProcesses: readonly Process[] = [availabilityWatchProcess, heartbeatProcess, makingUpProcess];
