// Default values that forms suggest for the rules that a charter has not set yet.
import {
  FOUNDING_RULES,
  NOTHING_PUBLIC,
  recoveryWaitOf,
  requiredSponsors,
  USUAL_LARGE_DIFFERENCE,
  USUAL_PRIVACY,
  VETO_GROUNDS,
  type EmergencyRule,
  type Rules,
  hasCouncil,
  USUAL_COUNCIL,
} from '#community';

/** A two-thirds majority, with a quorum of half. */
const QUALIFIED = FOUNDING_RULES.decision.charter;

export const USUAL_EMERGENCY: EmergencyRule = {
  conveners: ['steward'],
  notice: { hours: 6 },
  voting: { hours: 1 },
  decision: QUALIFIED,
  presence: { n: 1, d: 2 },
  rollCall: true,
  effect: { days: 30 },
  every: { days: 7 },
};

export const withSuggestedRules = (rules: Rules): Rules => ({
  emergency: USUAL_EMERGENCY,
  veto: { guardians: 1, grounds: VETO_GROUNDS, window: { days: 2 }, override: QUALIFIED },
  disputes: { arbiters: 3, ruling: { days: 7 } },
  delegation: { allowed: true, topics: [] },
  privacy: USUAL_PRIVACY,
  publicity: NOTHING_PUBLIC,
  largeDifference: USUAL_LARGE_DIFFERENCE,
  ...rules,
  council: (hasCouncil(rules) && rules.council) || USUAL_COUNCIL,
  sponsors: requiredSponsors(rules),
  recovery: recoveryWaitOf(rules),
});
