// Holds: a hold protects the lots at the place of an incident, so that they can only be relocated or counted. Holds are
// stored in the charter's stream, because every command on material already checks that stream.
import {
  after,
  defineRejections,
  ignoreUnknown,
  instantOf,
  type Event,
  type Instant,
  type Recorded,
  type Rejection,
} from '#kernel';
import type { Rules } from './rules.ts';

export const MAX_HOLD_HOURS = 72;

/** Once a hold is ordered, another hold at the same place needs a vote until this much time has passed. */
export const REPEAT_NEEDS_VOTE = { days: 30 };

/** Where a hold applies: a place, a facility, or both. The unused field is null in view rows and absent in events. */
export interface HoldSite {
  readonly place?: string | null;
  readonly facility?: string | null;
}

interface HoldIdentity {
  readonly hold: string;
  readonly incident: string;
  /** The name of the place or facility. */
  readonly location: string;
}

export type HoldEvent =
  | Event<
      'HoldOrdered',
      HoldIdentity & {
        readonly place?: string;
        readonly facility?: string;
        readonly by: string;
        readonly until: Instant;
      }
    >
  /** A vote has put the same hold back in force, or extended it. */
  | Event<'HoldRepeated', HoldIdentity & { readonly proposal: string; readonly until: Instant }>
  | Event<'HoldLifted', HoldIdentity & { readonly by: string }>;

export const holdEvents = {
  HoldOrdered: { wire: 'community.hold-ordered.v1', visibility: 'community' },
  HoldRepeated: { wire: 'community.hold-repeated.v1', visibility: 'community' },
  HoldLifted: { wire: 'community.hold-lifted.v1', visibility: 'community' },
} as const;

export const holdRejections = defineRejections({
  LotOnHold: [
    409,
    'this lot is on hold because of an incident',
    'It can only be moved to safety or counted. Wait until the hold ends, or ask a steward to lift it.',
  ],
  NoHolds: [409, 'the charter does not allow holds', 'Any member can propose changing this setting.'],
  MayNotOrderHold: [403, 'only a keeper or a guardian can put lots on hold', 'Ask one of them.'],
  HoldNeedsPlace: [
    409,
    'this incident has no place, so there are no lots to put on hold',
    'Say where it is on the incident’s page first.',
  ],
  OnHoldAlready: [409, 'the lots at this place are already on hold', 'Reload to see until when.'],
  HoldNeedsVote: [
    409,
    'the lots at this place were put on hold less than 30 days ago',
    'Repeating a hold so soon needs a vote. You can propose it on the incident’s page.',
  ],
  NoSuchHold: [404, 'this hold could not be found', 'A newer one may have replaced it. Check the incident’s page.'],
  MayNotLiftHold: [403, 'only a steward can lift a hold', 'Ask one of them.'],
  HoldOver: [409, 'this hold has already ended', 'You do not need to do anything.'],
});

export interface Hold extends HoldIdentity, HoldSite {
  /** The person who ordered the hold. Absent once a vote has repeated the hold; `proposal` is then set instead. */
  readonly by?: string;
  readonly proposal?: string;
  readonly orderedAt: Instant;
  readonly until: Instant;
  readonly lifted?: boolean;
}

export const isSameSite = (a: HoldSite, b: HoldSite): boolean =>
  (!!a.place && a.place === b.place) || (!!a.facility && a.facility === b.facility);

export const repeatNeedsVoteUntil = ({ orderedAt }: Pick<Hold, 'orderedAt'>): Instant =>
  after(orderedAt, REPEAT_NEEDS_VOTE);

/**
 * Applies an event to the list of holds. The list keeps only the latest hold at each site, even if that hold has ended.
 */
export function applyHoldEvent(holds: readonly Hold[], { type, data, time }: Recorded<HoldEvent>): readonly Hold[] {
  const now = instantOf(time);
  if (type === 'HoldOrdered') return [...holds.filter((one) => !isSameSite(one, data)), { ...data, orderedAt: now }];
  if (type !== 'HoldLifted' && type !== 'HoldRepeated') return ignoreUnknown(holds, type);
  return holds.map((one) => {
    if (one.hold !== data.hold) return one;
    const { by: _, ...unsigned } = one;
    return type === 'HoldLifted' ? { ...one, lifted: true } : { ...unsigned, ...data, orderedAt: now, lifted: false };
  });
}

export const isHoldActive = ({ until, lifted }: Pick<Hold, 'until' | 'lifted'>, at: Instant): boolean =>
  !lifted && at < until;

/** Returns the hold that a vote would repeat, or a rejection if it cannot be repeated. */
export function findHoldToRepeat(
  { rules, holds = [] }: { readonly rules: Rules; readonly holds?: readonly Hold[] },
  id: string,
): Hold | Rejection {
  if (!rules.holds) return holdRejections.NoHolds();
  return holds.find(({ hold }) => hold === id) ?? holdRejections.NoSuchHold();
}
