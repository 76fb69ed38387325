// The fields that the register forms send.
import { Transform } from 'class-transformer';
import { IsBoolean, IsIn, IsObject, IsString, Matches } from 'class-validator';
import { TableAnswers } from '#community/sheets/table.commands.ts';
import { IsLines, NOT_BLANK, Optional } from '#validation';
import { MAX_NAMES, splitNames } from '#community/register/name-list.ts';
import { CHARSETS } from '#community/sheets';

export class SentNames {
  /** One name on each line. */
  @Transform(({ value }: { value: unknown }) => (typeof value === 'string' ? splitNames(value).join('\n') : value))
  @IsLines('nameLines', MAX_NAMES, 100)
  @Matches(NOT_BLANK)
  readonly name!: string;

  /** The names that are ticked as somebody else. A tick carries its name, because the list can still be edited. */
  @Optional()
  @IsObject()
  readonly distinct: Readonly<Record<string, unknown>> = {};
}

export class SentRegister extends TableAnswers {
  @Optional()
  @IsIn(CHARSETS)
  readonly charset?: string;

  /** Whether the file lists every resident. If so, members who are missing from it are struck off. */
  @Optional()
  @IsBoolean()
  readonly whole: boolean = false;

  /** For each line number, the id of the existing member that it refers to, or `new`. */
  @Optional()
  @IsObject()
  readonly who: Readonly<Record<string, string>> = {};

  /** Set when the steward asks to review the column mapping, even though nothing about it is unclear. */
  @Optional()
  @IsIn(['columns'])
  readonly show?: 'columns';

  /** The file's contents, carried over from the previous page. */
  @Optional()
  @IsString()
  readonly kept?: string;
}
