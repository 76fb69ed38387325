// What the form of an invitation brings: accepting it, and an address to come back by.
import { IsEmail, MaxLength } from 'class-validator';
import { AcceptInvitation } from '../../commands/index.ts';
import { Optional } from '#validation';

export class Join extends AcceptInvitation {
  @Optional()
  @IsEmail()
  @MaxLength(254)
  readonly address?: string;
}
