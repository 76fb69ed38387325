// Events that record attempts to get around a protocol. Each attempt has its own stream, so recording one never
// contends with other writes.
import { describeEvents, type Event, type Instant, type Quantity } from '#kernel';

export type AttemptId = string;

/** The stream is named after the refused command's id, so a retry of that command finds the existing record. */
export const attemptStream = (attempt: AttemptId): string => `attempt-${attempt}`;

/** The attempt id in a stream's name, or undefined if it is not an attempt stream. */
export const attemptIdOfStream = (stream: string): AttemptId | undefined =>
  stream.startsWith('attempt-') ? stream.slice('attempt-'.length) : undefined;

/** A clause that denied the transfer, with its wording in the protocol. */
export interface DecidingClause {
  readonly protocol: string;
  readonly clause: string;
  readonly words: string;
}

/** A barrier that blocked the transfer. */
export interface DecidingBarrier {
  /** The id of the proposal that raised the barrier. */
  readonly barrier: string;
  readonly words: string;
}

type Passes = 'custody' | 'ownership-and-custody';

/** Fields shared by both kinds of refusal: the material that would have moved, and the rules that stopped it. */
interface RefusalFields {
  /** The attempt’s id, which is that of the refused command. */
  readonly attempt: AttemptId;
  /** Omitted if the request was for an amount of material rather than a specific lot. */
  readonly lot?: string;
  readonly material: string;
  /** How much material would have changed hands. */
  readonly quantity: Quantity;
  /** Every clause that denied the transfer. */
  readonly clauses: readonly DecidingClause[];
  /** Every barrier that blocked the transfer. Omitted if there was none. */
  readonly barriers?: readonly DecidingBarrier[];
  /** The charter revision in force when the transfer was checked. */
  readonly charterRevision: number;
}

/** What a quota’s verdict on an offer depends on, besides the log. */
export interface QuotaFacts {
  /** When it counts against a quota, if a keeper recorded it with its time for a party without an account. */
  readonly countsAt?: Instant;
  /** What the lines before it in the same sale take of the buyer’s quotas. */
  readonly earlierLines?: readonly { readonly material: string; readonly quantity: Quantity }[];
}

export type AttemptEvent =
  /**
   * A party requested material or tried to accept an offer, and a protocol or barrier denied it. Pages call this a
   * siphon attempt, and `GET /refused-requests` lists it.
   */
  | Event<
      'SiphonAttempted',
      RefusalFields & {
        /** The service detected the attempt itself, as it happened. */
        readonly kind: 'automatic';
        /** Whether the party requested the material, or tried to accept an offer of it. */
        readonly act: 'request' | 'acceptance';
        /** The party that made the attempt. */
        readonly party: string;
        /** The person who acted for the party. */
        readonly actor: string;
        /** The id of the offer that the party tried to accept. Omitted for a request, as is `passes`. */
        readonly transfer?: string;
        /** Whether the party would have got only custody of the lot, or ownership too. */
        readonly passes?: Passes;
        /** Set if a clause in force counts attempts on this material, in order to bar a party that makes too many. */
        readonly counts?: true;
      }
    >
  /**
   * A holder offered a lot to an outside party, and a protocol denied it. This does not count as an attempt by the
   * intended receiver.
   */
  | Event<
      'OfferDenied',
      RefusalFields &
        QuotaFacts & {
          readonly lot: string;
          readonly from: string;
          /** The person who made the offer. */
          readonly actor: string;
          readonly intendedReceiver: string;
          readonly passes: Passes;
          /** The request that the offer responded to, if any. */
          readonly request?: string;
        }
    >;

export const attemptEvents = describeEvents<AttemptEvent>({
  SiphonAttempted: {
    wire: 'defence.siphon-attempted.v1',
    visibility: ({ party }) => ['community', { party }],
  },
  OfferDenied: { wire: 'defence.offer-denied.v1', visibility: 'community' },
});
