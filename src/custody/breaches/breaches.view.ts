// The view of reports, and of the late sales that were marked as breaches without one.
import { instantOf, type Recorded } from '#kernel';
import { json, oneOf, redactRows, temporal, view, type RowsOf } from '#runtime';
import {
  idOfRule,
  type BreachCorrected,
  type BreachRecorded,
  type ForbiddingRule,
} from '../lot-state/sold-lot.events.ts';
import type { SaleEvent } from '../trade/sale.events.ts';
import type { BreachEvent, ReportedLine } from './breach.events.ts';

export const BREACH_STATES = ['waiting', 'booked', 'declined', 'withdrawn', 'cancelled'] as const;
export type BreachState = (typeof BREACH_STATES)[number];

export interface BreachLine extends Omit<ReportedLine, 'isWhole'> {
  /** Set once it is booked. */
  readonly transfer?: string;
}

const tables = {
  /** Keyed by the report or, without one, by the sale. */
  breach: temporal(
    {
      state: oneOf<BreachState>(),
      isReported: 'boolean',
      to: 'text',
      lines: json<readonly BreachLine[]>(),
      occurredAt: 'instant',
      enteredBy: 'text',
      enteredAt: 'instant',
      explanation: 'text?',
      attempts: json<readonly string[]>(),
      answeredBy: 'text?',
      settledAt: 'instant?',
      reason: 'text?',
      sale: 'text?',
    },
    [['state'], ['enteredBy']],
    { ordered: ['settledAt'] },
  ),
  /** Keyed by sale. */
  ofSale: temporal({ breach: 'text' }),
  /** Lists the breaches by buyer and by rule. */
  mention: temporal({ about: 'text', breach: 'text' }, [['about']]),
};

type Rows = RowsOf<typeof tables>;

function addMentions({ mention }: Rows, breach: string, buyer: string, rules: readonly ForbiddingRule[]): void {
  for (const about of [buyer, ...rules.map(idOfRule)])
    if (!mention.current(`${about} ${breach}`)) mention.open(`${about} ${breach}`, { about, breach });
}

const answerOf = ({ actor, time }: Recorded) => ({ answeredBy: actor, settledAt: instantOf(time) });

function openWithoutReport({ data: { sale, to, occurredAt, enteredBy }, time }: Recorded<BreachRecorded>, rows: Rows) {
  const at = instantOf(time);
  const unreported = { isReported: false, explanation: null, attempts: [], answeredBy: null, reason: null };
  const entry = { to, occurredAt, enteredBy, enteredAt: at, settledAt: at };
  rows.breach.open(sale, { state: 'booked', sale, lines: [], ...entry, ...unreported });
  rows.ofSale.open(sale, { breach: sale });
}

const markLine = (lines: readonly BreachLine[], transfer: string, broke: BreachLine['broke']): BreachLine[] =>
  lines.map((line) => (line.transfer === transfer ? { ...line, broke } : line));

function projectMark(event: Recorded<BreachRecorded>, rows: Rows): void {
  const { sale, to, lot, material, quantity, transfer, broke } = event.data;
  if (!rows.ofSale.current(sale)) openWithoutReport(event, rows);
  const { breach } = rows.ofSale.require(sale);
  const { isReported, lines } = rows.breach.require(breach);
  const marked = isReported
    ? markLine(lines, transfer, broke)
    : [...lines, { lot, material, quantity, transfer, broke, predates: [] }];
  rows.breach.change(breach, { lines: marked });
  addMentions(rows, breach, to, broke);
}

export const breachesView = view<BreachEvent | BreachRecorded | BreachCorrected | SaleEvent>()({
  name: 'breaches',
  version: 1,
  tables,
  withoutWithdrawn: (past, present, { person }) => ({
    breach: redactRows(past.breach, (row) =>
      row.enteredBy !== person && present.breach.get(row.key)?.state === 'withdrawn'
        ? { ...row, explanation: null }
        : row,
    ),
  }),
  project: {
    BreachReported({ data: { breach, explanation = null, ...terms }, time }, rows) {
      const waiting = { state: 'waiting', answeredBy: null, settledAt: null, reason: null, sale: null } as const;
      const lines = terms.lines.map(({ isWhole: _isWhole, ...line }) => line);
      rows.breach.open(breach, {
        ...terms,
        lines,
        ...waiting,
        isReported: true,
        explanation,
        enteredAt: instantOf(time),
      });
      const rules = terms.lines.flatMap(({ broke, predates }) => [...broke, ...predates]);
      addMentions(rows, breach, terms.to, rules);
    },
    BreachExplained: ({ data: { breach, explanation } }, rows) => rows.breach.change(breach, { explanation }),
    BreachReportDeclined(event, rows) {
      const { breach, reason } = event.data;
      rows.breach.change(breach, { state: 'declined', reason, ...answerOf(event) });
    },
    BreachReportWithdrawn: (event, rows) =>
      rows.breach.change(event.data.breach, { state: 'withdrawn', ...answerOf(event) }),
    BreachReportConfirmed(event, rows) {
      const { breach, sale } = event.data;
      rows.breach.change(breach, { state: 'booked', sale, ...answerOf(event) });
      rows.ofSale.open(sale, { breach });
    },
    /** The sale has the report's lines, in order. The marks that follow say what each broke in the end. */
    SaleRecorded({ data }, rows) {
      const breach = rows.ofSale.cell(data.sale, 'breach');
      if (breach === undefined) return;
      const reported = rows.breach.require(breach).lines;
      const lines = reported.map((line, index) => ({ ...line, ...data.lines[index], lot: line.lot, broke: [] }));
      rows.breach.change(breach, { lines });
    },
    BreachRecorded: projectMark,
    BreachCorrected({ data: { sale, transfer, broke } }, rows) {
      const { breach } = rows.ofSale.require(sale);
      rows.breach.change(breach, { lines: markLine(rows.breach.require(breach).lines, transfer, broke) });
    },
    SaleCancelled({ data }, rows) {
      const breach = rows.ofSale.cell(data.sale, 'breach');
      if (breach !== undefined) rows.breach.change(breach, { state: 'cancelled' });
    },
  },
});
