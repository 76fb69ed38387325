// Barriers: by order of a vote, goods do not leave the community's hands for a time. Those that are raised stand in the charter, on which every
// movement is decided.
import type { Event, Instant, Recorded } from '#kernel';
import type { Unratified } from './emergency.ts';

/** What a barrier keeps in, and from whom. */
export interface BarrierScope {
  /** Codes of the community's catalogue. */
  readonly materials: readonly string[] | 'all';
  /** PartyIds of registered parties, or every party outside the community. */
  readonly parties: readonly string[] | 'all-external';
  /** PartyIds that it lets through. */
  readonly exceptions: readonly string[];
}

/** Goods that a carrier has when it is raised: they may still be handed over, or only come back. */
export const TRANSITS = ['finish', 'return'] as const;
export type Transit = (typeof TRANSITS)[number];

export type BarrierEvent =
  /** `proposal`: what the barrier goes by. That is the proposal which raised it, or, where there is a `by`, no proposal at all, but that guardian's order. */
  | Event<
      'BarrierRaised',
      Unratified & {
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
  /** `until`: lifted in an emergency, it stands again from then on, unless an ordinary vote ratifies that. */
  | Event<
      'BarrierLifted',
      {
        readonly proposal: string;
        readonly barrier: string;
        readonly until?: Instant;
        readonly charterRevision: number;
      }
    >
  /** The time for which it was lifted is over. */
  | Event<'BarrierRestored', { readonly barrier: string; readonly charterRevision: number }>
  /** Its time was over. */
  | Event<'BarrierEnded', { readonly barrier: string; readonly charterRevision: number }>;

export const barrierEvents = {
  BarrierRaised: { wire: 'community.barrier-raised.v1', visibility: 'public' },
  BarrierLifted: { wire: 'community.barrier-lifted.v1', visibility: 'public' },
  BarrierRestored: { wire: 'community.barrier-restored.v1', visibility: 'public' },
  BarrierEnded: { wire: 'community.barrier-ended.v1', visibility: 'public' },
} as const;

export interface Barrier extends Unratified {
  /** Id of the proposal that raised it, or of the guardian's order. */
  readonly barrier: string;
  readonly title: string;
  readonly scope: BarrierScope;
  readonly transit: Transit;
  readonly until: Instant;
  /** Log position from which it stands. */
  readonly since: number;
  /** Lifted in an emergency: by which proposal, and until when. */
  readonly lifted?: { readonly by: string; readonly until: Instant };
}

/** Which barrier an event is about. */
export const barrierOf = (event: BarrierEvent): string =>
  event.type === 'BarrierRaised' ? event.data.proposal : event.data.barrier;

/** The charter's barriers after one of their events. */
export function barriersAfter(barriers: readonly Barrier[], event: Recorded<BarrierEvent>): readonly Barrier[] {
  const id = barrierOf(event);
  if (event.type === 'BarrierRaised') {
    const { title, scope, transit, until, ifRatified } = event.data;
    return [
      ...barriers,
      {
        barrier: id,
        title,
        scope,
        transit,
        until,
        since: event.position,
        ...(ifRatified === undefined ? {} : { ifRatified }),
      },
    ];
  }
  const changed = (how: (barrier: Barrier) => Barrier) => barriers.map((one) => (one.barrier === id ? how(one) : one));
  if (event.type === 'BarrierLifted' && event.data.until !== undefined) {
    const lifted = { by: event.data.proposal, until: event.data.until };
    return changed((barrier) => ({ ...barrier, lifted }));
  }
  if (event.type !== 'BarrierRestored') return barriers.filter((one) => one.barrier !== id);
  return changed((barrier) => {
    const { lifted: _, ...restored } = barrier;
    return restored;
  });
}

/** Barriers as they stand at an instant: to the instant, whenever their end is written down. */
export const raisedAt = (barriers: readonly Barrier[], at: Instant): readonly Barrier[] =>
  barriers.filter(({ until, lifted }) => at < until && (!lifted || at >= lifted.until));

/** Goods would come from the community's hands into those of a party outside. */
export interface Crossing {
  readonly material: string;
  /** PartyId of who would get them. */
  readonly party: string;
  /** Position from which a carrier has had them; absent where none has. */
  readonly inTransitSince?: number;
}

/** The barrier as a sentence for people. */
export const wordsOfBarrier = ({ scope: { materials, parties }, title, until }: Barrier): string =>
  `${materials === 'all' ? 'No material' : `Nothing of ${materials.join(', ')}`} leaves the community’s hands for ${parties === 'all-external' ? 'parties outside' : 'the parties it lists'} until ${until} (barrier “${title}”).`;

/** Whether it is about a material. */
export const keepsIn = ({ scope: { materials } }: Pick<Barrier, 'scope'>, material: string): boolean =>
  materials === 'all' || materials.includes(material);

export const stops = (
  { scope, transit, since }: Barrier,
  { material, party, inTransitSince = Infinity }: Crossing,
): boolean =>
  (scope.materials === 'all' || scope.materials.includes(material)) &&
  (scope.parties === 'all-external' || scope.parties.includes(party)) &&
  !scope.exceptions.includes(party) &&
  !(transit === 'finish' && inTransitSince < since);
