// Reads each row of a ticket file: its date, its net amount, and whether it is an intake at all.
import { AMOUNT, compare, dimensionOf, isNegative, quantity, subtract, type Quantity } from '#kernel';
import { MAX_LINES } from '../rejections.ts';
import { toStoredQuantity, parseAmountCell } from './amounts.ts';
import { Findings, type Notation, type OutgoingLoad, type Question } from './findings.ts';
import { MEASURES, type Measure, type Row } from './rows.ts';
import { normaliseTicketNumber, parseUnitWord } from './vocabulary.ts';

export interface Entry {
  readonly lines: readonly [number, ...number[]];
  readonly day: string;
  readonly time: string;
  /** The ticket number as written in the file. It may be empty, as may `material`, `wasteCode` and `source`. */
  readonly ticket: string;
  readonly material: string;
  readonly wasteCode: string;
  readonly source: string;
  /** Never negative. A minus sign sets `state` instead. */
  readonly quantity: Quantity;
  readonly isEstimate: boolean;
  readonly state: 'incoming' | 'cancelled' | 'negative';
}

/** Infers the file's notation from the cells that can be read only one way. Undefined unless they all agree. */
function inferNotation<Way extends string>(cells: readonly Partial<Record<Way, string>>[]): Way | undefined {
  const ways = new Set(
    cells
      .map((readings) => Object.keys(readings) as Way[])
      .filter(({ length }) => length === 1)
      .flat(),
  );
  return ways.size === 1 ? [...ways][0] : undefined;
}

/**
 * Works out whether a column headed "No." or similar holds ticket numbers or just row numbers. Row numbers can be in
 * any order if the sheet was sorted. So the keeper is asked whenever a number is small enough to be a row number.
 */
function inferNumbering(rows: readonly Row[], findings: Findings): Notation['numbers'] {
  const vague = rows.filter(({ heading, cell }) => heading('ticket')?.isAnyNumber && /[1-9]/.test(cell('ticket')));
  const small = vague.find(({ cell }) => Number(normaliseTicketNumber(cell('ticket'))) <= MAX_LINES);
  return small ? findings.ask({ about: 'numbers', line: small.line, text: small.cell('ticket') }) : 'tickets';
}

/** Matches text that is too long or garbled, and long numbers that a spreadsheet has rounded. */
const DAMAGED = /^.{201}|[\p{Cc}\ufffd]|Ã[\u00a1-\u00bf]|^\d[.,]\d+E\+\d+$/u;

/** "12,5,0" and "l20" are mistyped amounts, which must be corrected. "Scale 2 broken" is a remark, whose line can be skipped. */
const mayBeAmount = (text: string): boolean => parseAmountCell(text) !== undefined || /^\p{L}?\P{L}*\p{N}/u.test(text);

const toOutgoingLoad = ({ line, cell }: Omit<Row, 'date'>, net: Quantity | undefined): OutgoingLoad => ({
  lines: [line],
  material: cell('material'),
  wasteCode: cell('wasteCode'),
  ticket: /[1-9]/.test(cell('ticket')) ? normaliseTicketNumber(cell('ticket')) : '',
  isNegative: Boolean(parseAmountCell(cell('net') || cell('gross'))?.isNegative),
  quantity: net,
});

export class EntryReader {
  private readonly notation: Notation;
  private readonly findings: Findings;

  constructor(rows: readonly Row[], { decimal, dates, unit, ton, numbers, remarks }: Notation, findings: Findings) {
    const amounts = rows.flatMap(({ cell }) =>
      MEASURES.flatMap((measure) => parseAmountCell(cell(measure))?.readings ?? []),
    );
    this.notation = {
      unit,
      ton,
      remarks,
      decimal: decimal ?? inferNotation(amounts),
      dates: dates ?? inferNotation(rows.map(({ date }) => date.readings)),
      numbers: numbers ?? inferNumbering(rows, findings),
    };
    this.findings = findings;
  }

  /** Reads one row. If it returns undefined, the reason has been added to the findings. */
  read(row: Row): Entry | undefined {
    const { line, cell, date, state } = row;
    if (state === 'outgoing' || row.isSale)
      this.findings.outgoing.push(toOutgoingLoad(row, this.readOutgoingQuantity(row)));
    if (state !== 'incoming' && state !== 'cancelled') return this.findings.skipLines(state, line);
    // "0" and "n/a" mean that there is no ticket number.
    const ticket = this.notation.numbers !== 'rows' && /[1-9]/.test(cell('ticket')) ? cell('ticket') : '';
    const names = { ticket, material: cell('material'), wasteCode: cell('wasteCode'), source: cell('source') };
    const damaged = Object.values(names).find((text) => DAMAGED.test(text));
    if (damaged) return this.findings.addFault('text', line, damaged);
    const stated = MEASURES.map(cell).filter(Boolean);
    if (state === 'incoming' && !stated.some(mayBeAmount))
      return this.notation.remarks
        ? this.findings.skipLines('no-amount', line)
        : this.findings.addFault('amount', line, stated[0], true);
    if (ticket === '' && cell('ticket') !== '' && this.notation.numbers !== 'rows') this.findings.unnumbered.add(line);
    const day = this.chooseReading({
      about: 'dates',
      line,
      text: cell('date') || cell('time'),
      readings: date.readings,
    });
    const amounts = MEASURES.flatMap((measure) => parseAmountCell(cell(measure)) ?? []);
    const net = state === 'cancelled' && amounts.length === 0 ? quantity('0', 'KGM') : this.readNetQuantity(row);
    if (!day || !net) return undefined;
    if (net.amount === '0' && state === 'incoming') return this.findings.skipLines('zero', line);
    const isReversal = parseAmountCell(cell('net') || cell('gross'))?.isNegative;
    const isEstimate = amounts.some((amount) => amount.isEstimate);
    return {
      lines: [line],
      day,
      time: date.time,
      ...names,
      quantity: net,
      isEstimate,
      state: isReversal ? 'negative' : state,
    };
  }

  /** Asks nothing and finds no fault, because the line is not recorded. */
  private readOutgoingQuantity(row: Row): Quantity | undefined {
    const aside = new Findings();
    return new EntryReader([], this.notation, aside).readNetQuantity(row) ?? aside.outgoing[0]?.quantity;
  }

  readNetQuantity(row: Omit<Row, 'date'>): Quantity | undefined {
    const { line, cell } = row;
    const stated: Partial<Record<Measure, Quantity>> = {};
    for (const measure of MEASURES.filter(cell)) {
      const amount = this.readQuantityCell(row, measure);
      if (!amount) return undefined;
      stated[measure] = amount;
    }
    const { gross, tare, net } = stated;
    if (!gross && !tare) return net ?? this.findings.addFault('amount', line);
    if (!gross || !tare || gross.amount === '0')
      return net && net.amount !== '0' ? net : this.findings.skipLines('open', line);
    if (tare.amount === '0' && (!net || net.amount === '0')) return this.findings.skipLines('open', line);
    const text = `${cell('gross')} − ${cell('tare')} = ${cell('net')}`;
    if (new Set(Object.values(stated).map(({ unit }) => dimensionOf(unit))).size > 1)
      return this.findings.addFault('unit', line, text);
    const difference = subtract(gross, tare);
    if (isNegative(difference) && (!net || compare(subtract(tare, gross), net) === 0))
      return row.state === 'cancelled'
        ? this.findings.skipLines('outgoing', line)
        : this.findings.skipOutgoing(toOutgoingLoad(row, subtract(tare, gross)));
    return net && compare(difference, net) !== 0 ? this.findings.addFault('net', line, text) : (net ?? difference);
  }

  private readQuantityCell({ line, cell, heading }: Omit<Row, 'date'>, measure: Measure): Quantity | undefined {
    const text = cell(measure);
    const written = parseAmountCell(text);
    if (!written) return this.findings.addFault('amount', line, text);
    const names = [written.unit || heading(measure)?.unit || '', cell('unit')].filter(Boolean);
    const units = new Set(names.map(parseUnitWord));
    if (units.has(undefined) || units.size > 1) return this.findings.addFault('unit', line, names.join(', '));
    const named = [...units][0] ?? this.notation.unit ?? this.findings.ask({ about: 'unit', line, text });
    const unit =
      named === 'ton'
        ? (this.notation.ton ??
          this.findings.ask({ about: 'ton', line, text: written.unit ? text : `${text} ${names[0]}` }))
        : named;
    const amount = this.chooseReading({ about: 'decimal', line, text, readings: written.readings });
    if (!unit || !amount) return undefined;
    if (unit === 'H87' && amount.includes('.')) return this.findings.addFault('pieces', line, text);
    const read = toStoredQuantity(amount, unit);
    return AMOUNT.test(read.amount) ? read : this.findings.addFault('amount', line, text);
  }

  private chooseReading(
    question: Question & Required<Pick<Question, 'readings'>> & { readonly about: 'decimal' | 'dates' },
  ): string | undefined {
    const [first, second = first] = Object.values(question.readings);
    if (first === second) return first;
    const way = this.notation[question.about];
    return way ? question.readings[way] : this.findings.ask(question);
  }
}
