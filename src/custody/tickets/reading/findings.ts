// The findings from checking a ticket file: lines to skip, lines to correct, and questions for the keeper.
import { NAME_THE_CHARSET, type ColumnReport, type HiddenRows, type ColumnLayout } from '#community';
import { UNITS, type Instant, type Quantity } from '#kernel';

export const SKIP_REASONS = [
  'changed',
  'cancelled-since',
  'refused',
  'overtaken',
  'negative',
  'no-load',
  'no-amount',
  'open',
  'cancelled',
  'outgoing',
  'zero',
  'filtered',
  'hidden',
  'left-out',
  'repeated',
  'known',
  'sum',
  'title',
] as const;
export type SkipReason = (typeof SKIP_REASONS)[number];

export interface SkippedGroup {
  readonly reason: SkipReason;
  readonly lines: readonly number[];
}

/** Groups skipped lines by reason, starting with the reasons that need the keeper's attention. */
export function groupByReason(skipped: readonly SkippedGroup[]): SkippedGroup[] {
  const linesFor = (reason: SkipReason) => new Set(skipped.flatMap((one) => (one.reason === reason ? one.lines : [])));
  const hidden = linesFor('hidden');
  return SKIP_REASONS.flatMap((reason) => {
    // A skipped hidden row is read as an empty line, but is not one.
    const lines = [...linesFor(reason)].filter((line) => reason === 'hidden' || !hidden.has(line));
    return lines.length > 0 ? [{ reason, lines: lines.toSorted((a, b) => a - b) }] : [];
  });
}

export const FAULTS = {
  'not-csv':
    'Only CSV and .xlsx files can be read. If this is an .ods or .xls file, open it, choose “Save as”, then “Excel (.xlsx)”, without a password.',
  'too-large':
    'The table has over 500 columns, or the workbook unpacks to over 64 MiB or five million cells. Copy the tickets into a new file.',
  'hidden-sheet': 'Only hidden sheets of this workbook have data. Unhide the one you mean, and save the file again.',
  'no-date-column': 'The file has no table with dates and amounts.',
  headings: 'A table with other headings starts here. Save it as a separate file.',
  quotes: 'A quotation mark is not closed.',
  cells: 'The cells do not line up with the headings. Check for a missing or extra separator.',
  text: 'A name or ticket number is longer than 200 characters, or was damaged when the file was saved.',
  date: 'The date or time is missing or unreadable. Write it like 2026-05-20 14:30.',
  future: 'The date is in the future.',
  amount: 'The amount is missing or is not a number.',
  unit: 'The unit is unknown or contradicts another one. Use kg, t, g, lb, l, m³ or pcs.',
  pieces: 'Pieces must be a whole number.',
  net: 'Gross minus tare does not equal net. If something was deducted, leave out the gross and tare columns.',
  conflict:
    'Another line has the same ticket number but disagrees with this one. Use a separate file for each weighbridge.',
} as const;
export type FaultKind = keyof typeof FAULTS;

export interface Fault {
  readonly line: number;
  readonly fault: FaultKind;
  readonly text: string;
  readonly message: string;
  /** Set if the line states no amount at all, so that `remarks=skip` would leave it out. */
  readonly isRemark?: true;
}

export const DECIMAL_MARKS = ['point', 'comma'] as const;
export const DATE_ORDERS = ['day-first', 'month-first'] as const;
export const FILE_UNITS = [...UNITS, 'LBR', 'STN', 'LTN'] as const;
export const TONS = ['TNE', 'STN', 'LTN'] as const;
export const WEIGHTS = ['net', 'vehicle'] as const;
export const NUMBERS = ['tickets', 'rows'] as const;
export const LOOKALIKES = ['same', 'separate'] as const;

/** The keeper's answers about a file's notation, for cases that the file leaves ambiguous. */
export interface Notation {
  readonly decimal?: (typeof DECIMAL_MARKS)[number] | undefined;
  readonly dates?: (typeof DATE_ORDERS)[number] | undefined;
  readonly unit?: (typeof FILE_UNITS)[number] | undefined;
  readonly ton?: (typeof TONS)[number] | undefined;
  readonly weights?: (typeof WEIGHTS)[number] | undefined;
  readonly numbers?: (typeof NUMBERS)[number] | undefined;
  readonly remarks?: 'skip' | undefined;
}

/** Keyed by the parameter that answers each question. */
const QUESTIONS = {
  charset: `The file is not in this charset. ${NAME_THE_CHARSET}`,
  sheet: 'Which of the workbook’s sheets has the tickets? Answer with sheet=NAME.',
  hidden: 'The sheet has hidden rows. Do they count? Answer with hidden=take or hidden=skip.',
  column:
    'How should these columns be read? Answer for each column that has a question, and for each missing meaning, with column=COLUMN=MEANING or lines=COLUMN=VALUE=take|skip.',
  ton: 'Is that a metric, short or long ton? Answer with ton=TNE, ton=STN or ton=LTN.',
  decimal: 'Does the mark separate thousands or decimals? Answer with decimal=point or decimal=comma.',
  dates: 'Does the day or the month come first? Answer with dates=day-first or dates=month-first.',
  unit: 'The amount has no unit. Answer with a unit code, such as unit=KGM.',
  weights: 'Is this the weight of the load or of the whole vehicle? Answer with weights=net or weights=vehicle.',
  numbers: 'Does this column hold ticket numbers, or only count rows? Answer with numbers=tickets or numbers=rows.',
  lookalikes:
    'Is this the load on record, or another? Answer with lookalikes=same or lookalikes=separate, and except=LINE for exceptions.',
  material: 'Which material is this? Answer with material=TEXT=CODE, or material=TEXT=- to leave its lines out.',
  source: 'The line names no source. Answer with source==NAME.',
  inCount:
    'The heap was counted, or entered as opening stock, after this load’s date. Had the load gone into it by then? Answer with inCount=LOT=yes or inCount=LOT=no.',
  confirmed: 'This amount is improbable. Correct the file, or answer with confirmed=true.',
} as const;

/** The details that let a keeper tell two loads apart. */
export interface LoadFacts {
  readonly ticket?: string | null;
  readonly occurredAt: Instant;
  readonly material: string;
  readonly quantity: Quantity;
  readonly provenance: string;
  readonly place: string | null;
}

export interface Question extends Partial<ColumnReport> {
  readonly about: keyof typeof QUESTIONS;
  /** The first line of the file that raises the question. */
  readonly line: number;
  readonly text: string;
  /** What the text would mean under each possible answer. */
  readonly readings?: Readonly<Record<string, string>>;
  readonly quantity?: Quantity;
  readonly sheets?: readonly string[];
  readonly hiddenRows?: HiddenRows;
  /** The heap, when it was counted, and how many of the file’s loads are dated before that. */
  readonly count?: {
    readonly lot: string;
    readonly at: Instant;
    readonly counted: Quantity;
    readonly loads: number;
    readonly isOpeningStock?: true;
  };
  readonly loads?: { readonly inFile: LoadFacts; readonly onRecord: LoadFacts };
}

/** A total in the file that does not match its lines. The lines are recorded anyway. */
export interface WrongSum {
  readonly line: number;
  readonly stated: Quantity;
  readonly added: Quantity;
  /** Set if the total is that of the line's own columns, one for each material. */
  readonly isOfColumns?: true;
}

/** A load that went out. Its amount is undefined if the file does not state it clearly. */
export interface OutgoingLoad {
  readonly lines: readonly number[];
  readonly material: string;
  readonly wasteCode: string;
  readonly ticket: string;
  readonly isNegative: boolean;
  readonly quantity: Quantity | undefined;
}

/** The most faults, and the most questions, in one response. */
export const MAX_LISTED = 100;

export class Findings {
  readonly skipped: SkippedGroup[] = [];
  readonly faults: Fault[] = [];
  readonly questions: (Question & { readonly message: string })[] = [];
  readonly wrongSums: WrongSum[] = [];
  outgoing: OutgoingLoad[] = [];
  /** The lines whose ticket cell has a placeholder, such as "000" or "n/a". They are recorded without a number. */
  readonly unnumbered = new Set<number>();
  /** How the columns were interpreted. Set once the file's table has been found. */
  columns: ColumnReport | undefined;
  /** The column layout to remember for later files. */
  layout: ColumnLayout | undefined;
  private readonly asked = new Set<string>();

  get isClear(): boolean {
    return this.faults.length === 0 && this.questions.length === 0;
  }

  skipLines(reason: SkipReason, ...lines: readonly number[]): undefined {
    this.skipped.push({ reason, lines });
  }

  skipOutgoing(load: OutgoingLoad): undefined {
    this.outgoing.push(load);
    this.skipLines('outgoing', ...load.lines);
  }

  addFault(fault: FaultKind, line: number, text = '', isRemark?: true): undefined {
    const last = this.faults.at(-1);
    // A line with one column per material is read once for each material, so skip repeats of the same fault.
    if (last?.line === line && last.fault === fault) return;
    this.faults.push({
      line,
      fault,
      text: text.slice(0, 120).toWellFormed(),
      message: FAULTS[fault],
      ...(isRemark && { isRemark }),
    });
  }

  /**
   * Adds a question for the keeper, unless it has been asked already. A question is asked once per file, or once per
   * `subject` if that is given.
   */
  ask(question: Question, subject: string | number = ''): undefined {
    const key = `${question.about} ${subject}`;
    if (!this.asked.has(key)) this.questions.push({ ...question, message: QUESTIONS[question.about] });
    this.asked.add(key);
  }
}

/** The lines of these loads whose ticket number is left out. */
export const listUnnumberedLines = (
  { unnumbered }: Findings,
  loads: readonly { readonly lines: readonly number[] }[],
): number[] => loads.flatMap(({ lines }) => lines.filter((line) => unnumbered.has(line))).toSorted((a, b) => a - b);
