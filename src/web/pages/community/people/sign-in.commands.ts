// The form that requests a sign-in link by email. It is not a domain command.
import { IsEmail, IsString, MaxLength } from 'class-validator';
import { Optional } from '#validation';

export class AskForLink {
  @IsEmail()
  @MaxLength(254)
  readonly address!: string;

  /** The page to open after signing in. */
  @Optional()
  @IsString()
  readonly to?: string;
}
