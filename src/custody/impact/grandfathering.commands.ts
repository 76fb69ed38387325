// Commands that the service sends itself after a protocol is enacted. They have no routes.
import type { LapseReason } from '../lot-state/lot.events.ts';

export class ReviewEnactment {
  readonly protocol!: string;
  readonly charterRevision!: number;
  /** The log position of the enactment. */
  readonly enactedAt!: number;
  /** The id of the last lot in the previous batch. The review continues after it. */
  readonly after?: string;
}

export class LapseForbiddenOffer {
  readonly lot!: string;
  readonly transfer!: string;
  readonly because!: LapseReason;
}

export class LapseForbiddenRequest {
  readonly request!: string;
  readonly because!: LapseReason;
}
