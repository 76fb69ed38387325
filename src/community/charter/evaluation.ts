// Evaluates an action against the clauses in force, and lists every clause that forbids it. All functions here are
// pure.
import {
  add,
  compare,
  instantOf,
  msOf,
  msOfDuration,
  subtract,
  multiplyQuantity,
  type Instant,
  type Quantity,
  type Role,
} from '#kernel';
import {
  coversMaterialOrInputs,
  coversMaterial,
  describeDuration,
  describeClause,
  rationsIn,
  type Allocation,
  type BarrierResponse,
  type Binding,
  type Clause,
  type Closure,
  type Composition,
  type Quota,
  type Ration,
  type Untouchable,
} from './clause.ts';
import { isMeasuredLikeRation, rationBalanceOf } from './ration.ts';
import { sumQuotaUsage } from './quota.ts';

/** What a party acquires: custody (responsibility for the material), ownership (the right to it), or both. */
export type Acquired = 'custody' | 'ownership' | 'ownership-and-custody';

/** An amount that a party has received or is about to receive. */
export interface Taking {
  readonly material: string;
  /** Always a mass, except under a ration. */
  readonly quantity: Quantity;
  /** When the party received it. Absent while the amount is reserved and on its way. */
  readonly at?: Instant;
  /** When it counts against a quota, if a keeper stated that time. Rations and shares go by `at`. */
  readonly countsAt?: Instant | undefined;
  /** When the quota began, if it was taken before then. It limits only other entries from before that time. */
  readonly countsUntil?: Instant;
}

/** For each party id named in a quota, the amounts that the party and its affiliates have taken. */
export type Takings = Readonly<Record<string, readonly Taking[]>>;

/** The recipient of an allocation, and how much of its shares it has used. */
export interface AllocationUsage {
  /** A party's id, or the code of a purpose. */
  readonly to: string;
  /**
   * Usage of each allocation clause, keyed by `clauseKey`. `yielded` is the total to share out, and `taken` is what
   * this recipient has had so far.
   */
  readonly of: Readonly<Record<string, { readonly yielded: Quantity; readonly taken: Quantity }>>;
}

/** An intake, request, offer or acceptance that would move a material to a party. */
export interface Movement extends Composition {
  readonly act: 'intake' | 'request' | 'offer' | 'acceptance';
  /** Id of the receiving party. */
  readonly party: string;
  /** Whether that party is outside the community (`isExternal`). */
  readonly external: boolean;
  readonly gets: Acquired;
  /** Roles of the person who takes custody. */
  readonly roles: readonly Role[];
  /** One list of roles for each person who has confirmed the handover as a second person. */
  readonly seconded: readonly (readonly Role[])[];
  /** The times of the party's refused requests, oldest first. */
  readonly attempts: readonly Instant[];
  /** Absent if the quantity cannot be expressed as a mass. */
  readonly mass?: Quantity;
  /** Usage of each quota that the party can draw on. Absent if there are none. */
  readonly takings?: Takings;
  /** When it counts against a quota, if that is earlier than `at`. */
  readonly countsAt?: Instant;
  /** The `clauseKey` of each clause under which the party owes a report or has held material for too long. */
  readonly overdue?: readonly string[];
  /** True if a barrier in force covers the material. */
  readonly keptIn?: boolean;
  /** Set when the community is giving the material away, so that allocation clauses apply. */
  readonly allotted?: AllocationUsage;
  /** Set when a member would take the community's material to keep: how much, and what they took before. */
  readonly rationed?: { readonly quantity: Quantity; readonly earlier: readonly Taking[] };
  readonly at: Instant;
}

/** Describes how long a party has held a material, so that this can be checked against `dwell` clauses. */
interface Stay {
  readonly act: 'stay';
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
  readonly at: Instant;
}

/** A check on whether the report that a clause requires is overdue. */
interface ReportDue {
  readonly act: 'due';
  readonly protocol: string;
  readonly clause: string;
  /** The time of the last report, or when the clause came into force if that is later. */
  readonly last: Instant;
  readonly at: Instant;
}

export type EvaluationSubject = Movement | Stay | ReportDue;

export interface Denial {
  readonly protocol: string;
  /** Id of the clause within the protocol. */
  readonly clause: string;
  /** The reason, as English text for the person who is refused. */
  readonly words: string;
}

export type Verdict = { readonly allowed: true } | { readonly allowed: false; readonly denied: readonly Denial[] };

/** A key that identifies a clause across all protocols. */
export const clauseKey = (protocol: string, clause: string): string => `${protocol} ${clause}`;

/** Whether this act gives the party physical custody. A request, an offer or a change of owner alone does not. */
const takesCustody = ({ act, gets }: Movement): boolean =>
  (act === 'intake' || act === 'acceptance') && gets !== 'ownership';

const addDurationMs = (since: Instant, by: Parameters<typeof msOfDuration>[0]): number =>
  msOf(since) + msOfDuration(by);

/**
 * The clause's quotas that apply to a movement. Quotas never apply to an intake, to a quantity without a mass, or to
 * products made from the materials.
 */
const applicableQuotas = (clause: Untouchable, { act, material, mass, takings = {} }: Movement): readonly Quota[] =>
  act === 'intake' || mass === undefined || !coversMaterial(clause, material)
    ? []
    : (clause.quotas ?? []).filter(({ party }) => Object.hasOwn(takings, party));

const sumUsageFor = (quota: Quota, clause: Untouchable, { takings, at, countsAt }: Movement): Quantity =>
  sumQuotaUsage(quota, clause, takings?.[quota.party] ?? [], at, countsAt);

/** True if at least one quota applies to the movement and none would be exceeded. */
function isWithinQuotas(clause: Untouchable, movement: Movement): boolean {
  const { mass } = movement;
  const quotas = applicableQuotas(clause, movement);
  return (
    mass !== undefined &&
    quotas.length > 0 &&
    quotas.every((quota) => compare(add(sumUsageFor(quota, clause, movement), mass), quota.quantity) <= 0)
  );
}

function isExemptFromUntouchable(clause: Untouchable, movement: Movement, protocols: readonly Binding[]): boolean {
  const { party, gets } = movement;
  const { exceptions, carriers = [], mandates = [] } = clause;
  if (exceptions.includes(party) || (gets === 'custody' && carriers.includes(party))) return true;
  if (
    mandates.some(
      (mandate) => mandate.party === party && protocols.some(({ protocol }) => protocol === mandate.protocol),
    )
  )
    return true;
  return isWithinQuotas(clause, movement);
}

/** A lot that no ration on its material can count is denied. Otherwise measuring it another way would evade them. */
function exceedsRation(ration: Ration, { rationed, gets, material, at }: Movement, all: readonly Binding[]): boolean {
  if (!rationed || gets === 'custody') return false;
  const { quantity, earlier } = rationed;
  if (isMeasuredLikeRation(ration, quantity)) return compare(quantity, rationBalanceOf(ration, earlier, at).left) > 0;
  return !all.some(({ clauses }) => rationsIn(clauses, material).some((one) => isMeasuredLikeRation(one, quantity)));
}

/** Explains a denial: the clause itself, plus details such as the remaining quota or the end of a lockout. */
function explainDenial(subject: EvaluationSubject, clause: Clause, { protocol, title }: Binding): string {
  const inherited =
    'material' in subject && !coversMaterial(clause, subject.material)
      ? ` This also binds ${subject.material} made of it.`
      : '';
  const words = describeClause(clause, title) + inherited;
  if (clause.kind === 'dwell' && subject.act !== 'stay')
    return `${words} The party has had some for longer, and gets no more until that is handed over.`;
  if (clause.kind === 'reporting' && subject.act !== 'due')
    return `${words} The party is overdue with it, and gets no more until it has reported.`;
  if (clause.kind === 'barrier-response' && 'attempts' in subject) {
    const until = findLockoutEnd(subject.attempts, clause, subject.at);
    return until === undefined ? words : `${words} It is closed to the party until ${instantOf(until)}.`;
  }
  if (clause.kind === 'allocation' && 'allotted' in subject) {
    const { yielded, taken } = subject.allotted?.of[clauseKey(protocol, clause.id)] ?? {};
    return yielded && taken
      ? `${words} Of ${yielded.amount} ${yielded.unit} that came in, ${taken.amount} have gone there.`
      : words;
  }
  if (clause.kind !== 'untouchable' || !('external' in subject)) return words;
  const left = applicableQuotas(clause, subject).map((quota) => {
    const { amount, unit } = subtract(quota.quantity, sumUsageFor(quota, clause, subject));
    return ` Of a quota of ${quota.quantity.amount} ${unit} within ${describeDuration(quota.window)}, ${amount.startsWith('-') ? '0' : amount} ${unit} are left.`;
  });
  return words + left.join('');
}

/** The index of the latest refused attempt that triggered a lockout, or -1 if none did. */
const findLockoutTrigger = (attempts: readonly Instant[], { attempts: many, within }: Closure, at: Instant): number =>
  attempts.findLastIndex((last, i) => {
    const first = attempts[i - many + 1];
    return first !== undefined && last <= at && msOf(last) <= addDurationMs(first, within);
  });

/** When the party's lockout ends, in ms. Undefined if the party is not locked out. */
function findLockoutEnd(attempts: readonly Instant[], { closes }: BarrierResponse, at: Instant): number | undefined {
  if (!closes) return undefined;
  const last = attempts[findLockoutTrigger(attempts, closes, at)];
  const until = last === undefined ? 0 : addDurationMs(last, closes.lasting);
  return msOf(at) < until ? until : undefined;
}

/**
 * Drops the refused attempts that can no longer affect a lockout. For each lockout rule in `closures`, it keeps the
 * most recent attempts and those that triggered the last lockout. `attempts` must be oldest first.
 */
export function keepRelevantAttempts(attempts: readonly Instant[], closures: readonly Closure[]): readonly Instant[] {
  const ends = closures.flatMap((one) =>
    [attempts.length - 1, findLockoutTrigger(attempts, one, attempts.at(-1) ?? '')].map((end) => ({
      end,
      many: one.attempts,
    })),
  );
  return attempts.filter((_, i) => ends.some(({ end, many }) => i <= end && i > end - many));
}

/**
 * Whether receiving `mass` would take the recipient over its share: taken + mass > share × yielded. Cross-multiplies to
 * avoid rounding. A quantity without a mass always counts as over the share.
 */
function exceedsShare(
  { shares }: Allocation,
  { to }: AllocationUsage,
  { yielded, taken }: AllocationUsage['of'][string],
  mass: Quantity | undefined,
): boolean {
  const { n, d } = shares.find((one) => one.to === to)?.share ?? { n: 0, d: 1 };
  return mass === undefined || compare(multiplyQuantity(add(taken, mass), d), multiplyQuantity(yielded, n)) > 0;
}

function clauseDeniesMovement(
  clause: Clause,
  protocol: string,
  movement: Movement,
  protocols: readonly Binding[],
): boolean {
  const { party, external, roles, seconded, gets, overdue = [] } = movement;
  switch (clause.kind) {
    case 'untouchable':
      return (
        (clause.parties === 'all-external' ? external : clause.parties.includes(party)) &&
        !isExemptFromUntouchable(clause, movement, protocols)
      );
    case 'certified-keeper':
      return (
        takesCustody(movement) &&
        !(clause.exceptions ?? []).includes(party) &&
        !clause.roles.some((role) => roles.includes(role))
      );
    case 'two-person':
      return movement.act === 'acceptance' && !seconded.some((second) => second.includes(clause.second));
    case 'barrier-response':
      return (
        (external && findLockoutEnd(movement.attempts, clause, movement.at) !== undefined) ||
        (movement.keptIn === true &&
          clause.hands !== undefined &&
          takesCustody(movement) &&
          !clause.hands.some((role) => roles.includes(role)))
      );
    case 'dwell':
      return (
        gets !== 'ownership' &&
        !(clause.exceptions ?? []).includes(party) &&
        overdue.includes(clauseKey(protocol, clause.id))
      );
    case 'allocation': {
      const { allotted, mass } = movement;
      const usage = allotted?.of[clauseKey(protocol, clause.id)];
      return allotted !== undefined && usage !== undefined && exceedsShare(clause, allotted, usage, mass);
    }
    case 'ration':
      return exceedsRation(clause, movement, protocols);
    case 'reporting':
      return (
        clause.closes === true &&
        gets !== 'ownership' &&
        !(clause.exceptions ?? []).includes(party) &&
        overdue.includes(clauseKey(protocol, clause.id))
      );
    default:
      return false;
  }
}

function clauseDenies(
  clause: Clause,
  { protocol, since = {} }: Binding,
  subject: EvaluationSubject,
  protocols: readonly Binding[],
): boolean {
  if (subject.act === 'due') {
    return (
      clause.kind === 'reporting' &&
      subject.protocol === protocol &&
      subject.clause === clause.id &&
      msOf(subject.at) >= addDurationMs(subject.last, clause.every)
    );
  }
  if (!coversMaterialOrInputs(clause, subject)) return false;
  if (subject.act === 'stay') {
    const from = since[clause.id];
    const countedFrom = from !== undefined && from > subject.since ? from : subject.since;
    return (
      clause.kind === 'dwell' &&
      !(clause.exceptions ?? []).includes(subject.party) &&
      msOf(subject.at) >= addDurationMs(countedFrom, clause.longest)
    );
  }
  return clauseDeniesMovement(clause, protocol, subject, protocols);
}

/**
 * Whether suspended clauses must be enforced anyway. They are if an external party would receive material that an
 * `untouchable` clause covers. Otherwise a guardian could let that material out by suspending a clause, without a vote.
 */
const mustIgnoreSuspensions = (protocols: readonly Binding[], subject: EvaluationSubject): boolean =>
  'external' in subject &&
  subject.external &&
  protocols.some(({ clauses }) =>
    clauses.some((clause) => clause.kind === 'untouchable' && coversMaterialOrInputs(clause, subject)),
  );

/**
 * Checks an action against every clause in force, and returns all the clauses that deny it. One denial is enough to
 * refuse. An exception exempts a party only from the clause that lists it.
 */
export function evaluateClauses(protocols: readonly Binding[], subject: EvaluationSubject): Verdict {
  const ignoresSuspensions = mustIgnoreSuspensions(protocols, subject);
  const denied = protocols.flatMap((binding) =>
    binding.clauses
      .filter(
        (clause) =>
          clauseDenies(clause, binding, subject, protocols) &&
          (ignoresSuspensions || !(binding.suspended ?? []).includes(clause.id)),
      )
      .map((clause) => ({
        protocol: binding.protocol,
        clause: clause.id,
        words: explainDenial(subject, clause, binding),
      })),
  );
  return denied.length === 0 ? { allowed: true } : { allowed: false, denied };
}
