// An allocation clause shares out the material that the community takes in. When a booking is corrected, this file
// revises the amount to share out, for the day on which the wrong amount was counted. Corrections to runs are included.
import type { Charter } from '#community';
import { accept, decider, instantOf, massOf, type Act, type Quantity } from '#kernel';
import { commandToRun, process } from '#runtime';
import { dayOf, allocationClausesFor, type Sharing, type YieldsRevised } from '../limits/yield.ts';
import type { QuantityBooked } from '../lot-state/movement.events.ts';
import type { Trail } from './history.ts';

/** Sent only by the service. It has no route. */
export class ReviseYields {
  /** The log position of the correcting booking. */
  readonly booking!: number;
  readonly bookedAt!: string;
  readonly lot!: string;
  readonly entry!: number;
  readonly mass!: Quantity;
}

/**
 * The day on which an entry was counted towards a clause's shares: the day of the entry, or the day the clause came
 * into force if the community already owned the material. Undefined if it was never counted.
 */
function dayCountedTowardsShares({ entry, since }: Trail, sharing: Sharing, community: string): string | undefined {
  const { protocol, clause, from } = sharing;
  const isListed = entry.sharedOut?.some(
    (one) => one.protocol === protocol && one.clause === clause.id && one.since === sharing.since,
  );
  if (isListed) return dayOf(entry.at);
  return [entry, ...since].findLast(({ at }) => at < from)?.owner === community ? dayOf(from) : undefined;
}

interface Context extends Act {
  readonly charter: Charter;
  readonly trail: Trail | undefined;
}

function revisedYields(
  { booking, bookedAt, mass }: ReviseYields,
  { charter, trail }: Context,
): YieldsRevised['data']['yields'] {
  if (!trail || charter.status === 'absent') return [];
  return allocationClausesFor(charter, trail.entry.material).flatMap((sharing) => {
    const { protocol, clause, since, from } = sharing;
    // A clause that came into force after the correction already started from the right amount.
    const day = from <= bookedAt ? dayCountedTowardsShares(trail, sharing, charter.community) : undefined;
    return day === undefined ? [] : [{ protocol, clause: clause.id, since, day, mass, source: `booking ${booking}` }];
  });
}

export const yieldRevisionDecider = decider<YieldsRevised, null>()({
  name: 'yield-revision',
  initial: null,
  evolve: (state) => state,
  decide: {
    ReviseYields: (command: ReviseYields, _, context: Context) =>
      accept<YieldsRevised>({
        type: 'YieldsRevised',
        data: { booking: command.booking, yields: revisedYields(command, context) },
      }),
  },
});

export const yieldRevisionProcess = process<QuantityBooked | YieldsRevised, ReviseYields>()({
  name: 'revising-yields',
  version: 1,
  opens: {
    QuantityBooked({ data: { lot, load = lot, change, corrects }, position, time }) {
      const mass = massOf(change);
      if (corrects === undefined || !mass) return undefined;
      const data: ReviseYields = { booking: position, bookedAt: instantOf(time), lot: load, entry: corrects, mass };
      return { key: String(position), data };
    },
  },
  discharges: { YieldsRevised: ({ data }) => String(data.booking) },
  run: ({ data }) => commandToRun<ReviseYields>('ReviseYields', data),
});
