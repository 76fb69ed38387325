// The view of holds, and of the lots that were moved to safety during a hold.
import type { HoldEvent } from '#community';
import { instantOf } from '#kernel';
import { json, temporal, view, type RowsOf } from '#runtime';
import type { AnyLotEvent } from '../lot-state/lot.ts';

const tables = {
  hold: temporal(
    {
      incident: 'text',
      place: 'text?',
      facility: 'text?',
      location: 'text',
      by: 'text?',
      proposal: 'text?',
      orderedAt: 'instant',
      until: 'instant',
      lifted: 'boolean',
      liftedBy: 'text?',
    },
    [['incident'], ['place'], ['facility']],
    { ordered: ['orderedAt', 'until'] },
  ),
  /** The holds under which each lot was moved to safety, keyed by lot id. The text index finds a hold's lots. */
  moved: temporal({ holds: json<readonly string[]>() }, [], { text: ['holds'] }),
};

function clearMovedLot(lot: string, { moved }: RowsOf<typeof tables>): void {
  if (moved.cell(lot, 'holds') !== undefined) moved.close(lot);
}

const NOT_LIFTED = { lifted: false, liftedBy: null };

export const holdsView = view<HoldEvent | AnyLotEvent>()({
  name: 'holds',
  version: 2,
  tables,
  project: {
    HoldOrdered({ data: { hold, place = null, facility = null, ...order }, time }, rows) {
      rows.hold.open(hold, { ...order, place, facility, proposal: null, orderedAt: instantOf(time), ...NOT_LIFTED });
    },
    HoldRepeated: ({ data: { hold, proposal, until }, time }, rows) =>
      rows.hold.change(hold, { by: null, proposal, until, orderedAt: instantOf(time), ...NOT_LIFTED }),
    HoldLifted: ({ data }, rows) => rows.hold.change(data.hold, { lifted: true, liftedBy: data.by }),
    LotMoved({ data: { lot, holds } }, rows) {
      clearMovedLot(lot, rows);
      if (holds) rows.moved.open(lot, { holds });
    },
    OfferAccepted: ({ data }, rows) => clearMovedLot(data.lot, rows),
  },
});
