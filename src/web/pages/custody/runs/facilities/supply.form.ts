// The fields of the form that moves community stock to a facility.
import { IsUUID } from 'class-validator';
import { IsText, Optional } from '#validation';

export class FilledSupply {
  @IsUUID()
  readonly facility!: string;

  @IsUUID()
  readonly lot!: string;

  /** The recipe of the run that the keeper was about to record. */
  @Optional()
  @IsUUID()
  readonly recipe?: string;

  /** Leave it empty to move the whole lot. */
  @Optional()
  @IsText(40)
  readonly amount?: string;

  /** Local date and time. A run cannot be dated before its stock was brought. */
  @Optional()
  @IsText(40)
  readonly when?: string;
}
