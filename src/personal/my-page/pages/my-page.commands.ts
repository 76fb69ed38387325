// Forms on My page whose fields do not map directly to a command.
import { ArrayUnique, IsArray, IsIn } from 'class-validator';
import { NOTICE_LANGUAGES, OPTIONAL_NOTICES, type NoticeLanguage, type OptionalNotice } from '#community';
import { Optional } from '#validation';

/**
 * The notices that the reader ticked. Browsers omit unticked boxes, so the controller works out which notices are off.
 */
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
