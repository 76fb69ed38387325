// The state of a call for help, folded from its events, and how much of each need is covered.
import { ignoreUnknown, type Fold, type Instant, type Recorded } from '#kernel';
import type { CallEvent, Need, Occasion } from './call.events.ts';

/** A pledge is `unconfirmed` from when its gathering moves until its helper says that they still come. */
export const PLEDGE_STATES = ['on-its-way', 'late', 'here', 'withdrawn', 'removed', 'unconfirmed'] as const;
export type PledgeState = (typeof PLEDGE_STATES)[number];

export interface Pledge {
  readonly need: number;
  readonly amount: number;
  readonly dueAt: Instant;
  /** Never stored as `late`. `pledgeStateAt` derives that from the current time. */
  readonly state: PledgeState;
}

export interface KnownCall {
  readonly status: 'open' | 'ended';
  readonly occasion: Occasion;
  readonly subject: string;
  readonly by: string;
  readonly until: Instant;
  /** The log position at which `until` was set. Its gathering's later moves apply to it, and likewise to a pledge. */
  readonly since: number;
  readonly isPublic: boolean;
  readonly needs: readonly Need[];
  /** The highest need number assigned so far. */
  readonly lastNeed: number;
  /** Pledges by id, excluding withdrawn and removed ones. */
  readonly pledges: Readonly<Record<string, Pledge & { readonly since: number }>>;
}

export type Call = { readonly status: 'absent' } | KnownCall;

function evolve(state: Call, { type, data, position: since }: Recorded<CallEvent>): Call {
  if (type === 'CallForHelpOpened') {
    const { occasion, subject, by, until, needs } = data;
    const appeal = { until, since, needs, lastNeed: needs.length, isPublic: data.isPublic === true };
    return { status: 'open', occasion, subject, by, ...appeal, pledges: {} };
  }
  if (state.status === 'absent') return state;
  switch (type) {
    case 'CallForHelpChanged': {
      const { until, needs } = data;
      const lastNeed = Math.max(state.lastNeed, ...needs.map(({ need }) => need));
      return { ...state, until, since, needs, lastNeed, isPublic: data.isPublic === true };
    }
    case 'CallForHelpEnded':
      return { ...state, status: 'ended' };
    case 'HelpPledged': {
      const { pledge, need, amount, dueAt } = data;
      return { ...state, pledges: { ...state.pledges, [pledge]: { need, amount, dueAt, since, state: 'on-its-way' } } };
    }
    case 'PledgeConfirmed': {
      const pledged = state.pledges[data.pledge];
      if (!pledged) throw new Error(`pledge ${data.pledge} was confirmed, but never made`);
      return { ...state, pledges: { ...state.pledges, [data.pledge]: { ...pledged, dueAt: data.dueAt, since } } };
    }
    case 'PledgeArrived': {
      const pledged = state.pledges[data.pledge];
      if (!pledged) throw new Error(`pledge ${data.pledge} arrived, but was never made`);
      const arrived = { ...pledged, amount: data.amount, state: 'here' } as const;
      return { ...state, pledges: { ...state.pledges, [data.pledge]: arrived } };
    }
    case 'PledgeWithdrawn':
    case 'PledgeRemoved': {
      const { [data.pledge]: _gone, ...pledges } = state.pledges;
      return { ...state, pledges };
    }
    default:
      return ignoreUnknown(state, type);
  }
}

export const callFold: Fold<CallEvent, Call> = { name: 'call-for-help', initial: { status: 'absent' }, evolve };

export const pledgeStateAt = ({ state, dueAt }: Pledge, now: Instant): PledgeState =>
  state === 'on-its-way' && dueAt < now ? 'late' : state;

export const isOutstanding = ({ state }: Pledge): boolean =>
  state === 'on-its-way' || state === 'late' || state === 'unconfirmed';

export interface Tally extends Need {
  readonly here: number;
  readonly onItsWay: number;
  readonly missing: number;
}

/** Adds up how much of a need has arrived, is on its way and is missing. Late and unconfirmed pledges count as missing. */
export function tallyNeed(need: Need, pledges: readonly Pledge[], now: Instant): Tally {
  const sumPledgesInState = (state: PledgeState): number =>
    pledges
      .filter((pledge) => pledge.need === need.need && pledgeStateAt(pledge, now) === state)
      .reduce((sum, { amount }) => sum + amount, 0);
  const here = sumPledgesInState('here');
  const onItsWay = sumPledgesInState('on-its-way');
  return { ...need, here, onItsWay, missing: Math.max(0, need.amount - here - onItsWay) };
}
