// Counts elections. Options are chosen by approval or ranking, one for each seat, and each must beat the status quo
// under the decision rule.
import { hash } from 'node:crypto';
import { decideApproval, hasQuorum, type DecisionRule, type Outcome } from '#community';
import { ABSTAIN, parseApprovals, parseRanking, STATUS_QUO } from '../proposal-state/choice.ts';
import type { ChooseOne, ElectionMethod } from '../proposal-state/measure.ts';
import { winnersOf } from '../proposal-state/seats.ts';
import { beats, rankBySchulze, unbeatenOptions, type EqualLinks, type PreferenceMatrix } from './schulze.ts';

/**
 * An election's totals. `ballots` excludes abstentions. Options are indexed as in the measure, with the status quo
 * last.
 */
export type ElectionCount = { readonly ballots: number; readonly abstain: number } & (
  | { readonly method: 'approval'; readonly approvals: readonly number[] }
  /** `[i][j]` is the number of ballots that rank option i above option j. */
  | { readonly method: 'ranked'; readonly pairwise: PreferenceMatrix }
);

/** An election's result, with enough detail to follow each step. Options are identified by code. */
export type Election = {
  readonly options: readonly string[];
  /** The options that have enough support against the status quo to meet the decision rule's threshold and floor. */
  readonly eligible: readonly string[];
  /** The eligible options tied for the last seat, if there is a tie. */
  readonly tied?: readonly string[];
  /** The winner, or the first of several. */
  readonly elected?: string;
  /** The number of seats, if there are several. */
  readonly seats?: number;
  /** Those who fill the seats, best first, if there are several seats. */
  readonly winners?: readonly string[];
} & (
  | { readonly method: 'approval'; readonly approvals: readonly number[] }
  /** The status quo is last in `options`. `paths`, `opposed` and `order` come from the Schulze method. */
  | {
      readonly method: 'ranked';
      readonly pairwise: PreferenceMatrix;
      readonly paths: PreferenceMatrix;
      readonly opposed?: PreferenceMatrix;
      readonly order: readonly (readonly string[])[];
    }
);

/** How often each choice was made. */
export type Choices = Iterable<readonly [choice: string, times: number]>;

/**
 * Adds up an election's choices, converting them if `method` is not the one they were cast for. A ranking approves the
 * options above the status quo. An approval ranks the approved options equally above the status quo, and the rest below
 * it.
 */
export function countElection(
  { method: castFor, options }: ChooseOne,
  choices: Choices,
  method: ElectionMethod = castFor,
): ElectionCount {
  const codes = options.map(({ option }) => option);
  const places = new Map([...codes, STATUS_QUO].map((code, place) => [code, place]));
  const approvals = new Float64Array(codes.length);
  const size = places.size;
  const above = new Float64Array(size * size);
  const ranking: Ranking = { ranks: new Int32Array(size), order: new Int32Array(size), worse: new Int32Array(size) };
  const { ranks } = ranking;
  let ballots = 0;
  let abstain = 0;
  for (const [choice, times] of choices) {
    if (choice === ABSTAIN) {
      abstain += times;
      continue;
    }
    ballots += times;
    fillRanking(castFor, choice, places, ranking);
    if (method === 'approval') {
      for (let i = 0; i < codes.length; i += 1)
        if ((ranks[i] ?? 0) < (ranks[size - 1] ?? 0)) approvals[i] = (approvals[i] ?? 0) + times;
    } else addToPairwiseMatrix(ranking, above, times);
  }
  if (method === 'approval') return { method, ballots, abstain, approvals: [...approvals] };
  return {
    method,
    ballots,
    abstain,
    pairwise: Array.from({ length: size }, (_, i) => [...above.subarray(i * size, (i + 1) * size)]),
  };
}

/** Buffers for one parsed choice, reused for each ballot. */
interface Ranking {
  /** Each option's rank, with 0 as best. Unlisted options share the last rank. */
  readonly ranks: Int32Array;
  /** Options, best first. */
  readonly order: Int32Array;
  /** For each place in `order`, the index at which the strictly lower-ranked options begin. */
  readonly worse: Int32Array;
}

function fillRanking(
  castFor: ElectionMethod,
  choice: string,
  places: ReadonlyMap<string, number>,
  { ranks, order, worse }: Ranking,
): void {
  const last = places.size;
  ranks.fill(last);
  const groups = castFor === 'ranked' ? parseRanking(choice) : [parseApprovals(choice), [STATUS_QUO]];
  let next = 0;
  for (const [rank, group] of groups.entries()) {
    const first = next;
    for (const code of group) {
      const option = places.get(code) as number;
      ranks[option] = rank;
      order[next++] = option;
    }
    worse.fill(next, first, next);
  }
  worse.fill(last, next);
  for (let option = 0; next < last; option += 1) if (ranks[option] === last) order[next++] = option;
}

/**
 * Adds a ranking to the pairwise matrix. Visits each pair once, better option first, so it never has to compare ranks.
 */
function addToPairwiseMatrix({ order, worse }: Ranking, above: Float64Array, times: number): void {
  const size = order.length;
  for (let i = 0; i < size; i += 1) {
    const row = (order[i] as number) * size;
    for (let j = worse[i] as number; j < size; j += 1) {
      const pair = row + (order[j] as number);
      above[pair] = (above[pair] as number) + times;
    }
  }
}

export interface ElectionTerms {
  readonly rule: DecisionRule;
  /** The number of people on the roll. */
  readonly roll: number;
  /** The seed for a tie-breaking draw. It was fixed before the vote opened. */
  readonly rollRoot: string;
  /** How to compare head-to-head wins with equal support, as fixed at the freeze. */
  readonly equalLinks?: EqualLinks | undefined;
}

/**
 * Fills the seats with the best eligible options: those with the most approvals, or the highest in the Schulze order.
 * If none is eligible, nothing changes. An option is eligible if its support meets the threshold and the floor. In an
 * approval vote, support is its share of the non-abstaining ballots. In a ranking, it is measured head to head against
 * the status quo, which the option must also beat by strongest paths.
 */
export function decideElection(
  { options, tie, seats = 1 }: ChooseOne,
  count: ElectionCount,
  { rule, roll, rollRoot, equalLinks }: ElectionTerms,
): { readonly outcome: Outcome; readonly election: Election } {
  const codes = options.map(({ option }) => option);
  const { result, eligible, bestOf } =
    count.method === 'approval'
      ? compareByApproval(codes, count, rule, roll)
      : compareByRanking(codes, count, { rule, roll, equalLinks });
  const codesOf = (some: readonly number[]): string[] => codes.filter((_, i) => some.includes(i));
  const election = { ...result, eligible: codesOf(eligible), ...(seats > 1 && { seats, winners: [] }) };
  if (!hasQuorum(rule, { decisive: count.ballots, any: count.ballots + count.abstain, roll }))
    return { outcome: 'NoQuorum', election };
  if (eligible.length === 0) return { outcome: 'NotApproved', election };
  const { seated, contenders } = fillSeats(seats, eligible, bestOf);
  const tied = codesOf(contenders);
  const drawn = tie === 'lot' ? drawOrder(tied, rollRoot).slice(0, seats - seated.flat().length) : [];
  // Equals are listed by code, so that the order of the options decides nothing.
  const winners = [...seated.flatMap((equals) => codesOf(equals).toSorted()), ...drawn];
  const [elected] = winners;
  const settled = { ...election, ...(tied.length > 0 && { tied }) };
  if (elected === undefined) return { outcome: 'Tied', election: settled };
  return { outcome: 'passed', election: { ...settled, elected, ...(seats > 1 && { winners }) } };
}

/**
 * Seats the best options, a group of equals at a time. `contenders` is the first group that is too large for the seats
 * that are left. Nobody behind them gets a seat.
 */
function fillSeats(seats: number, eligible: readonly number[], bestOf: (among: readonly number[]) => number[]) {
  const seated: number[][] = [];
  for (let [left, free] = [eligible, seats]; left.length > 0 && free > 0;) {
    const best = bestOf(left);
    if (best.length > free) return { seated, contenders: best };
    seated.push(best);
    left = left.filter((i) => !best.includes(i));
    free -= best.length;
  }
  return { seated, contenders: [] };
}

type Counted<M extends ElectionMethod> = Extract<ElectionCount, { readonly method: M }>;

function compareByApproval(
  codes: readonly string[],
  { method, approvals, ballots }: Counted<'approval'>,
  rule: DecisionRule,
  roll: number,
) {
  const approvalsFor = (i: number): number => approvals[i] ?? 0;
  const eligible = codes
    .map((_, i) => i)
    .filter((i) => decideApproval(rule, { yes: approvalsFor(i), no: ballots - approvalsFor(i), roll }) === 'passed');
  return {
    result: { method, options: codes, approvals },
    eligible,
    bestOf: (among: readonly number[]) => among.filter((i) => among.every((j) => approvalsFor(i) >= approvalsFor(j))),
  };
}

function compareByRanking(
  codes: readonly string[],
  { method, pairwise }: Counted<'ranked'>,
  { rule, roll, equalLinks }: Omit<ElectionTerms, 'rollRoot'>,
) {
  const { paths, opposed, strengths, order } = rankBySchulze(pairwise, equalLinks);
  const quo = codes.length;
  const all = [...codes, STATUS_QUO];
  const countRankedAbove = (i: number, j: number): number => pairwise[i]?.[j] ?? 0;
  const passesAgainstStatusQuo = (i: number): boolean =>
    decideApproval(rule, { yes: countRankedAbove(i, quo), no: countRankedAbove(quo, i), roll }) === 'passed';
  const eligible = codes.map((_, i) => i).filter((i) => passesAgainstStatusQuo(i) && beats(strengths, i, quo));
  const result = {
    method,
    options: all,
    pairwise,
    paths,
    ...(opposed ? { opposed } : {}),
    order: order.map((group) => group.map((i) => all[i] as string)),
  };
  return { result, eligible, bestOf: (among: readonly number[]) => unbeatenOptions(strengths, among) };
}

/**
 * Breaks a tie by a draw: the codes are ordered by the SHA-256 of the roll's root and that code, lowest first. Anyone
 * who knows the root can repeat it, and list order does not matter.
 */
function drawOrder(tied: readonly string[], rollRoot: string): string[] {
  const ticketOf = (code: string): string => hash('sha256', `${rollRoot}\n${code}`);
  return tied.toSorted((a, b) => (ticketOf(a) < ticketOf(b) ? -1 : 1));
}

/** A comparable key for a result's effect: what is enacted, or nothing. All ways of failing give the same key. */
export function effectOfResult({ outcome, election }: { readonly outcome: Outcome; readonly election?: Election }) {
  const winners = election ? winnersOf(election).toSorted() : [];
  return outcome === 'passed' ? `passed ${winners.join()}` : 'nothing';
}
