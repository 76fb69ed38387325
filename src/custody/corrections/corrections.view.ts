// The entries that can be corrected, their corrections, and who has yet to read of one.
import { instantOf, type Recorded } from '../../kernel/index.ts';
import { temporal, view } from '../../runtime/index.ts';
import type { AnyLotEvent } from '../lots/lot.ts';
import { causeOf, sizeOf } from './consequences.ts';
import type { CorrectionEvent, CorrectionTerms } from './correction.events.ts';

const about = { lot: 'text', entry: 'integer', cause: 'text', material: 'text', custodian: 'text' } as const;

const tables = {
  /** A registration by its lot's id, a booking by its position. A load is listed on the heap that it went into. */
  entry: temporal({ ...about, listedOn: 'text', amount: 'text', unit: 'text', by: 'text', at: 'instant' }, [['listedOn']]),
  correction: temporal(
    {
      ...about, was: 'json', quantity: 'json', reason: 'text?', state: 'text', because: 'text?', bookedOn: 'text?', told: 'json',
      proposedBy: 'text', proposedAt: 'instant', settledBy: 'text?', settledAt: 'instant?',
    },
    [['state'], ['lot'], ['bookedOn']],
  ),
  /** By transfer: the position of a difference found on arrival, until the acceptance names the receiver. */
  weighed: temporal({ entry: 'integer' }),
  unread: temporal({ party: 'text', correction: 'text' }, [['party']]),
};

export const unreadKey = (correction: string, party: string): string => `${correction} ${party}`;

const entered = ({ position, actor, time }: Recorded, of: Pick<CorrectionTerms, 'lot' | 'material' | 'custodian'>) =>
  ({ lot: of.lot, listedOn: of.lot, material: of.material, custodian: of.custodian, entry: position, by: actor, at: instantOf(time) });

const proposed = ({ lot, entry, cause, material, custodian, was, quantity, reason, proposedBy }: CorrectionTerms, time: number) => ({
  lot, entry, cause, material, custodian, was, quantity, reason: reason ?? null, proposedBy, proposedAt: instantOf(time),
  state: 'waiting', because: null, bookedOn: null, told: [], settledBy: null, settledAt: null,
});

export const correctionsView = view<AnyLotEvent | CorrectionEvent>()({
  name: 'corrections',
  version: 2,
  tables,
  project: {
    LotRegistered(event, rows) {
      const { lot, cause = 'intake', quantity } = event.data;
      if (cause !== 'made') rows.entry.open(lot, { ...entered(event, event.data), cause, ...quantity });
    },
    QuantityBooked(event, rows) {
      const { data, position } = event;
      if (!data.partOf) rows.entry.open(String(position), { ...entered(event, data), cause: causeOf(data), ...sizeOf(data.change) });
      if (data.partOf?.kind === 'transfer') rows.weighed.open(data.partOf.id, { entry: position });
    },
    OfferAccepted(event, rows) {
      const { lot, material, transfer, to: custodian, arrival } = event.data;
      const entry = arrival && rows.weighed.current(transfer)?.entry;
      if (!arrival || entry === undefined) return;
      rows.entry.open(String(entry), { ...entered(event, { lot, material, custodian }), entry, cause: 'arrival', ...arrival.arrived });
      rows.weighed.close(transfer);
    },
    LotMerged({ data: { lot, into } }, rows) {
      if (rows.entry.current(lot)) rows.entry.change(lot, { listedOn: into });
    },
    CorrectionProposed: ({ data, time }, rows) => rows.correction.open(data.correction, { ...proposed(data, time), because: data.because }),
    CorrectionMade({ data, actor, time }, rows) {
      const { correction, lot, entry, quantity, bookedOn, told } = data;
      const made = { state: 'made', bookedOn, told, settledBy: actor, settledAt: instantOf(time) };
      if (rows.correction.current(correction)) rows.correction.change(correction, made);
      else rows.correction.open(correction, { ...proposed(data, time), ...made });
      rows.entry.change(rows.entry.current(lot)?.entry === entry ? lot : String(entry), quantity);
      for (const party of told) rows.unread.open(unreadKey(correction, party), { party, correction });
    },
    CorrectionDropped({ data, actor, time }, rows) {
      rows.correction.change(data.correction, { state: 'dropped', settledBy: actor, settledAt: instantOf(time) });
    },
    CorrectionAcknowledged: ({ data: { correction, party } }, rows) => rows.unread.close(unreadKey(correction, party)),
  },
});
