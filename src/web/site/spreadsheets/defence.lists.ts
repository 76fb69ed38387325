// Spreadsheet columns for the lists of refusals, incidents, barriers and calls for help.
import { LRUCache } from 'lru-cache';
import type { DecidingBarrier, DecidingClause } from '#custody';
import type { Tally } from '#defence/calls-for-help';
import { standingOf, type IncidentKind, type IncidentState } from '#defence/incidents';
import { createRuleLinker } from '#web/kit/rules.ts';
import { type Column, type Columns, optional, type Row } from './columns.ts';
import type { ListSheet, ListSheets } from './list.ts';

/** Every protocol and barrier that caused the refusal. */
const refusingRulesOf = ({ clauses, barriers }: Row) => [
  ...(clauses as readonly DecidingClause[]).map(({ protocol, words }) => ({ code: protocol, words })),
  ...(barriers as readonly DecidingBarrier[]).map(({ barrier, words }) => ({ code: barrier, words })),
];

const joinRules = (describe: (rule: ReturnType<typeof refusingRulesOf>[number]) => string) => (row: Row) =>
  [...new Set(refusingRulesOf(row).map(describe))].join('; ');

/** Each rule has the title that it had when it refused. */
function ruleTitleColumn({ text, lookups }: Columns): Column {
  const memoMethod = (code: string) => createRuleLinker(lookups.governance, code);
  const linkers = new LRUCache({ max: 100, memoMethod });
  const titleAt = (code: string, position: number): string => linkers.memo(code)(position)?.title ?? code;
  return text('rule', (row) => joinRules(({ code }) => titleAt(code, Number(row['since'])))(row));
}

const ruleColumns = (make: Columns): Column[] => [
  ruleTitleColumn(make),
  make.text(
    'ruleCode',
    joinRules(({ code }) => code),
  ),
  make.text(
    'ruleText',
    joinRules(({ words }) => words),
  ),
];

const refusalColumns = (make: Columns, ...between: readonly Column[]): Column[] => [
  make.date('at'),
  ...between,
  make.name('actor'),
  make.material(),
  make.lot(),
  ...make.amount(),
  ruleTitleColumn(make),
];

function rulingColumn(make: Columns): Column {
  const { defence, custody } = make.words;
  const column = make.column('text', 'upheldIn', ({ upheldIn }) => upheldIn && defence.upheld.mark);
  return optional({ ...column, heading: custody.trade.columns.dispute });
}

function endingColumn(make: Columns, property: 'state' | 'outcome'): Column {
  const { states } = make.visit.words.incidents;
  function describe(row: Row): string {
    const state = row[property] as IncidentState | null;
    return state === null ? '' : states[standingOf({ state, isAccident: row['isAccident'] === true })];
  }
  return { ...make.choice(property, states), of: describe };
}

function incidentColumns(make: Columns): Column[] {
  const { kinds, close } = make.visit.words.incidents;
  const reporter = make.name('reporter', 'by');
  return [
    make.date('at', ({ openedAt }) => openedAt),
    make.joined<IncidentKind>('kind', (kind) => kinds[kind], 'kinds'),
    make.text('location'),
    { ...reporter, of: (row) => (typeof row['device'] === 'string' ? row['device'] : reporter.of(row)) },
    endingColumn(make, 'state'),
    make.date('closedAt'),
    ...(['cause', 'lost', 'change'] as const).map((name) => ({
      ...make.column('text', name),
      heading: close.fields[name].label,
    })),
  ];
}

function needColumn(make: Columns): Column {
  const { say, words } = make.visit;
  return make.joined<Tally>('needs', ({ what, amount, unit = '', here }) =>
    words.spreadsheets.need({ what, amount: `${say.number(amount)} ${unit}`.trim(), here: say.number(here) }),
  );
}

const callColumns = (make: Columns): Column[] => [
  make.date('at', ({ openedAt }) => openedAt),
  make.text('title'),
  make.text('details', ({ message }) => message),
  make.text('location', ({ where }) => where),
  make.name('convenedBy', 'by'),
  make.date('until'),
  make.date('closedAt', ({ endedAt }) => endedAt),
  needColumn(make),
];

const materialsIn =
  (property: string) =>
  (make: Columns): Column[] => [
    make.joined<{ material: string }>('materials', ({ material }) => make.materialName(material), property),
  ];

const REFUSED: ListSheet = {
  title: 'refused',
  columns: (make) => [...refusalColumns(make, make.name('party')), rulingColumn(make)],
  nested: ruleColumns,
};

export const DEFENCE_LISTS: ListSheets = {
  '/refused-requests': REFUSED,
  '/siphon-attempts': REFUSED,
  '/denied-offers': {
    title: 'denied',
    columns: (make) => refusalColumns(make, make.name('from'), make.name('to', 'intendedReceiver')),
    nested: ruleColumns,
  },
  '/sabotage': {
    title: 'sabotage',
    columns: (make) => [
      make.date('reportedAt'),
      make.name('facility'),
      make.text('statement'),
      make.date('occurredAt'),
      make.name('reporter'),
      make.choice('state', { ...make.words.incidents.states, ...make.words.spreadsheets.sabotage }),
      make.number('corroborations'),
      make.date('confirmedAt'),
      make.text('location'),
      endingColumn(make, 'outcome'),
    ],
  },
  '/reported-attempts': { title: 'reported' },
  '/incidents': { title: 'incidents', columns: incidentColumns },
  '/calls-for-help': { columns: callColumns, nested: (make) => [needColumn(make)] },
  '/gatherings': { nested: (make) => [make.joined<{ title: string }>('programme', ({ title }) => title)] },
  '/barriers': { nested: (make) => [make.materials(({ scope }) => (scope as Row)['materials'])] },
  '/defence': { nested: materialsIn('materials') },
  '/network': { nested: materialsIn('stored') },
};
