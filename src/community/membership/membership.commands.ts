import { ArrayMaxSize, ArrayUnique, IsArray, IsIn, IsUUID, ValidateIf } from 'class-validator';
import { Doc, Optional } from '#validation';
import { NOT_A_NAMESAKE } from '../directory/membership.ts';
import { ROLES, type Role } from '#kernel';
import type { ImportTime } from '../directory/relinking.events.ts';

/** Sent by the service once a person has accepted an invitation to join and their identity is linked. */
export class ApplyForMembership {
  @IsUUID()
  readonly person!: string;

  @IsUUID()
  readonly invitation!: string;
}

/** Sent by the service for each founder when the community comes into force. */
export class AdmitFounder {
  @IsUUID()
  readonly person!: string;
}

/** Sent by the service when a member who was imported from a register first gets a sign-in identity. */
export class AdmitRegistered {
  @IsUUID()
  readonly person!: string;

  readonly entered!: ImportTime;
}

export class AdmitMember {
  @Doc('The applicant’s id.')
  @IsUUID()
  readonly person!: string;

  @Doc(
    'Roles to grant in addition to `member`. Only `keeper` can be granted this way. Leave it out to agree to the first steward’s.',
  )
  @ValidateIf((_, value) => value !== undefined)
  @IsArray()
  @ArrayUnique()
  @ArrayMaxSize(ROLES.length)
  @IsIn(ROLES, { each: true })
  readonly roles?: readonly Role[];

  @Doc('Send `new` to confirm that the applicant is not the member of the same name who was imported from a register.')
  @Optional()
  @IsIn([NOT_A_NAMESAKE])
  readonly member?: typeof NOT_A_NAMESAKE;
}
