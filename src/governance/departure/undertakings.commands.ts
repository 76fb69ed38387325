// Commands that the service sends itself when a membership ends. They have no routes.
export class ListUndertakings {
  readonly person!: string;
  /** Position at which the membership ended. */
  readonly endedAt!: number;
  /** True if the person left voluntarily. */
  readonly left!: boolean;
  /** The cursor: the key of the last proposal or delegation in the previous batch. */
  readonly after?: string;
}

export class ListHearings {
  readonly person!: string;
  /** The position at which the person left an office that rules on disputes. */
  readonly vacatedAt!: number;
}

export class EndDelegation {
  /** The person who gave the delegation. */
  readonly person!: string;
  readonly scope!: string;
  /** The delegate at the time the membership ended. */
  readonly to!: string;
  /** Whether the delegation should still apply to votes that are already frozen. */
  readonly keeps!: boolean;
}

export class WithdrawAbandoned {
  readonly proposal!: string;
}
