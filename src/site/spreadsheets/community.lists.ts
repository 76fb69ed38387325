// Spreadsheet columns for the lists of people, decisions and refusals.
import type { RepresentativeShown } from '#community';
import type { DecidingBarrier, DecidingClause } from '#custody';
import { findVisibleProposal, type AgendaItem, type DecidedVote, type ProposalRow } from '#governance';
import type { Role } from '#kernel';
import { describeProposalState } from '#governance/proposals/pages/state.ts';
import { Remembered } from '#web/remembered.ts';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';

/**
 * The yes, no and abstain columns. They show the certified count, or else the running count if the viewer may see it.
 * They are empty for a vote between several options.
 */
const voteColumns = ({ number }: Columns): Column[] =>
  (['yes', 'no', 'abstain'] as const).map((choice) =>
    number(choice, ({ certificate, counts }) => ((certificate ?? counts) as Row | null)?.[choice]),
  );

const proposalColumns = (make: Columns): Column[] => [
  make.text('title'),
  make.text('state', (row) => describeProposalState(make.visit, row as ProposalRow, make.lookups.governance)),
  make.name('proposer'),
  make.date('draftedAt'),
  make.date('closesAt'),
  make.number('rollSize'),
  ...voteColumns(make),
  make.choice('outcome', make.visit.words.decisions.outcome),
];

const decidedVoteOf = (row: Row) => row['decidedVote'] as DecidedVote;

/** In the list of a period, a row stands for one vote, which need not be its proposal's latest. */
function decidedVoteColumns({ visit: { query }, date, number }: Columns): Column[] {
  if (!query['from'] && !query['to']) return [];
  const ofVote = (property: keyof DecidedVote) => (row: Row) => decidedVoteOf(row)[property];
  return [
    date('decidedAt', ofVote('decidedAt')),
    number('rollSize', ofVote('eligible')),
    number('voted', ofVote('voted')),
  ];
}

function proposalOrVoteColumns(make: Columns): Column[] {
  const ofVote = decidedVoteColumns(make);
  if (ofVote.length === 0) return proposalColumns(make);
  const outcome: Readonly<Record<string, string>> = make.visit.words.decisions.outcome;
  return [make.text('title'), ...ofVote, make.text('outcome', (row) => outcome[decidedVoteOf(row).outcome])];
}

function sessionColumns(make: Columns): Column[] {
  const { visit, lookups } = make;
  const agendaItemTitleOf = (item: AgendaItem): string | undefined =>
    'words' in item ? item.words : findVisibleProposal(lookups.governance, visit.viewer, item.proposal)?.title;
  return [
    make.date('beginsAt'),
    make.text('title'),
    make.choice('kind', visit.words.sessions.kind),
    make.text('location', ({ place }) => place),
    make.choice('state', visit.words.spreadsheets.sessions),
    make.date('closedAt'),
    make.number('present'),
    make.name('convenedBy'),
    make.text('agenda', ({ agenda }) =>
      (agenda as readonly AgendaItem[]).flatMap((item) => agendaItemTitleOf(item) ?? []).join('; '),
    ),
  ];
}

function memberColumns(make: Columns): Column[] {
  const { spreadsheets, decisions } = make.visit.words;
  const withoutMemberRole = (roles: readonly Role[]) => roles.filter((role) => role !== 'member');
  return [
    make.text('name'),
    make.choice('state', spreadsheets.members, 'status'),
    make.text('roles', ({ roles }) =>
      withoutMemberRole(roles as readonly Role[])
        .map((role) => decisions.proposing.roles[role][0])
        .join(', '),
    ),
    make.date('admittedAt'),
    make.date('endedAt'),
  ];
}

const partyColumns = (make: Columns): Column[] => [
  make.text('name'),
  make.choice('kind', make.visit.words.parties.kinds),
  make.choice('state', make.visit.words.spreadsheets.parties, 'standing'),
  make.text('representatives', ({ representatives = [] }) =>
    (representatives as readonly RepresentativeShown[]).map(({ person }) => make.visit.name(person)).join(', '),
  ),
  make.date('registeredAt'),
];

/** Every protocol and barrier that caused the refusal. */
const refusingRulesOf = ({ clauses, barriers }: Row) => [
  ...(clauses as readonly DecidingClause[]).map(({ protocol, words }) => ({ code: protocol, words })),
  ...(barriers as readonly DecidingBarrier[]).map(({ barrier, words }) => ({ code: barrier, words })),
];

const joinRules = (describe: (rule: ReturnType<typeof refusingRulesOf>[number]) => string) => (row: Row) =>
  [...new Set(refusingRulesOf(row).map(describe))].join('; ');

function ruleTitleColumn({ text, visit }: Columns): Column {
  const titles = new Remembered<string>(Infinity);
  return text(
    'rule',
    joinRules(({ code }) => titles.get(code, () => visit.protocolTitle(code) ?? code)),
  );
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

export const COMMUNITY_LISTS: ListSheets = {
  '/members': { title: 'members', columns: memberColumns },
  '/parties': { title: 'parties', columns: partyColumns },
  '/proposals': {
    title: 'proposals',
    columns: proposalOrVoteColumns,
    nested: (make) => [...voteColumns(make), ...decidedVoteColumns(make)],
  },
  '/sessions': { title: 'sessions', columns: sessionColumns },
  '/protocols': {
    title: 'protocols',
    columns: (make) => [
      make.text('title'),
      make.date('enactedAt'),
      make.date('until'),
      make.text('prose'),
      make.choice('state', make.visit.words.dashboards.protocols.states),
      { ...make.column('number', 'refusals'), heading: make.words.spreadsheets.figures.names.siphonAttempts },
    ],
  },
  '/resolutions': {
    title: 'resolutions',
    columns: ({ text, date }) => [text('title'), date('adoptedAt'), text('prose')],
  },
  '/refused-requests': {
    title: 'refused',
    columns: (make) => refusalColumns(make, make.name('party')),
    nested: ruleColumns,
  },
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
      make.choice('state', make.visit.words.spreadsheets.sabotage),
      make.number('corroborations'),
      make.date('confirmedAt'),
      make.text('location'),
      make.choice('outcome', make.visit.words.incidents.states),
    ],
  },
};
