// Texts for mapping the columns of an uploaded table. Tickets and registers add their own column meanings.
import { message } from '#messages';

export const columns = {
  sheets: 'This workbook has several sheets',
  whichSheet: 'Which one should be read?',
  charset: {
    title: 'How was this file saved?',
    how: 'Check the names on the next page. An .xlsx file needs no answer.',
    question: 'Saved on',
    names: {
      'windows-1252': 'Windows, Western',
      'windows-1250': 'Windows, Central Europe',
      'windows-1251': 'Windows, Cyrillic',
      'windows-1254': 'Windows, Turkish',
      macintosh: 'An older Mac',
      'utf-16le': 'Any, as “Unicode text”',
    },
  },
  hidden: {
    title: message<{ formatted: string; count: number }>(
      '{formatted} {count, plural, =1 {row is} other {rows are}} hidden in this sheet',
    ),
    which: message<{ numbers: string; count: number }>(
      'Your spreadsheet does not show {count, plural, =1 {row} other {rows}} {numbers}, perhaps because a filter is on.',
    ),
    question: 'Which rows count?',
    take: 'All rows, including hidden ones',
    skip: 'Only the visible rows',
  },
  title: 'What is in each column?',
  how: 'Nothing is recorded yet. Once it is, your answers are remembered for files with the same headings.',
  toCheck: 'Please check',
  missing: message<{ meanings: string }>('Choose a column for {meanings}.'),
  firstMissing: message<{ meaning: string }>('“{meaning}”'),
  nextMissing: message<{ meanings: string; meaning: string }>('{meanings} and one for “{meaning}”'),
  addColumn:
    'If the file has no such column, add it in a spreadsheet, fill it in on every line and upload the file again.',
  twice: 'Only one column can have this meaning.',
  read: 'Columns that are read',
  leftOut: 'Columns that are left out',
  unnamed: message<{ column: number }>('Column {column}'),
  /** Labels for the extra columns that the file parser generates. */
  added: {} as Readonly<Record<string, string>>,
  choose: 'Choose',
  filter: 'Decides which lines count',
  unused: 'Left out',
  whichLines: 'Which lines count?',
  lines: message<{ formatted: string; count: number }>('{formatted} {count, plural, =1 {line} other {lines}}'),
  empty: '(empty)',
  otherValues: 'Any other entry',
  pastDates: 'A date up to today',
  futureDates: 'A date after today',
  take: 'Include',
  skip: 'Skip',
  goOn: 'Continue',
  otherFile: 'Choose another file',
  readAs: 'How the file was read',
  remembered: 'Earlier answers for these headings were used.',
  orChange: 'If a column was misread, or these lines should not count, choose “Change the columns” below instead.',
  change: 'Change the columns',
};

export type ColumnWords = typeof columns & { readonly meanings: Readonly<Record<string, string>> };
