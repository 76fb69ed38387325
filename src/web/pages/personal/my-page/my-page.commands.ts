// Forms on My page whose fields do not map directly to a command.
import { ArrayUnique, IsArray, IsIn } from 'class-validator';
import { OPTIONAL_NOTICES, type OptionalNotice } from '#community';
import { LANGUAGES, type Language } from '#messages';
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

  @IsIn(LANGUAGES)
  readonly language!: Language;
}

export class EndOthers {}
