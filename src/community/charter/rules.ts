// The charter's rules: how decisions are made and how long things take. Set at founding, changed by vote.
import { contentHash, msOfDuration, type Duration } from '#kernel';
import { normaliseEnactmentRules, findEnactmentRulesFault, type EnactmentRules } from './enactment-rules.ts';
import {
  normaliseEmergencyRule,
  findEmergencyEffectFault,
  findEmergencyRuleFault,
  type EmergencyRule,
} from './emergency.ts';
import { findDecisionRuleFault, inLowestTerms, isFraction, type DecisionRule, type Fraction } from './decision-rule.ts';
import { OFFICES, type Office } from './offices.ts';
import { findPrivacyRuleFault, USUAL_PRIVACY, type PrivacyRule } from './privacy.ts';
import { areOutflowsPublic, NOTHING_PUBLIC, type Publicity } from './publicity.ts';
import type { CouncilRule } from './council.ts';

/** `ordinary` is for protocols and resolutions. `charter` is for changes to the rules themselves. */
export const DECISION_CLASSES = ['ordinary', 'charter'] as const;
export type DecisionClass = (typeof DECISION_CLASSES)[number];

/** Emergency sessions have their own decision rule, so their votes form a third class. */
export const VOTE_CLASSES = [...DECISION_CLASSES, 'emergency'] as const;
export type VoteClass = (typeof VOTE_CLASSES)[number];

type DecisionRules = Readonly<Record<DecisionClass, DecisionRule>>;

/**
 * The charter's rule on delegating votes: whether it is allowed, on which topics, and how many votes a delegate may
 * carry.
 */
export interface DelegationRule {
  readonly allowed: boolean;
  /** Codes that a proposal may have as its topic. */
  readonly topics: readonly string[];
  /** The most votes that a delegate may carry besides their own. If absent, there is no limit. */
  readonly cap?: number;
}

export interface Rules extends EnactmentRules {
  /** If absent, delegation is not allowed. */
  readonly delegation?: DelegationRule;
  /** The decision rule for each class of proposal. */
  readonly decision: DecisionRules;
  /** The reading period, between freezing a text and opening its vote. */
  readonly reading: Duration;
  /** The minimum time that a vote stays open. */
  readonly voting: Duration;
  /**
   * The last part of the voting period, as a fraction of it. If the outcome flips during that part, the vote is
   * extended once by the same length of time. With 1/10, a flip on the last day of a ten-day vote adds one day.
   */
  readonly lateSwing: Fraction;
  /**
   * How long the service can be down before an open vote is extended. A short vote is also extended if the service was
   * down for over half of it. A vote is extended only once. Absent or zero turns this off.
   */
  readonly outage?: Duration;
  /**
   * The number of stewards needed to admit an applicant, 1 by default. It cannot exceed the minimum number of stewards.
   */
  readonly admission?: number;
  /**
   * To be on a proposal's roll, a person must have been a member for this long when the proposal is frozen. Founders
   * need not wait.
   */
  readonly membershipBeforeFreeze: Duration;
  /** How long an invitation can be accepted. */
  readonly invitation: Duration;
  /** How long an access token is valid. */
  readonly token: Duration;
  /**
   * The wait before a new sign-in replaces a lost one. Setting it also shows that wait to every member, lets a member
   * confirm where there is no second steward, and keeps the new sign-in from changing earlier ballots. The default is a
   * week.
   */
  readonly recovery?: Duration;
  /** The number of members, besides the reporter, needed to confirm a sabotage report. */
  readonly corroborations: number;
  /**
   * The time allowed after a vote closes for counting paper ballots and ruling on provisional ballots. If it is absent
   * or zero, neither kind of ballot is allowed.
   */
  readonly canvass?: Duration;
  /** How long a roll or an imported register is open to objections. Absent or zero disables objections. */
  readonly objections?: Duration;
  /** The number of sponsors, besides the proposer, needed to admit a proposal. The default is 2. */
  readonly sponsors?: number;
  /** If absent, the members decide everything. */
  readonly council?: CouncilRule;
  /** If absent, there are no emergency sessions. */
  readonly emergency?: EmergencyRule;
  /**
   * The minimum number of holders of each role. Nobody can be removed if that would leave fewer. The default is one
   * steward.
   */
  readonly roleMinimum?: RoleMinimum;
  /** Who can read ballots, and when. By default ballots are open, and secret in votes on a person's role. */
  readonly privacy?: PrivacyRule;
  /**
   * A correction or stock count needs a second person if it changes the recorded stock by more than this many
   * kilograms, litres or pieces.
   */
  readonly largeDifference?: number;
  /** Whether a steward may close a vote early once everybody has voted. Off by default. */
  readonly earlyClose?: boolean;
  /** Whether a show of hands at a session may decide an ordinary proposal. Off by default. */
  readonly showOfHands?: boolean;
  /** Whether an ordinary session may hold votes that last minutes. Off by default. */
  readonly roomVotes?: boolean;
  /** Whether two stewards may enter the ballot of a member without a sign-in, in an open vote. Off by default. */
  readonly enteredBallots?: boolean;
  /** Whether a keeper or guardian may put the lots at an incident's place on hold. Off by default. */
  readonly holds?: boolean;
  /** What may be shown to the public. By default, nothing. */
  readonly publicity?: Publicity;
  /** Whether proposals, votes and sessions are kept to members. On by default. */
  readonly privateDecisions?: boolean;
}

/** The default for `largeDifference`. 500 kg is about one pallet load. */
export const USUAL_LARGE_DIFFERENCE = 500;

/** The wait before a new sign-in replaces a lost one. It is a week if the charter does not say. */
export const recoveryWaitOf = (rules: Pick<Rules, 'recovery'> | undefined): Duration => rules?.recovery ?? { days: 7 };

type RoleMinimum = Readonly<Partial<Record<Office, number>>>;

/**
 * The number of sponsors, besides the proposer, needed to admit a proposal. It is two if the charter's value is absent
 * or zero.
 * Sponsoring cannot be turned off. A steward cannot admit a proposal about themselves, so without sponsors the last
 * steward could never be recalled.
 */
export const requiredSponsors = ({ sponsors }: { readonly sponsors?: number | undefined }): number => sponsors || 2;

/**
 * The minimum number of holders of a role. There must always be at least one steward, or nobody could invite members or
 * admit proposals.
 */
export const minimumHoldersOf = ({ roleMinimum = {} }: Rules, role: Office): number =>
  Math.max(roleMinimum[role] ?? 0, role === 'steward' ? 1 : 0);

/** How many stewards admit an applicant, unless the charter says otherwise. One alone could invent a majority. */
export const USUAL_ADMISSION = 2;

/** @param stewards how many are in office */
export const stewardsNeededToAdmit = ({ admission = USUAL_ADMISSION }: Rules, stewards: number): number =>
  Math.min(admission, stewards);

/**
 * The default rules for a new community.
 * - Ordinary votes need a quorum of a third, as in large assemblies (European Parliament, Rule 178). They pass with
 * more than half of the yes and no ballots (Robert's Rules of Order, § 44), and have no floor.
 * - Rule changes need two thirds, as bylaws do (Robert's Rules, § 57), and a quorum of half.
 * - If the outcome flips in the last tenth of a vote, everybody gets that long again to respond.
 * - An outage of more than half a day extends the vote.
 * - Three days to read and a week to vote let working people take part.
 * - A close result can be disputed for two days. A clear result is enacted at once.
 * - Two sponsors besides the proposer can bring a text to a vote, even if the stewards object.
 */
export const FOUNDING_RULES: Rules = {
  decision: {
    ordinary: { quorum: { n: 1, d: 3 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } },
    charter: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  },
  reading: { days: 3 },
  voting: { days: 7 },
  lateSwing: { n: 1, d: 10 },
  outage: { hours: 12 },
  membershipBeforeFreeze: {},
  invitation: { days: 14 },
  token: { days: 90 },
  corroborations: 2,
  sponsors: 2,
  contest: { close: { days: 2 } },
  disputes: { arbiters: 3, ruling: { days: 7 } },
};

/** A change to the rules. Omitted rules keep their values. */
export type RulesChange = Partial<Omit<Rules, 'decision'>> & { readonly decision?: Partial<DecisionRules> };

/**
 * Applies a change to the rules. `decision`, `contest` and `timelock` have a value for each class of proposal, and a
 * class that the change omits keeps its old value.
 */
export const applyRulesChange = (rules: Rules, { decision, contest, timelock, ...change }: RulesChange): Rules => ({
  ...rules,
  ...change,
  decision: { ...rules.decision, ...decision },
  ...(contest ? { contest: { ...rules.contest, ...contest } } : {}),
  ...(timelock ? { timelock: { ...rules.timelock, ...timelock } } : {}),
});

/** Whether two sets of rules are equivalent: 7 days equals 168 hours, and 2/4 equals 1/2. */
export const areRulesEquivalent = (a: Rules, b: Rules): boolean =>
  contentHash(normaliseRules(a)) === contentHash(normaliseRules(b));

function normaliseRules({
  decision,
  lateSwing,
  corroborations,
  sponsors,
  admission = USUAL_ADMISSION,
  contest,
  timelock,
  veto,
  disputes,
  roleMinimum = {},
  delegation,
  council,
  emergency,
  canvass = {},
  objections = {},
  outage = {},
  privacy = USUAL_PRIVACY,
  largeDifference = USUAL_LARGE_DIFFERENCE,
  earlyClose = false,
  showOfHands = false,
  roomVotes = false,
  enteredBallots = false,
  holds = false,
  publicity = NOTHING_PUBLIC,
  privateDecisions = true,
  ...durations
}: Rules): object {
  const normaliseDecisionRule = ({ quorum, turnout = { n: 0, d: 1 }, threshold, floor }: DecisionRule): unknown[] => [
    inLowestTerms(quorum),
    inLowestTerms(turnout),
    inLowestTerms(threshold),
    threshold.strict,
    threshold.tie ?? null,
    inLowestTerms(floor),
  ];
  const rules = DECISION_CLASSES.map((of) => normaliseDecisionRule(decision[of]));
  const enactment = normaliseEnactmentRules(
    {
      ...(contest ? { contest } : {}),
      ...(timelock ? { timelock } : {}),
      ...(veto ? { veto } : {}),
      ...(disputes ? { disputes } : {}),
    },
    normaliseDecisionRule,
  );
  const minimum = OFFICES.map((role) => roleMinimum[role] ?? 0);
  const lasting = Object.entries({ ...durations, outage })
    .toSorted()
    .map(([name, duration]) => [name, msOfDuration(duration)]);
  const delegated = delegation?.allowed ? [delegation.topics.toSorted(), delegation.cap ?? null] : null;
  return {
    rules,
    enactment,
    delegated,
    council: council?.decides.length
      ? [council.decides.toSorted(), msOfDuration(council.reading), msOfDuration(council.voting)]
      : null,
    emergency: normaliseEmergencyRule(emergency, inLowestTerms, normaliseDecisionRule),
    private: { ...privacy, allowed: privacy.allowed.toSorted(), release: msOfDuration(privacy.release) },
    minimum,
    lateSwing: inLowestTerms(lateSwing),
    corroborations,
    sponsors: requiredSponsors({ sponsors }),
    admission,
    largeDifference,
    earlyClose,
    showOfHands,
    roomVotes,
    enteredBallots,
    holds,
    publicity: { ...publicity, outflows: areOutflowsPublic(publicity) },
    privateDecisions,
    canvass: msOfDuration(canvass),
    objections: msOfDuration(objections),
    durations: lasting,
  };
}

const DAY = 86_400_000;
export const MAX_SPONSORS = 10_000;
const MAX_WAIT = 90 * DAY;

/**
 * The smallest allowed `outage` rule, in ms. The service logs a heartbeat twice per outage period, so a shorter period
 * would flood the log.
 */
export const MIN_OUTAGE = 600_000;

/**
 * The largest allowed value in `roleMinimum`. To remove a role holder, the service must load that many other
 * memberships.
 */
const MAX_ROLE_MINIMUM = 100;

type DurationRuleName = keyof Omit<
  Rules,
  | 'decision'
  | 'lateSwing'
  | 'corroborations'
  | 'sponsors'
  | 'admission'
  | 'canvass'
  | 'objections'
  | 'outage'
  | 'recovery'
  | 'roleMinimum'
  | 'delegation'
  | 'council'
  | 'emergency'
  | 'privacy'
  | 'largeDifference'
  | 'earlyClose'
  | 'showOfHands'
  | 'roomVotes'
  | 'enteredBallots'
  | 'holds'
  | 'publicity'
  | 'privateDecisions'
  | keyof EnactmentRules
>;

/** Limits on each duration, in ms, so that no rule can make a step impossibly short or endless. */
const BOUNDS: Readonly<Record<DurationRuleName, readonly [least: number, most: number]>> = {
  reading: [0, 90 * DAY],
  voting: [1_000, 90 * DAY],
  membershipBeforeFreeze: [0, 365 * DAY],
  invitation: [60_000, 365 * DAY],
  token: [60_000, 365 * DAY],
};

const isCountBetween = (count: number, least: number, most: number): boolean =>
  Number.isSafeInteger(count) && count >= least && count <= most;

const lastsBetween = (duration: Duration, least: number, most: number): boolean =>
  msOfDuration(duration) >= least && msOfDuration(duration) <= most;

function findDurationFault(rules: Rules): string | undefined {
  for (const [name, [least, most]] of Object.entries(BOUNDS)) {
    if (!lastsBetween(rules[name as DurationRuleName], least, most))
      return `${name} lasts between ${least / 1000} seconds and ${most / DAY} days`;
  }
  return undefined;
}

/** The limits of the other single rules, each with the message for breaking it. The first broken one is reported. */
const LIMITS: readonly (readonly [isMet: (rules: Rules) => boolean, fault: string])[] = [
  [
    ({ outage = {} }) => msOfDuration(outage) === 0 || lastsBetween(outage, MIN_OUTAGE, 90 * DAY),
    'an outage lasts between 10 minutes and 90 days',
  ],
  [
    (rules) => lastsBetween(recoveryWaitOf(rules), DAY, MAX_WAIT),
    `recovery lasts between 1 and ${MAX_WAIT / DAY} days`,
  ],
  [
    ({ council }) =>
      !council || (lastsBetween(council.reading, ...BOUNDS.reading) && lastsBetween(council.voting, ...BOUNDS.voting)),
    `council.reading lasts at most ${MAX_WAIT / DAY} days, and council.voting between 1 second and ${MAX_WAIT / DAY} days`,
  ],
  [({ corroborations }) => isCountBetween(corroborations, 1, 100), 'between 1 and 100 members corroborate a report'],
  [({ canvass = {} }) => lastsBetween(canvass, 0, MAX_WAIT), `canvass last at most ${MAX_WAIT / DAY} days`],
  [({ objections = {} }) => lastsBetween(objections, 0, MAX_WAIT), `objections last at most ${MAX_WAIT / DAY} days`],
  [
    (rules) => isCountBetween(requiredSponsors(rules), 1, MAX_SPONSORS),
    `between 1 and ${MAX_SPONSORS} sponsors admit a proposal`,
  ],
  [
    ({ admission = USUAL_ADMISSION }) => isCountBetween(admission, 1, Infinity),
    'at least one steward admits an applicant',
  ],
  [
    ({ roleMinimum }) => Object.values(roleMinimum ?? {}).every((least) => isCountBetween(least, 0, MAX_ROLE_MINIMUM)),
    `a role is held by between 0 and ${MAX_ROLE_MINIMUM} at the least`,
  ],
  [
    ({ delegation }) => delegation?.cap === undefined || isCountBetween(delegation.cap, 1, Infinity),
    'a delegate carries at least one vote where there is a cap',
  ],
  [({ delegation }) => new Set(delegation?.topics).size === (delegation?.topics?.length ?? 0), 'a topic is named once'],
  [
    ({ lateSwing }) => isFraction(lateSwing) && lateSwing.n * 2 <= lateSwing.d,
    'lateSwing is a fraction of at most one half',
  ],
];

/** The minimum time from freezing an ordinary proposal to enacting it, in ms. */
function shortestOrdinaryDecisionMs({ reading, voting, contest, timelock, veto }: Rules): number {
  const waiting = Math.max(
    msOfDuration(timelock?.ordinary ?? {}),
    veto && veto.guardians > 0 ? msOfDuration(veto.window) : 0,
  );
  return msOfDuration(reading) + msOfDuration(voting) + msOfDuration(contest?.ordinary ?? {}) + waiting;
}

/** Returns an error message if emergency decisions would expire before an ordinary vote could ratify them. */
const findRatificationTimeFault = (rules: Rules): string | undefined =>
  findEmergencyEffectFault(rules.emergency, shortestOrdinaryDecisionMs(rules));

/**
 * Returns an error message if the rules are invalid, or undefined if they are valid.
 * `before` is the set of rules being replaced. If its emergency decisions already expired too soon to be ratified, the
 * new rules may have that fault too.
 */
export function findRulesFault(rules: Rules, before?: Rules): string | undefined {
  return (
    findDurationFault(rules) ??
    LIMITS.find(([isMet]) => !isMet(rules))?.[1] ??
    DECISION_CLASSES.map((of) => findDecisionRuleFault(rules.decision[of])).find((fault) => fault !== undefined) ??
    findEnactmentRulesFault(rules) ??
    findPrivacyRuleFault(rules) ??
    findEmergencyRuleFault(rules.emergency, rules.decision.ordinary) ??
    (before && findRatificationTimeFault(before) ? undefined : findRatificationTimeFault(rules))
  );
}
