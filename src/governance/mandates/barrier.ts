// Records when a barrier expires, or comes back into force after an emergency decision lifted it temporarily. Both
// changes take effect at their due time, even if the event is written later.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { charter, type Charter, type CharterEvent } from '#community';
import { commandToRun, process } from '#runtime';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { UpdateBarrier } from './mandate.commands.ts';

export const barrierEndDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'barrier-end',
  decide: {
    UpdateBarrier({ barrier: id }: UpdateBarrier, state, { now }: Act): Decision<CharterEvent> {
      const barrier = state.status === 'absent' ? undefined : state.barriers.find((one) => one.barrier === id);
      if (state.status === 'absent' || !barrier) return refuse(proposalRejections.BarrierNotRaised({ barrier: id }));
      const data = { barrier: id, charterRevision: state.revision + 1 };
      if (now >= barrier.until) return accept({ type: 'BarrierEnded', data });
      if (barrier.lifted && now >= barrier.lifted.until) return accept({ type: 'BarrierRestored', data });
      return refuse(proposalRejections.NotYetDue({ due: barrier.until }));
    },
  },
});

const restoreTaskKey = (barrier: string): string => `lifted ${barrier}`;
const allTaskKeysOf = ({ data }: { readonly data: { readonly barrier: string } }): readonly string[] => [
  data.barrier,
  restoreTaskKey(data.barrier),
];

export const barrierEndProcess = process<CharterEvent, UpdateBarrier>()({
  name: 'barriers-ending',
  version: 1,
  opens: {
    BarrierRaised: ({ data: { proposal, until } }) => ({ key: proposal, due: until, data: { barrier: proposal } }),
    BarrierLifted: ({ data: { barrier, until } }) =>
      until === undefined ? undefined : { key: restoreTaskKey(barrier), due: until, data: { barrier } },
    EmergencyRatified: ({ data: { stands } }) =>
      stands?.kind === 'barrier'
        ? { key: stands.barrier, due: stands.until, data: { barrier: stands.barrier } }
        : undefined,
  },
  discharges: {
    BarrierLifted: (event) => (event.data.until === undefined ? allTaskKeysOf(event) : []),
    BarrierRestored: ({ data }) => restoreTaskKey(data.barrier),
    BarrierEnded: allTaskKeysOf,
    EmergencyRatified: ({ data: { stands } }) => (stands?.kind === 'lifting' ? allTaskKeysOf({ data: stands }) : []),
  },
  run: ({ data }) => commandToRun<UpdateBarrier>('UpdateBarrier', data),
});
