// Turns a file's tables into rows with named cells, separating out titles and totals.
import {
  resolveColumns,
  SurveyedColumn,
  type ColumnAnswers,
  type ColumnStep,
  type LayoutMemory,
  namesPeriod,
  parseDateCells,
  type WrittenDate,
} from '#community';
import { parseAmountCell } from './amounts.ts';
import type { Findings } from './findings.ts';
import { guessTicketTable, type Clues, type TicketMeaning } from './guesses.ts';
import { lineStateFromCell } from './line-states.ts';
import { readTables, type Line, type Table } from './tables.ts';
import {
  recogniseHeading,
  guessHeadingMeaning,
  saysCancelled,
  saysSum,
  parseStateWord,
  findUnitInHeading,
  WARNING_WORDS,
  withoutUnit,
  SALE_WORDS,
} from './vocabulary.ts';

export const MEASURES = ['gross', 'tare', 'net'] as const;
export type Measure = (typeof MEASURES)[number];

export interface Knowledge extends Clues {
  readonly layouts: LayoutMemory;
}

interface Heading {
  readonly unit: string;
  /** True for a heading such as "No.", which may just number the rows. */
  readonly isAnyNumber: boolean;
  /** True for a heading such as "Weight", which may include the vehicle. */
  readonly isAnyWeight: boolean;
}

export interface Row {
  readonly line: number;
  readonly date: WrittenDate;
  readonly state: 'incoming' | 'cancelled' | 'outgoing' | 'open' | 'filtered';
  readonly namesVehicles: boolean;
  /** Whether it is `filtered` because a column calls it a sale. */
  readonly isSale: boolean;
  /** Whether the line states no amount, and counts as one piece. */
  readonly isOnePiece: boolean;
  readonly cell: (meaning: TicketMeaning) => string;
  readonly heading: (meaning: TicketMeaning) => Heading | undefined;
}

export type SumRow = Omit<Row, 'date'>;

export interface Rows {
  readonly rows: Row[];
  readonly sums: SumRow[];
  /** In a sheet with a column for each material, the lines' own totals. */
  readonly lineTotals: SumRow[];
}

function parseHeading(text: string): Heading {
  const known = recogniseHeading(text)?.column;
  const kind = known ?? guessHeadingMeaning(text);
  return {
    unit: findUnitInHeading(text),
    isAnyNumber: known === 'number' || /^(#|(s|sl|sr|seq|serial|lfd)\b)/i.test(text),
    isAnyWeight: kind === 'weight' && !/net/i.test(text),
  };
}

/** `Total` or `Summe (kg)`, but not `Total paid` or `Total €`. */
const namesTotalAmount = (heading: string): boolean =>
  /^[\p{L}]+$/u.test(withoutUnit(heading).trim()) && saysSum(heading);

class RowReader {
  private readonly table: Table;
  private readonly step: ColumnStep<TicketMeaning>;
  private readonly headings: readonly Heading[];
  private readonly namesVehicles: boolean;
  private readonly perMaterial: readonly number[];
  /** The column with the total of the materials' columns, or -1. */
  private readonly total: number;

  constructor(table: Table, step: ColumnStep<TicketMeaning>) {
    this.table = table;
    this.step = step;
    this.headings = table.headings.map(parseHeading);
    this.namesVehicles = table.headings.some((text) => recogniseHeading(text)?.column === 'vehicle');
    this.perMaterial = step.meanings.flatMap((meaning, index) => (meaning === 'perMaterial' ? [index] : []));
    this.total = table.headings.findIndex(
      (text, index) => this.perMaterial.length > 0 && !this.perMaterial.includes(index) && namesTotalAmount(text),
    );
  }

  /**
   * A line usually gives one row. With a column per material, it gives one row for each material that has an amount.
   */
  splitLineIntoRows(line: Line): SumRow[] {
    if (this.perMaterial.length === 0) return [this.buildRow(line)];
    const filled = this.perMaterial.filter((index) => !/^[0.,]*$/.test(line.cells[index] ?? ''));
    return (filled.length > 0 ? filled : this.perMaterial.slice(0, 1)).map((index) => this.buildRow(line, index));
  }

  readLineTotal(line: Line): SumRow[] {
    return line.cells[this.total] ? [this.buildRow(line, this.total)] : [];
  }

  private buildRow({ line, cells }: Line, materialColumn?: number): SumRow {
    const columnIndexFor = (meaning: TicketMeaning): number => {
      if (materialColumn === undefined || !MEASURES.some((one) => one === meaning))
        return this.step.meanings.indexOf(meaning);
      return meaning === 'net' ? materialColumn : -1;
    };
    const written = (meaning: TicketMeaning): string => cells[columnIndexFor(meaning)] ?? '';
    const isOnePiece = materialColumn === undefined && written('piece') !== '' && !MEASURES.some(written);
    const readCell = (meaning: TicketMeaning): string => {
      if (materialColumn !== undefined && meaning === 'material')
        return withoutUnit(this.table.headings[materialColumn] ?? '');
      if (materialColumn !== undefined && meaning === 'net') return cells[materialColumn] || '0';
      if (isOnePiece && meaning === 'net') return '1 pcs';
      return written(meaning) || (meaning === 'material' ? written('piece') : '');
    };
    const isStruck =
      saysCancelled(readCell('net')) ||
      [readCell('source'), readCell('material')].some((text) => parseStateWord(text) === 'cancelled');
    const state = isStruck ? 'cancelled' : this.classifyLineState(cells);
    return {
      line,
      state,
      isSale:
        state === 'filtered' &&
        this.step.objecting((at) => cells[at] ?? '').some((at) => SALE_WORDS.test(cells[at] ?? '')),
      namesVehicles: this.namesVehicles,
      isOnePiece,
      cell: readCell,
      heading: (meaning) => this.headings[columnIndexFor(meaning)],
    };
  }

  /** A cancellation takes priority over other states, because it also removes an earlier line. */
  private classifyLineState(cells: readonly string[]): Row['state'] {
    const states = this.step
      .objecting((index) => cells[index] ?? '')
      .map((index) => lineStateFromCell(this.table.headings[index] ?? '', cells[index] ?? ''));
    if (states.length === 0) return 'incoming';
    return states.includes('cancelled')
      ? 'cancelled'
      : (states.find((state) => state && state !== 'incoming') ?? 'filtered');
  }
}

function classifyLine(
  { written }: Line,
  { cell, state, isOnePiece }: SumRow,
  date: WrittenDate | undefined,
): 'title' | 'sum' | 'no-load' | 'load' {
  const filled = written.filter(Boolean);
  const hasAmount =
    isOnePiece || MEASURES.some((measure) => parseAmountCell(cell(measure)) && filled.includes(cell(measure)));
  if (!hasAmount && filled.length <= (date ? 1 : 2) && !/\d[;,|]\S|\S[;,|]\d/.test(filled.join(' ')))
    return filled.some(saysSum) ? 'sum' : 'title';
  const namesLoad = cell('ticket') + cell('material') + cell('wasteCode') !== '';
  // Any figure besides the date could be an amount in the wrong cell.
  const hasFigures = filled.some((text) => /\d/.test(text) && text !== cell('date') && text !== cell('time'));
  const hasAmountInWords = cell('source') !== '' && MEASURES.some((measure) => /\p{L}/u.test(cell(measure)));
  if (date && state === 'incoming' && !namesLoad && !hasFigures && !hasAmountInWords) return 'no-load';
  if (!date && cell('ticket') + cell('source') === '' && namesPeriod(cell('date'))) return 'sum';
  // A supplier may be called "Total", so search the source cell only if the line has no material or no date.
  const labels =
    cell('material') === '' || cell('date') + cell('time') === ''
      ? filled
      : [cell('ticket'), cell('date'), cell('material')];
  const isSum =
    labels.some(saysSum) || (!date && cell('date') + cell('ticket') === '' && filled.every(parseAmountCell));
  const isNumbered = date !== undefined && /\d/.test(cell('ticket'));
  return isSum && !isNumbered ? 'sum' : 'load';
}

function* readTableRows(
  table: Table,
  step: ColumnStep<TicketMeaning>,
  { rows, sums, lineTotals }: Rows,
  findings: Findings,
): Generator<void, void> {
  const reader = new RowReader(table, step);
  for (const line of table.lines) {
    for (const row of reader.splitLineIntoRows(line)) {
      const date = parseDateCells(row.cell('date'), row.cell('time'));
      const kind = classifyLine(line, row, date);
      if (kind === 'sum' && !row.isOnePiece) sums.push(row);
      if (kind !== 'load') findings.skipLines(kind, row.line);
      else if (line.written.slice(table.width).some(Boolean))
        findings.addFault('cells', row.line, line.written.filter(Boolean).join(' | '));
      else if (date) rows.push({ ...row, date });
      else if (row.state !== 'incoming') findings.skipLines(row.state, row.line);
      else findings.addFault('date', row.line, `${row.cell('date')} ${row.cell('time')}`.trim());
    }
    if (rows.at(-1)?.line === line.line) lineTotals.push(...reader.readLineTotal(line));
    yield;
  }
}

function* identifyColumns(
  { headings, lines }: Table,
  answers: ColumnAnswers,
  knowledge: Knowledge,
): Generator<void, ColumnStep<TicketMeaning>> {
  const filled = lines.map(({ cells }) => cells).filter((cells) => cells.filter(Boolean).length > 1);
  // Sample the dated lines, because titles and totals would distort the samples and rarely have a date.
  const dated: (readonly string[])[] = [];
  for (const cells of filled) {
    if (cells.some((cell) => parseDateCells(cell, ''))) dated.push(cells);
    yield;
  }
  const loads = dated.length * 2 > filled.length ? dated : filled;
  const surveyed = headings.map((heading) => new SurveyedColumn(heading, WARNING_WORDS));
  for (const cells of loads) {
    for (const [index, column] of surveyed.entries()) column.addCell(cells[index] ?? '');
    yield;
  }
  return resolveColumns(surveyed, guessTicketTable(surveyed, loads, knowledge), answers, knowledge.layouts);
}

/** A later table without dates is only a summary of the tickets above it. */
const isSummary = ({ headings, lines }: Table): boolean =>
  !headings.some((heading) => guessHeadingMeaning(heading) === 'date') &&
  !lines.some(({ cells }) => cells.some((cell) => !parseAmountCell(cell) && parseDateCells(cell, '')));

export function* readRows(
  csv: Buffer,
  answers: ColumnAnswers,
  knowledge: Knowledge,
  findings: Findings,
): Generator<void, Rows> {
  const found: Rows = { rows: [], sums: [], lineTotals: [] };
  const [first, ...others] = yield* readTables(csv, findings);
  if (!first || first.width < 2) {
    if (findings.isClear) findings.addFault('no-date-column', first?.line ?? 1, first?.headings.join());
    return found;
  }
  if (first.lines.length === 0) return found;
  const step = yield* identifyColumns(first, answers, knowledge);
  findings.columns = step.report;
  findings.layout = step.layout;
  if (!step.isClear) {
    findings.ask({
      about: 'column',
      line: first.line,
      text: first.headings.join(', ').slice(0, 120).toWellFormed(),
      ...step.report,
    });
    return found;
  }
  yield* readTableRows(first, step, found, findings);
  for (const table of others.filter(({ lines }) => lines.length > 0)) {
    if (isSummary(table)) {
      findings.skipLines('sum', ...table.lines.map(({ line }) => line));
      continue;
    }
    // The keeper's answers apply to the first table, so any other table must be readable without them.
    const own = yield* identifyColumns(table, {}, knowledge);
    if (own.isClear) yield* readTableRows(table, own, found, findings);
    else findings.addFault('headings', table.line, table.headings.join(', '));
  }
  return found;
}
