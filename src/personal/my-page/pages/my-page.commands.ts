// What forms of my page bring that is said the other way round in commands.
import { ArrayUnique, IsArray, IsIn } from 'class-validator';
import { NOTICE_LANGUAGES, OPTIONAL_NOTICES, type NoticeLanguage, type OptionalNotice } from '#community';
import { Optional } from '#validation';

/** Ticked boxes: a box without a tick sends nothing. */
export class WantNotices {
  @Optional()
  @IsArray()
  @ArrayUnique()
  @IsIn(OPTIONAL_NOTICES, { each: true })
  readonly wanted?: readonly OptionalNotice[];

  @IsIn(NOTICE_LANGUAGES)
  readonly language!: NoticeLanguage;
}

export class EndOthers {}
