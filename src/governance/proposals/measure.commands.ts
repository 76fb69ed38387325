// Validation classes for measures (what a proposal would do), one for each kind.
import { Equals, IsBoolean, IsIn, IsUUID, Matches, MaxLength } from 'class-validator';
import { OFFICES, PARTY_KINDS, type Clause, type Office, type PartyKind, type ProtocolOrigin } from '#community';
import { StatedRules } from '#community/charter/rules.commands.ts';
import { LiftBarrier, MandateRally, RaiseBarrier, RatifyEmergency } from './mandate-measure.commands.ts';
import { Doc, IsInstant, IsSha256, IsText, ListOfKinds, Nested, Optional } from '#validation';
import { CLAUSES, CODE } from '../proposal-state/clause.commands.ts';

export const PROTOCOL = { message: 'protocol must be up to 64 lower-case letters, digits and hyphens' };

/** The source of a text adopted from another community. */
export class StatedOrigin implements ProtocolOrigin {
  @Doc('The name or web address of the original community.')
  @IsText(200)
  readonly community!: string;

  @Doc('The protocol’s code in that community.')
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  @Doc('The SHA-256 hash recorded when that community froze the text.')
  @IsSha256()
  readonly textHash!: string;

  @Doc('The address of the protocol’s public page in that community.')
  @Optional()
  @Matches(/^https?:\/\/\S+$/, { message: 'address must start with https:// or http://, and have no spaces' })
  @MaxLength(500)
  readonly address?: string;
}

class AdoptProtocol {
  @Doc('Enacts a protocol, or replaces its text.')
  @Equals('adopt-protocol')
  readonly kind!: 'adopt-protocol';

  @Doc('The protocol’s code. Any protocol in force with this code is replaced.')
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  @Doc('The clauses that the service enforces.')
  @ListOfKinds(CLAUSES, 100)
  readonly clauses!: readonly Clause[];

  @Doc('The source of the text, if it was copied or adapted from another community.')
  @Optional()
  @Nested(() => StatedOrigin)
  readonly origin?: StatedOrigin;

  @Doc('When the protocol expires. By default it has no end date.')
  @Optional()
  @IsInstant()
  readonly until?: string;
}

class RepealProtocol {
  @Doc('Repeals a protocol.')
  @Equals('repeal-protocol')
  readonly kind!: 'repeal-protocol';

  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;
}

class RatifySuspension {
  @Doc('Extends a guardian’s suspension of a clause, to allow time to change it.')
  @Equals('ratify-suspension')
  readonly kind!: 'ratify-suspension';

  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  @Doc('Id of the suspended clause.')
  @Matches(CODE, { message: 'clause must be up to 64 lower-case letters, digits and hyphens' })
  readonly clause!: string;

  @Doc('When the clause applies again, unless its text has been replaced.')
  @IsInstant()
  readonly until!: string;
}

class RepeatHold {
  @Doc('Puts the lots of an earlier hold on hold again, for 72 hours from the enactment.')
  @Equals('repeat-hold')
  readonly kind!: 'repeat-hold';

  @Doc('Id of the latest hold at the place.')
  @IsUUID()
  readonly hold!: string;
}

class ChangeRules {
  @Doc(
    'Changes the rules. The vote uses the charter’s decision rule or, if that is being changed, the stricter of the old and the new.',
  )
  @Equals('change-rules')
  readonly kind!: 'change-rules';

  @Doc('The rules to change. The rest stay as they are.')
  @Nested(() => StatedRules)
  readonly rules!: StatedRules;
}

class ChangeCharterText {
  @Doc('Replaces the charter’s text. The vote uses the same decision rule as a rule change.')
  @Equals('change-charter-text')
  readonly kind!: 'change-charter-text';

  @Doc('The complete new text.')
  @IsText(50_000)
  readonly text!: string;

  @Doc('The text in force: the community’s `charterText`. Voters see the difference from it.')
  @IsText(50_000)
  readonly replaces!: string;
}

class RenameCommunity {
  @Doc('Changes the community’s name. The vote uses the same decision rule as a rule change.')
  @Equals('rename-community')
  readonly kind!: 'rename-community';

  @Doc('The new name.')
  @IsText(200)
  readonly name!: string;
}

class OnRole {
  @Doc('The member’s id.')
  @IsUUID()
  readonly person!: string;

  @Doc('The role to grant or recall.')
  @IsIn(OFFICES)
  readonly role!: Office;
}

class GrantRole extends OnRole {
  @Doc('Elects a member to a role.')
  @Equals('grant-role')
  readonly kind!: 'grant-role';

  @Doc('When the term begins: at most 92 days ahead, and the same for all candidates. By default, at the enactment.')
  @Optional()
  @IsInstant()
  readonly from?: string;

  @Doc('When the term ends. By default it has no end date.')
  @Optional()
  @IsInstant()
  readonly until?: string;
}

class RecallRole extends OnRole {
  @Doc('Removes a member from a role immediately.')
  @Equals('recall-role')
  readonly kind!: 'recall-role';
}

class ExpelMember {
  @Doc('Expels a member. The vote uses the same decision rule as a rule change.')
  @Equals('expel-member')
  readonly kind!: 'expel-member';

  @Doc('The member’s id.')
  @IsUUID()
  readonly person!: string;
}

class RegisterPartyByVote {
  @Doc('Registers a party.')
  @Equals('register-party')
  readonly kind!: 'register-party';

  @Doc('What kind of organisation or place the party is.')
  @IsIn(PARTY_KINDS)
  readonly partyKind!: PartyKind;

  @Doc('Name of the organisation or place.')
  @IsText(200)
  readonly name!: string;
}

class OnParty {
  @Doc('Id of a registered party.')
  @IsUUID()
  readonly party!: string;
}

class AllyParty extends OnParty {
  @Doc('Makes a party an ally.')
  @Equals('ally-party')
  readonly kind!: 'ally-party';
}

class ExpelParty extends OnParty {
  @Doc('Expels a party. It may keep or hand over what it holds, but receives nothing more.')
  @Equals('expel-party')
  readonly kind!: 'expel-party';
}

class Resolution {
  @Doc('Adopts a statement, with nothing for the service to enforce.')
  @Equals('resolution')
  readonly kind!: 'resolution';

  @Doc('True for something to do once, which a steward can mark as done. By default it is a standing rule.')
  @Optional()
  @IsBoolean()
  readonly once?: boolean;

  @Doc('Id of a resolution in force, whose place this one takes.')
  @Optional()
  @IsUUID()
  readonly replaces?: string;

  @Doc('Id of a resolution in force, which ends with nothing in its place. Leave out `once` and `replaces`.')
  @Optional()
  @IsUUID()
  readonly ends?: string;
}

/** The measures that can be proposed alone, or as one option in an election. */
export const SINGLE_MEASURES = {
  'repeal-protocol': RepealProtocol,
  'change-rules': ChangeRules,
  'change-charter-text': ChangeCharterText,
  'rename-community': RenameCommunity,
  'grant-role': GrantRole,
  'recall-role': RecallRole,
  'expel-member': ExpelMember,
  'register-party': RegisterPartyByVote,
  'ally-party': AllyParty,
  'expel-party': ExpelParty,
  'raise-barrier': RaiseBarrier,
  'lift-barrier': LiftBarrier,
  'mandate-rally': MandateRally,
  'ratify-emergency': RatifyEmergency,
  'ratify-suspension': RatifySuspension,
  'repeat-hold': RepeatHold,
  resolution: Resolution,
  'adopt-protocol': AdoptProtocol,
};
export type StatedMeasure = InstanceType<(typeof SINGLE_MEASURES)[keyof typeof SINGLE_MEASURES]>;
