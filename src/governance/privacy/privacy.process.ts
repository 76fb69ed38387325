// The process that opens a sealed vote's ballots in batches, once enough keys are available.
import { commandToRun, process } from '#runtime';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { UnsealBallots } from './privacy.commands.ts';
import type { TrusteeEvent } from './trustee.ts';
import type { UnsealingEvent } from './unsealing.ts';

export const unsealBallotsProcess = process<ProposalEvent | TrusteeEvent | UnsealingEvent>()({
  name: 'ballots-unsealing',
  version: 1,
  opens: {
    UnsealingBegan: ({ data }) => (data.until === undefined ? { key: data.proposal } : undefined),
    TrusteeKeyReleased: ({ data }) => (data.complete ? { key: data.proposal } : undefined),
    BallotsUnsealed: ({ data }) => (data.complete ? undefined : { key: data.proposal }),
  },
  discharges: { BallotsUnsealed: ({ data }) => data.proposal },
  run: ({ key }) => commandToRun<UnsealBallots>('UnsealBallots', { proposal: key }),
});
