// Commands for sabotage reports. Statements are personal data, so they are encrypted before they reach the decider.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsUUID } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsSha256, IsText, Optional } from '#validation';
import { MAX_EVIDENCE } from './sabotage.ts';

export class ReportSabotage {
  @Doc('Id of the facility. Give exactly one of `facility`, `site`, `newPlace` and `incident`.')
  @Optional()
  @IsUUID()
  readonly facility?: string;

  @Doc('Id of the place or facility.')
  @Optional()
  @IsUUID()
  readonly site?: string;

  @Doc('The name of a place to add. If an incident is open at a place of that name, that place is used instead.')
  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  @Doc('Id of an open incident. The report takes its place and joins it, and nobody is alerted.')
  @Optional()
  @IsUUID()
  readonly incident?: string;

  @Doc('What you saw.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;

  @Doc('SHA-256 hashes of files uploaded with `POST /evidence`.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_EVIDENCE)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence?: readonly string[];

  @Doc('When the sabotage happened, if known.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class CorrectSabotageReport {
  @IsUUID()
  readonly sabotage!: string;

  @Doc('What you saw. It replaces your earlier words.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;

  @Doc('When the sabotage happened, if known. Leaving it out removes an earlier time.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class WithdrawSabotageStatement {
  @IsUUID()
  readonly sabotage!: string;
}

export class AddSabotageEvidence {
  @IsUUID()
  readonly sabotage!: string;

  @Doc('SHA-256 hashes of files uploaded with `POST /evidence`.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MAX_EVIDENCE)
  @ArrayUnique()
  @IsSha256({ each: true })
  readonly evidence!: readonly string[];
}

export class DeclineToCorroborate {
  @IsUUID()
  readonly sabotage!: string;
}

export class CorroborateSabotage {
  @IsUUID()
  readonly sabotage!: string;

  @Doc('What you know about the incident.')
  @Optional()
  @Personal()
  @IsText(10_000)
  readonly statement?: string;
}
