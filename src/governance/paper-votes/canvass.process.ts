// The process that ends a canvass (the count of paper ballots) at its deadline.
import { commandToRun, process } from '#runtime';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { CloseCanvass } from './paper-votes.commands.ts';

export const canvassEndProcess = process<ProposalEvent>()({
  name: 'canvass-ending',
  version: 2,
  opens: {
    VotingClosed: ({ data: { proposal, canvassUntil } }) =>
      canvassUntil === undefined ? undefined : { key: proposal, due: canvassUntil },
    CanvassExtended: ({ data: { proposal, canvassUntil } }) => ({ key: proposal, due: canvassUntil }),
  },
  discharges: { CanvassClosed: ({ data }) => data.proposal },
  run: ({ key }) => commandToRun<CloseCanvass>('CloseCanvass', { proposal: key }),
});
