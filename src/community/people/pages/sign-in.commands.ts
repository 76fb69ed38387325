// What the forms of signing in bring that are no commands of the community.
import { IsEmail, IsString, MaxLength } from 'class-validator';
import { Optional } from '#validation';

export class AskForLink {
  @IsEmail()
  @MaxLength(254)
  readonly address!: string;

  /** The page that the person wanted. */
  @Optional()
  @IsString()
  readonly to?: string;
}
