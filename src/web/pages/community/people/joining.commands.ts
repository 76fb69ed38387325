// The fields of the invitation form: the acceptance, plus an optional email address for signing in later.
import { IsEmail, MaxLength } from 'class-validator';
import { AcceptInvitation } from '#community/people/invitation.commands.ts';
import { Optional } from '#validation';

export class Join extends AcceptInvitation {
  @Optional()
  @IsEmail()
  @MaxLength(254)
  readonly address?: string;
}
