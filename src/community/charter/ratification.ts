// Tracks emergency decisions and guardians' orders until an ordinary vote ratifies them. The charter keeps them so that
// the same emergency decision cannot be taken twice.
import type { Instant, Recorded } from '#kernel';
import type { Barrier } from './barrier.ts';
import type { CharterEvent } from './charter.events.ts';
import type { ProtocolInForce } from './charter.ts';
import {
  effectsOverlap,
  effectsOfClause,
  effectOfBarrierScope,
  RALLY_EFFECT,
  type DecisionEffect,
  type RatifiedEffect,
  type Unratified,
} from './emergency.ts';

export interface EmergencyDecision extends Unratified {
  /** The id of the proposal that an emergency session passed, or of a guardian's order. */
  readonly proposal: string;
  /** The guardian who ordered it. */
  readonly by?: string;
  readonly matters: readonly DecisionEffect[];
  /** When the decision expires unless it is ratified. */
  readonly until: Instant;
}

/** The parts of the charter that emergency decisions can change. */
export interface EmergencyState {
  readonly protocols: readonly ProtocolInForce[];
  /** Barriers whose end has not been recorded yet. Use `activeBarriersOf` to get those in force. */
  readonly barriers: readonly Barrier[];
  /** Emergency decisions that no ordinary vote has ratified, including expired ones. */
  readonly emergencies: readonly EmergencyDecision[];
}

/**
 * Returns the emergency decision that an event records, or undefined if it records none. Pass the state from before the
 * event.
 */
export function emergencyDecisionOf(
  event: Recorded<CharterEvent>,
  { barriers }: EmergencyState,
): EmergencyDecision | undefined {
  switch (event.type) {
    case 'ProtocolEnacted':
    case 'BarrierRaised':
    case 'RallyMandated': {
      const { proposal, until, ifRatified } = event.data;
      if (ifRatified === undefined || until === undefined) return undefined;
      const matters =
        event.type === 'ProtocolEnacted'
          ? event.data.clauses.flatMap(effectsOfClause)
          : event.type === 'BarrierRaised'
            ? [effectOfBarrierScope('closes', event.data.scope)]
            : [RALLY_EFFECT];
      const by = event.type === 'BarrierRaised' ? event.data.by : undefined;
      return { proposal, matters, until, ifRatified, ...(by === undefined ? {} : { by }) };
    }
    case 'BarrierLifted': {
      const { proposal, barrier, until } = event.data;
      const lifted = barriers.find((one) => one.barrier === barrier);
      // Lifting a barrier that was itself raised in an emergency needs no ratification.
      return until !== undefined && lifted && lifted.ifRatified === undefined
        ? { proposal, matters: [effectOfBarrierScope('opens', lifted.scope)], until }
        : undefined;
    }
    default:
      return undefined;
  }
}

/** Finds an unratified emergency decision whose effects overlap with `matters`. Expired decisions count too. */
export const findUnratifiedDecision = (
  { emergencies }: Pick<EmergencyState, 'emergencies'>,
  matters: readonly DecisionEffect[],
): EmergencyDecision | undefined =>
  emergencies.find((decision) =>
    decision.matters.some((matter) => matters.some((other) => effectsOverlap(matter, other))),
  );

/**
 * Finds the part of an emergency decision that is still in effect. The result carries the end time that would apply
 * after ratification.
 */
export function findRemainingEffect(
  { protocols, barriers }: EmergencyState,
  { proposal, matters, until, ifRatified }: EmergencyDecision,
  now: Instant,
): RatifiedEffect | undefined {
  if (now >= until) return undefined;
  const lifted = barriers.find((one) => one.lifted?.by === proposal);
  if (lifted) return { kind: 'lifting', barrier: lifted.barrier };
  if (ifRatified === undefined) return undefined;
  const text = protocols.find((one) => one.proposal === proposal);
  if (text) return { kind: 'protocol', protocol: text.protocol, until: ifRatified };
  if (barriers.some((one) => one.barrier === proposal))
    return { kind: 'barrier', barrier: proposal, until: ifRatified };
  return matters.includes(RALLY_EFFECT) ? { kind: 'rally', until: ifRatified } : undefined;
}

export function applyRatification(
  { protocols, barriers, emergencies }: EmergencyState,
  decision: string,
  stands: RatifiedEffect | undefined,
): EmergencyState {
  const others = emergencies.filter(({ proposal }) => proposal !== decision);
  switch (stands?.kind) {
    case 'protocol':
      return {
        barriers,
        emergencies: others,
        protocols: protocols.map((one) => (one.proposal === decision ? { ...one, until: stands.until } : one)),
      };
    case 'barrier':
      return {
        protocols,
        emergencies: others,
        barriers: barriers.map(({ ifRatified, ...one }) =>
          one.barrier === stands.barrier
            ? { ...one, until: stands.until }
            : { ...one, ...(ifRatified === undefined ? {} : { ifRatified }) },
        ),
      };
    case 'lifting':
      return { protocols, emergencies: others, barriers: barriers.filter(({ barrier }) => barrier !== stands.barrier) };
    default:
      return { protocols, barriers, emergencies: others };
  }
}
