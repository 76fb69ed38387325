// Exports a history as a GS1 EPCIS 2.0 document. Each lot is an EPCIS object class, identified by the URL on its label.
import { defined, derivedId, msOf, type Instant, type Viewer } from '#kernel';
import type { EntryKind } from './entries.ts';
import { ENTRIES_PER_TURN } from './flows.ts';
import { maySeeLedgerEntry, redactEntry } from './ledger.queries.ts';
import type { LedgerEntryRow, LedgerTables } from './ledger.view.ts';
import { redactPlace } from '../material-custody/redacting.ts';

export interface Publisher {
  /** The service's public URL. */
  readonly url: string;
  readonly timeZone: string;
  readonly now: Instant;
}

/**
 * Maps each entry kind to the closest business step in GS1's Core Business Vocabulary (CBV) 2.0. The exact kind is
 * exported as `biolithic:kind`.
 * The CBV has no step for using up, losing or recycling a quantity. Its `decommissioning` applies to single objects,
 * not to lots.
 */
const BUSINESS_STEPS: Readonly<Record<EntryKind, string>> = {
  intake: 'collecting',
  found: 'stock_taking',
  made: 'commissioning',
  used: 'other',
  disposed: 'other',
  lost: 'other',
  taken: 'other',
  split: 'repackaging',
  merged: 'repackaging',
  'handed-over': 'accepting',
  entrusted: 'accepting',
  returned: 'accepting',
  'given-up': 'accepting',
  moved: 'storing',
  packed: 'packing',
  unpacked: 'unpacking',
};

const toUuidUrn = (id: string): string => `urn:uuid:${id}`;
const isDecrease = ({ amount }: LedgerEntryRow): boolean => amount.startsWith('-');
/**
 * The id of the source lot in a split or merge. The EPCIS event id is derived from it, so the event has the same id in
 * both lots' histories.
 */
const sourceLotOf = (row: LedgerEntryRow): string => (isDecrease(row) ? row.lot : (row.otherLot ?? row.lot));
const unsignedAmountOf = ({ amount, balance }: LedgerEntryRow): string =>
  amount === '0' ? balance : amount.replace('-', '');

/** Codes D1 to D12 destroy the material. Recovery (R) codes do not, and D13 to D15 only prepare it for disposal. */
const FINAL_DISPOSAL = /^D([1-9]|1[0-2])$/;

function businessStep(row: LedgerEntryRow): { readonly bizStep: string; readonly disposition?: string } {
  const { kind } = row;
  // A correction only changes a figure, so it must not repeat the business step of the corrected entry.
  if (row.corrects !== null) return { bizStep: 'other' };
  if (row.run !== null) return { bizStep: BUSINESS_STEPS.made };
  if (row.count !== null) return { bizStep: 'stock_taking' };
  if (FINAL_DISPOSAL.test(row.operation ?? '')) return { bizStep: 'destroying' };
  if (kind !== 'taken') return { bizStep: BUSINESS_STEPS[kind] };
  return isDecrease(row)
    ? { bizStep: BUSINESS_STEPS.taken, disposition: 'stolen' }
    : { bizStep: 'receiving', disposition: 'available' };
}

/**
 * The material's location afterwards, unless it has left the books. An unregistered place gets an id derived from its
 * holder and name.
 */
function businessLocation({ entry }: LedgerTables, viewer: Viewer, row: LedgerEntryRow): object {
  // The second entry of a split or merge belongs to the receiving lot.
  const arrival = row.otherLot === null ? row : entry.get(`${row.since}.1`);
  if (!arrival || isDecrease(arrival)) return {};
  const { place, custodian, location } = redactPlace(viewer, arrival);
  if (location === '') return {};
  return {
    bizLocation: { id: toUuidUrn(place ?? derivedId(custodian, `location ${location}`)) },
    'biolithic:location': location,
  };
}

function sourceAndDestinationLists({ owner, custodian, formerOwner, formerCustodian }: LedgerEntryRow): object {
  const roles = [
    ...(formerCustodian === null ? [] : [{ type: 'possessing_party', from: formerCustodian, to: custodian }]),
    ...(formerOwner === null ? [] : [{ type: 'owning_party', from: formerOwner, to: owner }]),
  ];
  return roles.length === 0
    ? {}
    : {
        sourceList: roles.map(({ type, from }) => ({ type, source: toUuidUrn(from) })),
        destinationList: roles.map(({ type, to }) => ({ type, destination: toUuidUrn(to) })),
      };
}

function eventTypeAndQuantities(row: LedgerEntryRow, url: string): object {
  const { lot, kind, unit, otherLot, run, container } = row;
  // In EPCIS, a quantity without a unit is a number of pieces.
  const toQuantityList = (id: string) => [
    { epcClass: `${url}/lots/${id}`, quantity: Number(unsignedAmountOf(row)), ...(unit !== 'H87' && { uom: unit }) },
  ];
  if (otherLot !== null) {
    const getting = isDecrease(row) ? otherLot : lot;
    return {
      type: 'TransformationEvent',
      inputQuantityList: toQuantityList(sourceLotOf(row)),
      outputQuantityList: toQuantityList(getting),
    };
  }
  if (run !== null && row.corrects === null) {
    const side = isDecrease(row) ? 'inputQuantityList' : 'outputQuantityList';
    return { type: 'TransformationEvent', transformationID: toUuidUrn(run), [side]: toQuantityList(lot) };
  }
  if (container !== null && (kind === 'packed' || kind === 'unpacked')) {
    const action = kind === 'packed' ? 'ADD' : 'DELETE';
    return { type: 'AggregationEvent', action, parentID: toUuidUrn(container), childQuantityList: toQuantityList(lot) };
  }
  if (row.amount === '0')
    return {
      type: 'ObjectEvent',
      action: 'OBSERVE',
      quantityList: toQuantityList(lot),
      ...sourceAndDestinationLists(row),
    };
  return { type: 'ObjectEvent', action: isDecrease(row) ? 'DELETE' : 'ADD', quantityList: toQuantityList(lot) };
}

/** Extension fields for the data that EPCIS has no field for, including the amount as an exact decimal. */
function extensionFields(row: LedgerEntryRow): object {
  const { since: position, kind, material, provenance, ticket, reason, operation, corrects } = row;
  const parties = { owner: toUuidUrn(row.owner), custodian: toUuidUrn(row.custodian) };
  const fields = {
    position,
    kind,
    material,
    amount: unsignedAmountOf(row),
    ...parties,
    provenance,
    ticket,
    reason,
    operation,
    corrects,
  };
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) => (value === null ? [] : [[`biolithic:${name}`, value]])),
  );
}

function toEpcisEvent(
  tables: LedgerTables,
  viewer: Viewer,
  row: LedgerEntryRow,
  url: string,
  zone: Intl.DateTimeFormat,
): object {
  return {
    ...eventTypeAndQuantities(row, url),
    eventID: toUuidUrn(derivedId(sourceLotOf(row), `epcis ${row.since}`)),
    eventTime: row.at,
    eventTimeZoneOffset: /[+-]\d\d:\d\d/.exec(zone.format(msOf(row.at)))?.[0] ?? '+00:00',
    recordTime: row.recordedAt,
    ...businessStep(row),
    ...defined({
      // A merge has no read point, because its two lots may be at different places.
      readPoint: row.place === null || row.kind === 'merged' ? undefined : { id: toUuidUrn(row.place) },
    }),
    ...businessLocation(tables, viewer, row),
    ...extensionFields(row),
  };
}

/**
 * Builds the document of these entries, oldest first. Includes all inputs and outputs of each run involved, if they come
 * after `afterPosition`.
 */
export function* epcisDocument(
  tables: LedgerTables,
  viewer: Viewer,
  entries: readonly LedgerEntryRow[],
  afterPosition: number,
  publisher: Publisher,
): Generator<void, object> {
  const byPosition = new Map(entries.map((row) => [row.since, row]));
  for (const run of new Set(entries.flatMap((row) => row.run ?? []))) {
    const lines = [...tables.entry.scan({ run })].filter(
      (row) => maySeeLedgerEntry(viewer, row) && row.since > afterPosition,
    );
    for (const row of lines) byPosition.set(row.since, redactEntry(tables, viewer, row));
    yield;
  }
  const zone = new Intl.DateTimeFormat('en', { timeZone: publisher.timeZone, timeZoneName: 'longOffset' });
  const eventList: object[] = [];
  for (const row of [...byPosition.values()].toSorted((a, b) => a.since - b.since)) {
    eventList.push(toEpcisEvent(tables, viewer, row, publisher.url, zone));
    if (eventList.length % ENTRIES_PER_TURN === 0) yield;
  }
  return {
    '@context': [
      'https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld',
      { biolithic: 'urn:biolithic:epcis:' },
    ],
    type: 'EPCISDocument',
    schemaVersion: '2.0',
    creationDate: publisher.now,
    epcisBody: { eventList },
  };
}
