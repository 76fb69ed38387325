// Whether the reader can cast a provisional ballot, and what became of the one they cast.
import { isOwnBallotFixed } from '#web/pages/governance/voting/fixed-ballot.ts';
import type { Visit } from '#web/visit.ts';
import { claimStateIn } from '#governance/paper-votes/paper-votes.queries.ts';
import { pollingView, type ClaimState, type FindingShown } from '#governance/paper-votes/paper-votes.view.ts';
import {
  isVotingOpen,
  ownBallotOf,
  currentVoteKey,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { ballotKey } from '#governance/voting/vote-key.ts';

export interface OwnClaim {
  readonly mayCast: boolean;
  /** The reader's claim, if they made one. Its grounds and the stewards' reasons are still encrypted. */
  readonly claim?: {
    readonly state: ClaimState;
    readonly grounds: string;
    readonly findings: readonly FindingShown[];
    readonly isFixed: boolean;
  };
}

export const provisionalPath = (proposal: string): string => `/proposals/${proposal}/provisional-ballot`;

export async function loadOwnProvisionalClaim(visit: Visit, row: ProposalRow): Promise<OwnClaim> {
  const { person } = visit.viewer;
  if (person === undefined) return { mayCast: false };
  const [votes, polling] = await Promise.all([visit.read(protocolStatusView), visit.read(pollingView)]);
  const found = polling.claim.get(ballotKey(currentVoteKey(row), person));
  const claim = found && {
    state: claimStateIn(row, found),
    grounds: found.grounds,
    findings: found.findings,
    isFixed: isVotingOpen(row) && isOwnBallotFixed(visit, found),
  };
  const { standing } = ownBallotOf(votes, row, person, visit);
  const isOffRoll = ['no-member', 'too-late-a-member', 'struck-off'].includes(standing);
  const isTaken = isVotingOpen(row) && row.canvass !== null && row.sealing === null;
  return {
    mayCast: !visit.isPast && isTaken && isOffRoll && claim?.state !== 'rejected' && !claim?.isFixed,
    ...(claim && { claim }),
  };
}
