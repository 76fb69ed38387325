// Commands on roles, and on the lists of who holds each role.
import { IsIn, IsUUID } from 'class-validator';
import { Doc, IsInstant, NeedsPin } from '#validation';
import { OFFICES, type Office } from '../charter/offices.ts';

class OfRole {
  @IsIn(OFFICES)
  readonly role!: Office;

  @IsUUID()
  readonly person!: string;
}

/** Sent by the service whenever somebody gains or loses a role. */
export class KeepOffice extends OfRole {}

/** Sent by the service when a term expires. */
export class EndRole extends OfRole {
  @IsInstant()
  readonly until!: string;
}

/** The holder resigns from a role. */
@NeedsPin('resign')
export class LayDownRole {
  @Doc('The role to resign from.')
  @IsIn(OFFICES)
  readonly role!: Office;
}
