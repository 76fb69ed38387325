// The charter's rules: how decisions are made and how long things take. Set at founding, changed by vote.
import { contentHash, msOfDuration, type Duration } from '#kernel';
import { aftermathInOneWay, faultOfAftermath, type AftermathRules } from './aftermath.ts';
import { emergencyInOneWay, faultOfEffect, faultOfEmergency, type EmergencyRule } from './emergency.ts';
import { faultOf, inLowestTerms, isFraction, type DecisionRule, type Fraction } from './decision-rule.ts';
import { OFFICES, type Office } from '../membership/membership.ts';
import { faultOfPrivacy, USUAL_PRIVACY, type PrivacyRule } from './privacy.ts';
import { NOTHING_PUBLIC, type Publicity } from './publicity.ts';

/** ordinary: protocols and resolutions · charter: what changes the rules themselves. */
export const DECISION_CLASSES = ['ordinary', 'charter'] as const;
export type DecisionClass = (typeof DECISION_CLASSES)[number];

/** Classes of votes: an emergency session decides by its own rule. */
export const VOTE_CLASSES = [...DECISION_CLASSES, 'emergency'] as const;
export type VoteClass = (typeof VOTE_CLASSES)[number];

export type DecisionRules = Readonly<Record<DecisionClass, DecisionRule>>;

/** Whether members may delegate their votes. */
export interface DelegationRule {
  readonly allowed: boolean;
  /** Codes that a proposal may have as its topic. */
  readonly topics: readonly string[];
  /** Most that one delegate carries beside the own vote; absent = any number. */
  readonly cap?: number;
}

export interface Rules extends AftermathRules {
  /** Absent = not allowed. */
  readonly delegation?: DelegationRule;
  /** Per class of proposal. */
  readonly decision: DecisionRules;
  /** Between the freeze of a text and the opening of its vote. */
  readonly reading: Duration;
  /** Shortest time that a vote is open. */
  readonly voting: Duration;
  /** Share of the voting time, at its end, in which a swing of the outcome extends the vote, once, by as long. */
  readonly lateSwing: Fraction;
  /** An outage of the service that lasts longer, or longer than half of a short vote, extends it, once; absent or no time: none does. */
  readonly outage?: Duration;
  /** How many stewards admit an applicant; absent: one. No more than the charter keeps in office at the least. */
  readonly admission?: number;
  /** How long a member must have been one when a proposal is frozen, to be on its roll. Founders need not wait. */
  readonly membershipBeforeFreeze: Duration;
  /** How long an invitation can be accepted. */
  readonly invitation: Duration;
  /** How long a token is valid. */
  readonly token: Duration;
  /** Distinct members, other than the reporter, that confirm a report of sabotage. */
  readonly corroborations: number;
  /** After the close of a vote: how long papers are counted, and provisional ballots decided on. Absent or 0: votes are held without either. */
  readonly canvass?: Duration;
  /** How long a roll, and a register that is to be taken in, lies open to objections. Absent or 0: not at all. */
  readonly objections?: Duration;
  /** Members who admit a submitted proposal, besides its proposer: `sponsorsAsked`. */
  readonly sponsors?: number;
  /** Absent: there are no emergency sessions. */
  readonly emergency?: EmergencyRule;
  /** How many hold a role at the least: it is not taken from who is needed for that. Absent: none, but for the last steward. */
  readonly roleMinimum?: RoleMinimum;
  /** Who can read ballots, and when. Absent: `USUAL_PRIVACY`. */
  readonly privacy?: PrivacyRule;
  /** A correction or count that changes the books by more kilograms, litres or pieces needs a second person. */
  readonly largeDifference?: number;
  /** Whether a steward may close a vote early once everybody has voted. Absent: no. */
  readonly earlyClose?: boolean;
  /** Whether a show of hands at a session may decide an ordinary proposal. Absent: no. */
  readonly showOfHands?: boolean;
  /** Whether a keeper or guardian may put the lots at an incident's place on hold. Absent: no. */
  readonly holds?: boolean;
  /** What may be shown to the public. Absent: `NOTHING_PUBLIC`. */
  readonly publicity?: Publicity;
}

/** About a pallet's load. */
export const USUAL_LARGE_DIFFERENCE = 500;

export type RoleMinimum = Readonly<Partial<Record<Office, number>>>;

/**
 * How many members, besides the proposer, admit a submitted proposal: two where a charter of before says nothing, or none. There is always a number that does: else
 * a last steward could not be recalled, as nobody admits the own case.
 */
export const sponsorsAsked = ({ sponsors }: { readonly sponsors?: number | undefined }): number => sponsors || 2;

/** Whatever the rules say: without a steward nobody would be invited and nothing admitted. */
export const minimumOf = ({ roleMinimum = {} }: Rules, role: Office): number =>
  Math.max(roleMinimum[role] ?? 0, role === 'steward' ? 1 : 0);

/**
 * What holds where the founders say nothing else. A third of the roll as quorum is what large assemblies use (European
 * Parliament, Rule 178); more than half of the decisive ballots is the ordinary majority of parliamentary practice, abstentions
 * not counted (Robert's Rules of Order, § 44); no further floor. Rules themselves are changed by two thirds, as bylaws are (ibid., § 57),
 * with half of the roll as quorum. An outcome that turns in the last tenth of the vote gives everybody as long to answer, and an outage of more than half a day
 * is made up for. Three days to read and a week to vote let everybody who works
 * and sleeps take part. Who has lost by a hair has two days to dispute it; what is clear waits for
 * nobody. With two sponsors beside its proposer a text comes to the vote whatever stewards think of it.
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

/** Rules that are to be others; what is left out stays as it is. */
export type RulesChange = Partial<Omit<Rules, 'decision'>> & { readonly decision?: Partial<DecisionRules> };

/** Of what is said by class of proposal, too, the classes that are left out stay as they are. */
export const changed = (rules: Rules, { decision, contest, timelock, ...change }: RulesChange): Rules => ({
  ...rules,
  ...change,
  decision: { ...rules.decision, ...decision },
  ...(contest ? { contest: { ...rules.contest, ...contest } } : {}),
  ...(timelock ? { timelock: { ...rules.timelock, ...timelock } } : {}),
});

/** Whether two sets of rules say the same, in whatever words: 7 days are 168 hours, 2/4 is 1/2. */
export const sameRules = (a: Rules, b: Rules): boolean => contentHash(inOneWay(a)) === contentHash(inOneWay(b));

function inOneWay({
  decision,
  lateSwing,
  corroborations,
  sponsors,
  admission = 1,
  contest,
  timelock,
  veto,
  disputes,
  roleMinimum = {},
  delegation,
  emergency,
  canvass = {},
  objections = {},
  outage = {},
  privacy = USUAL_PRIVACY,
  largeDifference = USUAL_LARGE_DIFFERENCE,
  earlyClose = false,
  showOfHands = false,
  holds = false,
  publicity = NOTHING_PUBLIC,
  ...durations
}: Rules): object {
  const ruled = ({ quorum, turnout = { n: 0, d: 1 }, threshold, floor }: DecisionRule): unknown[] => [
    inLowestTerms(quorum),
    inLowestTerms(turnout),
    inLowestTerms(threshold),
    threshold.strict,
    threshold.tie ?? null,
    inLowestTerms(floor),
  ];
  const rules = DECISION_CLASSES.map((of) => ruled(decision[of]));
  const aftermath = aftermathInOneWay(
    {
      ...(contest ? { contest } : {}),
      ...(timelock ? { timelock } : {}),
      ...(veto ? { veto } : {}),
      ...(disputes ? { disputes } : {}),
    },
    ruled,
  );
  const minimum = OFFICES.map((role) => roleMinimum[role] ?? 0);
  const lasting = Object.entries({ ...durations, outage })
    .toSorted()
    .map(([name, duration]) => [name, msOfDuration(duration)]);
  const delegated = delegation?.allowed ? [delegation.topics.toSorted(), delegation.cap ?? null] : null;
  return {
    rules,
    aftermath,
    delegated,
    emergency: emergencyInOneWay(emergency, inLowestTerms, ruled),
    private: { ...privacy, allowed: privacy.allowed.toSorted(), release: msOfDuration(privacy.release) },
    minimum,
    lateSwing: inLowestTerms(lateSwing),
    corroborations,
    sponsors: sponsorsAsked({ sponsors }),
    admission,
    largeDifference,
    earlyClose,
    showOfHands,
    holds,
    publicity: { ...publicity },
    canvass: msOfDuration(canvass),
    objections: msOfDuration(objections),
    durations: lasting,
  };
}

const DAY = 86_400_000;
export const MOST_SPONSORS = 10_000;
const LONGEST_WAIT = 90 * DAY;

/** Signs of life are recorded twice as often, and the log is not to be full of them. */
export const SHORTEST_OUTAGE = 600_000;

/** Largest minimum of a role: so many memberships is a removal decided with. */
const MOST_NEEDED = 100;

type Lasting = keyof Omit<
  Rules,
  | 'decision'
  | 'lateSwing'
  | 'corroborations'
  | 'sponsors'
  | 'admission'
  | 'canvass'
  | 'objections'
  | 'outage'
  | 'roleMinimum'
  | 'delegation'
  | 'emergency'
  | 'privacy'
  | 'largeDifference'
  | 'earlyClose'
  | 'showOfHands'
  | 'holds'
  | 'publicity'
  | keyof AftermathRules
>;

/** Bounds of the durations in ms: a rule can neither abolish what it regulates nor put it beyond anybody's lifetime. */
const BOUNDS: Readonly<Record<Lasting, readonly [least: number, most: number]>> = {
  reading: [0, 90 * DAY],
  voting: [1_000, 90 * DAY],
  membershipBeforeFreeze: [0, 365 * DAY],
  invitation: [60_000, 365 * DAY],
  token: [60_000, 365 * DAY],
};

/** How long an ordinary decision takes at the least, from its freeze until it is enacted, ms. */
function ordinarily({ reading, voting, contest, timelock, veto }: Rules): number {
  const waiting = Math.max(
    msOfDuration(timelock?.ordinary ?? {}),
    veto && veto.guardians > 0 ? msOfDuration(veto.window) : 0,
  );
  return msOfDuration(reading) + msOfDuration(voting) + msOfDuration(contest?.ordinary ?? {}) + waiting;
}

/** Why nothing that an emergency decides could be ratified in time; undefined where it can. */
const tooBrief = (rules: Rules): string | undefined => faultOfEffect(rules.emergency, ordinarily(rules));

/** What is wrong with the rules as a sentence; undefined when a community can live under them. `before`: those that they take the place of, which may be of a time that asked less of them. */
export function faultOfRules(rules: Rules, before?: Rules): string | undefined {
  for (const [name, [least, most]] of Object.entries(BOUNDS)) {
    const ms = msOfDuration(rules[name as keyof typeof BOUNDS]);
    if (!(ms >= least && ms <= most)) return `${name} lasts between ${least / 1000} seconds and ${most / DAY} days`;
  }
  const outage = msOfDuration(rules.outage ?? {});
  if (outage !== 0 && !(outage >= SHORTEST_OUTAGE && outage <= 90 * DAY))
    return 'an outage lasts between 10 minutes and 90 days';
  if (!Number.isSafeInteger(rules.corroborations) || rules.corroborations < 1 || rules.corroborations > 100) {
    return 'between 1 and 100 members corroborate a report';
  }
  const { canvass = {}, objections = {} } = rules;
  for (const [name, time] of Object.entries({ canvass, objections })) {
    if (!(msOfDuration(time) >= 0 && msOfDuration(time) <= LONGEST_WAIT))
      return `${name} last at most ${LONGEST_WAIT / DAY} days`;
  }
  const sponsors = sponsorsAsked(rules);
  if (!Number.isSafeInteger(sponsors) || sponsors < 1 || sponsors > MOST_SPONSORS)
    return `between 1 and ${MOST_SPONSORS} sponsors admit a proposal`;
  const { admission = 1 } = rules;
  if (!Number.isSafeInteger(admission) || admission < 1 || admission > minimumOf(rules, 'steward'))
    return 'as many stewards admit an applicant as there are at the least, or fewer: `roleMinimum`';
  if (
    Object.values(rules.roleMinimum ?? {}).some(
      (least) => !Number.isSafeInteger(least) || least < 0 || least > MOST_NEEDED,
    )
  ) {
    return `a role is held by between 0 and ${MOST_NEEDED} at the least`;
  }
  const { cap, topics = [] } = rules.delegation ?? {};
  if (cap !== undefined && !(Number.isSafeInteger(cap) && cap >= 1))
    return 'a delegate carries at least one vote where there is a cap';
  if (new Set(topics).size < topics.length) return 'a topic is named once';
  if (!isFraction(rules.lateSwing) || rules.lateSwing.n * 2 > rules.lateSwing.d)
    return 'lateSwing is a fraction of at most one half';
  return (
    DECISION_CLASSES.map((of) => faultOf(rules.decision[of])).find((fault) => fault !== undefined) ??
    faultOfAftermath(rules) ??
    faultOfPrivacy(rules) ??
    faultOfEmergency(rules.emergency, rules.decision.ordinary) ??
    (before && tooBrief(before) ? undefined : tooBrief(rules))
  );
}
