// Audits custody using only the events. After each event, it checks that the ledger entries agree with the lot's state
// as the deciders see it.
import { add, inBaseUnit, isNegative, type Quantity, type Recorded } from '#kernel';
import { evolveLot, lotFold, type HeldLot, type Lot } from '../lot-state/lot.ts';
import { quantityInUnit, toLedgerEntries, LEDGER_EVENTS, type Entry, type LedgerEvent } from './entries.ts';
import {
  accountKey,
  unaccountedQuantityOf,
  applyPosting,
  postingsOf,
  type LedgerAccount,
  type AccountBalance,
} from './equation.ts';
import { ownersSinceCorrectedEntry, lineageAfter, type Lineage } from './lineage.ts';

export interface CustodyCheck {
  /** How many events moved material or changed its owner or holder. */
  readonly events: number;
  readonly lots: number;
  readonly accounts: readonly LedgerAccount[];
  /** The first fault found. The audit stops there, because all later figures would be wrong too. */
  readonly fault?: { readonly position: number; readonly problem: string };
}

interface Books {
  readonly lots: Map<string, HeldLot>;
  readonly lineages: Map<string, Lineage>;
  readonly accounts: Map<string, LedgerAccount>;
}

const isLedgerEvent = (event: Recorded): event is Recorded<LedgerEvent> =>
  LEDGER_EVENTS.some((type) => type === event.type);
const toAccountBalance = ({ owner, material, quantity }: HeldLot): AccountBalance => ({
  owner,
  material,
  quantity: inBaseUnit(quantity),
});
const formatAmount = ({ amount, unit }: Quantity): string => `${amount} ${unit}`;
const describeLot = (lot: Lot): string =>
  lot.status === 'held'
    ? `${formatAmount(lot.quantity)} owned by ${lot.owner} and held by ${lot.custodian}`
    : 'nothing';

function findEntryProblem(entry: Entry, before: HeldLot | undefined, after: HeldLot): string | undefined {
  const has = inBaseUnit(after.quantity);
  const had = before ? inBaseUnit(before.quantity) : quantityInUnit(has.unit);
  const { change = quantityInUnit(has.unit), formerOwner = entry.owner, formerCustodian = entry.custodian } = entry;
  if (before && before.owner !== formerOwner) return `is owned by ${before.owner}, but the event names ${formerOwner}`;
  if (before && before.custodian !== formerCustodian)
    return `is held by ${before.custodian}, but the event names ${formerCustodian}`;
  if (had.unit !== change.unit || formatAmount(add(had, change)) !== formatAmount(has)) {
    return `had ${formatAmount(had)} and changed by ${formatAmount(change)}, but now has ${formatAmount(has)}`;
  }
  return isNegative(has) ? `is below zero, at ${formatAmount(has)}` : undefined;
}

/** Applies an event to the books. Returns a description of the inconsistency, if there is one. */
function applyAndVerify({ lots, lineages, accounts }: Books, event: Recorded<LedgerEvent>): string | undefined {
  const changed = new Map<string, LedgerAccount>();
  for (const entry of toLedgerEntries(event)) {
    const before = lots.get(entry.lot);
    const after = evolveLot(before ?? lotFold.initial, event);
    if (after.status === 'absent' || after.lot !== entry.lot) return `lot ${entry.lot} was never registered`;
    const problem = findEntryProblem(entry, before, after);
    if (problem !== undefined) return `lot ${entry.lot} ${problem}`;
    lots.set(entry.lot, after);
    lineages.set(entry.lot, lineageAfter(event, event.position, entry, lineages.get(entry.lot)));
    for (const posting of postingsOf(
      entry,
      before && toAccountBalance(before),
      toAccountBalance(after),
      ownersSinceCorrectedEntry(event, (lot) => lineages.get(lot)),
    )) {
      const key = accountKey(posting);
      changed.set(key, applyPosting(changed.get(key) ?? accounts.get(key), posting));
    }
  }
  for (const [key, account] of changed) {
    accounts.set(key, account);
    const difference = unaccountedQuantityOf(account);
    if (difference.amount !== '0')
      return `the ${account.material} owned by ${account.owner} is out by ${formatAmount(difference)}`;
  }
  return undefined;
}

/**
 * @param events All events from the start of the log, in order. Types outside `LEDGER_EVENTS` are skipped.
 * @param foldOf Folds a lot's own stream. If given, each lot is compared with the result, to catch events missing from
 * that stream.
 */
export function checkCustody(events: Iterable<Recorded>, foldOf?: (lot: string) => Lot): CustodyCheck {
  const books: Books = { lots: new Map(), lineages: new Map(), accounts: new Map() };
  let count = 0;
  let position = 0;
  const toCheckResult = (problem?: string): CustodyCheck => ({
    events: count,
    lots: books.lots.size,
    accounts: [...books.accounts.values()],
    ...(problem === undefined ? {} : { fault: { position, problem } }),
  });
  for (const event of events) {
    if (!isLedgerEvent(event)) continue;
    [count, position] = [count + 1, event.position];
    const problem = applyAndVerify(books, event);
    if (problem !== undefined) return toCheckResult(problem);
  }
  if (!foldOf) return toCheckResult();
  for (const [id, lot] of books.lots) {
    const inLog = describeLot(lot);
    const inStream = describeLot(foldOf(id));
    if (inLog !== inStream) return toCheckResult(`lot ${id} has ${inLog}, but its own stream says ${inStream}`);
  }
  return toCheckResult();
}
