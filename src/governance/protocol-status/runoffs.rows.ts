// What followed an election that left seats empty, as rows of the protocol status view.
import { json, temporal, type Projection } from '#runtime';
import { runoffOf } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { RunoffEvent } from '../proposal-state/runoff.events.ts';

export const runoffTables = {
  /** Keyed by the first round's ProposalId. `second` is that of the second round, once it is called. */
  runoff: temporal({ withdrawn: json<readonly string[]>(), second: 'text?' }),
};

export const runoffProjection: Projection<ProposalEvent | RunoffEvent, typeof runoffTables> = {
  CandidacyWithdrawn: ({ data: { proposal, person } }, { runoff }) =>
    runoff.put(proposal, { withdrawn: [...(runoff.current(proposal)?.withdrawn ?? []), person], second: null }),
  ProposalDrafted({ data: { proposal, measure } }, { runoff }) {
    const first = runoffOf(measure)?.of;
    if (first) runoff.put(first, { withdrawn: runoff.current(first)?.withdrawn ?? [], second: proposal });
  },
};
