// Deadlines of proposals and protocols, as calendars show them.
import type { Admission } from '#community';
import { instantOf, maySee, msOf, type Instant, type Viewer } from '#kernel';
import type { Deadline } from './deadline.words.ts';
import { VOTING_STATES } from './proposal.ts';
import { presentVote, type GovernanceTables, type ProposalRow } from './queries.ts';
import { ballotsAwaited } from './awaiting.queries.ts';
import type { Extended } from '../voting/certificate.ts';
import { PROPOSAL_STATES, type ProposalState } from './machine.ts';
import { wasExtended } from '../voting/vote.ts';

/** Protocols that are looked at, and proposals of each state: the newest. */
const MOST = 200;

/** What has no deadline yet, or none any more: what lapsed is never opened. However many of these there are, they keep no vote out of a calendar. */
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

/** When a swing of the outcome extends the vote at the latest; undefined where none does any more. */
function latestClose({ closesAt, swingFrom, extended, state }: ProposalRow): Instant | undefined {
  if (
    closesAt === null ||
    swingFrom === null ||
    wasExtended(extended as Extended | null, 'LateSwing') ||
    !['frozen', ...VOTING_STATES].includes(state as ProposalState)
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
  // What was superseded before its vote is never opened.
  if (opensAt === null || closesAt === null || (state === 'superseded' && outcome === null)) return [];
  const vote = presentVote(row);
  const deadline = (what: Deadline['what'], at: Instant | null, fact?: string | null): Deadline[] =>
    at === null
      ? []
      : [{ id: `${vote}.${what}`, at, what, title, path: `/proposals/${key}`, since, ...(fact ? { fact } : {}) }];
  return [
    ...deadline('opens', opensAt),
    ...deadline('closes', closesAt, outcome),
    ...deadline('latest-close', latestClose(row) ?? null),
    ...deadline('unsealing-ends', unsealingUntil),
    ...deadline('canvass-ends', canvassUntil),
    ...deadline('contest-ends', contestableUntil),
    ...deadline('veto-ends', vetoUntil),
    ...deadline('timelock-ends', timelockedUntil),
  ];
}

/** Deadlines that the viewer may see: of proposals, and when protocols end by themselves. */
export function deadlinesFor(tables: GovernanceTables, viewer: Viewer): Deadline[] {
  const shown = maySee(viewer, ['community']) ? {} : { shown: 'public' };
  const proposals = DATED.flatMap((state) =>
    tables.proposal.list({ where: { ...shown, state }, order: 'newest', limit: MOST }).rows.toReversed(),
  );
  const protocols = tables.protocol.list({ order: 'newest', limit: MOST }).rows.toReversed();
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

/** Until when somebody's ballots are awaited. */
export function ballotDeadlines(tables: GovernanceTables, voter: string, admissions: readonly Admission[]): Deadline[] {
  return ballotsAwaited(tables, voter, admissions).flatMap(({ proposal, title, closesAt }): Deadline[] => {
    const row = tables.proposal.get(proposal);
    return row
      ? [
          {
            id: `${presentVote(row)}.ballot`,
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
