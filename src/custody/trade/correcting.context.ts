// Loads the lines of a sale that is to be corrected. They are found in their lots' streams, so that a handover which
// was not made with `Sell` can be corrected too.
import { loadCharterAndMembership, type PartyId } from '#community';
import type { Act, Fold } from '#kernel';
import type { Load } from '#runtime';
import { correctionFold, correctionStream } from '../corrections/correction.events.ts';
import { loadCorrectionContext } from '../corrections/corrections.context.ts';
import { loadMarkedLines } from '../corrections/marked-lines.ts';
import { loadHolder, isOurs } from '../lot-state/holder.ts';
import { lotStream, saleIdOf } from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { tradeRejections as rejections } from './rejections.ts';
import { type LineChange, type OnLine, type Sale } from './sale.events.ts';
import { assertDifferentLots } from './selling.context.ts';
import { loadCorrectors } from '../lot-state/remedy.ts';

export interface OfferedLine extends OnLine {
  readonly sale: string;
  readonly owner: PartyId;
  readonly to: PartyId;
  /** The log position of the entry that says how much arrived. Set once the line is accepted. */
  readonly entry?: number;
}

const withEntry = (lines: readonly OfferedLine[], transfer: string, entry: number) =>
  lines.map((line) => (line.transfer === transfer ? { entry, ...line } : line));

/** The offers of ownership in a lot's stream. */
const offeredLinesFold: Fold<AnyLotEvent, readonly OfferedLine[]> = {
  name: 'offered-lines',
  initial: [],
  evolve(state, event) {
    const { type, data, position } = event;
    if (type === 'CustodyOffered' && data.passes !== 'custody') {
      const { lot, transfer, material, owner, to } = data;
      return [...state, { sale: saleIdOf(event), lot, transfer, material, owner, to }];
    }
    if (type === 'QuantityBooked' && data.partOf?.kind === 'transfer')
      return withEntry(state, data.partOf.id, position);
    if (type === 'OfferAccepted') return withEntry(state, data.transfer, position);
    return state;
  },
};

export const loadOfferedLine = (sale: string, lot: string, load: Load): OfferedLine | undefined =>
  load(offeredLinesFold, lotStream(lot)).find((one) => one.sale === sale && one.lot === lot);

export interface AskedCorrection {
  readonly sale: string;
  readonly lines: readonly LineChange[];
  readonly proposedBy: string;
}

export async function loadSaleCorrectionContext(
  { sale, lines: changes, proposedBy }: AskedCorrection,
  load: Load,
  act: Act,
  state: Sale,
) {
  assertDifferentLots(changes);
  const standing = loadCharterAndMembership(load, act);
  const isOurParty = (party: PartyId) => isOurs(loadHolder(party, standing.charter, load));
  const lines = changes.map((change) => {
    const { lot } = change;
    const line = loadOfferedLine(sale, lot, load);
    const isSale = line && (state.lines.length > 0 || (isOurParty(line.owner) && !isOurParty(line.to)));
    if (!isSale) throw rejections.NoSuchSaleLine({ lot });
    if (line.entry === undefined) throw rejections.LineNotSold({ lot });
    // Each new weight is an ordinary correction. The append touches its stream, and so must be guarded on it.
    const newId = (label = 'correction') => act.newId(`${label} of ${lot}`);
    load(correctionFold, correctionStream(newId()));
    const context = loadCorrectionContext({ lot, entry: line.entry, proposedBy }, load, { ...act, newId });
    return { line, change, context };
  });
  const lots = [...state.lines, ...changes].map(({ lot }) => lot);
  const trails = lines.map(({ context }) => context.trail);
  const marked = await loadMarkedLines(trails, load, act);
  return { ...standing, ...loadCorrectors(proposedBy, lots, load, 'sale'), lines, marked };
}
