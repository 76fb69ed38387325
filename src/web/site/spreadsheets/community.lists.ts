// Spreadsheet columns for the lists of people and decisions.
import type { Clause, RepresentativeShown, Body, Office } from '#community';
import { findVisibleProposal, type DecidedVote, type ProposalRow } from '#governance';
import { optionTitleLookup } from '#web/pages/governance/counting/count.ts';
import { describeRecordInPlaceOf } from '#web/pages/governance/council-table/standing.ts';
import { describeMeasureEffects } from '#web/pages/governance/proposals/effect.ts';
import { INSTANT, type Role } from '#kernel';
import { describeProposalState } from '#web/pages/governance/proposals/state.ts';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';
import { sortRowsByName } from './order.ts';

/**
 * The yes, no and abstain columns. They show the certified count, or else the running count if the viewer may see it.
 * They are empty for a vote between several options.
 */
const voteColumns = ({ number }: Columns): Column[] =>
  (['yes', 'no', 'abstain'] as const).map((choice) =>
    number(choice, ({ certificate, counts }) => ((certificate ?? counts) as Row | null)?.[choice]),
  );

const winnerColumn = (make: Columns): Column => ({
  ...make.joined<string>(
    'chosen',
    (code, _, { key }) => optionTitleLookup(make.visit, make.lookups.governance.proposal.require(String(key)))(code),
    'winners',
  ),
  isNeededBy: ({ winners }) => Array.isArray(winners),
});

const clauseColumn = ({ text, visit, lookups }: Columns): Column =>
  text('clauses', ({ key, clauses }) =>
    describeMeasureEffects(
      visit,
      { kind: 'adopt-protocol', protocol: String(key), clauses: clauses as Clause[] },
      lookups.governance,
    ).join(' '),
  );

const formatPollAnswer = ({ visit }: Columns, answer = ''): string =>
  INSTANT.test(answer) ? visit.say.dayAndTime(answer) : answer;

const pollAnswerColumn = (make: Columns): Column =>
  make.joined<string>(
    'answers',
    (answer, i, { ticks }) => `${formatPollAnswer(make, answer)} (${(ticks as number[])[i]})`,
  );

const tickedAnswerColumn = (make: Columns): Column =>
  make.joined<number>(
    'answers',
    (index, _, { poll }) => formatPollAnswer(make, make.lookups.polls.poll.require(String(poll)).answers[index]),
    'ticked',
  );

const bodyColumn = (make: Columns): Column => ({
  ...make.text('decidedBy', ({ decidedBy }) => make.visit.words.council.bodies[decidedBy as Body][0]),
  isNeededBy: ({ decidedBy }) => decidedBy === 'council',
});

const describeState = ({ visit, lookups: { governance, sessions } }: Columns, row: ProposalRow): string =>
  describeRecordInPlaceOf(visit, { governance, sessions, community: visit.people }, row) ??
  describeProposalState(visit, row, governance);

/** An annulled vote has no outcome. */
function describeOutcome(
  { visit: { words } }: Columns,
  row: ProposalRow,
  vote: Pick<ProposalRow, 'round' | 'outcome'>,
) {
  if (row.state === 'annulled' && row.round === vote.round) return words.disputes.voided;
  return vote.outcome && words.decisions.outcome[vote.outcome];
}

const proposalColumns = (make: Columns): Column[] => [
  make.text('title'),
  make.text('state', (row) => describeState(make, row as ProposalRow)),
  make.name('proposer'),
  make.date('draftedAt'),
  make.date('closesAt'),
  make.number('rollSize'),
  ...voteColumns(make),
  make.text('outcome', (row) => describeOutcome(make, row as ProposalRow, row as ProposalRow)),
  winnerColumn(make),
  bodyColumn(make),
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
  return [
    make.text('title', (row) => decidedVoteOf(row).title),
    ...ofVote,
    make.text('outcome', (row) => describeOutcome(make, row as ProposalRow, decidedVoteOf(row))),
  ];
}

const roleColumn = ({ text, visit }: Columns): Column =>
  text('roles', ({ roles }) =>
    (roles as readonly Role[])
      .filter((role) => role !== 'member')
      .map((role) => visit.words.decisions.proposing.roles[role][0])
      .join(', '),
  );

const memberColumns = (make: Columns): Column[] => [
  make.text('name', ({ person }) => make.visit.nameOf(String(person))),
  make.choice('state', make.visit.words.spreadsheets.members, 'status'),
  roleColumn(make),
  make.date('admittedAt'),
  make.date('endedAt'),
];

const partyColumns = (make: Columns): Column[] => [
  make.text('name'),
  make.choice('kind', make.visit.words.parties.kinds),
  make.choice('state', make.visit.words.spreadsheets.parties, 'standing'),
  make.text('representatives', ({ representatives = [] }) =>
    (representatives as readonly RepresentativeShown[]).map(({ person }) => make.visit.name(person)).join(', '),
  ),
  make.date('registeredAt'),
];

export const COMMUNITY_LISTS: ListSheets = {
  '/members': {
    title: 'members',
    columns: memberColumns,
    nested: (make) => [roleColumn(make)],
    order: ({ visit }, pages) => sortRowsByName(pages, ({ person }) => visit.name(String(person))),
  },
  '/roles': {
    title: 'roles',
    columns: (make) => [
      make.text('name'),
      make.text('roles', ({ role }) => make.visit.words.decisions.proposing.roles[role as Office][0]),
      ...Object.entries(make.words.spreadsheets.terms).map(([name, heading]) => ({
        ...make.date('until', (row) => row[name]),
        heading,
      })),
    ],
  },
  '/parties': {
    title: 'parties',
    columns: partyColumns,
    order: (_, pages) => sortRowsByName(pages, ({ name }) => name),
  },
  '/proposals': {
    title: 'proposals',
    columns: proposalOrVoteColumns,
    nested: (make) => [...voteColumns(make), ...decidedVoteColumns(make), winnerColumn(make)],
  },
  '/protocols': {
    title: 'protocols',
    columns: (make) => [
      make.text('title'),
      make.date('enactedAt'),
      make.date('until'),
      make.text('prose'),
      make.choice('state', make.visit.words.dashboards.protocols.states),
      { ...make.column('number', 'refusals'), heading: make.words.spreadsheets.figures.names.siphonAttempts },
      clauseColumn(make),
    ],
    nested: (make) => [clauseColumn(make)],
  },
  '/polls': { nested: (make) => [pollAnswerColumn(make)] },
  '/polls/:poll/replies': { nested: (make) => [tickedAnswerColumn(make)] },
  '/emergency-decisions': {
    nested: ({ text, lookups, visit }) => [
      text('title', ({ key }) => findVisibleProposal(lookups.governance, visit.viewer, String(key))?.title),
    ],
  },
  '/cases': { nested: (make) => [make.joined<{ reasons: string }>('opinions', ({ reasons }) => reasons)] },
  '/resolutions': {
    title: 'resolutions',
    order: (_, pages) => pages.reversed,
    columns: (make) => [
      make.text('title'),
      make.date('adoptedAt'),
      make.text('prose'),
      make.choice('state', { ...make.visit.words.decisions.fate, 'in-force': make.visit.words.decisions.fate.inForce }),
      make.date('closedAt', ({ endedAt }) => endedAt),
      make.text('remarks', ({ note }) => note),
      bodyColumn(make),
    ],
  },
};
