// Loads what it takes to cancel a sale: its lines, the heaps that they go back into, and the limits that each counted against.
import { isKnownParty, party, partyStream } from '#community';
import { negated, type Act, type Fold } from '#kernel';
import type { Load } from '#runtime';
import type { CorrectionContext } from '../corrections/correction.ts';
import { accountFold, type AccountEvent } from '../limits/account.events.ts';
import { accountStream, lotStream } from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type Lot } from '../lot-state/lot.ts';
import type { Home } from '../movements/going-back.ts';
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

export type Acceptance = Extract<AnyLotEvent, { type: 'OfferAccepted' }>['data'];

interface LastHandover {
  readonly lot: Lot;
  /** Cleared once the lot changes. Corrections do not count as changes. */
  readonly acceptance?: Acceptance;
}

function changesLot({ type, data }: AnyLotEvent): boolean {
  if (type === 'QuantityBooked') return (data.corrects ?? data.settles) === undefined;
  if (type === 'LotSplit') return data.neverLeft === undefined;
  return type === 'LotMerged' || type === 'LotMoved' || type === 'TransferCancelled';
}

const lastHandoverFold: Fold<AnyLotEvent, LastHandover> = {
  name: 'last-handover',
  initial: { lot: lotFold.initial },
  evolve(state, event) {
    const lot = evolveLot(state.lot, event);
    if (lot === state.lot) return state;
    if (event.type === 'OfferAccepted') return { lot, acceptance: event.data };
    return changesLot(event) ? { lot } : { ...state, lot };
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
function loadFreedTakings({ lot, transfer, to, reserved = [] }: Acceptance, load: Load): AccountEvent[] {
  const buyer = load(party, partyStream(to));
  const joinedTo = (isKnownParty(buyer) && buyer.joinedTo) || [];
  return [...new Set(reserved.concat(joinedTo))].flatMap((account) => {
    const taking = load(accountFold, accountStream(account)).takings.find((one) => one.transfer === transfer);
    if (!taking) return [];
    return { type: 'TakingCorrected', data: { party: account, lot, transfer, change: negated(taking.quantity) } };
  });
}

export interface LineToCancel {
  readonly line: OfferedLine;
  readonly context: CorrectionContext;
  /** Left out if the lot has changed since the sale. */
  readonly acceptance?: Acceptance;
  readonly freed: readonly AccountEvent[];
  readonly home?: Home | undefined;
}

async function loadLineToCancel(line: OfferedLine, context: CorrectionContext, load: Load): Promise<LineToCancel> {
  const { acceptance } = load(lastHandoverFold, lotStream(line.lot));
  if (acceptance?.transfer !== line.transfer) return { line, context, freed: [] };
  const home = context.formerStock && (await loadHomeOfLine(context.formerStock, load, context));
  return { line, context, acceptance, freed: loadFreedTakings(acceptance, load), home };
}

export async function loadCancellationContext(asked: AskedCorrection, load: Load, act: Act, state: Sale) {
  const loaded = await loadSaleCorrectionContext(asked, load, act, state);
  const toCancel: LineToCancel[] = [];
  for (const { line, context } of loaded.lines) toCancel.push(await loadLineToCancel(line, context, load));
  return { ...loaded, toCancel };
}
