// Loads a vote's polling figures as of the close of the polls. They cannot change after that.
import type { Load } from '#runtime';
import type { PresentProposal, Proposal } from '../proposals/proposal.ts';
import { protocolStatus } from '../proposals/protocol-status.view.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { pollingView } from './polling.view.ts';

/** The number of voters marked at a polling station by the close of the polls. */
export const markedAt = (state: Proposal, station: string, load: Load): Promise<number> | number =>
  state.status === 'absent' || state.pollsClosedAt === undefined
    ? 0
    : load.closedSet(protocolStatus, state.pollsClosedAt, ({ onPaper }) =>
        onPaper.count({ vote: voteKey(state.proposal, state.round), station }),
      );

/** The number of provisional ballots cast by the close of the polls. None are accepted later. */
export const claimsOn = ({ proposal: id, round, pollsClosedAt }: PresentProposal, load: Load): Promise<number> =>
  load.closedSet(pollingView, pollsClosedAt as number, ({ claim }) => claim.count({ vote: voteKey(id, round) }));
