// A sale that exceeded a quota is judged again whenever a correction or a cancellation changes what that quota counts.
import { quotasOnMaterial, type Takings } from '#community';
import { canonicalJson, type Act, type Event, type Fold, type Instant, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import type { TransferCheck } from '../enforcement/check-transfer.ts';
import {
  accountHistoryFold,
  correctedAmount,
  type AccountEvent,
  type AccountTaking,
} from '../limits/account.events.ts';
import { loadQuotaTakings } from '../limits/account.ts';
import { loadHolder } from '../lot-state/holder.ts';
import { accountStream, lotStream, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import { evolveLot, lotFold, type AnyLotEvent, type Lot } from '../lot-state/lot.ts';
import type { BreachCorrected, BreachRecorded, ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import { listRulesBrokenThen, loadDeparture, type Departure } from '../lots/late-handover.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { affectedHandoversByAccount } from './correction-effects.ts';
import type { Trail } from './history.ts';

interface Mark {
  readonly recorded: BreachRecorded['data'];
  /** The rules that it breaks as it stands. */
  readonly broke: readonly ForbiddingRule[];
  readonly madeOf: readonly string[] | undefined;
}

interface Marks {
  readonly lot: Lot;
  /** Those of cancelled sales are left out. */
  readonly marks: readonly Mark[];
}

const marksFold: Fold<AnyLotEvent, Marks> = {
  name: 'breach-marks',
  initial: { lot: lotFold.initial, marks: [] },
  evolve(state, event) {
    const lot = evolveLot(state.lot, event);
    return lot.status === 'absent' || event.data.lot !== lot.lot
      ? { ...state, lot }
      : { lot, marks: marksAfter(state.marks, event, lot.madeOf) };
  },
};

function marksAfter(marks: readonly Mark[], { type, data }: AnyLotEvent, madeOf: Mark['madeOf']): readonly Mark[] {
  if (type === 'BreachRecorded') return [...marks, { recorded: data, broke: data.broke, madeOf }];
  if (type === 'TransferCancelled') return marks.filter(({ recorded }) => recorded.transfer !== data.transfer);
  if (type !== 'BreachCorrected') return marks;
  return marks.map((mark) => (mark.recorded.transfer === data.transfer ? { ...mark, broke: data.broke } : mark));
}

const loadMark = (lot: LotId, transfer: TransferId, load: Load): Mark | undefined =>
  load(marksFold, lotStream(lot)).marks.find(({ recorded }) => recorded.transfer === transfer);

/** How much left according to the handover's mark. Undefined if it never was a breach. */
export const loadMarkedAmount = (lot: LotId, transfer: TransferId, load: Load): Quantity | undefined =>
  loadMark(lot, transfer, load)?.recorded.quantity;

/** A sold line that was marked as a breach, and that a quota counts. */
export interface MarkedLine extends Mark {
  readonly departure: Departure;
  readonly holder: TransferCheck['holder'];
  readonly own: AccountTaking;
  /** What else its quotas count. */
  readonly others: Readonly<Record<string, readonly AccountTaking[]>>;
}

/** The marked lines that share a quota with one of the handovers on these trails, in the order in which they left. */
export async function loadMarkedLines(trails: readonly Trail[], load: Load, { now }: Act): Promise<MarkedLine[]> {
  const affected = new Set(trails.flatMap(affectedHandoversByAccount).map(({ transfer }) => transfer));
  if (affected.size === 0) return [];
  const found = await load.closedSet(materialCustodyView, load.positionAt(now), ({ marked }) => [...marked.scan()]);
  const rows = found.toSorted((a, b) => a.occurredAt.localeCompare(b.occurredAt) || a.since - b.since);
  const loadTakings = (party: string) => load(accountHistoryFold, accountStream(party)).takings;

  return rows.flatMap(({ key: transfer, sale, lot, material, to, occurredAt }, index) => {
    const departure = loadDeparture(occurredAt, now, load);
    const takings = loadQuotaTakings(quotasOnMaterial(departure.rules, material), to, loadTakings, load);
    const all = Object.values(takings).flat();
    const own = all.find((one) => one.transfer === transfer);
    const mark = own && all.some((one) => affected.has(one.transfer)) && loadMark(lot, transfer, load);
    if (!mark) return [];
    // A breach that happened later answers for its own excess, whichever was entered first.
    const later = rows.slice(index).filter((row) => row.sale !== sale);
    const uncounted = new Set([transfer, ...later.map(({ key }) => key)]);
    const others = mapTakings(takings, (some) => some.filter((one) => !uncounted.has(one.transfer)));
    return { ...mark, departure, holder: loadHolder(to, departure.rules, load), own, others };
  });
}

const mapTakings = (takings: MarkedLine['others'], map: (some: readonly AccountTaking[]) => AccountTaking[]) =>
  Object.fromEntries(Object.entries(takings).map(([party, some]) => [party, map(some)]));

function listRulesStillBroken(line: MarkedLine, quantity: Quantity, takings: Takings, now: Instant): ForbiddingRule[] {
  const { recorded, madeOf, holder, own, departure } = line;
  const { material } = recorded;
  const gets = 'ownership-and-custody';
  const check = { act: 'acceptance', material, madeOf, quantity, holder, gets, step: own.step, takings } as const;
  const clauses = listRulesBrokenThen(check, departure, now).filter((rule) => rule.kind === 'untouchable');
  return recorded.broke.filter(
    (rule) =>
      rule.kind !== 'untouchable' ||
      clauses.some((one) => 'clause' in one && one.protocol === rule.protocol && one.clause === rule.clause),
  );
}

/** The events that bring the marks in line with the other events of a correction or a cancellation. */
export function correctMarks(
  events: readonly Event[],
  { marked, now }: Pick<Act, 'now'> & { readonly marked: readonly MarkedLine[] },
): BreachCorrected[] {
  const known = events as readonly (AccountEvent | AnyLotEvent)[];
  const changes = known.flatMap(({ type, data }) => (type === 'TakingCorrected' ? [data] : []));
  const cancelled = known.flatMap(({ type, data }) => (type === 'TransferCancelled' ? data.transfer : []));
  function correct(taking: AccountTaking): AccountTaking {
    // A handover that also counts against a share is corrected in both accounts, by the same amount.
    const ofTaking = changes.filter(({ transfer }) => transfer === taking.transfer);
    const inOneAccount = ofTaking.filter(({ party }) => party === ofTaking[0]?.party);
    return { ...taking, quantity: inOneAccount.map(({ change }) => change).reduce(correctedAmount, taking.quantity) };
  }

  return marked.flatMap((line): BreachCorrected[] => {
    const { lot, material, transfer, sale, to } = line.recorded;
    if (cancelled.includes(transfer)) return [];
    const { quantity } = correct(line.own);
    const takings = mapTakings(line.others, (some) => some.map(correct));
    const broke = listRulesStillBroken(line, quantity, takings, now);
    if (canonicalJson(broke) === canonicalJson(line.broke)) return [];
    return [{ type: 'BreachCorrected', data: { lot, material, transfer, sale, to, quantity, broke } }];
  });
}
