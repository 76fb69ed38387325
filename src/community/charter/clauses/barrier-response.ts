// Access tightens when somebody tries to get a material out: a lockout, or fewer hands under a barrier.
import { articleFor, type Duration, type Instant, instantOf, msOf, msOfDuration, type Role } from '#kernel';
import type { ClauseRules } from './clause-rules.ts';
import { takesCustody } from './movement.ts';
import { describeDuration, joinWords, type ClauseOfKind, type Restriction } from './terms.ts';

/**
 * A party is locked out if its requests are refused `attempts` times in a period of the length `within`. The lockout
 * begins at the last refusal, and `lasting` is its length.
 */
export interface Closure {
  readonly attempts: number;
  readonly within: Duration;
  readonly lasting: Duration;
}

/** Extra restrictions that apply when somebody tries to get the materials out of the community. */
export interface BarrierResponse extends ClauseOfKind<'barrier-response'>, Restriction {
  readonly closes?: Closure;
  /** While a barrier covers the materials, only a person with one of these roles may take custody. */
  readonly hands?: readonly Role[];
}

/** The index of the latest refused attempt that triggered a lockout, or -1 if none did. */
const findLockoutTrigger = (attempts: readonly Instant[], { attempts: many, within }: Closure, at: Instant): number =>
  attempts.findLastIndex((last, i) => {
    const first = attempts[i - many + 1];
    return first !== undefined && last <= at && msOf(last) <= msOf(first) + msOfDuration(within);
  });

/** When the party's lockout ends, in ms. Undefined if the party is not locked out. */
function findLockoutEnd(attempts: readonly Instant[], { closes }: BarrierResponse, at: Instant): number | undefined {
  if (!closes) return undefined;
  const last = attempts[findLockoutTrigger(attempts, closes, at)];
  const until = last === undefined ? 0 : msOf(last) + msOfDuration(closes.lasting);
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

export const barrierResponse: ClauseRules<BarrierResponse> = {
  denies(clause, movement) {
    const { external, attempts, at, keptIn, roles } = movement;
    if (external && findLockoutEnd(attempts, clause, at) !== undefined) return true;
    if (!keptIn || !clause.hands) return false;
    return takesCustody(movement) && !clause.hands.some((role) => roles.includes(role));
  },
  allows: () => 'nothing',
  sentence({ closes, hands }, materials) {
    const lockout =
      closes &&
      `After ${closes.attempts} refused requests within ${describeDuration(closes.within)}, ${materials} is closed to a party for ${describeDuration(closes.lasting)}`;
    const fewerHands =
      hands &&
      `While a barrier keeps ${materials} in, only ${articleFor(hands)} ${joinWords(hands, 'or')} takes it over`;
    return [lockout, fewerHands].filter(Boolean).join('. ');
  },
  explain(clause, { attempts, at }) {
    const until = findLockoutEnd(attempts, clause, at);
    return until === undefined ? [] : [`It is closed to the party until ${instantOf(until)}.`];
  },
  conditionsToAllow({ closes, hands }) {
    const lockout =
      closes &&
      `Less than ${closes.attempts} refused requests of the party within ${describeDuration(closes.within)}, or ${describeDuration(closes.lasting)} since the last of them.`;
    const fewerHands = hands && `A ${hands.join(' or a ')} takes it over, or no barrier keeps it in.`;
    return [lockout, fewerHands].filter((one) => one !== undefined);
  },

  coversProducts: true,
  limitsAmount: false,
  isJudgedOnItsDay: false,
  keepsMaterialIn: false,
  stockReview: 'none',
  barsParties: ({ closes }) => closes !== undefined,
  dependsOnRecipient: ({ closes }) => closes !== undefined,
  targetsOutsiders: () => false,
  effects: () => ['closes'],
  intendedRecipients: () => [],
  blocksPermanently: () => false,
  requiredRoles: () => undefined,
  replaceParties: (clause) => clause,
  appliesToNobody: () => false,
};
