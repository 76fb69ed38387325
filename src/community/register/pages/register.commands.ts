// The fields that the register forms send along with the file.
import { IsBoolean, IsIn, IsObject, IsString } from 'class-validator';
import { TableAnswers } from '../../sheets/table.commands.ts';
import { Optional } from '#validation';

export class SentRegister extends TableAnswers {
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
