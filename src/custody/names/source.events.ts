// The event that corrects where a load came from.
import { describeEvents, type Event, type Quantity } from '#kernel';
import { membersAnd, type LotId } from '../lot-state/lot.events.ts';

export const sourceStream = (lot: LotId): string => `source-${lot}`;

export type SourceCorrected = Event<
  'SourceCorrected',
  {
    readonly lot: LotId;
    readonly material: string;
    /** The lot's owner at the time of the intake. */
    readonly owner: string;
    readonly custodian: string;
    readonly provenance: string;
    readonly former: string;
    /** The load's amount after any corrections. It moves from the old source's total to the new one's. */
    readonly quantity: Quantity;
    /** The lots that were split off the load and so share its source. */
    readonly parts: readonly LotId[];
  }
>;

export const sourceEvents = describeEvents<SourceCorrected>({
  SourceCorrected: {
    wire: 'custody.source-corrected.v1',
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
    internal: ['provenance', 'former'],
  },
});
