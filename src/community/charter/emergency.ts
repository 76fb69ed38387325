// The charter's limits on emergency sessions, and the emergency decisions that an ordinary vote has yet to ratify.
import { after, msOfDuration, type Duration, type Event, type Instant } from '#kernel';
import type { BarrierScope } from './barrier.ts';
import { rulesOf, type Clause } from './clause.ts';
import { findDecisionRuleFault, isFraction, type DecisionRule, type Fraction } from './decision-rule.ts';
import type { Office } from './offices.ts';
import { proposalReaders } from './publicity.ts';

export interface EmergencyRule {
  /** The roles that may convene and chair a session. An empty list disables emergency sessions. */
  readonly conveners: readonly Office[];
  /** The minimum time between calling a session and its start. */
  readonly notice: Duration;
  /** How long a vote is open. */
  readonly voting: Duration;
  /** The decision rule, applied to those present. Its threshold must be higher than an ordinary vote's. */
  readonly decision: DecisionRule;
  /** Share of the eligible voters that must be present. */
  readonly presence: Fraction;
  /** Whether a steward may tick off who is present. If absent, members must check in themselves. */
  readonly rollCall?: boolean;
  /** The longest that a decision lasts unless an ordinary vote ratifies it. */
  readonly effect: Duration;
  /** The minimum time between two sessions. */
  readonly every: Duration;
}

const DAY = 86_400_000;
const BOUNDS = {
  notice: [0, 7 * DAY],
  voting: [1_000, 2 * DAY],
  effect: [3_600_000, 90 * DAY],
  every: [0, 365 * DAY],
} as const;

const isHigherThreshold = (
  a: Fraction & { readonly strict: boolean },
  b: Fraction & { readonly strict: boolean },
): boolean => {
  const mine = a.n * b.d;
  const other = b.n * a.d;
  return mine > other || (mine === other && ((a.strict && !b.strict) || a.n === a.d));
};

/** Returns a sentence that says what is wrong with the limits, or undefined if they are valid. */
export function findEmergencyRuleFault(rule: EmergencyRule | undefined, ordinary: DecisionRule): string | undefined {
  if (!rule || rule.conveners.length === 0) return undefined;
  for (const [name, [least, most]] of Object.entries(BOUNDS)) {
    const ms = msOfDuration(rule[name as keyof typeof BOUNDS]);
    if (!(ms >= least && ms <= most))
      return `emergency.${name} lasts between ${least / 1000} seconds and ${most / DAY} days`;
  }
  if (!isFraction(rule.presence) || rule.presence.n === 0) return 'emergency.presence is a fraction above zero';
  const fault = findDecisionRuleFault(rule.decision);
  if (fault !== undefined) return fault;
  return isHigherThreshold(rule.decision.threshold, ordinary.threshold)
    ? undefined
    : 'an emergency asks for a higher threshold than an ordinary vote';
}

/** Checks that a decision lasts long enough to be ratified. `ratifying` is how long an ordinary vote takes, in ms. */
export const findEmergencyEffectFault = (rule: EmergencyRule | undefined, ratifying: number): string | undefined =>
  rule && rule.conveners.length > 0 && msOfDuration(rule.effect) < ratifying
    ? `emergency.effect lasts for as long as an ordinary vote takes until it is enacted, here ${ratifying / 1000} seconds: else none could ratify what is decided`
    : undefined;

/** Normalises the limits, so that equivalent limits compare as equal. */
export const normaliseEmergencyRule = (
  rule: EmergencyRule | undefined,
  fraction: (of: Fraction) => unknown,
  decision: (rule: DecisionRule) => unknown,
): unknown =>
  rule && rule.conveners.length > 0
    ? [
        rule.conveners.toSorted(),
        [rule.notice, rule.voting, rule.effect, rule.every].map(msOfDuration),
        fraction(rule.presence),
        decision(rule.decision),
        ...(rule.rollCall ? ['rollCall'] : []),
      ]
    : null;

/**
 * Extra data on an emergency decision. Such a decision ends at its `until`, unless an ordinary vote ratifies it. It
 * then ends at `ifRatified` instead.
 */
export interface Unratified {
  /** For an emergency decision: when it ends instead of `until`, if an ordinary vote ratifies it. */
  readonly ifRatified?: Instant;
}

/**
 * Works out when a decision taken now ends. An ordinary decision ends at `until`. An emergency decision lasts no longer
 * than `effect`, and `until` is returned as `ifRatified`.
 */
export const capByEmergencyLimit = (
  until: Instant,
  now: Instant,
  effect: Duration | undefined,
): { readonly until: Instant } & Unratified => {
  const latest = effect && after(now, effect);
  return latest === undefined ? { until } : { until: until < latest ? until : latest, ifRatified: until };
};

/**
 * The practical effect of a decision, used to tell whether two decisions are about the same thing. `closes` means that
 * it keeps materials from parties, whether by a barrier or by any kind of clause.
 */
export interface DecisionEffect {
  readonly does: 'closes' | 'opens' | 'reports' | 'rallies';
  readonly materials: readonly string[] | 'all';
  readonly parties: readonly string[] | 'all';
  readonly exceptions: readonly string[];
}

const EVERYTHING = { materials: 'all', parties: 'all', exceptions: [] } as const;

export const effectOfBarrierScope = (
  does: 'closes' | 'opens',
  { materials, parties, exceptions }: BarrierScope,
): DecisionEffect => ({
  does,
  materials,
  parties: parties === 'all-external' ? 'all' : parties,
  exceptions,
});

/**
 * Describes the practical effects of a clause. A clause that names no parties applies to all parties. All reporting
 * duties count as the same, because the reports that they ask for are free text.
 */
export function effectsOfClause(clause: Clause): readonly DecisionEffect[] {
  const closes: DecisionEffect = {
    does: 'closes',
    materials: clause.materials,
    parties: 'parties' in clause && typeof clause.parties !== 'string' ? clause.parties : 'all',
    exceptions: 'exceptions' in clause ? (clause.exceptions ?? []) : [],
  };
  return rulesOf(clause)
    .effects(clause)
    .map((does) => (does === 'closes' ? closes : { does, ...EVERYTHING }));
}

/** All rallies count as having the same effect, because their free-text purposes cannot be compared. */
export const RALLY_EFFECT: DecisionEffect = { does: 'rallies', ...EVERYTHING };

/** Whether two decisions have the same effect on at least one common party and material. */
export function effectsOverlap(a: DecisionEffect, b: DecisionEffect): boolean {
  if (a.does !== b.does) return false;
  const materials = a.materials;
  const others = b.materials;
  if (materials !== 'all' && others !== 'all' && !materials.some((one) => others.includes(one))) return false;
  const listed = a.parties === 'all' ? b.parties : a.parties;
  // If both cover all parties, there is always some party that neither one exempts.
  if (listed === 'all') return true;
  return listed.some((party) =>
    [a, b].every(
      ({ parties, exceptions }) => (parties === 'all' || parties.includes(party)) && !exceptions.includes(party),
    ),
  );
}

/** The part of an emergency decision that was still in effect when it was ratified, with its new end time. */
export type RatifiedEffect =
  | { readonly kind: 'protocol'; readonly protocol: string; readonly until: Instant }
  | { readonly kind: 'barrier'; readonly barrier: string; readonly until: Instant }
  /** A temporarily lifted barrier is now lifted permanently. */
  | { readonly kind: 'lifting'; readonly barrier: string }
  | { readonly kind: 'rally'; readonly until: Instant };

export type EmergencyEvent =
  | Event<
      'RallyMandated',
      Unratified & {
        readonly proposal: string;
        readonly title: string;
        readonly purpose: string;
        readonly place: string;
        readonly until: Instant;
      }
    >
  /** `decision` is the id of the emergency proposal or of the guardian's order. */
  | Event<
      'EmergencyRatified',
      { readonly proposal: string; readonly decision: string; readonly stands?: RatifiedEffect }
    >
  /**
   * Arbiters have upheld a dispute against an emergency vote. Anything that the vote put into effect ends at the same
   * time. If the vote extended a clause's suspension, `suspended` gives the clause and its earlier end time, which
   * applies again.
   */
  | Event<
      'EmergencyAnnulled',
      {
        readonly proposal: string;
        readonly suspended?: {
          readonly protocol: string;
          readonly clause: string;
          readonly charterRevision: number;
          readonly until: Instant;
        };
      }
    >
  /** A passed measure cannot be carried out. `cause` names the rejection that it would get if it were proposed now. */
  | Event<
      'MeasureRefused',
      {
        readonly proposal: string;
        readonly cause: string;
        /** The code of a council's protocol that had ended before the members' repeal. The council cannot bring it back. */
        readonly closes?: string;
      }
    >;

export const emergencyEvents = {
  RallyMandated: { wire: 'community.rally-mandated.v1', visibility: proposalReaders },
  EmergencyRatified: { wire: 'community.emergency-ratified.v1', visibility: 'public' },
  EmergencyAnnulled: { wire: 'community.emergency-annulled.v1', visibility: 'public' },
  MeasureRefused: { wire: 'community.measure-refused.v1', visibility: proposalReaders },
} as const;
