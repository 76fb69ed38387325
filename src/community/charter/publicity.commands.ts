// Validates the publicity rule (what the community may publish) in a founding command or a proposal.
import { IsBoolean } from 'class-validator';
import { Doc, Optional } from '#validation';

/** Replaces the whole rule: anything omitted is not public. */
export class StatedPublicity {
  @Doc('Whether totals of material may be published.')
  @Optional()
  @IsBoolean()
  readonly totals: boolean = false;

  @Doc('Whether `totals` include where the material went: all outflows, the shares kept and diverted, and CO₂e.')
  @Optional()
  @IsBoolean()
  readonly outflows?: boolean;

  @Doc('Whether the names of outside parties may be published.')
  @Optional()
  @IsBoolean()
  readonly names: boolean = false;

  @Doc('Whether pictures, sound and film may be published.')
  @Optional()
  @IsBoolean()
  readonly pictures: boolean = false;
}
