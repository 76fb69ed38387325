// A load's source, as it was entered and corrected.
import { describeEvents, type Event, type Quantity } from '#kernel';
import { membersAnd, type LotId } from '../lots/lot.events.ts';

export const sourceStream = (lot: LotId): string => `source-${lot}`;

export type SourceCorrected = Event<
  'SourceCorrected',
  {
    readonly lot: LotId;
    readonly material: string;
    /** As they were when the load was taken in. */
    readonly owner: string;
    readonly custodian: string;
    readonly provenance: string;
    readonly former: string;
    /** The load's amount after any corrections, which moves from one source's total to the other's. */
    readonly quantity: Quantity;
    /** The lots that were split off it, and carry its source. */
    readonly parts: readonly LotId[];
  }
>;

export const sourceEvents = describeEvents<SourceCorrected>({
  SourceCorrected: {
    wire: 'custody.source-corrected.v1',
    visibility: ({ owner, custodian }) => membersAnd(owner, custodian),
  },
});
