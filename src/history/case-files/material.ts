// The files of a lot, of one handover, and of a refusal.
import {
  attemptStream,
  correctionStream,
  isDeniedAgain,
  lotFold,
  lotStream,
  type AnyLotEvent,
  type AttemptEvent,
  type DifferenceEvent,
  type Lot,
} from '#custody';
import { contentHash, defined, type Quantity, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { eventsOf, ofType, until } from './logs.ts';
import type { Choosing, Chosen, Holding, Stated } from './matter.ts';

type OnLot = Recorded<AnyLotEvent | DifferenceEvent>;

const lotIn = (log: WholeLog, lot: string): Lot => log.fold(lotFold, lotStream(lot));
const historyOf = (log: WholeLog, lot: string) => eventsOf<AnyLotEvent | DifferenceEvent>(log, lotStream(lot));
const isSame = (a: object | undefined, b: object | undefined) => contentHash(a ?? null) === contentHash(b ?? null);

const holdingOf = (lot: Lot): Holding | undefined =>
  lot.status === 'held' ? { quantity: lot.quantity, owner: lot.owner, custodian: lot.custodian } : undefined;

/** A booking only names its correction. Who asked for it, and why, is in the correction's own stream. */
const withCorrections = (log: WholeLog, events: readonly OnLot[]): Recorded[] => [
  ...events,
  ...ofType(events, 'QuantityBooked')
    .flatMap(({ data: { partOf } }) =>
      partOf?.kind === 'correction' ? eventsOf(log, correctionStream(partOf.id)) : [],
    )
    .filter(({ type }) => type === 'CorrectionProposed' || type === 'CorrectionMade'),
];

export interface LotFound {
  /** Absent if the file shows only part of the lot's history, which is never folded. */
  readonly held?: Holding & { readonly material: string };
  readonly agrees: boolean;
}

export function chooseLot(lot: string, { whole, maySee }: Choosing): Chosen {
  const history = historyOf(whole, lot);
  const holding = history.every(maySee) ? holdingOf(lotIn(whole, lot)) : undefined;
  return { story: withCorrections(whole, history), stated: defined({ holding }) };
}

export function lotFoundIn(log: WholeLog, id: string, { holding }: Stated): LotFound {
  if (!holding) return { agrees: true };
  const lot = lotIn(log, id);
  if (lot.status === 'absent') return { agrees: false };
  return { held: { ...holding, material: lot.material }, agrees: isSame(holdingOf(lot), holding) };
}

const ENDS = {
  OfferAccepted: 'accepted',
  OfferDeclined: 'declined',
  OfferWithdrawn: 'withdrawn',
  OfferLapsed: 'lapsed',
} as const;

export interface HandoverFound {
  readonly material: string;
  readonly from: string;
  readonly to: string;
  readonly offered: Quantity;
  /** `entered`: a keeper recorded it, and the receiver confirmed nothing. */
  readonly state: 'offered' | 'entered' | (typeof ENDS)[keyof typeof ENDS];
  /** What the receiver found, as last corrected, and what they refused of it. */
  readonly arrived?: Quantity;
  readonly refused?: Quantity;
  /** What was on record as having arrived, if that was corrected later. */
  readonly firstRecorded?: Quantity;
  /** The giver's answer to a difference. */
  readonly answer?: 'agreed' | 'disputed';
  /** Whether the lot's history up to the offer is in the file, and gives the amount offered. */
  readonly isOfferChecked: boolean;
  readonly agrees: boolean;
}

function isOfHandover(transfer: string, event: Recorded): boolean {
  const { type, data } = event as OnLot;
  if (type === 'QuantityBooked') return data.partOf?.id === transfer || data.reweighed?.transfer === transfer;
  return 'transfer' in data && data.transfer === transfer;
}

const offeredIn = (log: WholeLog, { data, position }: OnLot): Quantity | undefined =>
  holdingOf(lotIn(until(log, position), data.lot))?.quantity;

/** A weight can be corrected after the load went into a heap. The booking is then on the heap. */
function* lotAndSuccessors(log: WholeLog, lot: string): Generator<string> {
  const lots = new Set([lot]);
  for (const id of lots) {
    yield id;
    const state = lotIn(log, id);
    if (state.status === 'held' && state.mergedInto !== undefined) lots.add(state.mergedInto);
  }
}

export function chooseHandover(transfer: string, lot: string, { whole, view, maySee, support }: Choosing): Chosen {
  const events = [...lotAndSuccessors(whole, lot)]
    .flatMap((id) => historyOf(whole, id))
    .filter((event) => isOfHandover(transfer, event));
  const [offer] = ofType(events, 'CustodyOffered');
  if (!offer || !maySee(offer)) return { story: [] };
  if (view === 'member')
    support(
      (log) => offeredIn(log, offer),
      ({ position }) => position <= offer.position,
    );
  return { story: withCorrections(whole, events), stated: defined({ offered: offeredIn(whole, offer) }) };
}

export function handoverIn(
  log: WholeLog,
  entries: readonly Recorded[],
  transfer: string,
  { view, offered }: Stated,
): HandoverFound | undefined {
  const events = entries.filter((event): event is OnLot => isOfHandover(transfer, event));
  const [offer] = ofType(events, 'CustodyOffered');
  if (!offer || !offered) return undefined;
  const { material, from, to } = offer.data;
  const end = events.find(({ type }) => type in ENDS);
  const { arrival, entered } = ofType(events, 'OfferAccepted')[0]?.data ?? {};
  const reweighed = ofType(events, 'QuantityBooked').findLast(({ data }) => data.reweighed)?.data.reweighed;
  const [explained] = ofType(events, 'DifferenceExplained');
  return {
    material,
    from,
    to,
    offered,
    state: entered?.for.includes(to) ? 'entered' : end ? ENDS[end.type as keyof typeof ENDS] : 'offered',
    ...defined({
      arrived: (reweighed ?? arrival)?.arrived,
      firstRecorded: reweighed && (arrival?.arrived ?? offered),
      refused: arrival?.refused,
      answer: explained && (explained.data.agrees ? ('agreed' as const) : ('disputed' as const)),
    }),
    isOfferChecked: view === 'member',
    agrees: view === 'limited' || isSame(offeredIn(log, offer), offered),
  };
}

export interface RefusalFound {
  /** Who was kept from getting the material. */
  readonly party: string;
  readonly material: string;
  readonly quantity: Quantity;
  /** The clauses and barriers that forbade it, in the words on record. */
  readonly grounds: readonly string[];
  /** Whether the rules in the file forbid it on these grounds. */
  readonly isChecked: boolean;
}

const refusalEventIn = (log: WholeLog, attempt: string): Recorded<AttemptEvent> | undefined =>
  eventsOf<AttemptEvent>(log, attemptStream(attempt)).find(
    ({ type }) => type === 'SiphonAttempted' || type === 'OfferDenied',
  );

/** Only members see all of a lot's history, so for anybody else the act is judged without it. */
function isForbidden(refusal: Recorded<AttemptEvent>, before: WholeLog, view: Stated['view']): boolean {
  const { lot } = refusal.data;
  return isDeniedAgain(refusal, view === 'member' && lot !== undefined ? lotIn(before, lot) : lotFold.initial, before);
}

export function chooseRefusal(attempt: string, { whole, view, maySee, support }: Choosing): Chosen {
  const refusal = refusalEventIn(whole, attempt);
  if (!refusal || !maySee(refusal)) return { story: [] };
  support(
    (log) => isForbidden(refusal, log, view),
    ({ position }) => position < refusal.position,
  );
  return { story: [refusal] };
}

export function refusalIn(log: WholeLog, attempt: string, { view }: Stated): RefusalFound | undefined {
  const refusal = refusalEventIn(log, attempt);
  if (!refusal) return undefined;
  const { material, quantity, clauses, barriers = [] } = refusal.data;
  return {
    party: refusal.type === 'OfferDenied' ? refusal.data.intendedReceiver : refusal.data.party,
    material,
    quantity,
    grounds: [...clauses, ...barriers].map(({ words }) => words),
    isChecked: isForbidden(refusal, until(log, refusal.position - 1), view),
  };
}
