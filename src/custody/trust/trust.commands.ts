// What the service owes to lots whose holder has left, is suspended, or is back; no route takes the first two.
import { IsUUID } from 'class-validator';

export class ListHoldings {
  readonly person!: string;
  /** Position at which the person's standing changed. */
  readonly changedAt!: number;
  /** LotId up to which they have been listed. */
  readonly after?: string;
}

export class KeepTrust {
  readonly lot!: string;
  readonly person!: string;
}

/** By a person who owns it. */
export class GiveUpOwnership {
  @IsUUID()
  readonly lot!: string;
}
