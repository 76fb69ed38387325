// What the forms of a register bring, besides the file.
import { IsBoolean, IsIn, IsObject, IsString } from 'class-validator';
import { TableAnswers } from '../../commands/index.ts';
import { Optional } from '#validation';

export class SentRegister extends TableAnswers {
  /** Whether the file has everybody. */
  @Optional()
  @IsBoolean()
  readonly whole: boolean = false;

  /** Who is who, by line: PersonId, or `new`. */
  @Optional()
  @IsObject()
  readonly who: Readonly<Record<string, string>> = {};

  /** Asks for the column step although nothing is unclear. */
  @Optional()
  @IsIn(['columns'])
  readonly show?: 'columns';

  /** The file, as the page before has kept it. */
  @Optional()
  @IsString()
  readonly kept?: string;
}
