// What is on record of a vote's polling up to its close, as decisions load it: nothing of it changes any more.
import type { Load } from '#runtime';
import type { PresentProposal, Proposal } from '../proposals/proposal.ts';
import { protocolStatus } from '../proposals/protocol-status.view.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import { pollingView } from './polling.view.ts';

/** Persons marked at a polling station up to the close. */
export const markedAt = (state: Proposal, station: string, load: Load): Promise<number> | number =>
  state.status === 'absent' || state.pollsClosedAt === undefined
    ? 0
    : load.closedSet(protocolStatus, state.pollsClosedAt, ({ onPaper }) =>
        onPaper.count({ vote: voteKey(state.proposal, state.round), station }),
      );

/** How many have cast a provisional ballot by the close: none is taken later. */
export const claimsOn = ({ proposal: id, round, pollsClosedAt }: PresentProposal, load: Load): Promise<number> =>
  load.closedSet(pollingView, pollsClosedAt as number, ({ claim }) => claim.count({ vote: voteKey(id, round) }));
