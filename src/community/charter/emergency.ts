// Emergencies: the limits that the charter sets for them, and what they have decided that no ordinary vote has ratified yet.
import { after, msOfDuration, type Duration, type Event, type Instant } from '#kernel';
import type { BarrierScope } from './barrier.ts';
import type { Clause } from './clause.ts';
import { faultOf, isFraction, type DecisionRule, type Fraction } from './decision-rule.ts';
import type { Office } from '../membership/membership.ts';

export interface EmergencyRule {
  /** Who holds one of these roles convenes and leads a session; empty: there are none. */
  readonly conveners: readonly Office[];
  /** Least time between the call and the session. */
  readonly notice: Duration;
  /** How long a vote is open. */
  readonly voting: Duration;
  /** By those present, with a higher threshold than an ordinary vote. */
  readonly decision: DecisionRule;
  /** Share of all who could vote ordinarily that has to be present. */
  readonly presence: Fraction;
  /** How long a decision holds at the most, unless an ordinary vote ratifies it. */
  readonly effect: Duration;
  /** Least time from one session to the next. */
  readonly every: Duration;
}

const DAY = 86_400_000;
const BOUNDS = {
  notice: [0, 7 * DAY],
  voting: [1_000, 2 * DAY],
  effect: [3_600_000, 90 * DAY],
  every: [0, 365 * DAY],
} as const;

const isHigher = (a: Fraction & { readonly strict: boolean }, b: Fraction & { readonly strict: boolean }): boolean => {
  const [mine, other] = [a.n * b.d, b.n * a.d];
  return mine > other || (mine === other && ((a.strict && !b.strict) || a.n === a.d));
};

/** What is wrong with the limits as a sentence; undefined when a community can live under them. */
export function faultOfEmergency(rule: EmergencyRule | undefined, ordinary: DecisionRule): string | undefined {
  if (!rule || rule.conveners.length === 0) return undefined;
  for (const [name, [least, most]] of Object.entries(BOUNDS)) {
    const ms = msOfDuration(rule[name as keyof typeof BOUNDS]);
    if (!(ms >= least && ms <= most))
      return `emergency.${name} lasts between ${least / 1000} seconds and ${most / DAY} days`;
  }
  if (!isFraction(rule.presence) || rule.presence.n === 0) return 'emergency.presence is a fraction above zero';
  const fault = faultOf(rule.decision);
  if (fault !== undefined) return fault;
  return isHigher(rule.decision.threshold, ordinary.threshold)
    ? undefined
    : 'an emergency asks for a higher threshold than an ordinary vote';
}

/** The same, of how long decisions hold: `ratifying` is what the vote takes that ratifies one, ms. */
export const faultOfEffect = (rule: EmergencyRule | undefined, ratifying: number): string | undefined =>
  rule && rule.conveners.length > 0 && msOfDuration(rule.effect) < ratifying
    ? `emergency.effect lasts for as long as an ordinary vote takes until it is enacted, here ${ratifying / 1000} seconds: else none could ratify what is decided`
    : undefined;

/** The limits said in one way, so that two that say the same are equal. */
export const emergencyInOneWay = (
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
      ]
    : null;

/** Of what was decided in an emergency: until when it stands if an ordinary vote ratifies it. Its own `until` is when it ends if none does. */
export interface Unratified {
  readonly ifRatified?: Instant;
}

/** When something decided now ends: as it says, but in an emergency not later than its effect lasts. */
export const endOf = (
  until: Instant,
  now: Instant,
  effect: Duration | undefined,
): { readonly until: Instant } & Unratified => {
  const latest = effect && after(now, effect);
  return latest === undefined ? { until } : { until: until < latest ? until : latest, ifRatified: until };
};

/**
 * What a decision does, whatever it is called: by it two decisions are about the same matter or not. `closes`: it keeps materials from parties, be it
 * by a barrier or by a clause of any kind.
 */
export interface Matter {
  readonly does: 'closes' | 'opens' | 'reports' | 'rallies';
  readonly materials: readonly string[] | 'all';
  readonly parties: readonly string[] | 'all';
  readonly exceptions: readonly string[];
}

const WHOLE = { materials: 'all', parties: 'all', exceptions: [] } as const;

export const matterOfScope = (does: 'closes' | 'opens', { materials, parties, exceptions }: BarrierScope): Matter => ({
  does,
  materials,
  parties: parties === 'all-external' ? 'all' : parties,
  exceptions,
});

/** A clause that names no parties is about everybody. */
export function matterOfClause(clause: Clause): Matter {
  if (!('materials' in clause)) return { does: 'reports', ...WHOLE };
  const parties = 'parties' in clause && typeof clause.parties !== 'string' ? clause.parties : 'all';
  return {
    does: 'closes',
    materials: clause.materials,
    parties,
    exceptions: 'exceptions' in clause ? (clause.exceptions ?? []) : [],
  };
}

/** What one rally is for cannot be told from another's by its words. */
export const RALLYING: Matter = { does: 'rallies', ...WHOLE };

/** Whether two decisions do the same to the same party and material, whoever else they concern. */
export function isSameMatter(a: Matter, b: Matter): boolean {
  if (a.does !== b.does) return false;
  const [materials, others] = [a.materials, b.materials];
  if (materials !== 'all' && others !== 'all' && !materials.some((one) => others.includes(one))) return false;
  const listed = a.parties === 'all' ? b.parties : a.parties;
  // Of all parties there is always one that neither excepts.
  if (listed === 'all') return true;
  return listed.some((party) =>
    [a, b].every(
      ({ parties, exceptions }) => (parties === 'all' || parties.includes(party)) && !exceptions.includes(party),
    ),
  );
}

/** What of a decision still stood when it was ratified, and until when it does from there on. */
export type Stands =
  | { readonly kind: 'protocol'; readonly protocol: string; readonly until: Instant }
  | { readonly kind: 'barrier'; readonly barrier: string; readonly until: Instant }
  /** The barrier that it had lifted for a time stays lifted. */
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
  /** `decision`: id of the proposal that an emergency session had passed, or of a guardian's order. */
  | Event<'EmergencyRatified', { readonly proposal: string; readonly decision: string; readonly stands?: Stands }>
  /** Its vote was disputed with right: what of it still held has ended in the same append. `suspended`: a clause that is so for as long as it was before that vote. */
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
  /** What passed cannot be done; `cause`: what the refusal is called, were it asked for now. */
  | Event<'MeasureRefused', { readonly proposal: string; readonly cause: string }>;

export const emergencyEvents = {
  RallyMandated: { wire: 'community.rally-mandated.v1', visibility: 'public' },
  EmergencyRatified: { wire: 'community.emergency-ratified.v1', visibility: 'public' },
  EmergencyAnnulled: { wire: 'community.emergency-annulled.v1', visibility: 'public' },
  MeasureRefused: { wire: 'community.measure-refused.v1', visibility: 'public' },
} as const;
