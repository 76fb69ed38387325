// Guesses the meaning of each column in a ticket file. A known heading is trusted, and the keeper is asked to confirm
// any other guess.
import {
  FILTER,
  type Guess,
  type Meaning,
  type SurveyedColumn,
  type TableKind,
  isTimeOfDay,
  parseDateCells,
} from '#community';
import { parseAmountCell } from './amounts.ts';
import { shouldImportLine } from './line-states.ts';
import { SUBHEADINGS } from './tables.ts';
import {
  recogniseHeading,
  headingWords,
  guessHeadingMeaning,
  saysNo,
  saysSum,
  parseStateWord,
  findUnitInHeading,
  parseUnitWord,
  withoutUnit,
  type Column,
  type Hint,
} from './vocabulary.ts';

/**
 * A `perMaterial` column holds the amount of the material named in its heading. A `piece` column names the material of
 * a line that is one piece and so needs no amount, as in a repair log.
 */
export const TICKET_MEANINGS = [
  'date',
  'time',
  'ticket',
  'source',
  'material',
  'wasteCode',
  'net',
  'gross',
  'tare',
  'unit',
  'perMaterial',
  'piece',
] as const;
export type TicketMeaning = (typeof TICKET_MEANINGS)[number];

export interface Clues {
  /** Whether the catalogue has a material of this name. */
  readonly isMaterial: (name: string) => boolean;
  /** The fields for which the keeper has given one value for all lines, so that the file needs no column for them. */
  readonly supplied: readonly TicketMeaning[];
}

/** The known headings for each meaning, best first. */
const HEADINGS: Readonly<Partial<Record<TicketMeaning, readonly Column[]>>> = {
  date: ['date'],
  time: ['time'],
  ticket: ['ticket', 'number'],
  source: ['source', 'supplier', 'customer'],
  material: ['material', 'description'],
  wasteCode: ['wasteCode'],
  net: ['net', 'weight', 'quantity', 'amount'],
  gross: ['gross'],
  tare: ['tare'],
  unit: ['unit'],
};
/** Vague headings that lose to a more specific one. For example, "Material type" beats "Description". */
const VAGUE: readonly (Column | undefined)[] = ['number', 'description', 'customer'];
const AMOUNTS: readonly (Column | Hint | undefined)[] = ['net', 'weight', 'quantity', 'amount', 'gross', 'tare'];

interface Candidate {
  readonly index: number;
  readonly seen: SurveyedColumn;
  readonly known: Column | undefined;
  readonly hint: Hint | undefined;
  readonly unit: string;
  guess: Guess<TicketMeaning>;
}

const holdsDates = ({ seen }: Candidate): boolean => seen.mostSamplesMatch((cell) => parseDateCells(cell, ''));
const holdsAmounts = ({ seen }: Candidate): boolean => seen.halfMatch(parseAmountCell);
const holdsNames = ({ seen }: Candidate): boolean =>
  seen.mostSamplesMatch(
    (cell) => /\p{L}{2}/u.test(cell) && !parseAmountCell(cell) && !parseDateCells(cell, '') && !parseUnitWord(cell),
  );
const hasCodeHeading = ({ seen }: Candidate): boolean =>
  /\b(no|nr|number|code|id|ref)$|nummer$/.test(headingWords(seen.heading).join(' '));
const hasUnit = ({ unit, seen }: Candidate): boolean =>
  unit !== '' || seen.halfMatch((cell) => parseAmountCell(cell)?.unit);
const headingMentionsWeight = ({ seen }: Candidate): boolean => /weight|wt|gewicht|peso|poids/i.test(seen.heading);

/**
 * Whether a column could hold ticket numbers: codes such as `207/03/26` that mostly differ, or numbers in order. If such
 * a column were left out, a load could be taken for an earlier one of the same day and weight.
 */
function mightHoldTickets({ seen, unit }: Candidate): boolean {
  if (unit !== '' || saysSum(seen.heading) || !seen.mostlyDiffers) return false;
  const isCode = (cell: string): boolean =>
    /^(?=.*\d)\S{1,40}( \S{1,20}){0,2}$/.test(cell) &&
    // Not a price, a share or an address such as `12 Kiln Road`.
    !/^\d+[.,]\d\d?$|[%€£$]|\d \p{L}{4}/u.test(cell) &&
    !parseUnitWord(parseAmountCell(cell)?.unit ?? '') &&
    !isTimeOfDay(cell) &&
    (/^\d+$/.test(cell) || !parseDateCells(cell, ''));
  const codes = seen.samples.filter(isCode);
  const steps = codes.slice(1).map((cell, at) => cell.localeCompare(codes[at] ?? '', 'en', { numeric: true }));
  const isInOrder = new Set(steps).size <= 1;
  return seen.halfMatch((cell) => isCode(cell) && (isInOrder || cell.length > 2));
}

function mightFilterLines({ seen, known, hint }: Candidate): boolean {
  if (seen.filled === 0) return false;
  if (seen.hasWarnings || known === 'direction' || known === 'status' || known === 'void') return true;
  if (!known && !hint && seen.holdsFlags) return true;
  if (seen.samples.every((cell) => parseStateWord(cell) === 'incoming' || saysNo(cell)))
    return hint === 'filter' && seen.samples.length > 1;
  const isType = known === 'type' || (!hint && !known && /(typ[eo]?|\bart|kind)$/i.test(seen.heading));
  return hint === 'filter' || (isType && seen.varies);
}

class ColumnGuesser {
  private readonly columns: readonly Candidate[];
  private readonly lines: readonly (readonly string[])[];
  private readonly clues: Clues;

  constructor(surveyed: readonly SurveyedColumn[], lines: readonly (readonly string[])[], clues: Clues) {
    this.columns = surveyed.map((seen, index) => {
      const known = recogniseHeading(seen.heading)?.column;
      return {
        index,
        seen,
        known,
        hint: known ? undefined : guessHeadingMeaning(seen.heading),
        unit: findUnitInHeading(seen.heading),
        guess: {},
      };
    });
    this.lines = lines;
    this.clues = clues;
  }

  guessAllColumns(): Guess<TicketMeaning>[] {
    for (const meaning of TICKET_MEANINGS) this.guessByHeading(meaning);
    this.findDate();
    this.findByHint('ticket', ({ seen }) => seen.mostSamplesMatch((cell) => /\d/.test(cell)));
    this.findByHint('source', holdsNames);
    this.findMaterial();
    this.findAmount();
    for (const column of this.unassignedColumns)
      if (mightFilterLines(column) || this.showsDirection(column)) column.guess = { meaning: FILTER };
    this.askAboutUnknownColumns();
    this.askAboutOtherAmounts();
    this.suggestPieces();
    // Suggest a time or waste code column only if the keeper has to be asked about other columns anyway.
    if (this.columns.some(({ guess }) => guess.doubt)) {
      this.suggestColumn(
        'time',
        this.unassignedColumns.find(({ seen }) => seen.mostSamplesMatch(isTimeOfDay)),
      );
      this.suggestColumn(
        'wasteCode',
        this.unassignedColumns.find(({ hint }) => hint === 'wasteCode'),
      );
    }
    return this.columns.map(({ guess }) => guess);
  }

  /** The non-empty columns that have no meaning yet. */
  private get unassignedColumns(): Candidate[] {
    return this.columns.filter(({ guess, seen }) => !guess.meaning && !guess.doubt && seen.filled > 0);
  }

  private get unrecognisedColumns(): Candidate[] {
    return this.unassignedColumns.filter(({ known, hint }) => !known && !hint);
  }

  private get unassignedAmounts(): Candidate[] {
    const saysLineState = ({ known }: Candidate) => known === 'void' || known === 'status' || known === 'direction';
    return this.unassignedColumns.filter(
      (one) => holdsAmounts(one) && !saysSum(one.seen.heading) && !saysLineState(one),
    );
  }

  private columnFor(meaning: TicketMeaning): Candidate | undefined {
    return this.columns.find(({ guess }) => guess.meaning === meaning || guess.doubt === meaning);
  }

  private suggestColumn(meaning: TicketMeaning, column: Candidate | undefined): void {
    if (column && !this.columnFor(meaning)) column.guess = { meaning, doubt: meaning };
  }

  /** Marks the columns as candidates without suggesting one, so the keeper has to choose. */
  private markAsCandidates(meaning: TicketMeaning, columns: readonly Candidate[]): void {
    for (const column of columns) column.guess = { doubt: meaning };
  }

  private guessByHeading(meaning: TicketMeaning): void {
    const named = (HEADINGS[meaning] ?? []).map((word) => this.columns.filter(({ known }) => known === word));
    const alike = named.find(({ length }) => length > 0) ?? [];
    const filled = alike.filter((column) => (meaning === 'date' ? holdsDates(column) : column.seen.filled > 0));
    // Prefer a column in kilograms, because tonnes are often rounded.
    const [first, ...others] = (filled.length > 0 ? filled : alike.slice(0, 1)).toSorted(
      (a, b) => Number(parseUnitWord(b.unit) === 'KGM') - Number(parseUnitWord(a.unit) === 'KGM'),
    );
    if (!first) return;
    const matters = ['date', 'material', 'net', 'gross', 'tare'].includes(meaning);
    const rivals = matters ? others.filter((other) => !this.haveSameValues(first, other)) : [];
    if (rivals.length > 0) this.markAsCandidates(meaning, [first, ...rivals]);
    else first.guess = { meaning };
  }

  /** Whether two columns have the same value in every line, converting tonnes to kilograms if needed. */
  private haveSameValues(one: Candidate, other: Candidate): boolean {
    const readKilograms = ({ index, unit }: Candidate, cells: readonly string[]): number[] =>
      Object.values(parseAmountCell(cells[index] ?? '')?.readings ?? {}).map((amount) =>
        Number((Number(amount) * (/^(TNE|ton)$/.test(parseUnitWord(unit) ?? '') ? 1000 : 1)).toFixed(6)),
      );
    return this.lines.every(
      (cells) =>
        (cells[one.index] === cells[other.index] && parseUnitWord(one.unit) === parseUnitWord(other.unit)) ||
        readKilograms(one, cells).some((amount) => readKilograms(other, cells).includes(amount)),
    );
  }

  private findDate(): void {
    const date = this.columnFor('date');
    const time = this.columnFor('time');
    if ((date && holdsDates(date)) || (!date && time && holdsDates(time))) return;
    const dated = this.unassignedColumns.filter(holdsDates);
    // A column of five-digit numbers could be spreadsheet dates. Treat it as dates only if its heading suggests so.
    const found =
      dated.find(({ hint }) => hint === 'date') ??
      dated.find((column) => !column.seen.mostSamplesMatch((cell) => /^\d{5}$/.test(cell)));
    if (date && found) date.guess = {};
    this.suggestColumn('date', found);
  }

  private findByHint(meaning: TicketMeaning & Hint, fits: (column: Candidate) => boolean): void {
    const held = this.columnFor(meaning);
    if (held && held.seen.filled > 0 && !VAGUE.includes(held.known)) return;
    const isNamed = ({ hint, known }: Candidate): boolean =>
      hint === meaning || (held?.seen.filled === 0 && HEADINGS[meaning]?.some((word) => word === known) === true);
    const hinted = this.unassignedColumns.filter((column) => isNamed(column) && fits(column));
    const found =
      hinted.find((column) => meaning === 'ticket' || !hasCodeHeading(column)) ?? (held ? undefined : hinted[0]);
    if (held && found) held.guess = {};
    this.suggestColumn(meaning, found);
  }

  private findMaterial(): void {
    const { isMaterial, supplied } = this.clues;
    this.findByHint('material', (column) => column.unit === '' && (holdsNames(column) || hasCodeHeading(column)));
    if (supplied.includes('material') || this.columnFor('material') || this.columnFor('wasteCode')) return;
    this.suggestColumn(
      'material',
      this.unassignedColumns.find(({ seen }) => seen.samples.some(isMaterial)),
    );
    if (this.columnFor('material')) return;
    const unknown = this.unassignedColumns.filter(({ known, seen }) => !known && !saysSum(seen.heading));
    const amounts = unknown.filter(holdsAmounts);
    const named = unknown.filter(
      ({ seen }) => isMaterial(withoutUnit(seen.heading)) && seen.samples.some(parseAmountCell),
    );
    const withUnits = amounts.filter(
      ({ hint, unit, seen }) =>
        unit !== '' && (!hint || hint === 'material') && withoutUnit(seen.heading) !== seen.heading,
    );
    if (named.length === 0 && withUnits.length < 2) return;
    for (const column of [...named, ...withUnits]) column.guess = { meaning: 'perMaterial', doubt: 'perMaterial' };
    for (const column of this.columns) if (column.guess.meaning === 'net') column.guess = {};
    // Here a heading rules nothing out: "Nets" are no net weight, and "Phones" no phone numbers.
    this.markAsCandidates('perMaterial', this.unassignedAmounts);
  }

  private findAmount(): void {
    if (this.columnFor('perMaterial')) return;
    const net = this.columnFor('net');
    const amountColumnsWithHint = (hint: Hint): Candidate[] =>
      this.unassignedColumns.filter((one) => one.hint === hint && holdsAmounts(one));
    if (net?.guess.meaning) this.askIfNetIsUncertain(net);
    else if (!net && !(this.columnFor('gross') && this.columnFor('tare'))) {
      this.suggestColumn('gross', amountColumnsWithHint('gross')[0]);
      this.suggestColumn('tare', amountColumnsWithHint('tare')[0]);
      const measured = this.unrecognisedColumns.filter((column) => holdsAmounts(column) && hasUnit(column));
      const found = [...amountColumnsWithHint('net'), ...amountColumnsWithHint('weight'), ...measured];
      if (found.length > 1) this.markAsCandidates('net', found);
      else this.suggestColumn('net', found[0]);
    }
    const amount = this.columnFor('net') ?? this.columnFor('gross');
    if (amount && hasUnit(amount)) return;
    const units = this.unassignedColumns.filter(
      ({ seen, hint }) =>
        hint !== 'other' &&
        seen.mostSamplesMatch((cell) => parseUnitWord(cell) && (cell.length > 1 || hint === 'unit')),
    );
    this.suggestColumn('unit', units[0]);
  }

  /**
   * Asks the keeper if the net column is uncertain: "Net" and "Amount" may be money, and "Weight" may include the
   * vehicle.
   */
  private askIfNetIsUncertain(net: Candidate): void {
    const isWeight = hasUnit(net) || (net.known === 'net' && headingMentionsWeight(net));
    const gross = this.columnFor('gross');
    const tare = this.columnFor('tare');
    // No need to ask, because each line is checked against gross minus tare.
    if (gross && tare && (isWeight || net.known === 'net')) return;
    const isRival = (other: Candidate): boolean => {
      const kind = other.known ?? other.hint;
      if (kind === 'net') return !other.known && !(net.known === 'net' && /amount|total/i.test(other.seen.heading));
      if (isWeight && net.known === 'net') return false;
      if (isWeight) return kind === 'gross' || kind === 'tare' || (!other.known && kind !== 'other' && hasUnit(other));
      if (kind === 'amount') return net.known === 'net';
      if (kind === undefined) return hasUnit(other) || net.known === 'net' || net.known === 'amount';
      return ['weight', 'quantity', 'gross', 'tare'].includes(kind);
    };
    const rivals = this.unassignedColumns.filter(
      (other) => holdsAmounts(other) && isRival(other) && !this.haveSameValues(net, other),
    );
    const mayBeOther = net.known !== 'net' && tare !== undefined && (gross === undefined || net.known === 'amount');
    if (rivals.length > 0 || mayBeOther) this.markAsCandidates('net', [net, ...rivals]);
  }

  /**
   * Whether a column suggests that some loads are outgoing: a source also appears as a destination, or some lines have
   * a customer instead of a supplier.
   */
  private showsDirection({ seen, known }: Candidate): boolean {
    const source = this.columnFor('source')?.seen;
    if (!source || !seen.varies) return false;
    const isDestination = /^(to|nach|para)$|destin|ziel|empf|consignee/i.test(seen.heading);
    if (isDestination) return seen.samples.some((name) => source.samples.includes(name));
    return known === 'customer' && seen.hasGaps && source.hasGaps;
  }

  /** If nothing in the file could be an amount, suggests that each line is one piece of its material. */
  private suggestPieces(): void {
    const mayBeAmount = (column: Candidate): boolean =>
      column.unit !== '' ||
      AMOUNTS.includes(column.known ?? column.hint) ||
      (!column.known && !column.hint && !column.guess.meaning && holdsAmounts(column));
    if (this.columnFor('perMaterial') || this.columnFor('net') || this.columns.some(mayBeAmount)) return;
    this.suggestColumn(
      'piece',
      this.columns.find(({ guess }) => guess.meaning === 'material'),
    );
  }

  /** If no column was found for the material, source or ticket number, asks about the columns with unknown headings. */
  private askAboutUnknownColumns(): void {
    const lacksColumnFor = (meaning: TicketMeaning): boolean =>
      !this.columnFor(meaning) && !this.clues.supplied.includes(meaning);
    if (!this.columnFor('ticket')?.seen.filled)
      this.markAsCandidates('ticket', this.unrecognisedColumns.filter(mightHoldTickets));
    const names = this.unrecognisedColumns.filter(
      (column) => holdsNames(column) || column.seen.heading === SUBHEADINGS,
    );
    if (lacksColumnFor('material') && !this.columnFor('wasteCode') && !this.columnFor('perMaterial'))
      this.markAsCandidates('material', names);
    else if (lacksColumnFor('source')) this.markAsCandidates('source', names);
  }

  /** If nothing names the lines' material, a column of amounts may be a material that the catalogue lacks. */
  private askAboutOtherAmounts(): void {
    if (this.clues.supplied.includes('material') || this.columnFor('material') || this.columnFor('wasteCode')) return;
    const { meaning, doubt } = (this.columnFor('net') ?? this.columnFor('gross'))?.guess ?? {};
    // One amount for each line is certain, or the keeper is about to choose it. A mere suggestion may be a material.
    const hasOneAmount = Boolean(meaning) !== Boolean(doubt);
    if (!hasOneAmount) this.markAsCandidates('perMaterial', this.unassignedAmounts);
  }
}

/** @param lines The lines that look like loads, without titles and totals. */
export function guessTicketTable(
  surveyed: readonly SurveyedColumn[],
  lines: readonly (readonly string[])[],
  clues: Clues,
): TableKind<TicketMeaning> {
  const listMissingMeanings = (meanings: readonly Meaning<TicketMeaning>[]): TicketMeaning[] => {
    const hasMeaning = (meaning: TicketMeaning): boolean => meanings.includes(meaning);
    const hasDate =
      hasMeaning('date') || surveyed[meanings.indexOf('time')]?.mostSamplesMatch((cell) => parseDateCells('', cell));
    const hasAmount =
      (['net', 'perMaterial', 'piece'] as const).some(hasMeaning) || (hasMeaning('gross') && hasMeaning('tare'));
    return [...(hasDate ? [] : (['date'] as const)), ...(hasAmount ? [] : (['net'] as const))];
  };
  const hasLetterI = (heading: string): boolean =>
    surveyed.some((one) => one.heading === heading && one.samples.some((cell) => /^i$/i.test(cell)));
  return {
    meanings: TICKET_MEANINGS,
    repeatable: ['perMaterial'],
    guesses: new ColumnGuesser(surveyed, lines, clues).guessAllColumns(),
    missing: listMissingMeanings,
    // "E" means incoming (Eingang, entrada), unless the column also has "I", where it may mean export.
    counts: (heading, cell) => (/^e$/i.test(cell) && hasLetterI(heading) ? undefined : shouldImportLine(heading, cell)),
  };
}
