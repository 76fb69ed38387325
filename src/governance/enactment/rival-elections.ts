// What other elections to the same role mean for one that is being carried out.
import { loadCandidate, type Membership, type Office } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import { sharedTermOf, singleMeasuresOf } from '../proposal-state/measure.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposal-state/proposal.ts';
import { isOvertakenElection, listEarlierWins } from '../protocol-status/elections.queries.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';

export interface RivalElections {
  /** Whether a later election has filled the seats. */
  readonly isOvertaken: boolean;
  /** Those whose present term was won in an earlier election, and ends with this one. */
  readonly earlierWinners: readonly string[];
}

export const NO_RIVALS: RivalElections = { isOvertaken: false, earlierWinners: [] };

/** The vote that last gave a person a role. */
const findGrantingVote = ({ carriedOut = [] }: Membership, role: Office, load: Load): string | undefined =>
  carriedOut.findLast((id) => {
    const vote = load(proposalFold, proposalStream(id));
    return (
      vote.status !== 'absent' &&
      singleMeasuresOf(vote.text.measure).some((way) => way.kind === 'grant-role' && way.role === role)
    );
  });

/** The caller must have loaded the charter, on which a rival's orders are recorded, so that a later one is a conflict. */
export async function loadRivalElections(vote: Proposal, load: Load, now: Instant): Promise<RivalElections> {
  const term = vote.status === 'absent' ? undefined : sharedTermOf(vote.text.measure);
  if (!term || vote.status === 'absent') return NO_RIVALS;
  const { isOvertaken, wins } = await load.closedSet(protocolStatusView, load.positionAt(now), (tables) => {
    const row = tables.proposal.require(vote.proposal);
    return { isOvertaken: isOvertakenElection(tables, row), wins: listEarlierWins(tables, row) };
  });
  const held = wins.filter(({ person, proposal }) => {
    const standing = loadCandidate(person, load);
    return standing.roles.includes(term.role) && findGrantingVote(standing, term.role, load) === proposal;
  });
  return { isOvertaken, earlierWinners: held.map(({ person }) => person) };
}
