// Commands that the service sends itself when a membership ends. They have no routes.

export class ListDuties {
  readonly person!: string;
  /** The log position at which the membership ended. */
  readonly endedAt!: number;
}

export class ReplaceAppealJudges {
  /** The member whose appeal is being heard. */
  readonly person!: string;
}
