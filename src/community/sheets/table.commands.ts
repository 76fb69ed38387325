// The parameters with which a client says how to read an uploaded table.
import { Transform } from 'class-transformer';
import { IsIn, IsString, Length, Matches } from 'class-validator';
import { Doc, Optional } from '#validation';
import { HIDDEN_ANSWERS } from './workbook.ts';

/** Wraps the value in an array, because a query parameter that is given once arrives as a string. */
export const AsList = (): PropertyDecorator => Transform(({ value }: { value: unknown }) => [value].flat());

export class TableAnswers {
  @Doc('The name of the sheet to read, if a workbook has several. A hidden sheet is read only if it is named here.')
  @Optional()
  @IsString()
  @Length(1, 200)
  readonly sheet?: string;

  @Doc('Whether the sheet’s hidden rows count, such as those that a filter hides. Required if it has any.')
  @Optional()
  @IsIn(HIDDEN_ANSWERS)
  readonly hidden?: (typeof HIDDEN_ANSWERS)[number];

  @Doc(
    '`COLUMN=MEANING` says what a column holds. Name it by its heading, or by its number from 1. The route’s description lists ' +
      'the meanings; `filter` lets the column decide which lines count, and `-` leaves it out. Remembered for files with the same ' +
      'headings. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^.{1,200}=[A-Za-z-]{1,20}$/, {
    each: true,
    message: 'column must be a heading or a column number, "=" and a meaning',
  })
  readonly column?: readonly string[];

  @Doc(
    '`COLUMN=VALUE=take` or `COLUMN=VALUE=skip` says whether lines with that value count, and makes the column a `filter`. ' +
      'Use the values that the question lists. Remembered like `column`. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^.{1,200}=.{0,200}=(take|skip)$/, {
    each: true,
    message: 'lines must be a column, "=", a value, "=" and "take" or "skip"',
  })
  readonly lines?: readonly string[];
}
