// Commands for a member to report that an outsider tried to get material, or to withdraw that report. The statement is
// personal data, so it is encrypted.
import { IsIn, IsUUID, Matches } from 'class-validator';
import { Personal } from '#runtime';
import { Doc, IsInstant, IsText, Optional } from '#validation';
import { CHANNELS, type Channel } from './report.ts';

export class ReportAttempt {
  @Doc('Where the attempt was made: at the gate, by phone, or in some other way.')
  @IsIn(CHANNELS)
  readonly channel!: Channel;

  @Doc('Who it was, what they wanted and what you told them. Only members and auditors can read it.')
  @Personal()
  @IsText(2_000)
  readonly statement!: string;

  @Doc('Id of the outside party. Leave it out if the party is unknown or not registered.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Code of the material they wanted, if it is in the catalogue.')
  @Optional()
  @Matches(/^[a-z0-9-]{1,64}$/, { message: 'material must be up to 64 lower-case letters, digits and hyphens' })
  readonly material?: string;

  @Doc('When it happened, if not just now.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

export class WithdrawAttemptReport {
  @Doc('The report’s id.')
  @IsUUID()
  readonly report!: string;
}
