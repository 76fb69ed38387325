// An invitation as its reader finds it, as plain data.
import type { Purpose } from '#community';
import type { GovernanceTables } from '#governance';
import { after, msOfDuration, type Duration, type Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Step } from './steps.tsx';

export interface Offer {
  readonly invitation: string;
  readonly purpose: Purpose;
  /** Name of the party that a representative is to act for. */
  readonly party: string | undefined;
  readonly expiresAt: Instant;
}

/** What everybody may know of a community that has decided things. */
export interface Deeds {
  /** How many had a vote in the last decision. */
  readonly people: number;
  readonly decisions: number;
}

export function deedsIn({ proposal }: GovernanceTables): Deeds | undefined {
  const [last] = proposal.list({ where: { state: 'enacted' }, order: 'newest', limit: 1 }).rows;
  const roll = (last?.certificate as { readonly roll?: number } | null | undefined)?.roll;
  return roll === undefined ? undefined : { people: roll, decisions: proposal.count({ state: 'enacted' }) };
}

/** From when on somebody votes who is let in now; undefined: from then on. */
export const votesFrom = (now: Instant, wait: Duration): Instant | undefined =>
  msOfDuration(wait) === 0 ? undefined : after(now, wait);

/** Who lets one in, and from when on one votes. */
export function stepsFor(visit: Visit, purpose: Offer['purpose']): readonly Step[] {
  const { join } = visit.words.joining;
  const { rules } = visit.community ?? {};
  if (!rules || purpose === 'representative') return [];
  if (purpose === 'founder') return join.foundingSteps;
  const from = votesFrom(visit.now, rules.membershipBeforeFreeze);
  return [
    [join.now, join.admission(visit.words.founding.few(rules.admission ?? 1), rules.admission ?? 1)],
    [from === undefined ? join.onceIn : join.from(visit.say.day(from)), join.vote],
  ];
}
