// Preview: what a proposal's clauses would have refused of what moved of late. Read from the log alone, each movement judged as things
// stood at its own place.
import { evaluate, wordsOf, type Binding, type Clause, type Conflict, type Held } from '#community';
import {
  isElection,
  proposal as proposalFold,
  proposalRejections,
  proposalStream,
  type ProposedText,
} from '#governance';
import { defineRejections, instantOf, msOf, type Instant } from '#kernel';
import type { Inquiry } from '#runtime';
import { movement, type Asked } from './denial.ts';
import { Ground, isOf, TYPES, type Told } from './preview.replay.ts';
import { PreviewedShares } from './preview.shares.ts';
import { QUANTITY_EVENTS, type QuantityEvent } from '../movements/quantities.ts';

export const previewRejections = defineRejections({
  NothingToPreview: [422, 'this proposal has no clauses to preview', 'Choose one that adopts a protocol.'],
});

/** `stay`: a lot's time with somebody, over or not. */
export const PREVIEWED = ['intake', 'request', 'offer', 'acceptance', 'stay'] as const;
export type Previewed = (typeof PREVIEWED)[number];
type ByAct = Record<Previewed, number>;

export interface PreviewAsked {
  readonly proposal: string;
  /** Code of the option, of a proposal that has several. */
  readonly option?: string;
  /** Movements from this instant on, by log time. */
  readonly since: Instant;
  /** What is somewhere still is judged by its time there until then; absent: until the last movement. */
  readonly until?: Instant;
}

/** A movement that would have been refused. */
export interface PreviewCase {
  readonly position: number;
  readonly at: Instant;
  readonly act: Previewed;
  readonly lot: string | null;
  readonly material: string;
  /** PartyIds of who would not have got it. */
  readonly parties: readonly string[];
  /** Ids of the clauses that would have denied it. */
  readonly clauses: readonly string[];
}

export interface Preview {
  readonly proposal: string;
  readonly protocol: string;
  readonly since: Instant;
  /** What happened … */
  readonly judged: Readonly<ByAct>;
  /** … and how much of it would have been refused. */
  readonly refused: Readonly<ByAct>;
  readonly clauses: readonly { readonly clause: string; readonly words: string; readonly refused: number }[];
  /** The first of them, in the order of the log. */
  readonly cases: readonly PreviewCase[];
  /** Clauses in force that it would be at odds with. */
  readonly conflicts: readonly Conflict[];
}

const MOST_CASES = 50;

const none = (): ByAct => ({ intake: 0, request: 0, offer: 0, acceptance: 0, stay: 0 });

/** Ids of the proposed clauses that deny any of what was asked, in the order of the text. */
function denying(
  bindings: readonly Binding[],
  clauses: readonly Clause[],
  asked: readonly Asked[],
  at: Instant,
): { clauses: string[]; parties: string[] } {
  const [found, parties] = [new Set<string>(), new Set<string>()];
  for (const one of asked) {
    const verdict = evaluate(bindings, movement(one, at));
    if (verdict.allowed) continue;
    parties.add(one.holder.id);
    for (const { clause } of verdict.denied) found.add(clause);
  }
  return { clauses: clauses.flatMap(({ id }) => (found.has(id) ? [id] : [])), parties: [...parties] };
}

/** The text that would put clauses in force. @throws Rejection NothingToPreview */
function proposedIn(text: ProposedText, option: string | undefined): Binding {
  const options = isElection(text.measure) ? text.measure.options : [];
  const { title, measure } = (option === undefined ? text : options.find((one) => one.option === option)) ?? text;
  if (measure.kind !== 'adopt-protocol')
    throw previewRejections.NothingToPreview({ kind: measure.kind, options: options.map((one) => one.option) });
  return { protocol: measure.protocol, title, clauses: measure.clauses };
}

export const preview: Inquiry<PreviewAsked, Preview> = {
  name: 'preview',
  answer(log, { proposal, option, since, until }) {
    const state = log.fold(proposalFold, proposalStream(proposal));
    if (state.status === 'absent') throw proposalRejections.NoSuchProposal();
    const proposed = proposedIn(state.text, option);
    const { title, protocol, clauses } = proposed;
    const from = msOf(since);
    const [ground, judged, refused, byClause] = [
      new Ground(),
      none(),
      none(),
      new Map(clauses.map(({ id }) => [id, 0])),
    ];
    const cases: PreviewCase[] = [];
    const refuse = (found: PreviewCase): void => {
      refused[found.act] += 1;
      for (const clause of found.clauses) byClause.set(clause, (byClause.get(clause) ?? 0) + 1);
      if (cases.length < MOST_CASES) cases.push(found);
    };
    /** As if the clauses had come into force when the time looked at began. */
    const stands = { ...proposed, since: Object.fromEntries(clauses.map(({ id }) => [id, since])) };
    const judgeStay = (lot: string, held: Held | undefined, position: number, time: number): void => {
      if (!held || time < from) return;
      const at = instantOf(time);
      judged.stay += 1;
      const verdict = evaluate([stands], { act: 'stay', ...held, at });
      if (!verdict.allowed)
        refuse({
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
    for (const event of log.events<Told>(TYPES, 0, Infinity)) {
      last = event;
      shares.begin(event.time);
      if (event.type === 'LotRegistered' || isOf<QuantityEvent>(QUANTITY_EVENTS, event))
        shares.stocked(event, ground.community);
      const allotted =
        event.type === 'CustodyOffered' || event.type === 'OfferAccepted'
          ? shares.allotted(event, ground.community)
          : undefined;
      if (event.type === 'OfferAccepted' || event.type === 'CustodyEntrusted' || event.type === 'CustodyReturned')
        judgeStay(event.data.lot, ground.stays.get(event.data.lot), event.position, event.time);
      const moved = ground.take(event);
      if (!moved || event.time < from) {
        if (event.type === 'OfferAccepted') shares.given(event, false);
        continue;
      }
      const { act, moves, asked } = moved;
      const at = instantOf(event.time);
      judged[act] += 1;
      const bindings = ground.bindings(proposed);
      const by = denying(
        bindings,
        clauses,
        asked.map((one) => ({ ...ground.limited(one, proposed), allotted })),
        at,
      );
      if (event.type === 'OfferAccepted') shares.given(event, by.clauses.length === 0);
      if (by.clauses.length === 0) {
        if (act === 'acceptance')
          for (const one of asked) if (!evaluate(bindings, movement(one, at)).allowed) ground.takes(one, at);
        continue;
      }
      const { lot = null, material } = moves.data;
      refuse({ position: event.position, at, act, lot, material, ...by });
    }
    for (const [lot, held] of ground.stays)
      judgeStay(lot, held, last.position, until === undefined ? last.time : msOf(until));
    const found = clauses.map((clause) => ({
      clause: clause.id,
      words: wordsOf(clause, title),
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
      conflicts: ground.conflicts(proposed, instantOf(last.time)),
    };
  },
};
