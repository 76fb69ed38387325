// Tracks emergency decisions and guardians' orders until an ordinary vote ratifies them. The charter keeps them so that
// the same emergency decision cannot be taken twice.
import type { Instant, Recorded } from '#kernel';
import type { Barrier } from './barrier.ts';
import type { CharterEvent } from './charter.events.ts';
import type { ProtocolInForce } from './charter.ts';
import {
  isSameMatter,
  matterOfClause,
  matterOfScope,
  RALLY_MATTER,
  type Matter,
  type RatifiedEffect,
  type Unratified,
} from './emergency.ts';

export interface EmergencyDecision extends Unratified {
  /** The proposal that an emergency session passed, or a guardian's order. */
  readonly proposal: string;
  /** The guardian who ordered it. */
  readonly by?: string;
  readonly matters: readonly Matter[];
  /** When the decision expires unless it is ratified. */
  readonly until: Instant;
}

/** The parts of the charter that emergency decisions can change. */
export interface EmergencyState {
  readonly protocols: readonly ProtocolInForce[];
  /** Barriers whose end has not been recorded yet. Use `barriersRaised` to get those in force. */
  readonly barriers: readonly Barrier[];
  /** Emergency decisions that no ordinary vote has ratified, including expired ones. */
  readonly emergencies: readonly EmergencyDecision[];
}

/**
 * Returns the emergency decision in an event, or undefined for an ordinary one. Pass the state from before the event.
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
          ? event.data.clauses.map(matterOfClause)
          : event.type === 'BarrierRaised'
            ? [matterOfScope('closes', event.data.scope)]
            : [RALLY_MATTER];
      const by = event.type === 'BarrierRaised' ? event.data.by : undefined;
      return { proposal, matters, until, ifRatified, ...(by === undefined ? {} : { by }) };
    }
    case 'BarrierLifted': {
      const { proposal, barrier, until } = event.data;
      const lifted = barriers.find((one) => one.barrier === barrier);
      // Lifting a barrier that was itself raised in an emergency needs no ratification.
      return until !== undefined && lifted && lifted.ifRatified === undefined
        ? { proposal, matters: [matterOfScope('opens', lifted.scope)], until }
        : undefined;
    }
    default:
      return undefined;
  }
}

/** Finds an unratified decision on the same matter, even if it has expired. */
export const findUnratifiedDecision = (
  { emergencies }: Pick<EmergencyState, 'emergencies'>,
  matters: readonly Matter[],
): EmergencyDecision | undefined =>
  emergencies.find((decision) =>
    decision.matters.some((matter) => matters.some((other) => isSameMatter(matter, other))),
  );

/** The part of a decision that is still in effect now, with the end time that ratification would give it. */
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
  return matters.includes(RALLY_MATTER) ? { kind: 'rally', until: ifRatified } : undefined;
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
