// Who entered each figure of a lot or a handover. An amount is given as it stands now, and one that was struck out is
// left out.
import {
  correctionById,
  correctionsView,
  isDecrease,
  ledgerView,
  listAncestry,
  materialCustodyView,
  readAmounts,
  stockCountsView,
  type AmountChange,
  type AnyLotEvent,
  type CustodyTables,
  type PriceSet,
} from '#custody';
import { type Quantity, type Recorded } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit, Words } from '#web/visit.ts';

type Labels = Words['caseFiles']['figures']['labels'];
type Cause = 'intake' | 'found' | 'made' | 'used' | 'disposed' | 'lost' | 'taken';

export interface Figure {
  readonly what: Cause | keyof Labels;
  /** Left out if the account gives it. */
  readonly quantity?: Quantity;
  /** What its author entered, if that was corrected. */
  readonly first?: Quantity;
  readonly by: string;
  /** The log position of its entry. */
  readonly position: number;
  readonly correctedBy: readonly string[];
}

/** A heap can have thousands. The file's entries name the authors of the earlier ones. */
const MAX_FIGURES = 50;

const isPart = ({ link }: CustodyTables, lot: string): boolean =>
  link.list({ where: { lot }, limit: 1 }).rows[0]?.how === 'split-off';

/** Undefined for what goes to and from a part, which is the part's own figure. */
function nameChange(custody: CustodyTables, change: AmountChange): Figure['what'] | undefined {
  const { kind, otherLot } = change.entry;
  switch (kind) {
    case 'split':
      return isDecrease(change) ? undefined : kind;
    case 'merged':
      return isDecrease(change) || otherLot === null || isPart(custody, otherLot) ? undefined : kind;
    case 'taken':
      return isDecrease(change) ? kind : 'recovered';
    case 'intake':
    case 'found':
    case 'made':
    case 'used':
    case 'disposed':
    case 'lost':
      return kind;
    default:
      return undefined;
  }
}

async function listBookedFigures(visit: Visit, lot: string, before: number): Promise<Figure[]> {
  const ledger = await visit.read(ledgerView);
  const custody = await visit.read(materialCustodyView);
  const amendments = Map.groupBy(ledger.amendment.scan({ lot }), ({ entry }) => entry);
  return readAmounts(ledger, lot, before).changes.flatMap((change): Figure[] => {
    const { since, count, unit, by } = change.entry;
    const what = count === null && since < before ? nameChange(custody, change) : undefined;
    if (what === undefined) return [];
    const corrections = (amendments.get(since) ?? []).map((one) => ledger.entry.require(`${one.since}.0`));
    const correctedBy = corrections.map((one) => one.proposedBy ?? one.by);
    // A part's amount is that of its handover, which may have been mistyped.
    const amount = what !== 'split' && { quantity: { amount: change.amount.replace('-', ''), unit } };
    const first = amount &&
      change.entry.amount !== change.amount && { first: { amount: change.entry.amount.replace('-', ''), unit } };
    return [{ what, ...amount, ...first, by, position: since, correctedBy }];
  });
}

/** A count's difference is booked by whoever confirms it, so its author is read from the count. */
async function listCountedFigures(visit: Visit, lot: string, before: number): Promise<Figure[]> {
  const { line, count } = await visit.read(stockCountsView);
  const lines = [...line.scan({ lot, outcome: 'agrees' }), ...line.scan({ lot, outcome: 'booked' })];
  return lines.flatMap(({ count: id, counted: amount, unit }): Figure[] => {
    const { position, countedBy: by } = count.require(id);
    return position < before ? [{ what: 'counted', quantity: { amount, unit }, by, position, correctedBy: [] }] : [];
  });
}

/**
 * For members only. A part has its heap's figures too, up to the split.
 * @param before only the figures that were entered before this log position
 */
export async function listFiguresOfLot(visit: Visit, lot: string, before = Infinity): Promise<Figure[]> {
  const tables = {
    custody: await visit.read(materialCustodyView),
    ledger: await visit.read(ledgerView),
    corrections: await visit.read(correctionsView),
  };
  const figures: Figure[] = [];
  for (const one of listAncestry(tables, lot)) {
    const until = Math.min(before, one.parting?.since ?? Infinity);
    figures.push(
      ...(await listBookedFigures(visit, one.lot, until)),
      ...(await listCountedFigures(visit, one.lot, until)),
    );
    if (figures.length >= MAX_FIGURES) break;
  }
  return figures.toSorted((a, b) => a.position - b.position).slice(-MAX_FIGURES);
}

type OfHandover = Recorded<AnyLotEvent | PriceSet>;

export const listEventsOfHandover = (entries: readonly Recorded[], transfer: string): OfHandover[] =>
  (entries as readonly OfHandover[]).filter(({ data }) => 'transfer' in data && data.transfer === transfer);

async function listArrivalCorrectors(visit: Visit, lot: string, transfer: string): Promise<string[]> {
  const tables = await visit.read(correctionsView);
  const entry = tables.arrival.get(transfer)?.entry;
  return [...tables.correction.scan({ lot })]
    .filter((one) => one.entry === entry && one.state === 'made' && correctionById(tables, visit.viewer, one.key))
    .map(({ proposedBy }) => proposedBy);
}

/** @param events the handover's entries in the file, so that a reader learns of nobody else */
export async function listFiguresOfHandover(visit: Visit, events: readonly OfHandover[]): Promise<Figure[]> {
  const offer = events.find((event) => event.type === 'CustodyOffered');
  if (!offer) return [];
  const { lot, transfer, entered } = offer.data;
  const toFigure = (what: Figure['what'], by: string, { position }: Recorded): Figure => ({
    what,
    by,
    position,
    correctedBy: [],
  });
  const seller = entered?.by ?? offer.actor;
  const weights = events.flatMap((event) => {
    if (event.type === 'WeightStated') return toFigure('arrived', event.data.proposedBy, event);
    if (event.type !== 'OfferAccepted' || !event.data.arrival) return [];
    return toFigure('arrived', event.data.entered?.by ?? event.actor, event);
  });
  const amounts = [toFigure('offered', seller, offer), ...weights];
  const correctedBy = await listArrivalCorrectors(visit, lot, transfer);
  const price = events.findLast((event) => event.type === 'PriceSet');
  return [
    ...amounts.map((one) => (one === amounts.at(-1) ? { ...one, correctedBy } : one)),
    ...(price?.data.price ? [toFigure('price', price.data.proposedBy ?? seller, price)] : []),
  ];
}

export function describeFigure(
  visit: Visit,
  { what, quantity, first, by, correctedBy }: Figure,
  enteredAt: number,
): string {
  const { words, say } = visit;
  const { figures } = words.caseFiles;
  const label = { ...words.custody.ledger.kinds, ...figures.labels }[what];
  const amount = quantity && formatExactQuantity(visit, quantity);
  const entered = figures.entered({ label, amount, who: visit.name(by), day: say.full(enteredAt) });
  const correctors = [...new Set(correctedBy)].map((one) => visit.name(one));
  if (correctors.length === 0) return entered;
  return `${entered} ${figures.corrected({ who: say.list(correctors), first: first && formatExactQuantity(visit, first) })}`;
}
