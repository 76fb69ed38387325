// Commands that the service sends itself about lots that are held too long. They have no routes.
export class JudgeStay {
  readonly lot!: string;
}

/** Records in a party's quota account whether a lot that it holds is overdue. */
export class NoteOverdue {
  readonly party!: string;
  readonly lot!: string;
}
