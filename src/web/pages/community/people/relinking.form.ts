// The form that a member submits from a new device after losing all their others. At first it carries the recovery
// link's code. Once the device has been confirmed, it needs no code.
import { IsString, IsUUID, Length } from 'class-validator';
import { Optional, WithoutSpaces } from '#validation';
import { PhoneForm } from '../phones/phone.form.ts';

export class ComeBack {
  @IsUUID()
  readonly person!: string;

  @Optional()
  @IsString()
  @Length(43, 43)
  @WithoutSpaces()
  readonly code?: string;
}

/** A steward hands their own phone to the member. */
export class RelinkHere extends PhoneForm {
  @IsUUID()
  readonly person!: string;
}
