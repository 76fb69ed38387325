// Commands for sabotage reports. Statements are personal data, so they are encrypted before they reach the decider.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, IsArray, IsUUID, Matches } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, Optional } from '#validation';
import { MOST_EVIDENCE } from './sabotage.ts';

export class ReportSabotage {
  @IsUUID()
  readonly facility!: string;

  @Doc('What you saw.')
  @Personal()
  @IsText(10_000)
  readonly statement!: string;

  @Doc('SHA-256 hashes of files uploaded with `POST /evidence`.')
  @IsArray()
  @ArrayMaxSize(MOST_EVIDENCE)
  @ArrayUnique()
  @Matches(/^[0-9a-f]{64}$/, { each: true, message: 'evidence must be hashes of 64 hexadecimal digits' })
  readonly evidence!: readonly string[];

  @Doc('When the sabotage happened, if known.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class AddSabotageEvidence {
  @IsUUID()
  readonly sabotage!: string;

  @Doc('SHA-256 hashes of files uploaded with `POST /evidence`.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(MOST_EVIDENCE)
  @ArrayUnique()
  @Matches(/^[0-9a-f]{64}$/, { each: true, message: 'evidence must be hashes of 64 hexadecimal digits' })
  readonly evidence!: readonly string[];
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
