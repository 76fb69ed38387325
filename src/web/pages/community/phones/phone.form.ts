// The fields of a shared phone's forms. PINs never become part of a form's body.
import { IsBoolean, IsString } from 'class-validator';
import { Optional } from '#validation';

export class PhoneForm {
  /** The page to open next. */
  @Optional()
  @IsString()
  readonly to?: string;

  @Optional()
  @IsBoolean()
  readonly isOwner?: boolean;
}
