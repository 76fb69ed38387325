// The view of correctable entries, their corrections, and the parties that have not yet read a correction.
import { add, instantOf, quantityOf, type Quantity, type Recorded, type Unit } from '#kernel';
import { json, nullable, oneOf, temporal, view, type Row, type RowsOf } from '#runtime';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import type { QuantityBooked } from '../lot-state/movement.events.ts';
import { quantitiesAfter, type QuantityEvent } from '../lot-state/quantities.ts';
import { entryCauseOf, absoluteQuantity } from './correction-effects.ts';
import type { CorrectionEvent, CorrectionTerms, ConfirmationReason, EntryCause } from './correction.events.ts';
import type { Remedy, RemedyEvent } from '../lot-state/remedy.ts';

export const CORRECTION_STATES = ['waiting', 'made', 'dropped'] as const;
export type CorrectionState = (typeof CORRECTION_STATES)[number];

const about = {
  lot: 'text',
  entry: 'integer',
  cause: oneOf<EntryCause>(),
  material: 'text',
  custodian: 'text',
} as const;

const tables = {
  /**
   * One row per entry, keyed by lot id for a registration and by log position for a booking. When a lot is merged into
   * a heap, `listedOn` in its registration's row becomes the heap's id.
   */
  entry: temporal({ ...about, listedOn: 'text', amount: 'text', unit: oneOf<Unit>(), by: 'text', at: 'instant' }, [
    ['listedOn'],
  ]),
  correction: temporal(
    {
      ...about,
      was: json<Quantity>(),
      quantity: json<Quantity>(),
      reason: 'text?',
      neverLeft: 'boolean',
      state: oneOf<CorrectionState>(),
      because: nullable(oneOf<ConfirmationReason>()),
      bookedOn: 'text?',
      told: json<readonly string[]>(),
      proposedBy: 'text',
      proposedAt: 'instant',
      settledBy: 'text?',
      settledAt: 'instant?',
    },
    [['state'], ['lot'], ['bookedOn']],
  ),
  /** The log position of the entry that says how much arrived, keyed by transfer id. */
  arrival: temporal({ entry: 'integer' }),
  /** What its author entered, for each entry that has changed since. Keyed like `entry`. */
  original: temporal({ amount: 'text', unit: oneOf<Unit>() }),
  /**
   * Each lot's current amount, if it has changed since the intake. Needed because an acceptance may omit the amount.
   */
  held: temporal({ amount: 'text', unit: oneOf<Unit>() }),
  /** The corrections that needed a second person, keyed by their entry's log position. */
  proposed: temporal({ corrections: json<readonly string[]>() }),
  unread: temporal({ party: 'text', correction: 'text' }, [['party']]),
  /** The open remedies, keyed by dispute. */
  remedy: temporal({ lot: 'text', terms: json<Remedy>() }, [['lot']]),
};

export const unreadKey = (correction: string, party: string): string => `${correction} ${party}`;

const toEntryColumns = (
  { position, actor, time }: Recorded,
  of: Pick<CorrectionTerms, 'lot' | 'material' | 'custodian'>,
) => ({
  lot: of.lot,
  listedOn: of.lot,
  material: of.material,
  custodian: of.custodian,
  entry: position,
  by: actor,
  at: instantOf(time),
});

const toWaitingCorrectionRow = (
  { lot, entry, cause, material, custodian, was, quantity, reason, neverLeft, proposedBy }: CorrectionTerms,
  time: number,
): Row<typeof tables.correction.columns> => ({
  lot,
  entry,
  cause,
  material,
  custodian,
  was,
  quantity,
  reason: reason ?? null,
  neverLeft: neverLeft ?? false,
  proposedBy,
  proposedAt: instantOf(time),
  state: 'waiting',
  because: null,
  bookedOn: null,
  told: [],
  settledBy: null,
  settledAt: null,
});

function updateHeldAmounts(event: QuantityEvent, { held }: Rows): void {
  for (const [lot, quantity] of quantitiesAfter(event)) held.put(lot, quantity);
}

type Rows = RowsOf<typeof tables>;

/** A run's inputs and outputs have no entry row here. They are listed on the run. */
function changeEntry({ entry, original }: Rows, key: string, amountAfter: (before: Quantity) => Quantity): void {
  const before = entry.current(key);
  if (!before) return;
  if (!original.current(key)) original.open(key, quantityOf(before));
  entry.change(key, amountAfter(quantityOf(before)));
}

/** A late load that was part of the opening stock takes its place. Correcting that load changes how much it takes. */
function followOpeningStock({ lot, load = lot, corrects, partOf, change }: QuantityBooked['data'], rows: Rows): void {
  if (corrects === undefined || rows.entry.cell(load, 'entry') !== corrects) return;
  const isOwnCorrection = partOf && rows.correction.cell(partOf.id, 'entry') === corrects;
  if (!isOwnCorrection && rows.entry.cell(load, 'cause') === 'found')
    changeEntry(rows, load, (was) => add(was, change));
}

export const correctionsView = view<AnyLotEvent | CorrectionEvent | RemedyEvent>()({
  name: 'corrections',
  version: 7,
  tables,
  project: {
    RemedyOpened: ({ data }, rows) => rows.remedy.open(data.case, { lot: data.lot, terms: data }),
    RemedyClosed: ({ data }, rows) => rows.remedy.close(data.case),
    LotRegistered(event, rows) {
      const { lot, cause = 'intake', quantity } = event.data;
      if (cause === 'made') rows.held.open(lot, quantity);
      else rows.entry.open(lot, { ...toEntryColumns(event, event.data), cause, ...quantity });
    },
    QuantityBooked(event, rows) {
      const { data, position } = event;
      followOpeningStock(data, rows);
      if ((data.partOf ?? data.corrects ?? data.settles) === undefined)
        rows.entry.open(String(position), {
          ...toEntryColumns(event, data),
          cause: entryCauseOf(data),
          ...absoluteQuantity(data.change),
        });
      if (data.partOf?.kind === 'transfer') rows.arrival.open(data.partOf.id, { entry: position });
      for (const entry of data.passedOn ?? []) changeEntry(rows, String(entry), (was) => add(was, data.change));
      updateHeldAmounts(event, rows);
    },
    OfferAccepted(event, rows) {
      const { lot, material, transfer, to: custodian, arrival } = event.data;
      if (!rows.arrival.current(transfer)) rows.arrival.open(transfer, { entry: event.position });
      const { entry } = rows.arrival.require(transfer);
      const arrived = arrival?.arrived ?? rows.held.current(lot) ?? rows.entry.current(lot);
      if (!arrived) return;
      rows.entry.open(String(entry), {
        ...toEntryColumns(event, { lot, material, custodian }),
        entry,
        cause: 'arrival',
        ...quantityOf(arrived),
      });
    },
    TransferCancelled({ data, time }, rows) {
      const entry = String(data.corrects);
      rows.entry.close(entry);
      // Nothing is left to correct, so nobody is asked to confirm it.
      for (const correction of rows.proposed.cell(entry, 'corrections') ?? [])
        if (rows.correction.cell(correction, 'state') === 'waiting')
          rows.correction.change(correction, { state: 'dropped', settledAt: instantOf(time) });
    },
    LotSplit: updateHeldAmounts,
    LotMerged(event, rows) {
      const { lot, into } = event.data;
      updateHeldAmounts(event, rows);
      if (rows.entry.current(lot)) rows.entry.change(lot, { listedOn: into });
    },
    CorrectionProposed({ data, time }, rows) {
      const entry = String(data.entry);
      rows.correction.open(data.correction, { ...toWaitingCorrectionRow(data, time), because: data.because });
      rows.proposed.put(entry, { corrections: [...(rows.proposed.cell(entry, 'corrections') ?? []), data.correction] });
    },
    CorrectionMade({ data, actor, time }, rows) {
      const { correction, lot, entry, quantity, bookedOn, told } = data;
      const made = { state: 'made', bookedOn, told, settledBy: actor, settledAt: instantOf(time) } as const;
      if (rows.correction.current(correction)) rows.correction.change(correction, made);
      else rows.correction.open(correction, { ...toWaitingCorrectionRow(data, time), ...made });
      const key = rows.entry.current(lot)?.entry === entry ? lot : String(entry);
      changeEntry(rows, key, () => quantity);
      for (const party of told) rows.unread.open(unreadKey(correction, party), { party, correction });
    },
    CorrectionDropped({ data, actor, time }, rows) {
      rows.correction.change(data.correction, { state: 'dropped', settledBy: actor, settledAt: instantOf(time) });
    },
    CorrectionAcknowledged: ({ data: { correction, party } }, rows) => rows.unread.close(unreadKey(correction, party)),
  },
});
