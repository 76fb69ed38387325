// Gates are the places where material enters and leaves the community. Marking a place as a gate only changes the map;
// no rule depends on it.
import { holdsRole, isExternal, type Membership, type Party } from '#community';
import { movementRejections, type Place } from '#custody';
import { accept, decider, describeEvents, ignoreUnknown, refuse, type Act, type Decision, type Event } from '#kernel';
import type { MarkGate } from './gate.commands.ts';
import { networkRejections } from './rejections.ts';

export const gateStream = (place: string): string => `gate-${place}`;

export type GateEvent = Event<'GateMarked', { readonly place: string; readonly name: string; readonly gate: boolean }>;

export const gateEvents = describeEvents<GateEvent>({
  GateMarked: { wire: 'network.gate-marked.v1', visibility: 'community' },
});

interface Context extends Act {
  readonly standing: Membership;
  readonly place: Place;
  /** The party that owns the place, if it is a registered party. */
  readonly host: Party;
}

export const gateDecider = decider<GateEvent, boolean>()({
  name: 'gate',
  initial: false,
  evolve: (isGate, { type, data }) => (type === 'GateMarked' ? data.gate : ignoreUnknown(isGate, type)),
  decide: {
    MarkGate({ gate }: MarkGate, _, { standing, place, host }: Context): Decision<GateEvent> {
      // Stewards may do this too, because a new community has no keepers yet.
      if (!holdsRole(standing, 'keeper') && !holdsRole(standing, 'steward'))
        return refuse(networkRejections.MayNotMarkGates());
      if (place.status === 'absent') return refuse(movementRejections.NoSuchPlace());
      if (isExternal(host)) return refuse(networkRejections.NotOurPlace());
      return accept({ type: 'GateMarked', data: { place: place.place, name: place.name, gate } });
    },
  },
});
