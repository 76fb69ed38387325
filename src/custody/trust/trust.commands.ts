// Commands for lots whose holder leaves, is suspended or returns. The service sends them itself, so they have no routes.

export class ListHoldings {
  readonly person!: string;
  /** The log position at which the person's membership status changed. */
  readonly changedAt!: number;
  /** The id of the last lot in the previous batch. The list continues after it. */
  readonly after?: string;
}

export class KeepTrust {
  readonly lot!: string;
  readonly person!: string;
}
