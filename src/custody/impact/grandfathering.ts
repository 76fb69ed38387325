// Reviews the existing stock when a protocol comes into force. Holdings that it would forbid are listed but stay where
// they are (they are grandfathered). Forbidden offers and requests lapse.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Fold,
  type Instant,
  type Quantity,
} from '#kernel';
import type { ReviewEnactment } from './grandfathering.commands.ts';
import type { LotId, RequestId, TransferId, LapseReason } from '../lot-state/lot.events.ts';

/** The API schema of the `because` column, which names the protocol that made an offer or request lapse. */
export const LAPSE_REASON_SCHEMA = {
  type: 'object',
  properties: {
    protocol: { type: 'string' },
    charterRevision: {
      type: 'integer',
      minimum: 1,
      description: 'The charter revision that brought the protocol into force.',
    },
    clauses: { type: 'array', items: { type: 'string' }, description: 'Ids of the clauses that forbid it.' },
  } satisfies Record<keyof LapseReason, object>,
  required: ['protocol', 'charterRevision', 'clauses'],
  description: 'The newly enacted protocol that made it lapse, if any.',
};

export const HELD_AS = ['owner', 'custodian', 'owner-and-custodian'] as const;

/** A lot that a party owns or holds, but could no longer acquire under the new protocol. */
export interface Holding {
  readonly lot: LotId;
  readonly material: string;
  readonly party: string;
  readonly as: (typeof HELD_AS)[number];
  readonly clauses: readonly string[];
}

export interface Findings {
  readonly holdings: readonly Holding[];
  readonly offers: readonly {
    readonly lot: LotId;
    readonly transfer: TransferId;
    readonly clauses: readonly string[];
  }[];
  readonly requests: readonly {
    readonly lot?: LotId;
    readonly request: RequestId;
    readonly clauses: readonly string[];
  }[];
  /**
   * Lots that have a time limit on staying with one holder, including lots that are already overdue. `since` is when
   * the holder got the lot, and `leaveBy` is when to check whether it has left.
   */
  readonly stays?: readonly { readonly lot: LotId; readonly since: Instant; readonly leaveBy: Instant }[];
  /** The parties that hold material on which a clause requires reports. */
  readonly reporters?: readonly { readonly party: string; readonly clause: string }[];
  /** The community's current stock of the materials that a new allocation clause divides among recipients. */
  readonly stock?: readonly {
    readonly clause: string;
    readonly mass: Quantity;
    readonly day: string;
    readonly since: number;
  }[];
  /** The last lot in this batch, if more lots remain to be reviewed. */
  readonly next?: LotId;
}

export const reviewStream = (protocol: string, charterRevision: number): string =>
  `review-${charterRevision}-${protocol}`;

export type GrandfatheringEvent = Event<
  'Grandfathered',
  Findings & {
    readonly protocol: string;
    readonly charterRevision: number;
    /** The log position of the enactment. The findings describe the state at that position. */
    readonly enactedAt: number;
  }
>;

export const grandfatheringEvents = describeEvents<GrandfatheringEvent>({
  Grandfathered: { wire: 'custody.grandfathered.v1', visibility: 'community' },
});

const grandfatheringRejections = defineRejections({
  ReviewedAlready: [
    409,
    'existing lots have already been checked against this protocol',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

/** The review's progress. `upTo` is the last lot reviewed, and `whole` is true once all lots are done. */
type ReviewProgress = { readonly whole: boolean; readonly upTo?: LotId };

const reviewFold: Fold<GrandfatheringEvent, ReviewProgress> = {
  name: 'review',
  initial: { whole: false },
  evolve(state, { type, data: { next } }) {
    if (type !== 'Grandfathered') return ignoreUnknown(state, type);
    return next === undefined ? { whole: true } : { whole: false, upTo: next };
  },
};

export const enactmentReviewDecider = decider<GrandfatheringEvent, ReviewProgress>()({
  ...reviewFold,
  decide: {
    ReviewEnactment(
      command: ReviewEnactment,
      state: ReviewProgress,
      { actor, findings }: { readonly findings: Findings } & Act,
    ): Decision<GrandfatheringEvent> {
      const { protocol, charterRevision, enactedAt, after } = command;
      if (actor !== SYSTEM_ACTOR || state.whole || state.upTo !== after)
        return refuse(grandfatheringRejections.ReviewedAlready());
      return accept({ type: 'Grandfathered', data: { protocol, charterRevision, enactedAt, ...findings } });
    },
  },
});
