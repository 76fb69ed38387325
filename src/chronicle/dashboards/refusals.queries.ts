// Counts what protocols and barriers refused: in all, by party and by protocol.
import { countedAs, type CommunityTables } from '#community';
import {
  countBlockedOffers,
  countSiphonAttempts,
  countUpheldAttempts,
  type DefenceTables,
  type RefusalCount,
} from '#defence/defence-log';
import { countSteps, divideIntoSteps, type Period } from '#kernel';
import type { Counted, Dashboard, Kept, ProtocolShown } from './dashboard.ts';
import type { Scope } from './scope.ts';

const MAX_WEEKS = 60;

/** The refusals of one step. */
interface Refusals extends Period {
  readonly attempts: readonly RefusalCount[];
  readonly offers: readonly RefusalCount[];
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

export const counted = (bySteps: readonly number[]): Counted => ({ count: sum(bySteps), bySteps });

export const countAll = (refusals: readonly RefusalCount[]): number => sum(refusals.map(({ count }) => count));

const select = (steps: readonly Refusals[], isWanted: (one: RefusalCount) => boolean): Refusals[] =>
  steps.map((step) => ({ ...step, attempts: step.attempts.filter(isWanted), offers: step.offers.filter(isWanted) }));

export function readRefusals(
  defence: DefenceTables,
  { material }: Pick<Scope, 'material'>,
  periods: readonly Period[],
): Refusals[] {
  const attempts = countSiphonAttempts(defence, periods);
  const offers = countBlockedOffers(defence, periods);
  const steps = periods.map(({ from, to }, n) => ({ from, to, attempts: attempts[n] ?? [], offers: offers[n] ?? [] }));
  return material === undefined ? steps : select(steps, (one) => one.material === material);
}

export function countKept(steps: readonly Refusals[]): Kept {
  const siphonAttempts = countAll(steps.flatMap(({ attempts }) => attempts));
  const blockedOffers = countAll(steps.flatMap(({ offers }) => offers.filter(({ party }) => party !== '')));
  return { count: siphonAttempts + blockedOffers, siphonAttempts, blockedOffers };
}

/** How often one protocol or barrier refused outsiders in a period. */
export const countKeptUnder = (defence: DefenceTables, key: string, period: Period): Kept =>
  countKept(select(readRefusals(defence, { material: undefined }, [period]), ({ rules }) => rules.includes(key)));

const countKeptBySteps = (steps: readonly Refusals[]): Kept & Counted => ({
  ...countKept(steps),
  bySteps: steps.map((step) => countKept([step]).count),
});

const countAttempts = (steps: readonly Refusals[]): Counted => counted(steps.map(({ attempts }) => countAll(attempts)));

/** Each outside party's own refusals. It passes over them once, because there can be many parties. */
function divideByParty(steps: readonly Refusals[], people: CommunityTables): [string, Refusals[]][] {
  const group = (refusals: readonly RefusalCount[]) => Map.groupBy(refusals, ({ party }) => countedAs(people, party));
  const grouped = steps.map((step) => ({ ...step, attempts: group(step.attempts), offers: group(step.offers) }));
  const parties = new Set(grouped.flatMap(({ attempts, offers }) => [...attempts.keys(), ...offers.keys()]));
  parties.delete('');
  return [...parties].map((party) => [
    party,
    grouped.map((step) => ({
      ...step,
      attempts: step.attempts.get(party) ?? [],
      offers: step.offers.get(party) ?? [],
    })),
  ]);
}

type Totals = Pick<Dashboard, 'keptFromOutsiders' | 'siphonAttempts' | 'blockedOffers'>;
type OfProtocol = Pick<ProtocolShown, 'refusals' | 'refusalsOverTime' | 'blockedOffers' | 'keptFromOutsiders'>;

function countUnder(key: string, marks: readonly Refusals[]): OfProtocol {
  const own = select(marks, ({ rules }) => rules.includes(key));
  const kept = countKept(own);
  const overTime = own
    .map((mark) => ({ from: mark.from, to: mark.to, ...countKept([mark]) }))
    .filter(({ count }) => count > 0);
  return {
    refusals: kept.siphonAttempts,
    refusalsOverTime: overTime.flatMap(({ from, to, siphonAttempts: count }) => (count > 0 ? { from, to, count } : [])),
    blockedOffers: countAll(own.flatMap(({ offers }) => offers)),
    keptFromOutsiders: { ...kept, overTime },
  };
}

/** The period's totals, and a way to count what one protocol or barrier refused. */
export function countRefusals(
  defence: DefenceTables,
  people: CommunityTables,
  scope: Scope,
): { readonly totals: Totals; readonly under: (key: string) => OfProtocol } {
  const { period, step, clearance } = scope;
  if (!clearance.totals)
    return {
      totals: { keptFromOutsiders: null, siphonAttempts: null, blockedOffers: null },
      under: () => ({ refusals: null, refusalsOverTime: null, blockedOffers: null, keptFromOutsiders: null }),
    };
  const steps = readRefusals(defence, scope, scope.steps);
  const hasWeeks = step === 'month' && countSteps(period, 'week') <= MAX_WEEKS;
  const marks = hasWeeks ? readRefusals(defence, scope, divideIntoSteps(period, 'week')) : steps;
  const parties = clearance.everything ? divideByParty(steps, people) : undefined;
  const byParty = <T extends Counted>(count: (own: readonly Refusals[]) => T) =>
    parties
      ?.map(([party, own]) => ({ party, name: people.party.get(party)?.name ?? party, ...count(own) }))
      .filter((one) => one.count > 0)
      .toSorted((a, b) => b.count - a.count || (a.party < b.party ? -1 : 1)) ?? null;
  const upheld = countUpheldAttempts(defence, period).filter(
    ({ material }) => (scope.material ?? material) === material,
  );
  const countUpheld = (party: string) => countAll(upheld.filter((one) => countedAs(people, one.party) === party));
  const keptFrom = byParty(countKeptBySteps)?.map((one) => ({ ...one, upheld: countUpheld(one.party) })) ?? null;
  return {
    totals: {
      keptFromOutsiders: { ...countKeptBySteps(steps), parties: keptFrom },
      siphonAttempts: { ...countAttempts(steps), parties: byParty(countAttempts) },
      blockedOffers: counted(steps.map(({ offers }) => countAll(offers))),
    },
    under: (key) => countUnder(key, marks),
  };
}
