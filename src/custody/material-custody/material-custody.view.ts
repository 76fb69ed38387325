// The material custody projection: who owns and holds each lot, where it is, and its open offers and requests.
import { formerNamesAfter, type CharterEvent, type PartyEvent } from '#community';
import { instantOf, negated, type Recorded } from '#kernel';
import { json, temporal, view, type RowsOf } from '#runtime';
import { locateAsStated, projectOutsider } from './departure.rows.ts';
import type { GrandfatheringEvent } from '../impact/grandfathering.ts';
import type { DifferenceEvent } from '../handovers/difference.ts';
import type { PhotosEvent } from '../handovers/photos.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { MaterialEvent } from '../lots/material.ts';
import type { RequestEvent } from '../lot-state/request.events.ts';
import type { MovementEvent } from '../lot-state/movement.events.ts';
import type { PlaceEvent } from '../movements/place.ts';
import type { SourceCorrected } from '../names/source.events.ts';
import { adjustSourceTotal } from './stock.rows.ts';
import { addCustodyLink, linkTables } from './link.rows.ts';
import {
  projectQuantityBooked,
  updateLotRow,
  lotTables,
  projectLotMerged,
  readLotColumn,
  projectLotRegistered,
  projectLotSplit,
} from './lot.rows.ts';
import { reassignRequests, projectMaterialRequested, requestTables, settleRequest } from './request.rows.ts';
import {
  projectOfferAccepted,
  projectOfferEnded,
  projectTransferCancelled,
  projectTransferConfirmed,
  projectDifferenceExplained,
  projectCustodyOffered,
  projectPhotosAdded,
  projectCorrectedArrival,
  projectMistypedTransfer,
  projectBookingOnTransfers,
  projectBreachRecorded,
  transferTables,
} from './transfer.rows.ts';
import { projectSeller, type SaleRecorded } from './seller.rows.ts';

const tables = {
  material: temporal(
    { name: 'text', wasteCode: 'text?', productClass: 'text?', formerNames: json<readonly string[]>() },
    [],
    {
      text: ['name', 'formerNames', 'wasteCode'],
    },
  ),
  /** When each material was added to the catalogue. */
  addition: temporal({ at: 'instant' }),
  /** Proposed names that are waiting for a second steward, keyed by material. */
  renaming: temporal({ name: 'text', by: 'text' }),
  ...lotTables,
  place: temporal({ name: 'text', party: 'text', formerNames: json<readonly string[]>() }, [['party']], {
    text: ['name'],
  }),
  ...linkTables,
  ...transferTables,
  ...requestTables,
} as const;

/** Moves a lot into or out of trust, which needs no offer. */
function projectTrustChange(
  event: Recorded<Extract<LotEvent, { type: 'CustodyEntrusted' | 'CustodyReturned' }>>,
  rows: RowsOf<typeof tables>,
): void {
  const { lot, owner, person, community } = event.data;
  const isEntrusted = event.type === 'CustodyEntrusted';
  const [from, custodian] = isEntrusted ? [person, community] : [community, person];
  addCustodyLink(rows, event, isEntrusted ? 'entrusted' : 'returned', { lot, owner, from, custodian });
  updateLotRow(rows, lot, {
    custodian,
    inTrustFor: isEntrusted ? person : null,
    heldFrom: instantOf(event.time),
    limitsFrom: instantOf(event.time),
    overdue: null,
  });
  reassignRequests(rows, lot, custodian);
}

/**
 * Updates a new lot's location to the place's current name. The event may have copied an old name from a heap or a
 * facility.
 */
function refreshLocationName(
  { lot, place, location }: { readonly lot: string; readonly place?: string; readonly location: string },
  rows: RowsOf<typeof tables>,
): void {
  const name = place === undefined ? undefined : rows.place.cell(place, 'name');
  if (name !== undefined && name !== location) updateLotRow(rows, lot, { location: name });
}

type CustodyEvent =
  | SourceCorrected
  | MaterialEvent
  | PlaceEvent
  | LotEvent
  | MovementEvent
  | RequestEvent
  | GrandfatheringEvent
  | DifferenceEvent
  | PhotosEvent
  | SaleRecorded;

export const materialCustodyView = view<CharterEvent | PartyEvent | CustodyEvent>()({
  name: 'material-custody',
  version: 21,
  tables,
  project: {
    CommunityFounded: ({ data }, rows) => rows.holder.open(data.community, {}),
    PartyRegistered(event, rows) {
      rows.holder.open(event.data.party, {});
      projectOutsider(event, rows);
    },
    PartyRenamed: projectOutsider,
    MaterialRegistered({ data, time }, rows) {
      rows.addition.open(data.material, { at: instantOf(time) });
      rows.material.open(data.material, {
        name: data.name,
        wasteCode: data.wasteCode ?? null,
        productClass: data.productClass ?? null,
        formerNames: [],
      });
    },
    MaterialRenamed({ data: { material, name } }, rows) {
      const { name: before, formerNames } = rows.material.require(material);
      rows.material.change(material, { name, formerNames: formerNamesAfter(formerNames, before, name) });
      if (rows.renaming.current(material)) rows.renaming.close(material);
    },
    MaterialRenameProposed: ({ data: { material, name }, actor }, rows) =>
      rows.renaming.put(material, { name, by: actor }),
    MaterialRenameDropped: ({ data }, rows) => rows.renaming.close(data.material),

    LotRegistered(event, rows) {
      projectLotRegistered(event, rows);
      refreshLocationName(event.data, rows);
      addCustodyLink(rows, event, event.data.cause ?? 'taken-in', event.data);
    },

    PlaceRegistered: ({ data: { place, name, party } }, rows) =>
      rows.place.open(place, { name, party, formerNames: [] }),
    PlaceRenamed({ data: { place, name, lots } }, rows) {
      const { name: before, formerNames } = rows.place.require(place);
      rows.place.change(place, { name, formerNames: formerNamesAfter(formerNames, before, name) });
      for (const lot of lots)
        if (readLotColumn(rows, lot, 'place') === place) updateLotRow(rows, lot, { location: name });
    },
    SourceCorrected({ data: { lot, material, provenance, former, quantity, parts }, actor }, rows) {
      for (const one of [lot, ...parts]) {
        updateLotRow(rows, one, { provenance });
        if (rows.typedBy.current(one)) rows.typedBy.change(one, { person: actor });
      }
      adjustSourceTotal(rows, { material, provenance: former }, negated(quantity), -1);
      adjustSourceTotal(rows, { material, provenance }, quantity, 1);
    },
    LotSplit(event, rows) {
      const { part: lot, custodian, owner } = event.data;
      projectLotSplit(event, rows);
      if (event.data.neverLeft) projectMistypedTransfer(event.data.neverLeft, rows);
      addCustodyLink(rows, event, 'split-off', { lot, custodian, owner });
    },
    LotMerged: projectLotMerged,
    QuantityBooked(event, rows) {
      projectQuantityBooked(event, rows);
      projectBookingOnTransfers(event, rows);
    },
    LotMoved: ({ data: { lot, place, location } }, rows) =>
      updateLotRow(rows, lot, locateAsStated(rows, lot, { place, location })),
    LotPacked: ({ data: { lot, container } }, rows) => updateLotRow(rows, lot, { container }),

    CustodyOffered: projectCustodyOffered,
    TransferConfirmed: projectTransferConfirmed,
    SaleRecorded: projectSeller,
    OfferAccepted: projectOfferAccepted,
    WeightStated: ({ data }, rows) => projectCorrectedArrival(data, rows),
    BreachRecorded: projectBreachRecorded,
    TransferCancelled: projectTransferCancelled,
    DifferenceExplained: projectDifferenceExplained,
    ArrivalPhotosAdded: projectPhotosAdded,
    OfferDeclined: projectOfferEnded,
    OfferWithdrawn: projectOfferEnded,
    OfferLapsed: projectOfferEnded,

    CustodyEntrusted: projectTrustChange,
    CustodyReturned: projectTrustChange,
    OwnershipGivenUp(event, rows) {
      const { lot, custodian, person, community } = event.data;
      addCustodyLink(rows, event, 'given-up', { lot, custodian, owner: community, formerOwner: person });
      updateLotRow(rows, lot, {
        owner: community,
        ...(readLotColumn(rows, lot, 'inTrustFor') === person ? { inTrustFor: null } : {}),
      });
    },

    StayJudged: ({ data: { lot, clauses, leaveBy = null } }, rows) =>
      updateLotRow(rows, lot, clauses.length > 0 ? { overdue: clauses } : { leaveBy, overdue: null }),
    Grandfathered({ data: { stays = [] } }, rows) {
      // Skip a lot that has changed hands since the review. Its new holder gets a separate deadline.
      for (const { lot, since, leaveBy } of stays)
        if (rows.lot.current(lot)?.limitsFrom === since) updateLotRow(rows, lot, { leaveBy });
    },

    MaterialRequested: projectMaterialRequested,
    RequestDeclined: ({ data }, rows) => settleRequest(rows, data.request, 'declined'),
    RequestWithdrawn: ({ data }, rows) => settleRequest(rows, data.request, 'withdrawn'),
    RequestLapsed: ({ data }, rows) => settleRequest(rows, data.request, 'lapsed', data.because),
  },
});
