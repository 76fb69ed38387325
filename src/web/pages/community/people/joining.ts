// The data for the page that an invited person sees.
import { listActiveStewards, stewardsNeededToAdmit, type Purpose } from '#community';
import type { GovernanceTables } from '#governance';
import { after, msOfDuration, type Duration, type Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Step } from './steps.tsx';

export interface Offer {
  readonly invitation: string;
  readonly purpose: Purpose;
  /** The name of the party that the invited person would represent. */
  readonly party: string | undefined;
  readonly expiresAt: Instant;
}

/** Public figures about a community that has enacted at least one decision. */
export interface PublicFigures {
  /** How many people could vote on the most recently enacted proposal. */
  readonly people: number;
  readonly decisions: number;
}

export function readPublicFigures({ proposal }: GovernanceTables): PublicFigures | undefined {
  const [last] = proposal.list({ where: { state: 'enacted' }, order: 'newest', limit: 1 }).rows;
  const roll = last?.certificate?.roll;
  return roll === undefined ? undefined : { people: roll, decisions: proposal.count({ state: 'enacted' }) };
}

/** When a member admitted now could first vote. Returns undefined if they could vote at once. */
export const votingRightsStartAt = (now: Instant, wait: Duration): Instant | undefined =>
  msOfDuration(wait) === 0 ? undefined : after(now, wait);

/** The steps after accepting: who admits the applicant, and when they can first vote. */
export function listJoiningSteps(visit: Visit, purpose: Offer['purpose']): readonly Step[] {
  const { join } = visit.words.joining;
  const { rules } = visit.community ?? {};
  if (!rules || purpose === 'representative') return [];
  if (purpose === 'founder') return join.foundingSteps;
  const from = votingRightsStartAt(visit.now, rules.membershipBeforeFreeze);
  return [
    [
      join.now,
      join.admission({
        stewards: visit.words.founding.few({
          count: stewardsNeededToAdmit(rules, listActiveStewards(visit.people).length),
        }),
        count: stewardsNeededToAdmit(rules, listActiveStewards(visit.people).length),
      }),
    ],
    [from === undefined ? join.onceIn : join.from({ day: visit.say.day(from) }), join.vote],
  ];
}
