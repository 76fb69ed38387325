// Commands for proposals. Processes send those that have no route.
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  Equals,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsUUID,
  Matches,
  Max,
  Min,
} from 'class-validator';
import { MAX_REQUIRED_TRUSTEES, MAX_TRUSTEES, PRIVACIES, type Privacy, BODIES, type Body } from '#community';
import { CHOICES, NONE, STATUS_QUO } from '../proposal-state/choice.ts';
import { CODE } from '../proposal-state/clause.commands.ts';
import { PROTOCOL, SINGLE_MEASURES, type StatedMeasure } from './measure.commands.ts';
import {
  ELECTION_METHODS,
  ELECTION_TIES,
  MAX_OPTIONS,
  type ElectionMethod,
  type ElectionTie,
} from '../proposal-state/measure.ts';
import { Doc, IsInstant, IsText, ListOf, OneOf, Optional, PublicText } from '#validation';
import { OnProposal, OnText } from '../proposal-state/on-proposal.commands.ts';

/** Words with a special meaning on ballots, which cannot be option codes. */
const RESERVED = [...CHOICES, NONE, STATUS_QUO];
const OPTION = new RegExp(`^(?!(?:${RESERVED.join('|')})$)[a-z0-9][a-z0-9-]{0,63}$`);

class Words {
  @Doc('The title that voters see.')
  @IsText(200)
  @PublicText('decision')
  readonly title!: string;

  @Doc('The text that people are asked to agree to.')
  @IsText(50_000)
  @PublicText('decision')
  readonly prose!: string;
}

export class StatedOption extends Words {
  @Doc('The option’s code on ballots.')
  @Matches(OPTION, {
    message: `option must be up to 64 lower-case letters, digits and hyphens, and must not be any of ${RESERVED.join(', ')}`,
  })
  readonly option!: string;

  @Doc('What happens if this option wins.')
  @OneOf(SINGLE_MEASURES)
  readonly measure!: StatedMeasure;
}

export class ChooseOne {
  @Doc('Lets voters choose between several options.')
  @Equals('choose-one')
  readonly kind!: 'choose-one';

  @Doc('Whether voters approve any number of options, or rank them (Schulze method).')
  @IsIn(ELECTION_METHODS)
  readonly method!: ElectionMethod;

  @Doc('Whether a tie is broken by a draw seeded with the roll’s root, or leaves things as they are (the default).')
  @Optional()
  @IsIn(ELECTION_TIES)
  readonly tie: ElectionTie = 'status-quo';

  @Doc('The options. Do not list the status quo: it is always available.')
  @ListOf(() => StatedOption, MAX_OPTIONS)
  @ArrayMinSize(2)
  readonly options!: readonly StatedOption[];

  @Doc('How many candidates are elected, if every option grants the same role to another person. Default: 1.')
  @Optional()
  @IsInt()
  @Min(1)
  @Max(MAX_OPTIONS)
  readonly seats?: number;

  @Doc(
    'Whether those who hold the role when the vote is called lose it, unless they are elected. ' +
      'Nobody loses it unless every seat is filled.',
  )
  @Optional()
  @IsBoolean()
  readonly replacesHolders?: boolean;
}

/** A proposal's wording, with the measure that is enacted if it passes. */
export class StatedText extends Words {
  @Optional()
  @Matches(CODE, { message: 'topic must be up to 64 lower-case letters, digits and hyphens' })
  readonly topic?: string;

  @Doc('Ids of the proposals that must be enacted first. This one waits for them, and fails if any of them does.')
  @Optional()
  @IsArray()
  @ArrayMaxSize(10)
  @ArrayUnique()
  @IsUUID(undefined, { each: true })
  readonly requires?: readonly string[];

  @Doc('Who can read the ballots. Default: the charter’s setting for this kind of vote.')
  @Optional()
  @IsIn(PRIVACIES)
  readonly privacy?: Privacy;

  @Doc(
    'Who decides it. Default: `members`. The `council` decides only what the charter hands to it. Once the proposal ' +
      'is admitted, this can change only to `members`.',
  )
  @Optional()
  @IsIn(BODIES)
  readonly decidedBy?: Body;

  @Doc('What happens if the proposal passes.')
  @OneOf({ ...SINGLE_MEASURES, 'choose-one': ChooseOne })
  @PublicText('decision')
  readonly measure!: StatedMeasure | ChooseOne;
}

/** A proposer's text, with the charter revision that it is based on. */
class WrittenText extends StatedText {
  @Doc(
    'The `charterRevision` that your text is based on, from `GET /community` or the protocol. It keeps you from ' +
      'overwriting later changes: you get `NeedsRebase` instead. Required when drafting or rebasing a change to ' +
      'the rules or to a current or former protocol, or you get `CharterRevisionRequired`. Otherwise it defaults ' +
      'to the current revision or, when revising, to that of the previous text.',
  )
  @Optional()
  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly writtenAgainst?: number;
}

export class DraftProposal extends WrittenText {
  @Doc(
    'Id of the agenda item that it is written for. The page offers the admitting steward to put it in that item’s place.',
  )
  @Optional()
  @IsUUID()
  readonly forItem?: string;
}

/** Replaces the text before the freeze. */
export class ReviseProposal extends WrittenText {
  @IsUUID()
  readonly proposal!: string;
}

/** Rewrites the text against the current charter. */
export class RebaseProposal extends WrittenText {
  @IsUUID()
  readonly proposal!: string;
}

export class SubmitProposal extends OnProposal {}

export class AdmitProposal extends OnText {}

export class FindInadmissible extends OnText {
  @Doc('Why it cannot be put to a vote. This is an official statement and stays on record.')
  @IsText(5_000)
  @PublicText('decision')
  readonly reason!: string;
}

/** Sent by a process when enough members sponsor a proposal. */
export class AdmitSponsored extends OnProposal {}

export class SponsorProposal extends OnText {}

export class WithdrawSponsorship extends OnProposal {}

export class WithdrawProposal extends OnProposal {}

export class TakeOverProposal extends OnProposal {}

export class TakeBackVote extends OnProposal {}

export class FreezeProposal extends OnText {
  @Doc('When the vote opens. The default, and the earliest allowed, is the end of the reading period.')
  @Optional()
  @IsInstant()
  readonly opensAt?: string;

  @Doc('When the vote closes. The default, and the earliest allowed, is the end of the minimum voting period.')
  @Optional()
  @IsInstant()
  readonly closesAt?: string;

  @Doc(
    'Required for a sealed vote: three or more public keys submitted by trustees. ' +
      'With `[]` the service opens the ballots alone, which is less secure.',
  )
  @Optional()
  @IsArray()
  @ArrayMaxSize(MAX_TRUSTEES)
  @ArrayUnique()
  @Matches(/^[A-Za-z0-9_-]{43}$/, { each: true, message: 'trusteeKeys must be 32 bytes each, as base64url' })
  readonly trusteeKeys?: readonly string[];

  @Doc('How many trustees it takes to open the ballots. It must be fewer than all of them. Default: a majority.')
  @Optional()
  @IsInt()
  @Min(2)
  @Max(MAX_REQUIRED_TRUSTEES)
  readonly threshold?: number;
}

/** Sent by a process when an unadmitted proposal, or one that needs a rebase, has been inactive for too long. */
export class EndUnpursued extends OnProposal {}

export class EndProtocol {
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;
}

/** Sent by a process ahead of a protocol's expiry. */
export class AnnounceSunset extends EndProtocol {}

/** Drafts a proposal to adopt the protocol's current text for another term. */
export class RenewProtocol {
  @Matches(CODE, PROTOCOL)
  readonly protocol!: string;

  @Doc('When the protocol expires. By default it has no end date.')
  @Optional()
  @IsInstant()
  readonly until?: string;
}
