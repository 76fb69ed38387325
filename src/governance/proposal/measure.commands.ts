// What a proposal would do, as commands state it: a class for each kind of measure.
import { Equals, IsIn, IsUUID, Matches } from 'class-validator';
import { OFFICES, PARTY_KINDS, type Clause, type Office, type PartyKind, type ProtocolOrigin } from '../../community/index.ts';
import { StatedRules } from '../../community/shared-commands/index.ts';
import { LiftBarrier, MandateRally, RaiseBarrier, RatifyEmergency } from '../session/mandate.commands.ts';
import { IsInstant, IsText, ListOfKinds, Nested, Optional } from '../../validation/index.ts';
import { CLAUSES, CODE } from './clause.commands.ts';

export const PROTOCOL = { message: 'protocol must be lower-case letters, digits and hyphens, at most 64' };

/** Of a text that was another community's before. */
class StatedOrigin implements ProtocolOrigin {
  /** Its name, or its address on the net. */
  @IsText(200)
  readonly community!: string;

  /** Code of the protocol there. */
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  /** SHA-256 of its text, as the freeze there has stated it. */
  @Matches(/^[0-9a-f]{64}$/, { message: 'textHash must be a SHA-256, 64 hexadecimal digits' })
  readonly textHash!: string;
}

/** Puts a protocol in force, or its new text in the place of the one in force. */
export class AdoptProtocol {
  @Equals('adopt-protocol')
  readonly kind!: 'adopt-protocol';

  /** Code of the protocol: an older text of the same code gives way. */
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  /** What the machine enforces. */
  @ListOfKinds(CLAUSES, 100)
  readonly clauses!: readonly Clause[];

  /** Where the text comes from, changed or not, if another community had it before. */
  @Optional()
  @Nested(() => StatedOrigin)
  readonly origin?: StatedOrigin;

  /** RFC 3339 instant at which it ends by itself; absent: it is in force until another decision. */
  @Optional()
  @IsInstant()
  readonly until?: string;
}

export class RepealProtocol {
  @Equals('repeal-protocol')
  readonly kind!: 'repeal-protocol';

  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;
}

/** Lets a guardian's suspension stand for longer, so that there is time to change the text: in an emergency session, say. */
export class RatifySuspension {
  @Equals('ratify-suspension')
  readonly kind!: 'ratify-suspension';

  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  /** Id of the clause, which is suspended still. */
  @Matches(CODE, { message: 'clause must be lower-case letters, digits and hyphens, at most 64' })
  readonly clause!: string;

  /** RFC 3339 instant at which it binds again, unless its text is another one by then. */
  @IsInstant()
  readonly until!: string;
}

/** Decided under the charter's stricter rule, and where it changes that, under the stricter of the old and the new one. */
export class ChangeRules {
  @Equals('change-rules')
  readonly kind!: 'change-rules';

  /** What is to be otherwise; the rest stays. */
  @Nested(() => StatedRules)
  readonly rules!: StatedRules;
}

class OnRole {
  /** PersonId of a member. */
  @IsUUID()
  readonly person!: string;

  /** `member` is none of them: it comes with the membership. */
  @IsIn(OFFICES)
  readonly role!: Office;
}

/** Elects somebody: for a term, or until another decision. */
export class GrantRole extends OnRole {
  @Equals('grant-role')
  readonly kind!: 'grant-role';

  /** RFC 3339 instant at which the term ends by itself; absent: it has no end of its own. */
  @Optional()
  @IsInstant()
  readonly until?: string;
}

/** Takes a role back, at once. */
export class RecallRole extends OnRole {
  @Equals('recall-role')
  readonly kind!: 'recall-role';
}

/** Ends a membership. Decided as changes of the rules are. */
export class ExpelMember {
  @Equals('expel-member')
  readonly kind!: 'expel-member';

  /** PersonId of a member. */
  @IsUUID()
  readonly person!: string;
}

/** Enters a party into the books. */
export class RegisterPartyByVote {
  @Equals('register-party')
  readonly kind!: 'register-party';

  @IsIn(PARTY_KINDS)
  readonly partyKind!: PartyKind;

  /** Name of the organisation or place. */
  @IsText(200)
  readonly name!: string;
}

class OnParty {
  /** PartyId of a registered party. */
  @IsUUID()
  readonly party!: string;
}

export class AllyParty extends OnParty {
  @Equals('ally-party')
  readonly kind!: 'ally-party';
}

/** What it holds it still holds, and may hand over; it gets nothing more. */
export class ExpelParty extends OnParty {
  @Equals('expel-party')
  readonly kind!: 'expel-party';
}

/** Words only. */
export class Resolution {
  @Equals('resolution')
  readonly kind!: 'resolution';
}

/** What can be done by itself, and as one of several options. */
export const SINGLE_MEASURES = {
  'repeal-protocol': RepealProtocol, 'change-rules': ChangeRules, 'grant-role': GrantRole, 'recall-role': RecallRole, 'expel-member': ExpelMember,
  'register-party': RegisterPartyByVote, 'ally-party': AllyParty, 'expel-party': ExpelParty,
  'raise-barrier': RaiseBarrier, 'lift-barrier': LiftBarrier, 'mandate-rally': MandateRally, 'ratify-emergency': RatifyEmergency, 'ratify-suspension': RatifySuspension, resolution: Resolution, 'adopt-protocol': AdoptProtocol,
};
export type StatedMeasure = InstanceType<(typeof SINGLE_MEASURES)[keyof typeof SINGLE_MEASURES]>;
