// The view of cases, with their statements, judges and outcomes.
import { wordingColumns, wordingsTable } from '#community';
import type { Finding } from '#governance';
import { instantOf, type Instant, type Recorded } from '#kernel';
import { temporal, view, type RowsOf } from '#runtime';
import type { CaseEvent } from './case.events.ts';
import { heardAfter, type CaseState } from './case.ts';

export interface CaseOpinion {
  readonly judge: string;
  readonly finding: Finding;
  readonly reasons: string;
  readonly at: Instant;
}

const tables = {
  case: temporal(
    {
      about: 'text',
      subject: 'text',
      lot: 'text?',
      material: 'text',
      parties: 'json',
      party: 'text',
      by: 'text',
      acted: 'json',
      named: 'json',
      /** The parties and named people that have given a statement. */
      heard: 'json',
      state: 'text',
      openedAt: 'instant',
      until: 'instant',
      closedAt: 'instant?',
      office: 'text?',
      judges: 'json?',
      steppedAside: 'json',
      opinions: 'json',
    },
    [['subject'], ['lot'], ['material'], ['state']],
  ),
  /** The statements given in cases, keyed by log position. Their text is encrypted. */
  statement: temporal(
    { case: 'text', by: 'text', party: 'text?', statement: 'text', evidence: 'json', at: 'instant' },
    [['case']],
  ),
  /** Every wording of each statement. The text is encrypted. */
  wording: wordingsTable({ text: 'text' }),
};

type Rows = RowsOf<typeof tables>;
type StatementEvent = Recorded<Extract<CaseEvent, { type: 'CaseOpened' | 'CaseStatementAdded' }>>;

function addStatement({ data, position, time }: StatementEvent, rows: Rows): void {
  const { by, party = null, statement, evidence } = data;
  rows.statement.open(String(position), { case: data.case, by, party, statement, evidence, at: instantOf(time) });
  rows.wording.add({ ...wordingColumns(String(position), by, time), text: statement });
}

const idsIn = (rows: Rows, id: string, column: 'heard' | 'named' | 'judges' | 'steppedAside') =>
  rows.case.cell(id, column) as readonly string[];

const closeCase = ({ data, time }: Recorded<CaseEvent>, rows: Rows, state: CaseState): void =>
  rows.case.change(data.case, { state, closedAt: instantOf(time) });

export const casesView = view<CaseEvent>()({
  name: 'cases',
  version: 5,
  tables,
  project: {
    CaseOpened(event, rows) {
      const { about, subject, lot = null, material, parties, party, by, until, acted = [], named = [] } = event.data;
      const terms = { about, subject, lot, material, parties, party, by, until, openedAt: instantOf(event.time) };
      const undecided = { state: 'open', closedAt: null, office: null, judges: null, opinions: [] };
      const heard = heardAfter({ heard: [], named }, event.data);
      rows.case.open(event.data.case, { ...terms, ...undecided, acted, named, heard, steppedAside: [] });
      addStatement(event, rows);
    },
    CaseStatementAdded(event, rows) {
      const id = event.data.case;
      const before = { heard: idsIn(rows, id, 'heard'), named: idsIn(rows, id, 'named') };
      const heard = heardAfter(before, event.data);
      if (heard.length > before.heard.length) rows.case.change(id, { heard });
      addStatement(event, rows);
    },
    CaseStatementCorrected({ data: { entry, by, statement }, time }, rows) {
      rows.statement.change(String(entry), { statement });
      rows.wording.add({ ...wordingColumns(String(entry), by, time), text: statement });
    },
    CaseJudgesDrawn: ({ data }, rows) => rows.case.change(data.case, { office: data.office, judges: data.judges }),
    CaseJudgeReplaced: ({ data: { case: id, before, judge } }, rows) =>
      rows.case.change(id, {
        judges: idsIn(rows, id, 'judges').map((one) => (one === before ? judge : one)),
        steppedAside: [...idsIn(rows, id, 'steppedAside'), before],
      }),
    CaseOpinionGiven({ data: { case: id, judge, finding, reasons }, time }, rows) {
      const others = (rows.case.cell(id, 'opinions') as readonly CaseOpinion[]).filter((one) => one.judge !== judge);
      rows.case.change(id, { opinions: [...others, { judge, finding, reasons, at: instantOf(time) }] });
    },
    CaseRuled: (event, rows) => closeCase(event, rows, event.data.finding),
    CaseWithdrawn: (event, rows) => closeCase(event, rows, 'withdrawn'),
    CaseLapsed: (event, rows) => closeCase(event, rows, 'lapsed'),
  },
});
