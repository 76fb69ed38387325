// The time that people have for a vote, or for a step after it, and the new deadline if an outage or a restore took some.
import type { Restore } from '#community';
import { after, instantOf, laterOf, msOf, msOfDuration, type Duration, type Instant } from '#kernel';
import type { MissedPeriod } from '../proposal-state/certificate.ts';
import {
  CLOSED_IN_TIME,
  findRestoreAffecting,
  outageLimitMs,
  TIME_TO_REPEAT,
  wasExtended,
} from '../proposal-state/extensions.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import { contestPeriodOf } from '../proposal-state/contest-period.ts';

/** What a decision knows of the times when nobody could act. */
export interface Downtime {
  /** The charter's `outage`. */
  readonly outage?: Duration | undefined;
  /** The gaps in the heartbeats so far. */
  readonly gaps?: readonly MissedPeriod[] | undefined;
  readonly restore?: Restore | null | undefined;
  readonly now: Instant;
}

export interface Period {
  readonly kind: 'vote' | 'room' | 'canvass' | 'keys' | 'contest' | 'veto' | 'ruling';
  /** When it began, or when an outage was last made up. */
  readonly from: Instant;
  readonly until: Instant;
  /** The longest outage that is not made up. Undefined if none is. */
  readonly limitMs: number | undefined;
  /** The time that it gets if its deadline is met late, and no heartbeats say why. */
  readonly fallbackMs: number;
  /** The time between when a vote was due to open and when it did, unless that has been made up. */
  readonly beforeOpening?: MissedPeriod;
}

const lengthOf = ({ from, to }: MissedPeriod): number => msOf(to) - msOf(from);

/** A wait after the vote. */
export const waitOf = (
  kind: Period['kind'],
  { from, until, length = {} }: Pick<Period, 'from' | 'until'> & { readonly length: Duration | undefined },
  outage: Downtime['outage'],
): Period => ({
  kind,
  from,
  until,
  limitMs: outageLimitMs(outage, msOfDuration(length)),
  fallbackMs: msOfDuration(length),
});

/** People leave a room sooner than they give up on a website. */
const roomLimitMs = (lengthMs: number): number => Math.min(msOfDuration(CLOSED_IN_TIME), lengthMs / 2);

function votingPeriodOf(state: ExistingProposal, outage: Downtime['outage']): Period | undefined {
  const { frozen, opened, extended, closedEarly, rollRound, countedFrom: from } = state;
  if (!frozen || !opened || from === undefined || closedEarly) return undefined;
  const { opensAt, closesAt: until, room, aftermath } = frozen;
  // A vote that a restore has opened for days is no longer held in the room.
  if (room !== undefined && extended === undefined) {
    const limitMs = msOfDuration(outage ?? {}) > 0 ? roomLimitMs(msOf(until) - msOf(opensAt)) : undefined;
    return { kind: 'room', from, until, limitMs, fallbackMs: 0, beforeOpening: { from: opened.due, to: opened.at } };
  }
  // The terms of a vote in the room have no limit for the longer votes that can follow from it.
  const laterLength = rollRound === undefined ? room && TIME_TO_REPEAT : aftermath?.veto?.voting;
  const unfrozenLimitMs = laterLength ? outageLimitMs(outage, msOfDuration(laterLength)) : undefined;
  const limitMs = frozen.outage ? msOfDuration(frozen.outage) : unfrozenLimitMs;
  const period = { kind: 'vote', from, until, limitMs, fallbackMs: 0 } as const;
  if (wasExtended(extended, 'Outage')) return period;
  return { ...period, fallbackMs: limitMs ?? 0, beforeOpening: { from: opened.due, to: opened.at } };
}

/** The proposal's current period, if people have anything to do in its state. */
export function currentPeriodOf(state: Proposal, outage: Downtime['outage']): Period | undefined {
  if (state.status === 'absent') return undefined;
  const { frozen, certificate, countedFrom: from } = state;
  const wait = (kind: Period['kind'], until: Instant | undefined, length: Duration | undefined) =>
    from === undefined || until === undefined ? undefined : waitOf(kind, { from, until, length }, outage);
  switch (state.status) {
    case 'voting':
    case 'override-voting':
    case 'polls-closed':
      return votingPeriodOf(state, outage);
    case 'canvass':
      return wait('canvass', state.canvassUntil, frozen?.canvass);
    case 'unsealing':
      return wait('keys', state.unsealingUntil, frozen?.sealing?.release);
    case 'contestable':
    case 'failed':
    case 'veto-upheld':
      return wait('contest', state.contestableUntil, certificate && contestPeriodOf(state, certificate));
    case 'timelocked':
      return wait('veto', state.timelock?.vetoUntil, frozen?.aftermath?.veto?.window);
    default:
      return undefined;
  }
}

/** The parts of a period that fell into an outage: a gap that was longer than the limit, or that took in the deadline. */
export function findOutages(
  { from, until, limitMs }: Pick<Period, 'from' | 'until' | 'limitMs'>,
  gaps: readonly MissedPeriod[],
): MissedPeriod[] {
  if (limitMs === undefined) return [];
  const overdue = after(until, CLOSED_IN_TIME);
  return gaps
    .filter((gap) => gap.to > from)
    .map((gap) => ({ from: laterOf(gap.from, from), to: gap.to }))
    .filter((gap) => gap.from < until && (lengthOf(gap) > limitMs || gap.to > overdue))
    .map((gap) => ({ from: gap.from, to: gap.to > until ? until : gap.to }));
}

/** No heartbeats run before a vote opens, so a late opening counts however long its outage was. */
export function listMissed(period: Period, gaps: readonly MissedPeriod[]): MissedPeriod[] {
  const { beforeOpening, limitMs } = period;
  if (limitMs === undefined) return [];
  const isOpenedLate = beforeOpening && lengthOf(beforeOpening) > Math.min(limitMs, msOfDuration(CLOSED_IN_TIME));
  return [...(isOpenedLate ? [beforeOpening] : []), ...findOutages(period, gaps)];
}

export interface NewDeadline {
  readonly until: Instant;
  /** Empty if the log cannot say when the outage began. */
  readonly missed: readonly MissedPeriod[];
  readonly isAfterRestore: boolean;
}

/**
 * The deadline that gives people back the time they lost, or undefined if they lost none. `isDue` is for the decision
 * that should have ended the period on time: if that is late, the service was down.
 */
export function newDeadlineFor(
  period: Period,
  vote: ExistingProposal,
  { gaps = [], restore, now }: Downtime,
  { isDue }: { readonly isDue: boolean },
): NewDeadline | undefined {
  const { kind, until, limitMs, fallbackMs } = period;
  const missed = listMissed(period, gaps);
  const lostMs = missed.reduce((sum, one) => sum + lengthOf(one), 0);
  const lateMs = isDue ? msOf(now) - msOf(until) : 0;
  // The first time that a vote's deadline is missed, people get time to hear that it is open again.
  const needsFallback =
    kind === 'vote'
      ? lateMs > msOfDuration(CLOSED_IN_TIME)
      : lateMs > (limitMs ?? Infinity) && missed.every(({ to }) => to < until);
  const owedMs = Math.max(lostMs, needsFallback ? fallbackMs : 0);
  const madeUp = instantOf(msOf(laterOf(until, now)) + owedMs);
  const restored = findRestoreAffecting(vote, until, restore);
  if (restored)
    return {
      until: laterOf(madeUp, after(now, TIME_TO_REPEAT)),
      missed: [{ from: restored.upTo, to: restored.at }],
      isAfterRestore: true,
    };
  return owedMs > 0 ? { until: madeUp, missed, isAfterRestore: false } : undefined;
}
