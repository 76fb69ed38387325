// Bringing the community's stock to a facility, as its page sends it.
import { IsUUID } from 'class-validator';
import { IsText, Optional } from '#validation';

export class FilledSupply {
  @IsUUID()
  readonly facility!: string;

  @IsUUID()
  readonly lot!: string;

  /** Of the run that the keeper was about to record. */
  @Optional()
  @IsUUID()
  readonly recipe?: string;

  /** The whole lot if it is left empty. */
  @Optional()
  @IsText(40)
  readonly amount?: string;
}
