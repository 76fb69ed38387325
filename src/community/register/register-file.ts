// Reads the people in a register's table, and reports errors line by line.
import { createHmac, type Hmac } from 'node:crypto';
import { isBlank, isUuid } from '#kernel';
import type { UploadLimit } from '#runtime';
import { NOT_A_NAMESAKE } from '../directory/membership.ts';
import { cleanCellText, isMangledNumber, normaliseRegisterNumber } from './card-number.ts';
import { readFullName, type Column } from './columns.ts';
import { REGISTER_SHEET, TOTAL, forEachRecord, type RegisterTable } from './register-table.ts';
import { personIdForNumber } from './register.ts';
import { registerRejections } from './rejections.ts';

/**
 * What can be wrong with a line:
 * - duplicate: another line has the same number, perhaps written differently
 * - spoiled-number: a spreadsheet has rounded the number, or turned it into a date or an error
 * - not-utf-8: the file's encoding has garbled some letters
 * - malformed: an unclosed quote, or more fields than the header row has
 * - not-csv: the file is neither CSV nor .xlsx
 * - unclear-charset: the file is not in UTF-8, or not in the charset that was named
 * - hidden-sheet: only hidden sheets have data
 * - hidden-rows: the steward must say whether the sheet's hidden rows count
 * - no-such-column, unclear-column: a problem with the header row
 * - namesake: a member has the same name, and the line does not say whether they are the same person
 * - no-such-member: the member that the line refers to does not exist
 */
const ROW_FAULTS = [
  'no-number',
  'no-name',
  'too-long',
  'duplicate',
  'spoiled-number',
  'not-utf-8',
  'malformed',
  'not-csv',
  'too-large',
  'unclear-charset',
  'unclear-sheet',
  'hidden-sheet',
  'hidden-rows',
  'no-such-column',
  'unclear-column',
  'namesake',
  'no-such-member',
] as const;
export type RowFaultKind = (typeof ROW_FAULTS)[number];

export interface RowFault {
  /** The line number, counted from 1 and including the header row. */
  readonly line: number;
  readonly fault: RowFaultKind;
  /** The other line with the same number. */
  readonly sameAs?: number;
  /** The missing columns, or the ambiguous ones. */
  readonly columns?: readonly string[];
  /** Ids of the members with the same name. */
  readonly persons?: readonly string[];
  /** The offending text. */
  readonly text?: string;
}

export interface RegisterRow {
  /** The person id derived from the number as it is written. */
  readonly person: string;
  /** The person id derived from the normalised number. Absent if the number was already written in normalised form. */
  readonly plain?: string;
  readonly name: string;
  readonly line: number;
  /**
   * Id of the existing member that this line refers to. The value `new` means that this is a different person, even if
   * a member has the same name.
   */
  readonly member?: string;
}

export interface RegisterFile {
  readonly rows: readonly RegisterRow[];
  /** How many lines were hidden, or excluded by a filter column. */
  readonly skipped: number;
  /** Keyed hash over all rows, in order. */
  readonly digest: string;
}

/** The most characters in a number or a name. */
const MAX_CELL_LENGTH = 100;
export const REGISTER_UPLOAD: UploadLimit = {
  bytes: REGISTER_SHEET.bytes,
  tooLarge: registerRejections.RegisterTooLarge,
  incomplete: registerRejections.RegisterIncomplete,
};
export const MAX_PERSONS = 500_000;
export const MAX_FAULTS_REPORTED = 1_000;
/** Matches letters that were saved in one encoding and read in another: `MÃ¼ller`, `M\uFFFDller`, `K”nig`. */
const GARBLED =
  /[\uFFFD\u0080-\u009F]|[ÃÂ][\u00A0-\u00BF\u0152\u0153\u0160\u0161\u0178\u017D\u017E\u0192\u02C6\u02DC\u2013-\u2122]|\p{L}[„”]\p{L}/u;

const NAMES = ['name', 'lastName', 'firstName'] as const;

/** For each line number, the id of the existing member that it refers to, or `new`. */
export type NamesakeAnswers = ReadonlyMap<number, string>;

interface ReadRegisterOptions {
  /** Checks the well-formed lines against existing members. */
  readonly unclearIn?: (rows: readonly RegisterRow[]) => Promise<readonly RowFault[]>;
  /** The steward's answers about namesakes. They override the file's `member` column. */
  readonly answers?: NamesakeAnswers | undefined;
}

class RegisterReader {
  readonly rows: RegisterRow[] = [];
  readonly faults: RowFault[] = [];
  total = 0;
  skipped = 0;
  /**
   * The numbers of the lines that have an extra empty field. This can be harmless, because some programs end every line
   * with a separator.
   */
  private readonly wider: number[] = [];
  private readonly table: RegisterTable;
  private readonly key: Uint8Array;
  private readonly lines = new Map<string, number>();
  /** Keyed hash over all rows, in order. */
  readonly digest: Hmac;

  private readonly answers: NamesakeAnswers;

  constructor(table: RegisterTable, key: Uint8Array, answers: NamesakeAnswers = new Map()) {
    this.table = table;
    this.key = key;
    this.answers = answers;
    this.digest = createHmac('sha256', key);
  }

  addFault(fault: RowFault): void {
    this.total += 1;
    if (this.faults.length < MAX_FAULTS_REPORTED) this.faults.push(fault);
  }

  /**
   * Call this after the last line. It reports lines with an extra empty field, because an unquoted comma in a name may
   * have shifted their fields. They are accepted if every line has one, or if the name is the last column.
   */
  finishReading(): void {
    this.lines.clear();
    const { width, step } = this.table;
    const isEach = this.wider.length > 1 && this.wider.length === this.rows.length + this.total + this.skipped;
    const isLast = Math.max(...NAMES.map((column) => step.meanings.indexOf(column))) === width - 1;
    if (!isEach && !isLast) for (const line of this.wider) this.addFault({ line, fault: 'malformed' });
  }

  readRecord(record: readonly string[], line: number): void {
    const { width, step } = this.table;
    if (this.rows.length + this.total === MAX_PERSONS)
      throw registerRejections.RegisterTooLarge({ persons: MAX_PERSONS });
    const readCell = (column: Column): string => cleanCellText(record[step.meanings.indexOf(column)] ?? '');
    const number = readCell('number');
    const name = readFullName(readCell);
    const member = this.answers.get(line) ?? readCell('member');
    if (isTotalLine(record, number, name)) return;
    // Extra fields usually mean an unquoted comma in a name, and only half of the name would be read.
    if (record.slice(width).some((more) => more !== '')) return this.addFault({ line, fault: 'malformed' });
    if (record.length > width) this.wider.push(line);
    if (step.objecting((index) => cleanCellText(record[index] ?? '')).length > 0) {
      this.skipped += 1;
      return;
    }
    if (number === '' || isBlank(name)) return this.addFault({ line, fault: number === '' ? 'no-number' : 'no-name' });
    if (number.length > MAX_CELL_LENGTH || name.length > MAX_CELL_LENGTH)
      return this.addFault({ line, fault: 'too-long' });
    if (isMangledNumber(number)) return this.addFault({ line, fault: 'spoiled-number', text: number });
    if (GARBLED.test(name)) return this.addFault({ line, fault: 'not-utf-8' });
    if (member !== '' && member !== NOT_A_NAMESAKE && !isUuid(member))
      return this.addFault({ line, fault: 'no-such-member' });
    const person = personIdForNumber(this.key, number);
    const plain =
      normaliseRegisterNumber(number) === number
        ? person
        : personIdForNumber(this.key, normaliseRegisterNumber(number));
    const sameAs = this.lines.get(plain);
    if (sameAs !== undefined) return this.addFault({ line, fault: 'duplicate', sameAs });
    this.lines.set(plain, line);
    this.rows.push({
      person,
      name,
      line,
      ...(plain === person ? {} : { plain }),
      ...(member === '' ? {} : { member }),
    });
    this.digest.update(`${person} ${name}${member === '' ? '' : `\t${member}`}\n`);
  }
}

/** Detects a "Total" line, which is not a person. */
function isTotalLine(record: readonly string[], number: string, name: string): boolean {
  const [label] = TOTAL.exec(record.find((cell) => cell !== '') ?? '') ?? [];
  // The label alone is not enough: "Count Basie" is a person's name, even on a line with no number.
  return label !== undefined && (name === '' || name === label || /\d/.test(name) || number === label);
}

/**
 * Reads a register. `key` is the service's key from which person ids are derived.
 * @throws Rejection InvalidRegister with the first thousand faults, EmptyRegister, RegisterTooLarge
 */
export async function readRegister(
  table: RegisterTable,
  key: Uint8Array,
  { unclearIn, answers }: ReadRegisterOptions = {},
): Promise<RegisterFile> {
  const reading = new RegisterReader(table, key, answers);
  const { brokenAt } = await forEachRecord(table.csv, (record, line) => reading.readRecord(record, line));
  if (brokenAt === undefined) {
    reading.finishReading();
    // Check for namesakes only if the whole file was readable, because the result depends on every line.
    for (const fault of (await unclearIn?.(reading.rows)) ?? []) reading.addFault(fault);
  } else reading.addFault({ line: brokenAt, fault: 'malformed' });
  if (reading.rows.length + reading.total === 0) throw registerRejections.EmptyRegister();
  if (reading.total > 0)
    throw registerRejections.InvalidRegister({
      faults: reading.faults.toSorted((a, b) => a.line - b.line),
      total: reading.total,
    });
  return { rows: reading.rows, skipped: reading.skipped + table.hidden, digest: reading.digest.digest('hex') };
}
