// Recognises a register's columns from the headings that town software and spreadsheets use, in every supported
// language.
import { wordsOf } from '#runtime';

export const REGISTER_MEANINGS = ['number', 'name', 'firstName', 'lastName', 'member'] as const;
export type Column = (typeof REGISTER_MEANINGS)[number];

/**
 * The known headings for each column. They are compared without spaces, punctuation or letter case. Headings for row
 * numbers are deliberately not listed, because row numbers change between exports.
 */
const HEADINGS: Readonly<Record<Column, readonly string[]>> = {
  number: [
    'number',
    'no',
    'card number',
    'card no',
    'id number',
    'id no',
    'person number',
    'personal number',
    'register number',
    'registration number',
    'resident number',
    'citizen number',
    'member number',
    'membership number',
    'Nummer',
    'Nr',
    'Ausweisnummer',
    'Ausweisnr',
    'Personalausweisnummer',
    'Personennummer',
    'Personennr',
    'Personenkennzahl',
    'Registernummer',
    'Registernr',
    'Einwohnernummer',
    'Einwohnernr',
    'Bürgernummer',
    'Bürgernr',
    'Kartennummer',
    'Kartennr',
    'Mitgliedsnummer',
    'Mitgliedsnr',
    'Ordnungsmerkmal',
    'Número',
    'Número de eleitor',
    'N.º de eleitor',
    'N.º eleitor',
    'Número de sócio',
    'N.º de sócio',
    'N.º sócio',
    'Cartão de cidadão',
    'Número do cartão de cidadão',
    'N.º do cartão de cidadão',
    'N.º CC',
    'Número de identificação civil',
    'N.º de identificação civil',
  ],
  name: [
    'name',
    'full name',
    'name of person',
    'Vor- und Nachname',
    'Vor- und Zuname',
    'Vorname Nachname',
    'Nachname Vorname',
    'Name Vorname',
    'Vollständiger Name',
    'Ganzer Name',
    'Nome',
    'Nome completo',
  ],
  lastName: [
    'last name',
    'surname',
    'family name',
    'Nachname',
    'Familienname',
    'Zuname',
    'Apelido',
    'Apelidos',
    'Sobrenome',
  ],
  firstName: [
    'first name',
    'first names',
    'forename',
    'forenames',
    'given name',
    'given names',
    'Vorname',
    'Vornamen',
    'Vorname(n)',
    'Nome próprio',
    'Nomes próprios',
    'Primeiro nome',
  ],
  member: ['member'],
};

const normaliseHeading = (head: string): string => wordsOf(head).join('');
const COLUMNS_WITH_HEADINGS = Object.keys(HEADINGS) as Column[];
const KNOWN = new Map(
  COLUMNS_WITH_HEADINGS.flatMap((column) => HEADINGS[column].map((head) => [normaliseHeading(head), column] as const)),
);

export const columnForHeading = (head: string): Column | undefined => KNOWN.get(normaliseHeading(head));

export interface Columns {
  /** Each column's index, from 0. */
  readonly at: ReadonlyMap<Column, number>;
  /** Ambiguous headings: several fit the same column, and none of them is that column's exact name. */
  readonly unclear: readonly string[];
  /** Required columns that the header row lacks. */
  readonly missing: readonly ('number' | 'name')[];
}

export const findMissingColumns = (has: (column: Column) => boolean): ('number' | 'name')[] => [
  ...(has('number') ? [] : ['number' as const]),
  ...(has('name') || has('lastName') ? [] : ['name' as const]),
];

/**
 * Works out which heading is which column. If several headings fit one column, the heading that is the column's exact
 * name wins.
 */
export function matchColumns(heads: readonly string[]): Columns {
  const at = new Map<Column, number>();
  const unclear: string[] = [];
  for (const column of COLUMNS_WITH_HEADINGS) {
    const found = heads.filter((head) => columnForHeading(head) === column);
    const only = found.length === 1 ? found[0] : found.find((head) => normaliseHeading(head) === column.toLowerCase());
    if (only !== undefined) at.set(column, heads.indexOf(only));
    else unclear.push(...found);
  }
  return { at, unclear, missing: findMissingColumns((column) => at.has(column)) };
}

function containsAllWords(name: string, part: string): boolean {
  const words = new Set(wordsOf(name));
  return wordsOf(part).every((word) => words.has(word));
}

/** Joins the first and last name, without repeating a part if one column already holds both. */
export function readFullName(cell: (column: Column) => string): string {
  const last = cell('lastName') || cell('name');
  // If there is a separate surname column, the `Name` column holds the first name or the whole name.
  const first = cell('firstName') || cell('name');
  if (last === '' || containsAllWords(last, first)) return last;
  return containsAllWords(first, last) ? first : `${first} ${last}`;
}
