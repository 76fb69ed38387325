import { ArrayMaxSize, ArrayUnique, IsArray, isISO8601, IsUUID, Matches, ValidateBy } from 'class-validator';
import { Doc, IsText, Optional, PublicText } from '#validation';
import { MAX_CHAPTERS } from './rejections.ts';

const DAY = /^[12]\d{3}-\d{2}-\d{2}$/;
const AS_A_DAY = { message: '$property must be a date, such as 2147-12-31' };

/** Checks that the date exists. `@IsISO8601` is avoided because the OpenAPI document would then show a date-time. */
const IsInCalendar = (): PropertyDecorator =>
  ValidateBy({ name: 'isInCalendar', validator: { validate: (day) => isISO8601(day, { strict: true }) } }, AS_A_DAY);

export class PublishDocumentary {
  @Doc('The documentary’s title.')
  @IsText(200)
  @PublicText()
  readonly title!: string;

  @Doc('Plain text for the first page.')
  @Optional()
  @IsText(5_000)
  @PublicText()
  readonly introduction?: string;

  @Doc('Ids of published stories, in the order of the chapters.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_CHAPTERS)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly stories?: readonly string[];

  @Doc('The first day of the period to report decisions and tonnage for, in the community’s time zone.')
  @Optional()
  @Matches(DAY, AS_A_DAY)
  @IsInCalendar()
  readonly from?: string;

  @Doc('The last day of that period. Give both days or neither.')
  @Optional()
  @Matches(DAY, AS_A_DAY)
  @IsInCalendar()
  readonly to?: string;
}

export class ChangeDocumentary extends PublishDocumentary {
  @Doc('The documentary’s id.')
  @IsUUID()
  readonly documentary!: string;
}

export class WithdrawDocumentary {
  @Doc('The documentary’s id.')
  @IsUUID()
  readonly documentary!: string;
}

export class RestateDocumentary {
  @Doc('The documentary’s id.')
  @IsUUID()
  readonly documentary!: string;
}
