// Barriers: a vote can stop materials from leaving the community for a time. Raised barriers are stored in the charter,
// because every movement is checked against it.
import { ignoreUnknown, type Event, type Instant, type Recorded, defined } from '#kernel';
import { coversMaterial } from './clauses/terms.ts';
import type { Unratified } from './emergency.ts';
import type { ByCouncil } from './body.ts';

/** Which materials a barrier covers, and which parties may not receive them. */
export interface BarrierScope {
  /** Material codes from the community's catalogue. */
  readonly materials: readonly string[] | 'all';
  /** Ids of registered parties, or every party outside the community. */
  readonly parties: readonly string[] | 'all-external';
  /** Ids of the parties that are exempt. */
  readonly exceptions: readonly string[];
}

/**
 * What happens to goods already with a carrier when a barrier is raised: they may be delivered, or must be returned.
 */
export const TRANSITS = ['finish', 'return'] as const;
export type Transit = (typeof TRANSITS)[number];

export type BarrierEvent =
  /**
   * A vote or a guardian has raised a barrier. `proposal` serves as the barrier's id. It holds the proposal's id or, if
   * a guardian (`by`) raised the barrier, the id of the guardian's order.
   */
  | Event<
      'BarrierRaised',
      Unratified &
        ByCouncil & {
          readonly proposal: string;
          readonly by?: string;
          readonly title: string;
          readonly scope: BarrierScope;
          readonly transit: Transit;
          readonly reasons: string;
          readonly until: Instant;
          readonly charterRevision: number;
        }
    >
  /**
   * A vote has lifted the barrier. `until` is set if the vote was in an emergency session. The barrier then applies
   * again from that time, unless an ordinary vote ratifies the lifting.
   */
  | Event<
      'BarrierLifted',
      ByCouncil & {
        readonly proposal: string;
        readonly barrier: string;
        readonly until?: Instant;
        readonly charterRevision: number;
      }
    >
  /** A temporary lifting has expired, so the barrier applies again. */
  | Event<'BarrierRestored', { readonly barrier: string; readonly charterRevision: number }>
  /** The barrier has expired. */
  | Event<'BarrierEnded', { readonly barrier: string; readonly charterRevision: number }>;

export const barrierEvents = {
  BarrierRaised: { wire: 'community.barrier-raised.v1', visibility: 'public' },
  BarrierLifted: { wire: 'community.barrier-lifted.v1', visibility: 'public' },
  BarrierRestored: { wire: 'community.barrier-restored.v1', visibility: 'public' },
  BarrierEnded: { wire: 'community.barrier-ended.v1', visibility: 'public' },
} as const;

export interface Barrier extends Unratified, ByCouncil {
  /** The barrier's id, which is the id of the proposal or guardian's order that raised it. */
  readonly barrier: string;
  readonly title: string;
  readonly scope: BarrierScope;
  readonly transit: Transit;
  readonly until: Instant;
  /** Log position at which the barrier was raised. */
  readonly since: number;
  /** Set if an emergency session lifted the barrier: the proposal's id, and when the lifting expires. */
  readonly lifted?: { readonly by: string; readonly until: Instant };
}

export const barrierIdOf = (event: BarrierEvent): string =>
  event.type === 'BarrierRaised' ? event.data.proposal : event.data.barrier;

export function applyBarrierEvent(barriers: readonly Barrier[], event: Recorded<BarrierEvent>): readonly Barrier[] {
  const id = barrierIdOf(event);
  if (event.type === 'BarrierRaised') {
    const { title, scope, transit, until, ifRatified, council } = event.data;
    return [
      ...barriers,
      {
        barrier: id,
        title,
        scope,
        transit,
        until,
        since: event.position,
        ...defined({ ifRatified, council }),
      },
    ];
  }
  const updateBarrier = (how: (barrier: Barrier) => Barrier) =>
    barriers.map((one) => (one.barrier === id ? how(one) : one));
  if (event.type === 'BarrierLifted' && event.data.until !== undefined) {
    const lifted = { by: event.data.proposal, until: event.data.until };
    return updateBarrier((barrier) => ({ ...barrier, lifted }));
  }
  if (event.type === 'BarrierLifted' || event.type === 'BarrierEnded')
    return barriers.filter((one) => one.barrier !== id);
  if (event.type !== 'BarrierRestored') return ignoreUnknown(barriers, event);
  return updateBarrier((barrier) => {
    const { lifted: _, ...restored } = barrier;
    return restored;
  });
}

/**
 * The barriers in force at the given time. It compares timestamps, so it is exact even before an expiry is recorded.
 */
export const barriersInForceAt = (barriers: readonly Barrier[], at: Instant): readonly Barrier[] =>
  barriers.filter(({ until, lifted }) => at < until && (!lifted || at >= lifted.until));

/** A movement of goods from the community to an outside party. */
export interface Crossing {
  readonly material: string;
  /** Id of the receiving party. */
  readonly party: string;
  /** Log position at which a carrier took the goods. Absent if they are not in transit. */
  readonly inTransitSince?: number;
}

/** Describes the barrier in one English sentence. */
export const describeBarrier = ({ scope: { materials, parties }, title, until }: Barrier): string =>
  `${materials === 'all' ? 'No material' : `Nothing of ${materials.join(', ')}`} leaves the community’s hands for ${parties === 'all-external' ? 'parties outside' : 'the parties it lists'} until ${until} (barrier “${title}”).`;

export const barrierBars = ({ parties, exceptions }: BarrierScope, outsider: string): boolean =>
  (parties === 'all-external' || parties.includes(outsider)) && !exceptions.includes(outsider);

export const barrierBlocks = (
  { scope, transit, since }: Barrier,
  { material, party, inTransitSince = Infinity }: Crossing,
): boolean =>
  coversMaterial(scope, material) && barrierBars(scope, party) && !(transit === 'finish' && inTransitSince < since);
