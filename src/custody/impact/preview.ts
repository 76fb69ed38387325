// Previews which recent movements a proposal's clauses would have refused. It reads only the log, and checks each
// movement against the state at the time.
import {
  listDenials,
  evaluateClauses,
  describeClause,
  rationsIn,
  type Binding,
  type Conflict,
  type HeldMaterial,
  isForCouncil,
} from '#community';
import { isElection, proposalFold, proposalRejections, proposalStream, type ProposedText } from '#governance';
import { defineRejections, instantOf, msOf, type Instant } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { toClauseInput, type TransferCheck } from '../enforcement/check-transfer.ts';
import { ReplayState, isEventOfType, REPLAYED_EVENT_TYPES, type ReplayedEvent } from './preview.replay.ts';
import type { CaseEvent } from '../lot-state/case.events.ts';
import type { TransferCancelled } from '../lot-state/sold-lot.events.ts';
import { PreviewedShares } from './preview.shares.ts';
import { QUANTITY_EVENTS, type QuantityEvent } from '../lot-state/quantities.ts';

const previewRejections = defineRejections({
  NothingToPreview: [422, 'this proposal has no clauses to preview', 'Choose one that adopts a protocol.'],
});

/** The kinds of act that a preview checks. A `stay` is the time that a lot spends with one holder, finished or not. */
export const PREVIEWED = ['intake', 'request', 'offer', 'acceptance', 'stay'] as const;
export type Previewed = (typeof PREVIEWED)[number];
type CountsByAct = Record<Previewed, number>;

export interface PreviewQuery {
  readonly proposal: string;
  /** The code of the option to preview, if the proposal has several. */
  readonly option?: string;
  /** The start of the previewed period, compared with each event's log timestamp. */
  readonly since: Instant;
  /** Unfinished stays are measured up to this time. Defaults to the time of the last movement. */
  readonly until?: Instant;
}

/** A movement that would have been refused. */
export interface PreviewCase {
  readonly position: number;
  readonly at: Instant;
  readonly act: Previewed;
  readonly lot: string | null;
  readonly material: string;
  /** Ids of the parties that would not have received the material. */
  readonly parties: readonly string[];
  /** Ids of the clauses that would have denied it. */
  readonly clauses: readonly string[];
}

export interface Preview {
  readonly proposal: string;
  readonly protocol: string;
  readonly since: Instant;
  /** How many acts of each kind were checked. */
  readonly judged: Readonly<CountsByAct>;
  /** How many acts of each kind would have been refused. */
  readonly refused: Readonly<CountsByAct>;
  readonly clauses: readonly { readonly clause: string; readonly words: string; readonly refused: number }[];
  /** The first movements that would have been refused, in log order. */
  readonly cases: readonly PreviewCase[];
  /** The clauses in force that conflict with the proposal. */
  readonly conflicts: readonly Conflict[];
}

const MAX_CASES = 50;

const zeroCounts = (): CountsByAct => ({ intake: 0, request: 0, offer: 0, acceptance: 0, stay: 0 });

/** Returns the proposed clauses that forbid any of the transfers, in the proposal's order, and the parties affected. */
function checkAgainstProposal(
  bindings: readonly Binding[],
  proposed: Binding,
  checks: readonly TransferCheck[],
  at: Instant,
): { clauses: string[]; parties: string[] } {
  const found = new Set<string>();
  const parties = new Set<string>();
  for (const one of checks) {
    for (const { clause } of listDenials(proposed, bindings, toClauseInput(one, at))) {
      parties.add(one.holder.id);
      found.add(clause);
    }
  }
  return { clauses: proposed.clauses.flatMap(({ id }) => (found.has(id) ? [id] : [])), parties: [...parties] };
}

/** The protocol that the proposal, or its chosen option, would enact. @throws Rejection NothingToPreview */
function proposedProtocolOf(text: ProposedText, option: string | undefined): Binding {
  const options = isElection(text.measure) ? text.measure.options : [];
  const { title, measure } = (option === undefined ? text : options.find((one) => one.option === option)) ?? text;
  if (measure.kind !== 'adopt-protocol')
    throw previewRejections.NothingToPreview({ kind: measure.kind, options: options.map((one) => one.option) });
  return { protocol: measure.protocol, title, clauses: measure.clauses, council: isForCouncil(text) };
}

/** Counts the acts that were checked and refused, and keeps the first refused cases. */
class Tally {
  readonly judged = zeroCounts();
  readonly refused = zeroCounts();
  readonly byClause = new Map<string, number>();
  readonly cases: PreviewCase[] = [];

  /** An act was allowed if it names no clauses. */
  add(checked: PreviewCase): void {
    this.judged[checked.act] += 1;
    if (checked.clauses.length === 0) return;
    this.refused[checked.act] += 1;
    for (const clause of checked.clauses) this.byClause.set(clause, (this.byClause.get(clause) ?? 0) + 1);
    if (this.cases.length < MAX_CASES) this.cases.push(checked);
  }
}

/** Returns a function that checks a stay as if the proposed clauses had been in force since the period began. */
function createStayCheck(proposed: Binding, since: Instant, tally: Tally) {
  const from = msOf(since);
  const backdated = { ...proposed, since: Object.fromEntries(proposed.clauses.map(({ id }) => [id, since])) };
  return (lot: string, held: HeldMaterial | undefined, position: number, time: number): void => {
    if (!held || time < from) return;
    const at = instantOf(time);
    const verdict = evaluateClauses([backdated], { act: 'stay', ...held, at });
    const clauses = verdict.allowed ? [] : verdict.denied.map(({ clause }) => clause);
    tally.add({ position, at, act: 'stay', lot, material: held.material, parties: [held.party], clauses });
  };
}

/** Replays the log, and checks each movement and stay of the period against the proposed protocol. */
function replayWithProposal(log: WholeLog, proposed: Binding, { since, until }: PreviewQuery) {
  const from = msOf(since);
  const replay = new ReplayState();
  const shares = new PreviewedShares(proposed, since);
  const tally = new Tally();
  const checkStay = createStayCheck(proposed, since, tally);
  const cancellations = log.events<TransferCancelled>(['TransferCancelled'], 0, Infinity);
  const cancelled = new Set(Array.from(cancellations, ({ data }) => data.transfer));
  const rulings = log.events<Extract<CaseEvent, { type: 'CaseRuled' }>>(['CaseRuled'], 0, Infinity);
  const overturned = new Set([...rulings].flatMap(({ data }) => (data.finding === 'upheld' ? data.subject : [])));
  let last = { position: 0, time: from };
  for (const event of log.events<ReplayedEvent>(REPLAYED_EVENT_TYPES, 0, Infinity)) {
    last = event;
    const isHandover = event.type === 'CustodyOffered' || event.type === 'OfferAccepted';
    if (isHandover && cancelled.has(event.data.transfer)) continue;
    if (event.type === 'SiphonAttempted' && overturned.has(event.data.attempt)) continue;
    shares.addOpeningStockOnce(event.time);
    if (event.type === 'LotRegistered' || isEventOfType<QuantityEvent>(QUANTITY_EVENTS, event))
      shares.recordStockChange(event, replay.community);
    const allotted = isHandover ? shares.shareUsedBy(event, replay.community) : undefined;
    if (event.type === 'OfferAccepted' || event.type === 'CustodyEntrusted' || event.type === 'CustodyReturned')
      checkStay(event.data.lot, replay.stays.get(event.data.lot), event.position, event.time);
    const moved = replay.apply(event);
    if (!moved || event.time < from) {
      if (event.type === 'OfferAccepted') shares.recordGivenAway(event, false);
      continue;
    }
    const { act, moves, asked } = moved;
    const at = instantOf(event.time);
    const bindings = replay.bindingsWithProposal(proposed, at);
    const checks = asked.map((one) => ({ ...replay.withPartyHistory(one, bindings), allotted }));
    const violations = checkAgainstProposal(bindings, proposed, checks, at);
    const isAllowed = violations.clauses.length === 0;
    if (event.type === 'OfferAccepted') shares.recordGivenAway(event, isAllowed);
    if (isAllowed && act === 'acceptance')
      for (const one of asked) {
        const isLimited = one.rationed
          ? rationsIn(proposed.clauses, one.material).length > 0
          : listDenials(proposed, bindings, toClauseInput(one, at)).length > 0;
        if (isLimited) replay.recordTaking(one, at, moves.data.lot);
      }
    const { lot = null, material } = moves.data;
    tally.add({ position: event.position, at, act, lot, material, ...violations });
  }
  for (const [lot, held] of replay.stays)
    checkStay(lot, held, last.position, until === undefined ? last.time : msOf(until));
  return { tally, conflicts: replay.findConflictsWith(proposed, instantOf(last.time)) };
}

export const previewInquiry: Inquiry<PreviewQuery, Preview> = {
  name: 'preview',
  answer(log, query) {
    const { proposal, option, since } = query;
    const state = log.fold(proposalFold, proposalStream(proposal));
    if (state.status === 'absent') throw proposalRejections.NoSuchProposal();
    const proposed = proposedProtocolOf(state.text, option);
    const { tally, conflicts } = replayWithProposal(log, proposed, query);
    const { judged, refused, byClause, cases } = tally;
    const clauses = proposed.clauses.map((clause) => ({
      clause: clause.id,
      words: describeClause(clause, proposed.title),
      refused: byClause.get(clause.id) ?? 0,
    }));
    return { proposal, protocol: proposed.protocol, since, judged, refused, clauses, cases, conflicts };
  },
};
