// The view of cases, with their statements, judges and outcomes.
import { wordingColumns, wordingsTable } from '#community';
import type { CaseEvent, RemedyEvent, SubjectKind } from '#custody';
import type { Finding, JudgeRole } from '#governance';
import { instantOf, type Instant, type Recorded } from '#kernel';
import { json, nullable, oneOf, temporal, view, type RowsOf } from '#runtime';
import { heardAfter, type CaseState } from './case.ts';

export interface CaseOpinion {
  readonly judge: string;
  readonly finding: Finding;
  readonly reasons: string;
  readonly at: Instant;
}

export interface RemedyClosure {
  readonly by: string;
  readonly at: Instant;
  /** Null for a reader from outside. */
  readonly note: string | null;
}

const tables = {
  case: temporal(
    {
      about: oneOf<SubjectKind>(),
      subject: 'text',
      isLoad: 'boolean',
      lot: 'text?',
      material: 'text',
      parties: json<readonly string[]>(),
      party: 'text',
      answeredBy: 'text?',
      by: 'text',
      acted: json<readonly string[]>(),
      named: json<readonly string[]>(),
      /** The parties and named people that have given a statement. */
      heard: json<readonly string[]>(),
      state: oneOf<CaseState>(),
      openedAt: 'instant',
      until: 'instant',
      closedAt: 'instant?',
      office: nullable(oneOf<JudgeRole>()),
      judges: nullable(json<readonly string[]>()),
      steppedAside: json<readonly string[]>(),
      opinions: json<readonly CaseOpinion[]>(),
      isRemedyOpen: 'boolean',
      remedyClosure: nullable(json<RemedyClosure>()),
    },
    [['subject'], ['lot'], ['material'], ['state']],
  ),
  /** The statements given in cases, keyed by log position. Their text is encrypted. */
  statement: temporal(
    { case: 'text', by: 'text', party: 'text?', statement: 'text', evidence: json<readonly string[]>(), at: 'instant' },
    [['case']],
  ),
  /** A row for each case that was ruled on. Its `since` is the position of the ruling. */
  ruling: temporal({}),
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

const closeCase = ({ data, time }: Recorded<CaseEvent>, rows: Rows, state: CaseState): void =>
  rows.case.change(data.case, { state, closedAt: instantOf(time) });

export const casesView = view<CaseEvent | RemedyEvent>()({
  name: 'cases',
  version: 8,
  tables,
  project: {
    CaseOpened(event, rows) {
      const { about, subject, lot = null, material, parties, party, by, until, acted = [], named = [] } = event.data;
      const terms = { about, subject, lot, material, parties, party, by, until, openedAt: instantOf(event.time) };
      const undecided = { state: 'open', closedAt: null, office: null, judges: null, opinions: [] } as const;
      const heard = heardAfter({ heard: [], named }, event.data);
      const scope = { isLoad: event.data.isLoad === true, answeredBy: event.data.answeredBy ?? null };
      const remedy = { isRemedyOpen: false, remedyClosure: null };
      rows.case.open(event.data.case, {
        ...terms,
        ...scope,
        ...undecided,
        ...remedy,
        acted,
        named,
        heard,
        steppedAside: [],
      });
      addStatement(event, rows);
    },
    CaseStatementAdded(event, rows) {
      const id = event.data.case;
      const before = rows.case.require(id);
      const heard = heardAfter(before, event.data);
      if (heard.length > before.heard.length) rows.case.change(id, { heard });
      addStatement(event, rows);
    },
    CaseStatementCorrected({ data: { entry, by, statement }, time }, rows) {
      rows.statement.change(String(entry), { statement });
      rows.wording.add({ ...wordingColumns(String(entry), by, time), text: statement });
    },
    CaseJudgesDrawn: ({ data }, rows) => rows.case.change(data.case, { office: data.office, judges: data.judges }),
    CaseJudgeReplaced({ data: { case: id, before, judge } }, rows) {
      const { judges, steppedAside } = rows.case.require(id);
      if (!judges) throw new Error(`a judge of case ${id} was replaced before any were drawn`);
      const replaced = judges.map((one) => (one === before ? judge : one));
      rows.case.change(id, { judges: replaced, steppedAside: [...steppedAside, before] });
    },
    CaseOpinionGiven({ data: { case: id, judge, finding, reasons }, time }, rows) {
      const others = rows.case.require(id).opinions.filter((one) => one.judge !== judge);
      rows.case.change(id, { opinions: [...others, { judge, finding, reasons, at: instantOf(time) }] });
    },
    CaseRuled(event, rows) {
      closeCase(event, rows, event.data.finding);
      rows.ruling.open(event.data.case, {});
    },
    RemedyOpened: ({ data }, rows) => rows.case.change(data.case, { isRemedyOpen: true }),
    RemedyClosed: ({ data: { case: id, by, note }, time }, rows) =>
      rows.case.change(id, { isRemedyOpen: false, remedyClosure: { by, at: instantOf(time), note } }),
    CaseWithdrawn: (event, rows) => closeCase(event, rows, 'withdrawn'),
    CaseLapsed: (event, rows) => closeCase(event, rows, 'lapsed'),
  },
});
