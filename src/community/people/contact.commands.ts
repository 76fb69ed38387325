// Commands on a person's own email address and notice settings.
import { ArrayUnique, IsArray, IsEmail, IsIn, Matches, MaxLength } from 'class-validator';
import { LANGUAGES, type Language } from '#messages';
import { Personal } from '#runtime';
import { Doc, NeedsPin, Optional, WithoutSpaces } from '#validation';
import { OPTIONAL_NOTICES, type OptionalNotice } from './contact.ts';

@NeedsPin('access')
export class EnterContact {
  @Doc('Your email address. It is stored encrypted, and a confirmation code is sent to it.')
  @IsEmail()
  @MaxLength(254)
  @Personal()
  readonly address!: string;
}

export class ConfirmContact {
  @Doc('The code that was sent to the address.')
  @Matches(/^\s*[0-9a-fA-F]{12}\s*$/, {
    message: 'code must be the twelve letters and digits that were sent to the address',
  })
  @WithoutSpaces()
  readonly code!: string;
}

@NeedsPin('endAccess')
export class WithdrawContact {}

export class ChooseNotices {
  @Doc('The notices to turn off. All others are turned on.')
  @IsArray()
  @ArrayUnique()
  @IsIn(OPTIONAL_NOTICES, { each: true })
  readonly off!: readonly OptionalNotice[];

  @Doc('The language of your notices. Default: the community’s if available, otherwise English.')
  @Optional()
  @IsIn(LANGUAGES)
  readonly language?: Language;
}
