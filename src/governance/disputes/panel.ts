// Draws the judges for a dispute about a vote or a case about material. Naming somebody in the complaint, or stepping
// aside, never shrinks the panel. Otherwise a party could narrow it down to a judge of their choice.
import { drawCandidates } from '#community';
import { defineRejections, instantOf, msOf, type Instant, type Rejection } from '#kernel';
import { BENCHES, JUDGE_ROLES, type Bench, type JudgeRole, type DrawPool } from './dispute.events.ts';

export const MAX_NAMED = 2;

/** Only this many members, the first in the draw, are recorded as candidates. A whole town would not fit in an event. */
const MAX_MEMBERS_RECORDED = 100;

const NO_POOL: DrawPool = { office: 'steward', candidates: [] };

export const panelRejections = defineRejections({
  CannotBeNamed: [422, 'a complaint can name only other members', 'Describe anybody else in your text.'],
  TooFewJudgesLeft: [
    422,
    'without the people you name, too few would be left to judge',
    'Name fewer people, and say in your text who was involved.',
  ],
  OtherSideNotHeard: [
    409,
    'the other side still has time to answer',
    'Give your opinion once they have answered, or when half of the time for the dispute has passed.',
  ],
  TooLateToStepAside: [
    409,
    'you have already given an opinion, so you cannot step aside',
    'You can change it until there is a ruling.',
  ],
  NobodyToStepIn: [
    409,
    'nobody uninvolved is left to take your place',
    'You need not give an opinion. Without a majority by the deadline, there is no ruling.',
  ],
});

/** The people in good standing when a complaint was made. */
export interface Candidates {
  readonly holders: Readonly<Record<Bench, readonly string[]>>;
  /** The stewards at the time of the matter. One who has resigned since still has colleagues in office. */
  readonly stewardsThen?: readonly string[];
  /** Read only as far as needed, because reading every member of a town is slow. */
  readonly members: () => Iterable<string>;
}

export interface DrawTerms extends Candidates {
  readonly isBarred: (person: string) => boolean;
  /** Those who stepped aside from a dispute on the same subject. Like people named, they leave a seat to be filled. */
  readonly steppedAside?: readonly string[];
  /** Those who opened an earlier dispute on the same subject. */
  readonly earlierComplainants?: readonly string[];
  /** People who are drawn only if nobody else is left. */
  readonly lastResort?: readonly string[];
}

/** Whether a person holds a role now. */
export type Holds = (role: JudgeRole, person: string) => boolean;

/** The groups that have somebody who may judge, in the order in which they are drawn from. */
function* poolsOf(terms: DrawTerms, roles: readonly JudgeRole[], without: readonly string[] = []): Generator<DrawPool> {
  const { holders, members, isBarred, lastResort = [] } = terms;
  const drawnLater = new Set(roles.indexOf('member') < roles.indexOf('steward') ? holders.steward : []);
  for (const spared of lastResort.length === 0 ? [without] : [[...without, ...lastResort], without]) {
    for (const office of roles) {
      const all = office === 'member' ? [...members()].filter((one) => !drawnLater.has(one)) : holders[office];
      const candidates = all.filter((one) => !isBarred(one) && !spared.includes(one));
      // Members are sorted once they are shortlisted.
      if (candidates.length > 0) yield { office, candidates: office === 'member' ? candidates : candidates.toSorted() };
    }
  }
}

/** How many people may judge, counting no further than `most`. */
function countEligible({ holders, members, isBarred }: DrawTerms, without: readonly string[], most: number): number {
  const eligible = new Set<string>();
  for (const group of [() => holders.arbiter, () => holders.steward, members])
    for (const one of group()) {
      if (!isBarred(one) && !without.includes(one)) eligible.add(one);
      if (eligible.size >= most) return most;
    }
  return eligible.size;
}

/** The largest odd number up to `count`, or zero. With an odd panel, upholding and rejecting need the same majority. */
const roundDownToOdd = (count: number): number => (count % 2 === 1 ? count : Math.max(0, count - 1));

const listLeftOut = ({ steppedAside = [] }: DrawTerms, named: readonly string[]) => [...named, ...steppedAside];

/** The arbiters who set the panel's size. Empty if none of them can judge. */
function listArbitersInDraw(terms: DrawTerms, named: readonly string[]): readonly string[] {
  const { lastResort = [] } = terms;
  const [first] = poolsOf(terms, BENCHES);
  if (first?.office !== 'arbiter') return [];
  const isEveryArbiterIn = (people: readonly string[]): boolean =>
    first.candidates.every((one) => people.includes(one));
  const areSpared = isEveryArbiterIn(lastResort) && countEligible(terms, lastResort, 1) > 0;
  return areSpared || isEveryArbiterIn(listLeftOut(terms, named)) ? [] : first.candidates;
}

/** If no arbiter can judge and a steward took part, the other stewards are that person's colleagues, and come last. */
function orderOfRoles(terms: DrawTerms, named: readonly string[]): readonly JudgeRole[] {
  const { holders, stewardsThen = [], isBarred, earlierComplainants = [], lastResort = [] } = terms;
  const involved = [...named, ...earlierComplainants, ...lastResort];
  const hasStewardTakenPart = [...holders.steward, ...stewardsThen].some(
    (one) => isBarred(one) || involved.includes(one),
  );
  const areStewardsLast = hasStewardTakenPart && listArbitersInDraw(terms, named).length === 0;
  return areStewardsLast ? ['arbiter', 'member', 'steward'] : JUDGE_ROLES;
}

/** How many of the charter's seats are filled: by the arbiters, or else by whoever is not involved. */
export function planPanel(terms: DrawTerms, panel: number, named: readonly string[] = []) {
  const arbiters = listArbitersInDraw(terms, named);
  const wanted = Math.min(panel, arbiters.length) || countEligible(terms, terms.lastResort ?? [], panel) || panel;
  // `checkNames` made sure that there are enough people, but somebody may have become a party since.
  return { arbiters, seats: roundDownToOdd(countEligible(terms, listLeftOut(terms, named), wanted)) };
}

const shortlistOf = (seed: string, { office, candidates }: DrawPool): readonly string[] =>
  office === 'member' ? drawCandidates(seed, candidates, MAX_MEMBERS_RECORDED).toSorted() : candidates;

/** Draws from each pool in turn until the seats are filled. Returns the judges, and the pools that were needed. */
export function fillSeats(seed: string, seats: number, pools: Iterable<DrawPool>) {
  const judges: string[] = [];
  const used: DrawPool[] = [];
  for (const { office, candidates: all } of seats === 0 ? [] : pools) {
    const candidates = shortlistOf(seed, { office, candidates: all.filter((one) => !judges.includes(one)) });
    if (candidates.length > 0) used.push({ office, candidates });
    if (judges.push(...drawCandidates(seed, candidates, seats - judges.length)) === seats) break;
  }
  return { judges, used };
}

export interface Draw extends DrawPool {
  /** The further pools that were needed to fill the seats. */
  readonly reserves?: readonly DrawPool[];
  readonly judges: readonly string[];
}

export function drawPanel(seed: string, terms: DrawTerms, panel: number, named: readonly string[]): Draw {
  const { arbiters, seats } = planPanel(terms, panel, named);
  const without = listLeftOut(terms, named);
  function* pools(): Generator<DrawPool> {
    yield { office: 'arbiter', candidates: arbiters.filter((one) => !without.includes(one)) };
    yield* poolsOf(terms, orderOfRoles(terms, named), without);
  }
  const { judges, used } = fillSeats(seed, seats, pools());
  const [first = NO_POOL, ...reserves] = used;
  return { ...first, ...(reserves.length > 0 && { reserves }), judges };
}

export function checkNames(
  named: readonly string[],
  terms: DrawTerms,
  panel: number,
  { actor, holds }: { readonly actor: string; readonly holds: Holds },
): Rejection | undefined {
  if (named.length === 0) return undefined;
  if (named.some((one) => one === actor || !holds('member', one))) return panelRejections.CannotBeNamed();
  const { seats } = planPanel(terms, panel);
  return planPanel(terms, panel, named).seats < seats ? panelRejections.TooFewJudgesLeft({ seats }) : undefined;
}

/** The next in the draw who can still serve. `from` lists the people left in that pool, so that anybody can check. */
export function findSuccessor(
  seed: string,
  terms: DrawTerms,
  { named, judges }: { readonly named: readonly string[]; readonly judges: readonly string[] },
  holds: Holds,
): { readonly judge: string; readonly from: DrawPool } | undefined {
  for (const pool of poolsOf(terms, orderOfRoles(terms, named), [...listLeftOut(terms, named), ...judges])) {
    const { office } = pool;
    const order = drawCandidates(seed, shortlistOf(seed, pool), Infinity);
    const judge = order.find((one) => holds(office, one));
    if (judge !== undefined)
      return { judge, from: { office, candidates: order.slice(order.indexOf(judge)).toSorted() } };
  }
  return undefined;
}

/** The role that a judge must keep until the ruling. Somebody who fills in from another pool need only be a member. */
export const roleRequiredOf = (judge: string, { office, candidates }: DrawPool): JudgeRole =>
  candidates.includes(judge) ? office : 'member';

/** The deadline for the other side's answer: halfway to the ruling's, which leaves the judges the second half. */
export const answerDeadline = (opened: number, until: Instant): Instant =>
  instantOf(Math.floor((opened + msOf(until)) / 2));
