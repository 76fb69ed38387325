// Previews which recent movements a proposal's clauses would have refused. It reads only the log, and checks each
// movement against the state at the time.
import {
  evaluateClauses,
  describeClause,
  type Binding,
  type Clause,
  type Conflict,
  type HeldMaterial,
} from '#community';
import { isElection, proposalFold, proposalRejections, proposalStream, type ProposedText } from '#governance';
import { defineRejections, instantOf, msOf, type Instant } from '#kernel';
import type { Inquiry } from '#runtime';
import { toClauseInput, type TransferCheck } from '../enforcement/check-transfer.ts';
import { ReplayState, isEventOfType, REPLAYED_EVENT_TYPES, type ReplayedEvent } from './preview.replay.ts';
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
  clauses: readonly Clause[],
  checks: readonly TransferCheck[],
  at: Instant,
): { clauses: string[]; parties: string[] } {
  const [found, parties] = [new Set<string>(), new Set<string>()];
  for (const one of checks) {
    const verdict = evaluateClauses(bindings, toClauseInput(one, at));
    if (verdict.allowed) continue;
    parties.add(one.holder.id);
    for (const { clause } of verdict.denied) found.add(clause);
  }
  return { clauses: clauses.flatMap(({ id }) => (found.has(id) ? [id] : [])), parties: [...parties] };
}

/** The protocol that the proposal, or its chosen option, would enact. @throws Rejection NothingToPreview */
function proposedProtocolOf(text: ProposedText, option: string | undefined): Binding {
  const options = isElection(text.measure) ? text.measure.options : [];
  const { title, measure } = (option === undefined ? text : options.find((one) => one.option === option)) ?? text;
  if (measure.kind !== 'adopt-protocol')
    throw previewRejections.NothingToPreview({ kind: measure.kind, options: options.map((one) => one.option) });
  return { protocol: measure.protocol, title, clauses: measure.clauses };
}

export const previewInquiry: Inquiry<PreviewQuery, Preview> = {
  name: 'preview',
  answer(log, { proposal, option, since, until }) {
    const state = log.fold(proposalFold, proposalStream(proposal));
    if (state.status === 'absent') throw proposalRejections.NoSuchProposal();
    const proposed = proposedProtocolOf(state.text, option);
    const { title, protocol, clauses } = proposed;
    const from = msOf(since);
    const replay = new ReplayState();
    const judged = zeroCounts();
    const refused = zeroCounts();
    const byClause = new Map(clauses.map(({ id }) => [id, 0]));
    const cases: PreviewCase[] = [];
    const recordRefusedCase = (found: PreviewCase): void => {
      refused[found.act] += 1;
      for (const clause of found.clauses) byClause.set(clause, (byClause.get(clause) ?? 0) + 1);
      if (cases.length < MAX_CASES) cases.push(found);
    };
    /** The proposed protocol, as if its clauses had come into force at the start of the previewed period. */
    const backdated = { ...proposed, since: Object.fromEntries(clauses.map(({ id }) => [id, since])) };
    const checkStayLength = (lot: string, held: HeldMaterial | undefined, position: number, time: number): void => {
      if (!held || time < from) return;
      const at = instantOf(time);
      judged.stay += 1;
      const verdict = evaluateClauses([backdated], { act: 'stay', ...held, at });
      if (!verdict.allowed)
        recordRefusedCase({
          position,
          at,
          act: 'stay',
          lot,
          material: held.material,
          parties: [held.party],
          clauses: verdict.denied.map(({ clause }) => clause),
        });
    };
    const shares = new PreviewedShares(proposed, since);
    let last = { position: 0, time: from };
    for (const event of log.events<ReplayedEvent>(REPLAYED_EVENT_TYPES, 0, Infinity)) {
      last = event;
      shares.addOpeningStockOnce(event.time);
      if (event.type === 'LotRegistered' || isEventOfType<QuantityEvent>(QUANTITY_EVENTS, event))
        shares.recordStockChange(event, replay.community);
      const allotted =
        event.type === 'CustodyOffered' || event.type === 'OfferAccepted'
          ? shares.shareUsedBy(event, replay.community)
          : undefined;
      if (event.type === 'OfferAccepted' || event.type === 'CustodyEntrusted' || event.type === 'CustodyReturned')
        checkStayLength(event.data.lot, replay.stays.get(event.data.lot), event.position, event.time);
      const moved = replay.apply(event);
      if (!moved || event.time < from) {
        if (event.type === 'OfferAccepted') shares.recordGivenAway(event, false);
        continue;
      }
      const { act, moves, asked } = moved;
      const at = instantOf(event.time);
      judged[act] += 1;
      const bindings = replay.bindingsWithProposal(proposed);
      const violations = checkAgainstProposal(
        bindings,
        clauses,
        asked.map((one) => ({ ...replay.withPartyHistory(one, proposed), allotted })),
        at,
      );
      if (event.type === 'OfferAccepted') shares.recordGivenAway(event, violations.clauses.length === 0);
      if (violations.clauses.length === 0) {
        if (act === 'acceptance')
          for (const one of asked)
            if (!evaluateClauses(bindings, toClauseInput(one, at)).allowed) replay.recordTaking(one, at);
        continue;
      }
      const { lot = null, material } = moves.data;
      recordRefusedCase({ position: event.position, at, act, lot, material, ...violations });
    }
    for (const [lot, held] of replay.stays)
      checkStayLength(lot, held, last.position, until === undefined ? last.time : msOf(until));
    const found = clauses.map((clause) => ({
      clause: clause.id,
      words: describeClause(clause, title),
      refused: byClause.get(clause.id) ?? 0,
    }));
    return {
      proposal,
      protocol,
      since,
      judged,
      refused,
      clauses: found,
      cases,
      conflicts: replay.findConflictsWith(proposed, instantOf(last.time)),
    };
  },
};
