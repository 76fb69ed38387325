// Loads a vote's polling figures as of the close of the polls. They cannot change after that.
import type { Load } from '#runtime';
import { closingPositionOf, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { voteKey } from '../voting/vote-key.ts';
import { pollingView } from './paper-votes.view.ts';

/** The number of voters marked at a polling station by the close of the polls. */
export const countMarkedVoters = (state: Proposal, station: string, load: Load): Promise<number> | number =>
  state.status === 'absent' || state.pollsClosedAt === undefined
    ? 0
    : load.closedSet(protocolStatusView, state.pollsClosedAt, ({ onPaper }) =>
        onPaper.count({ vote: voteKey(state.proposal, state.round), station }),
      );

/** The number of provisional ballots cast by the close of the polls. None are accepted later. */
export const countClaims = (state: ExistingProposal, load: Load): Promise<number> =>
  load.closedSet(pollingView, closingPositionOf(state), ({ claim }) =>
    claim.count({ vote: voteKey(state.proposal, state.round) }),
  );
