// Rules for the time between certifying a vote and enacting it: contest period, timelock, veto and disputes. Each is
// off unless the charter sets it.
import { msOfDuration, type Duration } from '#kernel';
import { findDecisionRuleFault, type DecisionRule } from './decision-rule.ts';

/**
 * The grounds for a veto:
 * - breaks-charter: it violates the current charter
 * - harm-to-persons: it would harm people
 * - irreversible-harm: it would damage the commons beyond repair
 * - flawed-procedure: it was not decided properly
 * - unlawful: it breaks a law that binds the community
 */
export const VETO_GROUNDS = [
  'breaks-charter',
  'harm-to-persons',
  'irreversible-harm',
  'flawed-procedure',
  'unlawful',
] as const;
export type VetoGround = (typeof VETO_GROUNDS)[number];

export interface VetoRule {
  /** The number of guardians needed to veto a proposal. 0 disables vetoes. */
  readonly guardians: number;
  /** The only grounds that guardians may give. */
  readonly grounds: readonly VetoGround[];
  /** How long guardians have to veto. Enactment waits until then. */
  readonly window: Duration;
  /** The decision rule for a vote to override a veto. */
  readonly override: DecisionRule;
}

export interface DisputeRule {
  /** The number of arbiters drawn at random for each dispute. 0 disables disputes. */
  readonly arbiters: number;
  /** How long arbiters have to rule. Enactment waits for them. */
  readonly ruling: Duration;
}

/** A waiting time for each class of proposal. A missing class has no wait. */
type TimesByClass = { readonly ordinary?: Duration; readonly charter?: Duration };

interface ContestTimes extends TimesByClass {
  /**
   * The minimum contest period after a narrow result, for any class of proposal. It applies only if disputes are
   * enabled and the voting period is at least this long, so that a community that votes within hours does not then wait
   * for days.
   */
  readonly close?: Duration;
}

export interface EnactmentRules {
  /** How long a certified result can be disputed. Enactment waits until then. */
  readonly contest?: ContestTimes;
  /** The delay between the end of the contest period and enactment. */
  readonly timelock?: TimesByClass;
  readonly veto?: VetoRule;
  readonly disputes?: DisputeRule;
}

const DAY = 86_400_000;
const MAX_WAIT = 90 * DAY;
const MAX_GUARDIANS = 100;
const MAX_ARBITERS = 15;

const isDurationBetween = (duration: Duration, least: number, most: number): boolean => {
  const ms = msOfDuration(duration);
  return ms >= least && ms <= most;
};

const isCountUpTo = (value: number, most: number): boolean =>
  Number.isSafeInteger(value) && value >= 0 && value <= most;

/** Returns a sentence that says what is wrong with these rules, or undefined if they are valid. */
export function findEnactmentRulesFault({
  contest = {},
  timelock = {},
  veto,
  disputes,
}: EnactmentRules): string | undefined {
  for (const [name, times] of Object.entries({ contest, timelock })) {
    if (
      !Object.values(times).every(
        (time: Duration | undefined) => time === undefined || isDurationBetween(time, 0, MAX_WAIT),
      )
    )
      return `${name} lasts at most 90 days`;
  }
  if (veto) {
    if (!isCountUpTo(veto.guardians, MAX_GUARDIANS)) return `at most ${MAX_GUARDIANS} guardians are needed for a veto`;
    if (veto.grounds.length === 0 || new Set(veto.grounds).size < veto.grounds.length)
      return 'a veto has grounds, none of them named twice';
    if (!isDurationBetween(veto.window, 1_000, MAX_WAIT)) return 'a veto can be cast for between 1 second and 90 days';
    const fault = findDecisionRuleFault(veto.override);
    if (fault !== undefined) return fault;
  }
  if (!disputes) return undefined;
  if (!isCountUpTo(disputes.arbiters, MAX_ARBITERS) || (disputes.arbiters > 0 && disputes.arbiters % 2 === 0))
    return `an odd number of arbiters, at most ${MAX_ARBITERS}, or none`;
  return isDurationBetween(disputes.ruling, 1_000, MAX_WAIT) ? undefined : 'arbiters have between 1 second and 90 days';
}

/** Normalises the rules, so that equivalent rules compare as equal. */
export function normaliseEnactmentRules(
  { contest = {}, timelock = {}, veto, disputes }: EnactmentRules,
  decision: (rule: DecisionRule) => unknown,
): readonly unknown[] {
  const times = [contest, timelock].map(({ ordinary = {}, charter = {}, close = {} }: ContestTimes) =>
    [ordinary, charter, close].map(msOfDuration),
  );
  return [
    ...times,
    veto && veto.guardians > 0
      ? [veto.guardians, veto.grounds.toSorted(), msOfDuration(veto.window), decision(veto.override)]
      : null,
    disputes && disputes.arbiters > 0 ? [disputes.arbiters, msOfDuration(disputes.ruling)] : null,
  ];
}
