// Commands on the own contact.
import { ArrayUnique, IsArray, IsEmail, IsIn, Matches, MaxLength } from 'class-validator';
import { Personal } from '../../runtime/index.ts';
import { Optional, WithoutSpaces } from '../../validation/index.ts';
import { NOTICE_LANGUAGES, OPTIONAL_NOTICES, type NoticeLanguage, type OptionalNotice } from './contact.ts';

export class EnterContact {
  /** A mail address. Kept encrypted; a code is sent there. */
  @IsEmail()
  @MaxLength(254)
  @Personal()
  readonly address!: string;
}

export class ConfirmContact {
  /** As it was sent to the address. */
  @Matches(/^[0-9a-fA-F]{12}$/, { message: 'code must be the twelve letters and digits that were sent to the address' })
  @WithoutSpaces()
  readonly code!: string;
}

export class WithdrawContact {}

export class ChooseNotices {
  /** Notices that are not wanted; all others are. */
  @IsArray()
  @ArrayUnique()
  @IsIn(OPTIONAL_NOTICES, { each: true })
  readonly off!: readonly OptionalNotice[];

  /** Default: the community's, where notices are written in it, else English. */
  @Optional()
  @IsIn(NOTICE_LANGUAGES)
  readonly language?: NoticeLanguage;
}
