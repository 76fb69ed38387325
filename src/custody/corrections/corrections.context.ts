// Loads the state that the decisions in corrections.handlers.ts need.
import { subtract, type Act } from '#kernel';
import type { Load } from '#runtime';
import { accountFold } from '../limits/account.events.ts';
import { loadShortfallEnd } from '../limits/freeing.ts';
import { loadHolder } from '../lot-state/holder.ts';
import { loadIntakeContext } from '../lots/intake.ts';
import { accountStream, lotStream } from '../lot-state/lot.events.ts';
import { lotFold } from '../lot-state/lot.ts';
import { loadDailyStocks } from '../movements/daily-stock.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { affectedHandoversByAccount } from './correction-effects.ts';
import { CARRIER, type CorrectionContext, type TrailContext } from './correction.ts';
import { entryPartyOf, findArrivalDetails, loadRobbedHeap, loadTrail } from './history.ts';
import { loadMarkedAmount } from './marked-lines.ts';
import { loadFormerStock, REST } from './never-left.ts';
import { correctionRejections } from './rejections.ts';
import { loadAccountSummary } from '../limits/account.ts';
import { loadCorrectors } from '../lot-state/remedy.ts';

type EntryToCorrect = { readonly lot: string; readonly entry?: number | undefined; readonly proposedBy?: string };

export function loadTrailContext(target: EntryToCorrect, load: Load, act: Act): TrailContext {
  const { proposedBy = act.actor } = target;
  const trail = loadTrail(target.lot, target.entry, load);
  const lot = load(lotFold, lotStream(trail?.end ?? target.lot));
  if (lot.status === 'absent') throw custodyRejections.NoSuchLot();
  if (!trail) throw correctionRejections.NoEntryToCorrect();
  // The correction changes these accounts. Loading them makes the append fail if one changes concurrently.
  const takings = affectedHandoversByAccount(trail).map(({ party, transfer }) => ({
    party,
    ...load(accountFold, accountStream(party)).takings.find((one) => one.transfer === transfer),
  }));
  const taking = takings.findLast(({ party }) => party === lot.custodian);
  const asMarked = taking?.lot && taking.transfer && loadMarkedAmount(taking.lot, taking.transfer, load);
  const belowMark = asMarked && taking.quantity ? subtract(asMarked, taking.quantity) : undefined;
  const intake = loadIntakeContext(lot, load, { ...act, actor: proposedBy });
  return { ...act, ...intake, trail, lot, countsAt: taking?.countsAt, belowMark };
}

/** The share that an arrival counted against, if the entry is such an arrival. */
function loadShareOfArrival({ trail, charter, custodian, lot: { material }, now }: TrailContext, load: Load) {
  const arrival = findArrivalDetails(trail)?.transfer;
  if (arrival === undefined) return undefined;
  const allotTo = affectedHandoversByAccount(trail).find(({ party }) =>
    load(accountFold, accountStream(party)).takings.some(({ transfer, owned }) => owned && transfer === arrival),
  )?.party;
  return allotTo ? loadAccountSummary(custodian, { charter, material, now, allotTo }, load).allotted : undefined;
}

export function loadCorrectionContext(target: EntryToCorrect, load: Load, act: Act): CorrectionContext {
  const context = loadTrailContext(target, load, act);
  const heldBy = loadHolder(entryPartyOf(context.trail), context.charter, load);
  const isOthersWord = heldBy.kind === 'member' && heldBy.id !== (target.proposedBy ?? act.actor);
  const arrival = findArrivalDetails(context.trail);
  const shortfallEnd = isOthersWord && arrival ? loadShortfallEnd(heldBy.id, arrival.transfer, load) : [];
  const correctors = loadCorrectors(target.proposedBy ?? act.actor, [target.lot], load, arrival ? 'sale' : 'entry');
  const robbed = loadRobbedHeap(context.trail, load);
  const formerStock = loadFormerStock(context.trail, context.charter, load);
  // The append must be guarded on the new lots' streams.
  if (robbed) load(lotFold, lotStream(act.newId(CARRIER)));
  if (formerStock) load(lotFold, lotStream(act.newId(REST)));
  const share = loadShareOfArrival(context, load);
  const dailyStocks = loadDailyStocks(robbed ? [robbed.heap] : [], robbed?.at, context.charter, load);
  return { ...context, ...correctors, robbed, dailyStocks, formerStock, heldBy, shortfallEnd, share };
}
