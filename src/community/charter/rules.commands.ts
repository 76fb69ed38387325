// The charter's rules as they appear in commands: at the founding, and in a proposal to change them.
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  Matches,
  Max,
  Min,
} from 'class-validator';
import { Doc, Nested, Optional } from '#validation';
import { VETO_GROUNDS, type VetoGround } from './enactment-rules.ts';
import { OFFICES, type Office } from './offices.ts';
import { MAX_REQUIRED_TRUSTEES, PRIVACIES, USUAL_PRIVACY, type Privacy } from './privacy.ts';
import { StatedDecisionRule, StatedDuration, StatedFraction } from './rule-values.commands.ts';
import { MAX_SPONSORS } from './rules.ts';
import { StatedPublicity } from './publicity.commands.ts';
import { COUNCIL_MATTERS, type CouncilMatter, USUAL_COUNCIL } from './council.ts';

/** A decision rule for each class of proposal. */
export class StatedDecisionRules {
  @Doc('The rule for everything except rule changes and expulsions of members.')
  @Optional()
  @Nested(() => StatedDecisionRule)
  readonly ordinary?: StatedDecisionRule;

  @Doc('The rule for rule changes and expulsions of members.')
  @Optional()
  @Nested(() => StatedDecisionRule)
  readonly charter?: StatedDecisionRule;
}

/** A period for each class of proposal. An omitted class is unchanged. */
export class StatedTimes {
  @Doc('The period for ordinary proposals. Unchanged if left out.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly ordinary?: StatedDuration;

  @Doc('The period for rule changes and expulsions of members. Unchanged if left out.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly charter?: StatedDuration;
}

export class StatedVeto {
  @Doc('How many guardians it takes to veto a proposal; 0 turns the veto off.')
  @IsInt()
  @Min(0)
  @Max(100)
  readonly guardians!: number;

  @Doc('The permitted grounds for a veto.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(VETO_GROUNDS.length)
  @ArrayUnique()
  @IsIn(VETO_GROUNDS, { each: true })
  readonly grounds!: readonly VetoGround[];

  @Doc('How long guardians have to veto. Enactment waits until then.')
  @Nested(() => StatedDuration)
  readonly window!: StatedDuration;

  @Doc('The rule for a vote to override a veto.')
  @Nested(() => StatedDecisionRule)
  readonly override!: StatedDecisionRule;
}

export class StatedContest extends StatedTimes {
  @Doc(
    'The minimum dispute period after a narrow result. It does not apply if the voting period is shorter or ' +
      'disputes are turned off.',
  )
  @Optional()
  @Nested(() => StatedDuration)
  readonly close?: StatedDuration;
}

export class StatedDisputes {
  @Doc('How many arbiters are drawn for each dispute: an odd number, or 0 to turn disputes off.')
  @IsInt()
  @Min(0)
  @Max(15)
  readonly arbiters!: number;

  @Doc('How long the arbiters have to rule. Enactment waits for them.')
  @Nested(() => StatedDuration)
  readonly ruling!: StatedDuration;
}

const IsRoleMinimum = (): PropertyDecorator => (target, property) => {
  for (const decorator of [Max(100), Min(0), IsInt(), Optional()]) decorator(target, property);
};

export class StatedRoleMinimum {
  @Doc('The minimum number of stewards.')
  @IsRoleMinimum()
  readonly steward?: number;

  @Doc('The minimum number of keepers.')
  @IsRoleMinimum()
  readonly keeper?: number;

  @Doc('The minimum number of guardians.')
  @IsRoleMinimum()
  readonly guardian?: number;

  @Doc('The minimum number of chroniclers.')
  @IsRoleMinimum()
  readonly chronicler?: number;

  @Doc('The minimum number of auditors.')
  @IsRoleMinimum()
  readonly auditor?: number;

  @Doc('The minimum number of arbiters.')
  @IsRoleMinimum()
  readonly arbiter?: number;
}

const TOPIC = /^[a-z0-9][a-z0-9-]{0,63}$/;

export class StatedDelegation {
  @Doc('Whether members may delegate their votes.')
  @IsBoolean()
  readonly allowed!: boolean;

  @Doc('The topic codes that proposals may use.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(100)
  @ArrayUnique()
  @Matches(TOPIC, { each: true, message: 'topics must each be up to 64 lower-case letters, digits and hyphens' })
  readonly topics: readonly string[] = [];

  @Doc('The most votes a delegate can carry besides their own. No limit if absent.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(1_000_000)
  readonly cap?: number;
}

/** Who can read ballots, and when. Replaces the whole rule: anything omitted takes its default. */
export class StatedPrivacy {
  @Doc('The default privacy of a vote.')
  @Optional()
  @IsIn(PRIVACIES)
  readonly usual: Privacy = USUAL_PRIVACY.usual;

  @Doc('The default privacy of a vote about a person, such as granting or recalling a role.')
  @Optional()
  @IsIn(PRIVACIES)
  readonly persons: Privacy = USUAL_PRIVACY.persons;

  @Doc('The privacy levels a proposal may ask for.')
  @Optional()
  @IsArray()
  @ArrayUnique()
  @IsIn(PRIVACIES, { each: true })
  readonly allowed: readonly Privacy[] = USUAL_PRIVACY.allowed;

  @Doc(
    'The minimum number of trustees needed to open sealed ballots. With 0 the service may open them alone, and so could open them early.',
  )
  @Optional()
  @IsInt()
  @Min(0)
  @Max(MAX_REQUIRED_TRUSTEES)
  readonly trustees: number = USUAL_PRIVACY.trustees;

  @Doc('How long trustees have to release their keys after the vote closes.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly release: StatedDuration = Object.assign(new StatedDuration(), USUAL_PRIVACY.release);
}

/** The limits on emergency sessions. Replaces the whole rule. */
export class StatedEmergency {
  @Doc('The roles that may convene and chair an emergency session. An empty list turns these sessions off.')
  @IsArray()
  @ArrayUnique()
  @IsIn(OFFICES, { each: true })
  readonly conveners!: readonly Office[];

  @Doc('The minimum notice for a session, up to 7 days.')
  @Nested(() => StatedDuration)
  readonly notice!: StatedDuration;

  @Doc('How long a vote is open: 1 second to 2 days.')
  @Nested(() => StatedDuration)
  readonly voting!: StatedDuration;

  @Doc('The rule for a vote of those present. Its threshold must be higher than for an ordinary vote.')
  @Nested(() => StatedDecisionRule)
  readonly decision!: StatedDecisionRule;

  @Doc('The share of eligible voters who must be present.')
  @Nested(() => StatedFraction)
  readonly presence!: StatedFraction;

  @Doc('Whether a steward may record members as present. Off by default: they must check in themselves.')
  @Optional()
  @IsBoolean()
  readonly rollCall?: boolean;

  @Doc('The longest a decision lasts unless an ordinary vote ratifies it: 1 hour to 90 days.')
  @Nested(() => StatedDuration)
  readonly effect!: StatedDuration;

  @Doc('The minimum time between sessions, up to 365 days.')
  @Nested(() => StatedDuration)
  readonly every!: StatedDuration;
}

/** What the stewards decide as the members' council. Replaces the whole rule. */
export class StatedCouncil {
  @Doc('What the council may decide. An empty list turns it off, which alone needs only the ordinary majority.')
  @IsArray()
  @ArrayUnique()
  @IsIn(COUNCIL_MATTERS, { each: true })
  readonly decides!: readonly CouncilMatter[];

  @Doc('The minimum time between freezing a council’s proposal and opening its vote. Default: 1 day.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly reading: StatedDuration = Object.assign(new StatedDuration(), USUAL_COUNCIL.reading);

  @Doc('The minimum time that a council’s vote stays open. Default: 3 days.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly voting: StatedDuration = Object.assign(new StatedDuration(), USUAL_COUNCIL.voting);
}

/** The rules to set. Omitted rules keep their current or default values. */
export class StatedRules {
  @Doc('Rules for delegating votes. Without them, delegation is off.')
  @Optional()
  @Nested(() => StatedDelegation)
  readonly delegation?: StatedDelegation;

  @Doc('What the stewards decide as a council. Without it, the members decide everything.')
  @Optional()
  @Nested(() => StatedCouncil)
  readonly council?: StatedCouncil;

  @Doc('Rules for emergency sessions. Without them, none can be held.')
  @Optional()
  @Nested(() => StatedEmergency)
  readonly emergency?: StatedEmergency;

  @Doc('How long a certified vote can be disputed. Enactment waits until then.')
  @Optional()
  @Nested(() => StatedContest)
  readonly contest?: StatedContest;

  @Doc('The delay between the end of the dispute period and enactment.')
  @Optional()
  @Nested(() => StatedTimes)
  readonly timelock?: StatedTimes;

  @Doc('Rules for the guardians’ veto during the timelock.')
  @Optional()
  @Nested(() => StatedVeto)
  readonly veto?: StatedVeto;

  @Doc('Rules for hearing disputes about a vote.')
  @Optional()
  @Nested(() => StatedDisputes)
  readonly disputes?: StatedDisputes;

  @Doc('What it takes for each class of proposal to pass.')
  @Optional()
  @Nested(() => StatedDecisionRules)
  readonly decision?: StatedDecisionRules;

  @Doc(
    'The minimum time between freezing a proposal and opening its vote. A community is founded with 3 days, unless you say otherwise.',
  )
  @Optional()
  @Nested(() => StatedDuration)
  readonly reading?: StatedDuration;

  @Doc('The minimum time a vote stays open. A community is founded with 7 days, unless you say otherwise.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly voting?: StatedDuration;

  @Doc(
    'If the outcome changes in this final share of the voting period, the vote is extended once by the same length. At most one half.',
  )
  @Optional()
  @Nested(() => StatedFraction)
  readonly lateSwing?: StatedFraction;

  @Doc(
    'Every outage longer than this extends open votes, and the waits after them. At least 10 minutes, or zero to turn it off.',
  )
  @Optional()
  @Nested(() => StatedDuration)
  readonly outage?: StatedDuration;

  @Doc('How long someone must have been a member at the freeze to be on the roll.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly membershipBeforeFreeze?: StatedDuration;

  @Doc('How long an invitation is valid.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly invitation?: StatedDuration;

  @Doc('How long a token is valid. A community is founded with 90 days, unless you say otherwise.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly token?: StatedDuration;

  @Doc(
    'The wait before a new sign-in replaces a lost one: 1 to 90 days, or 7 days if unset. Setting it has three ' +
      'more effects: every member can see such a replacement, a member confirms it if there is no second steward, ' +
      'and the new sign-in cannot change earlier ballots.',
  )
  @Optional()
  @Nested(() => StatedDuration)
  readonly recovery?: StatedDuration;

  @Doc('How many members besides the reporter it takes to confirm a sabotage report.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(100)
  readonly corroborations?: number;

  @Doc(
    'The time allowed after a vote closes to count paper ballots and decide on provisional ones. If zero or unset, neither kind is used.',
  )
  @Optional()
  @Nested(() => StatedDuration)
  readonly canvass?: StatedDuration;

  @Doc('How long a roll or an imported register is open to objections. If zero or unset, there is no such period.')
  @Optional()
  @Nested(() => StatedDuration)
  readonly objections?: StatedDuration;

  @Doc('How many stewards it takes to admit an applicant: two by default. If there are fewer, it takes all of them.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(100)
  readonly admission?: number;

  @Doc('How many sponsors besides the proposer it takes to admit a proposal.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(MAX_SPONSORS)
  readonly sponsors?: number;

  @Doc(
    'The minimum number of holders of each role. Roles left out have no minimum, but there must always be one steward.',
  )
  @Optional()
  @Nested(() => StatedRoleMinimum)
  readonly roleMinimum?: StatedRoleMinimum;

  @Doc('Who can read ballots, and when.')
  @Optional()
  @Nested(() => StatedPrivacy)
  readonly privacy?: StatedPrivacy;

  @Doc(
    'A correction or count that changes the books by more kilograms, litres or pieces than this needs a second person. 500 by default.',
  )
  @Optional()
  @IsInt()
  @Min(0)
  @Max(1_000_000_000)
  readonly largeDifference?: number;

  @Doc('Whether a steward may close a vote early once everybody on the roll has voted. Off by default.')
  @Optional()
  @IsBoolean()
  readonly earlyClose?: boolean;

  @Doc('Whether a show of hands at a session may decide an ordinary, open yes/no proposal. Off by default.')
  @Optional()
  @IsBoolean()
  readonly showOfHands?: boolean;

  @Doc('Whether an ordinary session may hold votes that last minutes. Off by default.')
  @Optional()
  @IsBoolean()
  readonly roomVotes?: boolean;

  @Doc('Whether two stewards may enter the ballot of a member without a sign-in, in an open vote. Off by default.')
  @Optional()
  @IsBoolean()
  readonly enteredBallots?: boolean;

  @Doc(
    'Whether a keeper or guardian may put the lots at an incident’s place on hold for up to 72 hours. Off by default.',
  )
  @Optional()
  @IsBoolean()
  readonly holds?: boolean;

  @Doc('What stories, live pages and other public pages may show. By default, none of it.')
  @Optional()
  @Nested(() => StatedPublicity)
  readonly publicity?: StatedPublicity;

  @Doc(
    'Whether proposals, comments, results, resolutions, agendas and minutes are visible only to members. On by ' +
      'default. Turning it off publishes only the proposals and sessions that are begun afterwards.',
  )
  @Optional()
  @IsBoolean()
  readonly privateDecisions?: boolean;
}
