// Loads what it takes to cancel a sale: its lines, how each lot stood before, and the limits that each counted against.
import { isKnownParty, party, partyStream } from '#community';
import { negated, type Act, type Fold, instantOf, type Instant } from '#kernel';
import type { Load } from '#runtime';
import type { CorrectionContext } from '../corrections/correction.ts';
import { accountFold, type AccountEvent } from '../limits/account.events.ts';
import { loadHolder, isOurs } from '../lot-state/holder.ts';
import { accountStream, lotStream } from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type HeldLot, type Lot } from '../lot-state/lot.ts';
import { placeFold, placeStream } from '../movements/place.ts';
import {
  loadOfferedLine,
  loadSaleCorrectionContext,
  type AskedCorrection,
  type OfferedLine,
} from './correcting.context.ts';
import type { LineChange, Sale } from './sale.events.ts';
import { salesView } from './sales.view.ts';
import { isOnOffer } from './selling.context.ts';
import { loadHomeOfLine } from './later-count.ts';

interface Handover {
  readonly position: number;
  readonly acceptance: Extract<AnyLotEvent, { type: 'OfferAccepted' }>['data'];
  readonly before: HeldLot;
  readonly at: Instant;
}

interface LastHandover {
  readonly lot: Lot;
  /** The heap that it was split off. */
  readonly parent?: string | undefined;
  /** Cleared once the lot changes. Corrections of earlier entries do not count as changes. */
  readonly handover?: Handover;
}

function changesLot({ type, data }: AnyLotEvent): boolean {
  if (type === 'QuantityBooked') return data.corrects === undefined;
  return type === 'LotSplit' || type === 'LotMerged' || type === 'LotMoved' || type === 'TransferCancelled';
}

const lastHandoverFold: Fold<AnyLotEvent, LastHandover> = {
  name: 'last-handover',
  initial: { lot: lotFold.initial },
  evolve(state, event) {
    const before = state.lot;
    const lot = evolveLot(before, event);
    if (lot === before) return state;
    const { parent = before.status === 'absent' && event.type === 'LotSplit' ? event.data.lot : undefined } = state;
    if (event.type === 'OfferAccepted' && before.status === 'held') {
      const at = event.data.occurredAt ?? instantOf(event.time);
      return { lot, parent, handover: { position: event.position, acceptance: event.data, before, at } };
    }
    return changesLot(event) ? { lot, parent } : { ...state, lot };
  },
};

/** A lot or a container that was handed over by itself has no list of lines. The view's list never changes. */
async function loadLotsOfSale(sale: string, load: Load, { now }: Act, { lines }: Sale): Promise<string[]> {
  if (lines.length > 0) return lines.map(({ lot }) => lot);
  return load.closedSet(salesView, load.positionAt(now), ({ line }) =>
    Array.from(line.scan({ sale }), ({ lot }) => lot),
  );
}

/** The lines that were accepted. There are none as long as another line is on offer. */
export async function loadSoldLines(sale: string, load: Load, act: Act, state: Sale): Promise<LineChange[]> {
  const lots = await loadLotsOfSale(sale, load, act, state);
  const lines = lots.flatMap((lot) => loadOfferedLine(sale, lot, load) ?? []);
  return lines.some((line) => isOnOffer(line, load))
    ? []
    : lines.filter(({ entry }) => entry !== undefined).map(({ lot }) => ({ lot }));
}

/** The events that free what the line takes up of quotas and shares. A double's takings were carried over. */
function loadFreedTakings({ lot, transfer, to, reserved = [] }: Handover['acceptance'], load: Load): AccountEvent[] {
  const buyer = load(party, partyStream(to));
  const joinedTo = (isKnownParty(buyer) && buyer.joinedTo) || [];
  return [...new Set(reserved.concat(joinedTo))].flatMap((account) => {
    const taking = load(accountFold, accountStream(account)).takings.find((one) => one.transfer === transfer);
    if (!taking) return [];
    return { type: 'TakingCorrected', data: { party: account, lot, transfer, change: negated(taking.quantity) } };
  });
}

/** Undefined if the lot has changed since the sale. */
function loadHandover({ lot, transfer }: OfferedLine, { charter }: CorrectionContext, load: Load) {
  const { handover, parent } = load(lastHandoverFold, lotStream(lot));
  if (handover?.acceptance.transfer !== transfer) return undefined;
  const { owner, custodian, loan, place } = handover.before;
  return {
    ...handover,
    parent,
    wasInStock: !loan && [owner, custodian].every((id) => isOurs(loadHolder(id, charter, load))),
    place: place === undefined ? undefined : load(placeFold, placeStream(place)),
    freed: loadFreedTakings(handover.acceptance, load),
  };
}

export interface LineToCancel {
  readonly line: OfferedLine;
  readonly context: CorrectionContext;
  readonly handover: ReturnType<typeof loadHandover>;
  readonly home: HeldLot | undefined;
}

export async function loadCancellationContext(asked: AskedCorrection, load: Load, act: Act, state: Sale) {
  const loaded = loadSaleCorrectionContext(asked, load, act, state);
  const toCancel: LineToCancel[] = [];
  for (const { line, context } of loaded.lines) {
    const handover = loadHandover(line, context, load);
    toCancel.push({ line, context, handover, home: handover && (await loadHomeOfLine(handover, load, act)) });
  }
  return { ...loaded, toCancel };
}
