import type { Instant } from '#kernel';

/** Sent by the service at its first start after a restore. */
export class RecordRestore {
  readonly lastPosition!: number;
  readonly upTo!: Instant;
}
