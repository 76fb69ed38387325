// Entries and findings for case files about a lot, a handover or a refusal.
import {
  attemptStream,
  correctionStream,
  type CorrectionEvent,
  isRefusalReproducible,
  lotFold,
  lotStream,
  saleIdOf,
  saleStream,
  loadStandingReport,
  type AnyLotEvent,
  type AttemptEvent,
  type DifferenceEvent,
  type Lot,
  type Price,
  type PriceSet,
} from '#custody';
import { contentHash, defined, instantOf, type Instant, type Quantity, type Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { filterEventsByType, logUpTo } from './partial-log.ts';
import type { SelectionContext, ChosenEntries, Holding, StatedFacts } from './subject.ts';
import {
  deriveRulesOfHandover,
  keepMarksFor,
  listEnactmentsBehind,
  reportsBehind,
  reportsOfRefusal,
  type DatedRule,
} from './breaches.ts';

type OnLot = Recorded<AnyLotEvent | DifferenceEvent>;

const foldLot = (log: WholeLog, lot: string): Lot => log.fold(lotFold, lotStream(lot));
export const lotEventsOf = (log: WholeLog, lot: string) =>
  readStreamEvents<AnyLotEvent | DifferenceEvent>(log, lotStream(lot));
const hasSameContent = (a: object | undefined, b: object | undefined) =>
  contentHash(a ?? null) === contentHash(b ?? null);

const toHolding = (lot: Lot): Holding | undefined =>
  lot.status === 'held' ? { quantity: lot.quantity, owner: lot.owner, custodian: lot.custodian } : undefined;

/**
 * Adds the events of any corrections to a lot's events. A `QuantityBooked` event holds only the correction's id. Who
 * asked for the correction, and why, is in the correction's own stream.
 */
export const withCorrections = (log: WholeLog, events: readonly OnLot[]): Recorded[] => [
  ...events,
  ...filterEventsByType(events, 'QuantityBooked')
    .flatMap(({ data: { partOf } }) =>
      partOf?.kind === 'correction' ? readStreamEvents(log, correctionStream(partOf.id)) : [],
    )
    .filter(({ type }) => type === 'CorrectionProposed' || type === 'CorrectionMade'),
];

/** Once a lot has been merged, corrections of its entries are booked on the heap, and so are not in its own stream. */
function correctionsAfterMerge(log: WholeLog, lot: string, events: readonly OnLot[]): Recorded[] {
  const merge = filterEventsByType(events, 'LotMerged').find(({ data }) => data.lot === lot);
  const later = merge ? [...log.events<CorrectionEvent>(['CorrectionMade'], merge.position, Infinity)] : [];
  return filterEventsByType(later, 'CorrectionMade').filter(({ data }) => data.lot === lot);
}

export interface LotFound {
  readonly lot: string;
  /**
   * The lot's amount, owner and holder. Omitted if the file has only part of the lot's history, because they cannot be
   * computed from a part.
   */
  readonly held?: Holding & { readonly material: string; readonly mergedInto?: string };
  readonly agrees: boolean;
}

export function chooseLotEntries(lot: string, { whole, view, maySee }: SelectionContext): ChosenEntries {
  const events = keepMarksFor(view, lotEventsOf(whole, lot));
  // Confirming this lot may have completed a sale, whose other lines are not part of its story.
  const offered = new Set(filterEventsByType(events, 'CustodyOffered').map(({ data }) => data.transfer));
  const history = events.filter(({ type, data }) =>
    type === 'OfferAccepted' || type === 'BreachRecorded' ? offered.has(data.transfer) : true,
  );
  const holding = history.every(maySee) ? toHolding(foldLot(whole, lot)) : undefined;
  return {
    story: [
      ...withCorrections(whole, history),
      ...correctionsAfterMerge(whole, lot, history),
      ...reportsBehind(whole, view, history),
    ],
    stated: defined({ holding }),
  };
}

export function deriveLotFindings(log: WholeLog, id: string, { holding }: StatedFacts): LotFound {
  if (!holding) return { lot: id, agrees: true };
  const lot = foldLot(log, id);
  if (lot.status === 'absent') return { lot: id, agrees: false };
  return {
    lot: id,
    held: { ...holding, material: lot.material, ...defined({ mergedInto: lot.mergedInto }) },
    agrees: hasSameContent(toHolding(lot), holding),
  };
}

type End = 'accepted' | 'declined' | 'withdrawn' | 'lapsed';
const ENDS: Readonly<Partial<Record<OnLot['type'], End>>> = {
  OfferAccepted: 'accepted',
  OfferDeclined: 'declined',
  OfferWithdrawn: 'withdrawn',
  OfferLapsed: 'lapsed',
};

export interface HandoverFound {
  readonly transfer: string;
  readonly material: string;
  readonly from: string;
  readonly to: string;
  readonly offered: Quantity;
  /** `entered` means that a keeper recorded the handover without the receiver confirming it. */
  readonly state: 'offered' | 'entered' | 'cancelled' | End;
  /** The amount that arrived, after any corrections. `refused` is the part of it that the receiver turned down. */
  readonly arrived?: Quantity;
  readonly refused?: Quantity;
  /** The amount first recorded as arrived. Set only if it was corrected later. */
  readonly firstRecorded?: Quantity;
  /** The log position of the latest such correction. */
  readonly correctedAt?: number;
  /** The latest price, if the file has one. */
  readonly price?: Price;
  /** The rules that it broke, unless it was cancelled. Only a member's file says. */
  readonly broke?: readonly DatedRule[];
  /** Likewise, the rules that forbade it when it was reported, but not yet when it happened. */
  readonly predates?: readonly DatedRule[];
  /** When the material changed hands, and when that was entered. Set once the offer is accepted. */
  readonly happenedAt?: Instant;
  readonly enteredAt?: Instant;
  /** The giver's response to a difference between the amounts offered and received. */
  readonly answer?: 'agreed' | 'disputed';
  /** Whether the file has the lot's history up to the offer, so that the offered amount could be checked. */
  readonly isOfferChecked: boolean;
  readonly agrees: boolean;
}

/** How much arrived, if the event corrects that. */
function correctedArrivalOf(event: Recorded): Quantity | undefined {
  const { type, data } = event as OnLot;
  if (type === 'LotSplit') return data.neverLeft?.arrived;
  return type === 'QuantityBooked' ? data.reweighed?.arrived : undefined;
}

function belongsToHandover(transfer: string, event: Recorded): boolean {
  const { type, data } = event as OnLot;
  if (type === 'QuantityBooked') return data.partOf?.id === transfer || data.reweighed?.transfer === transfer;
  if (type === 'LotSplit') return data.neverLeft?.transfer === transfer;
  return 'transfer' in data && data.transfer === transfer;
}

const pricesOf = (transfer: string, entries: readonly Recorded[]) =>
  entries.filter(
    (event): event is Recorded<PriceSet> => event.type === 'PriceSet' && belongsToHandover(transfer, event),
  );

const cancellationsOf = (offer: Recorded, entries: readonly Recorded[]) =>
  entries.filter(({ type, stream }) => type === 'SaleCancelled' && stream === saleStream(saleIdOf(offer)));

const quantityOffered = (log: WholeLog, { data, position }: OnLot): Quantity | undefined =>
  toHolding(foldLot(logUpTo(log, position), data.lot))?.quantity;

/** Yields the lot and every lot it was merged into. A weight corrected after a merge is booked on the merged lot. */
function* lotAndSuccessors(log: WholeLog, lot: string): Generator<string> {
  const lots = new Set([lot]);
  for (const id of lots) {
    yield id;
    const state = foldLot(log, id);
    if (state.status === 'held' && state.mergedInto !== undefined) lots.add(state.mergedInto);
  }
}

export function chooseHandoverEntries(
  transfer: string,
  lot: string,
  { whole, view, maySee, support }: SelectionContext,
): ChosenEntries {
  const events = [...lotAndSuccessors(whole, lot)]
    .flatMap((id) => keepMarksFor(view, lotEventsOf(whole, id)))
    .filter((event) => belongsToHandover(transfer, event));
  const [offer] = filterEventsByType(events, 'CustodyOffered');
  if (!offer || !maySee(offer)) return { story: [] };
  if (view === 'member')
    support(
      (log) => quantityOffered(log, offer),
      ({ position }) => position <= offer.position,
    );
  const ofSale = readStreamEvents(whole, saleStream(saleIdOf(offer)));
  const reports = reportsBehind(whole, view, events);
  const history = [...keepMarksFor(view, lotEventsOf(whole, lot)), ...reports];
  return {
    story: [
      ...withCorrections(whole, events),
      ...pricesOf(transfer, ofSale),
      ...cancellationsOf(offer, ofSale),
      ...reports,
      ...listEnactmentsBehind(whole, history, offer),
    ],
    stated: defined({ offered: quantityOffered(whole, offer) }),
  };
}

export function deriveHandoverFindings(
  log: WholeLog,
  entries: readonly Recorded[],
  transfer: string,
  { view, offered }: StatedFacts,
): HandoverFound | undefined {
  const events = entries.filter((event): event is OnLot => belongsToHandover(transfer, event));
  const [offer] = filterEventsByType(events, 'CustodyOffered');
  if (!offer || !offered) return undefined;
  const { material, from, to } = offer.data;
  const [end = 'offered'] = events.flatMap(({ type }) => ENDS[type] ?? []);
  const [accepted] = filterEventsByType(events, 'OfferAccepted');
  const enteredAt = accepted && instantOf(accepted.time);
  const { arrival, entered, occurredAt: happenedAt = enteredAt } = accepted?.data ?? {};
  const isCancelled = end === 'accepted' && cancellationsOf(offer, entries).length > 0;
  const correction = events.findLast(correctedArrivalOf);
  const reweighed = correction && { arrived: correctedArrivalOf(correction) };
  const [explained] = filterEventsByType(events, 'DifferenceExplained');
  return {
    transfer,
    material,
    from,
    to,
    offered,
    state: isCancelled ? 'cancelled' : entered?.for.includes(to) ? 'entered' : end,
    ...defined({
      arrived: (reweighed ?? arrival)?.arrived,
      firstRecorded: reweighed && (arrival?.arrived ?? offered),
      correctedAt: correction?.position,
      refused: arrival?.refused,
      price: pricesOf(transfer, entries).at(-1)?.data.price,
      answer: explained && (explained.data.agrees ? ('agreed' as const) : ('disputed' as const)),
    }),
    ...(!isCancelled && { ...defined({ happenedAt, enteredAt }), ...deriveRulesOfHandover(entries, offer) }),
    isOfferChecked: view === 'member',
    agrees: view === 'limited' || hasSameContent(quantityOffered(log, offer), offered),
  };
}

export interface RefusalFound {
  readonly attempt: string;
  /** The party that was refused the material. */
  readonly party: string;
  readonly material: string;
  readonly quantity: Quantity;
  /** The recorded wording of the clauses and barriers that forbade the transfer. */
  readonly grounds: readonly string[];
  /** Whether re-running the rules in the file gives the same refusal on the same grounds. */
  readonly isChecked: boolean;
  /** Set while a report says that the material left all the same. */
  readonly report?: 'waiting' | 'confirmed';
}

const findRefusalEvent = (log: WholeLog, attempt: string): Recorded<AttemptEvent> | undefined =>
  readStreamEvents<AttemptEvent>(log, attemptStream(attempt)).find(
    ({ type }) => type === 'SiphonAttempted' || type === 'OfferDenied',
  );

/**
 * Re-runs the rule check that caused a refusal. Only members may see a lot's full history, so for anybody else's case
 * file the check runs without that history.
 */
function isRefusalConfirmedByRules(
  refusal: Recorded<AttemptEvent>,
  before: WholeLog,
  view: StatedFacts['view'],
): boolean {
  const { lot } = refusal.data;
  return isRefusalReproducible(
    refusal,
    view === 'member' && lot !== undefined ? foldLot(before, lot) : lotFold.initial,
    before,
  );
}

export function chooseRefusalEntries(
  attempt: string,
  { whole, view, maySee, support }: SelectionContext,
): ChosenEntries {
  const refusal = findRefusalEvent(whole, attempt);
  if (!refusal || !maySee(refusal)) return { story: [] };
  support(
    (log) => isRefusalConfirmedByRules(refusal, log, view),
    ({ position }) => position < refusal.position,
  );
  return { story: [refusal, ...reportsOfRefusal(whole, attempt)] };
}

export function deriveRefusalFindings(log: WholeLog, attempt: string, { view }: StatedFacts): RefusalFound | undefined {
  const refusal = findRefusalEvent(log, attempt);
  if (!refusal) return undefined;
  const { material, quantity, clauses, barriers = [] } = refusal.data;
  return {
    attempt,
    party: refusal.type === 'OfferDenied' ? refusal.data.intendedReceiver : refusal.data.party,
    material,
    quantity,
    grounds: [...clauses, ...barriers].map(({ words }) => words),
    isChecked: isRefusalConfirmedByRules(refusal, logUpTo(log, refusal.position - 1), view),
    ...defined({ report: loadStandingReport(attempt, log.fold.bind(log)) }),
  };
}
