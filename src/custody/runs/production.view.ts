// The production view: facilities, their runs, and deliveries to districts and purposes.
import { instantOf, type Recorded } from '#kernel';
import { facts, json, nullable, oneOf, temporal, view, type ReaderOf, type RowsOf } from '#runtime';
import type { LotEvent } from '../lot-state/lot.events.ts';
import { facilityFold, type Facility, type FacilityEvent } from '../lot-state/facility.ts';
import type { Recipe } from './balance.ts';
import { pickRunFigures, type RunEvent, type Figures, type RunCorrection } from './recording/run.ts';

export const DELIVERY_STATES = ['claimed', 'delivered', 'back'] as const;
export type DeliveryState = (typeof DELIVERY_STATES)[number];

const tables = {
  facility: temporal({ folded: json<Facility>() }),
  run: temporal(
    {
      facility: 'text',
      owner: 'text',
      at: 'instant',
      by: 'text',
      state: oneOf<Figures['state']>(),
      inputs: json<Figures['inputs']>(),
      outputs: json<Figures['outputs']>(),
      losses: json<Figures['losses']>(),
      recipe: nullable(json<Recipe>()),
      waiting: nullable(json<RunCorrection>()),
      needsSecond: 'boolean',
    },
    [['facility'], ['needsSecond']],
    { tracksChanges: true },
  ),
  /** Each run's history: who did what, and when. */
  step: facts({ run: 'text', type: oneOf<RunEvent['type']>(), by: 'text', at: 'instant', note: 'text?' }, [['run']]),
  /** Maps each product lot to the run that made it. */
  product: facts({ lot: 'text', run: 'text' }, [['lot']]),
  /** Offers of ownership, keyed by transfer id. `account` is the offer's purpose, or its recipient if it has none. */
  delivery: temporal({ owner: 'text', account: 'text', lot: 'text', state: oneOf<DeliveryState>(), at: 'instant' }, [
    ['owner', 'account'],
    ['owner', 'account', 'state'],
  ]),
};

export type ProductionTables = ReaderOf<typeof tables>;
type Rows = RowsOf<typeof tables>;

function foldFacility(event: Recorded<FacilityEvent>, { facility }: Rows): void {
  const before = facility.current(event.data.facility)?.folded;
  facility.put(event.data.facility, {
    folded: facilityFold.evolve(before ?? facilityFold.initial, event),
  });
}

function addHistoryStep({ type, data, actor, time }: Recorded<RunEvent>, rows: Rows, note: string | null = null): void {
  rows.step.add({ run: data.run, type, by: actor, at: instantOf(time), note });
}

const projectDeliveryOutcome =
  (state: 'delivered' | 'back') =>
  ({ data, time }: Recorded<Extract<LotEvent, { type: `Offer${string}` | 'TransferCancelled' }>>, rows: Rows) => {
    const at = ('occurredAt' in data ? data.occurredAt : undefined) ?? instantOf(time);
    if (rows.delivery.current(data.transfer)) rows.delivery.change(data.transfer, { state, lot: data.lot, at });
  };

export const productionView = view<FacilityEvent | RunEvent | LotEvent>()({
  name: 'production',
  version: 3,
  tables,
  project: {
    FacilityDescribed: foldFacility,
    RecipeAdded: foldFacility,
    RecipeRetired: foldFacility,

    RunRecorded(event, rows) {
      const {
        run,
        facility,
        owner,
        state,
        outputs,
        recipe = null,
        occurredAt: at = instantOf(event.time),
      } = event.data;
      rows.run.open(run, {
        facility,
        owner,
        at,
        by: event.actor,
        ...pickRunFigures(event.data),
        recipe,
        waiting: null,
        needsSecond: state === 'unusual',
      });
      for (const { lot } of outputs) rows.product.add({ lot, run });
      addHistoryStep(event, rows);
    },
    RunReviewed(event, rows) {
      rows.run.change(event.data.run, { state: 'reviewed', needsSecond: false });
      addHistoryStep(event, rows, event.data.note);
    },
    RunCorrectionProposed(event, rows) {
      const { run, correction, reason, by } = event.data;
      rows.run.change(run, { waiting: { correction, reason, by, ...pickRunFigures(event.data) }, needsSecond: true });
      addHistoryStep(event, rows, reason);
    },
    RunCorrectionDropped(event, rows) {
      const { run } = event.data;
      rows.run.change(run, { waiting: null, needsSecond: rows.run.current(run)?.state === 'unusual' });
      addHistoryStep(event, rows);
    },
    RunCorrected(event, rows) {
      const { run, by, state, reason } = event.data;
      rows.run.change(run, { ...pickRunFigures(event.data), by, waiting: null, needsSecond: state === 'unusual' });
      addHistoryStep(event, rows, by === event.actor ? reason : null);
    },

    CustodyOffered({ data: { transfer, lot, owner, to, passes, purpose, occurredAt }, time }, rows) {
      if (passes === 'custody' || to === owner) return;
      rows.delivery.open(transfer, {
        owner,
        account: purpose ?? to,
        lot,
        state: 'claimed',
        at: occurredAt ?? instantOf(time),
      });
    },
    OfferAccepted: projectDeliveryOutcome('delivered'),
    OfferDeclined: projectDeliveryOutcome('back'),
    OfferWithdrawn: projectDeliveryOutcome('back'),
    OfferLapsed: projectDeliveryOutcome('back'),
    TransferCancelled: projectDeliveryOutcome('back'),
  },
});
