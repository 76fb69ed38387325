// What a sealed vote is owed: its ballots opened, a few at a time, once the keys for that are there.
import { owes, process } from '#runtime';
import type { ProposalEvent } from '../proposals/proposal.events.ts';
import type { UnsealBallots } from './privacy.commands.ts';
import type { TrusteeEvent } from './trustee.ts';
import type { UnsealingEvent } from './unsealing.ts';

export const ballotsUnsealing = process<ProposalEvent | TrusteeEvent | UnsealingEvent>()({
  name: 'ballots-unsealing',
  version: 1,
  opens: {
    UnsealingBegan: ({ data }) => (data.until === undefined ? { key: data.proposal } : undefined),
    TrusteeKeyReleased: ({ data }) => (data.complete ? { key: data.proposal } : undefined),
    BallotsUnsealed: ({ data }) => (data.complete ? undefined : { key: data.proposal }),
  },
  discharges: { BallotsUnsealed: ({ data }) => data.proposal },
  run: ({ key }) => owes<UnsealBallots>('UnsealBallots', { proposal: key }),
});
