// Deadlines of proposals and protocols, as calendars show them.
import { instantOf, msOf, type Instant, type Viewer } from '#kernel';
import type { Deadline } from '../calendar/deadline.words.ts';
import { VOTING_STATES } from '../proposal-state/proposal.ts';
import {
  currentVoteKey,
  newestVisibleProposals,
  type GovernanceTables,
  type ProposalRow,
  type Electorate,
} from '../protocol-status/protocol-status.queries.ts';
import { votesAwaitingBallot } from '../protocol-status/awaiting.queries.ts';
import { PROPOSAL_STATES, type ProposalState } from '../proposal-state/machine.ts';
import { wasExtended } from '../proposal-state/extensions.ts';

/** How many of the newest protocols, and of the newest proposals per state, to include. */
const MAX_ROWS = 200;

/**
 * States that have no deadlines. They are skipped, so that any number of such proposals cannot crowd votes out of the
 * calendar.
 */
const UNDATED: readonly ProposalState[] = [
  'draft',
  'submitted',
  'inadmissible',
  'deliberation',
  'needs-rebase',
  'withdrawn',
  'lapsed',
];
const DATED = PROPOSAL_STATES.filter((state) => !UNDATED.includes(state));

/**
 * The closing time if the vote were extended by a late swing (a change of outcome shortly before the close). Undefined
 * if that can no longer happen.
 */
function latestPossibleClose({ closesAt, swingFrom, extended, state }: ProposalRow): Instant | undefined {
  if (
    closesAt === null ||
    swingFrom === null ||
    wasExtended(extended, 'LateSwing') ||
    !['frozen', ...VOTING_STATES].includes(state)
  )
    return undefined;
  return instantOf(2 * msOf(closesAt) - msOf(swingFrom));
}

function deadlinesOf(row: ProposalRow): Deadline[] {
  const {
    key,
    opensAt,
    closesAt,
    unsealingUntil,
    canvassUntil,
    contestableUntil,
    timelockedUntil,
    vetoUntil,
    title,
    since,
    outcome,
    state,
  } = row;
  // A proposal superseded before its vote is never put to the vote.
  if (opensAt === null || closesAt === null || (state === 'superseded' && outcome === null)) return [];
  const vote = currentVoteKey(row);
  const deadlineIfSet = (what: Deadline['what'], at: Instant | null, fact?: string | null): Deadline[] =>
    at === null
      ? []
      : [{ id: `${vote}.${what}`, at, what, title, path: `/proposals/${key}`, since, ...(fact ? { fact } : {}) }];
  if (state === 'annulled') return [...deadlineIfSet('opens', opensAt), ...deadlineIfSet('closes', closesAt, state)];
  return [
    ...deadlineIfSet('opens', opensAt),
    ...deadlineIfSet('closes', closesAt, outcome),
    ...deadlineIfSet('latest-close', latestPossibleClose(row) ?? null),
    ...deadlineIfSet('unsealing-ends', unsealingUntil),
    ...deadlineIfSet('canvass-ends', canvassUntil),
    ...deadlineIfSet('contest-ends', contestableUntil),
    ...deadlineIfSet('veto-ends', vetoUntil),
    ...deadlineIfSet('timelock-ends', timelockedUntil),
  ];
}

/** The proposal deadlines and protocol expiry dates that the viewer may see. */
export function listVisibleDeadlines(tables: GovernanceTables, viewer: Viewer): Deadline[] {
  const proposals = DATED.flatMap((state) => newestVisibleProposals(tables, viewer, state, MAX_ROWS).toReversed());
  const protocols = tables.protocol.list({ order: 'newest', limit: MAX_ROWS }).rows.toReversed();
  return [
    ...proposals.flatMap(deadlinesOf),
    ...protocols.flatMap(({ key, proposal, title, until, since }): Deadline[] =>
      until === null
        ? []
        : [
            {
              id: `${proposal}.ends`,
              at: until,
              what: 'protocol-ends',
              title,
              fact: key,
              path: `/protocols/${key}`,
              since,
            },
          ],
    ),
  ];
}

/** The closing times of the votes in which this voter has yet to vote. */
export function ballotDeadlines(tables: GovernanceTables, voter: string, electorate: Electorate): Deadline[] {
  return votesAwaitingBallot(tables, voter, electorate).flatMap(({ proposal, title, closesAt }): Deadline[] => {
    const row = tables.proposal.get(proposal);
    return row
      ? [
          {
            id: `${currentVoteKey(row)}.ballot`,
            at: closesAt,
            what: 'ballot',
            title,
            path: `/proposals/${proposal}`,
            since: row.since,
          },
        ]
      : [];
  });
}
