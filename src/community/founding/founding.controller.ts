// Routes for founding the community, accepting its charter and replacing founders' invitations.
import { Controller, Get, Post } from '@nestjs/common';
import { PickType } from '@nestjs/mapped-types';
import { Type } from 'class-transformer';
import { IsArray, ValidateNested } from 'class-validator';
import {
  Acknowledgement,
  Acting,
  Answers,
  answer,
  Command,
  Commands,
  Creates,
  Describes,
  ForIdentified,
  ForLinkedPersons,
  LocalIssuer,
  type MintedToken,
  notFound,
  Obligations,
  Public,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  Views,
} from '#http';
import type { CharterEvent } from '../charter/charter.events.ts';
import { personLinkingProcess } from '../people/joining.process.ts';
import { readCommunity } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from './founding.commands.ts';
import { isFoundingCode } from './founding-code.ts';
import { StatedRules } from '../charter/rules.commands.ts';
import { InvitationAnswer } from '../people/invitation.controller.ts';
import { withInvitationCode, type IssuedInvitation } from '../people/issued-invitation.ts';
import { communityRejections } from '../directory/rejections.ts';
import { FOUNDING_RULES } from '../charter/rules.ts';
import { arraySchemaOf, responseSchemaFromRow } from '../directory/row-schema.ts';
import { mintFirstToken, LinkedAnswer } from '../people/token.controller.ts';
import { Doc, DocsFrom } from '#validation';

type Founded = Extract<CharterEvent, { type: 'CommunityFounded' }>;
type Replaced = Extract<CharterEvent, { type: 'FounderInvitationReplaced' }>;

const COMMUNITY = responseSchemaFromRow(
  rowOf(communityView.tables.community, {
    status: { enum: ['forming', 'in-force'], description: '`forming` until every founder has accepted the charter.' },
    founders: {
      ...arraySchemaOf({ type: 'string' }),
      description: 'Ids of the founders who have accepted the charter.',
    },
    charterRevision: {
      minimum: 1,
      description:
        'The current revision of the rules, protocols and barriers. Send it as `writtenAgainst` when you draft a ' +
        'proposal.',
    },
    // `outage`, `contest` and `disputes` are optional, because older communities were founded without these rules.
    rules: {
      allOf: [
        StatedRules,
        { required: Object.keys(FOUNDING_RULES).filter((rule) => !['outage', 'contest', 'disputes'].includes(rule)) },
      ],
      description: 'The rules in force.',
    },
    community: 'The community’s id.',
    name: 'The community’s name.',
    timeZone: 'IANA time zone in which deadlines are shown.',
    language: 'Language of the charter, such as `de` or `pt-BR`.',
    charterText: 'The text of the charter.',
    foundedAt: 'When the community was founded.',
    inForceSince: 'When the last founder accepted the charter; null until then.',
  }),
  [],
  {},
);

@DocsFrom(InvitationAnswer)
class FounderInvitation extends PickType(InvitationAnswer, ['invitation', 'code', 'expiresAt'] as const) {}

class FoundingAnswer extends LinkedAnswer {
  @Doc('Invitations for the other founders. Their codes appear only in this response.')
  @IsArray()
  @ValidateNested({ each: true })
  @Type(() => FounderInvitation)
  readonly invitations: readonly IssuedInvitation[];

  constructor(
    done: Acknowledgement,
    person: string,
    first: MintedToken | undefined,
    invitations: readonly IssuedInvitation[],
  ) {
    super(done, person, first);
    this.invitations = invitations;
  }
}

class ReplacementAnswer extends Acknowledgement {
  @Doc('The new invitation.')
  @IsArray()
  @ValidateNested({ each: true })
  @Type(() => FounderInvitation)
  readonly invitations: readonly [IssuedInvitation];

  constructor(done: Acknowledgement, invitation: IssuedInvitation) {
    super(done);
    this.invitations = [invitation];
  }
}

@Controller()
export class FoundingController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly obligations: Obligations,
    private readonly secrets: Secrets,
    private readonly issuer: LocalIssuer,
  ) {}

  @Post('community')
  @ForIdentified()
  @Describes(
    'Found a new community',
    'Returns the other founders’ invitations with their codes. If the service issues its own tokens, it also returns yours.',
  )
  @Creates()
  @Answers(FoundingAnswer)
  @Rejects('CommunityAlreadyFounded', 'FoundingCodeRequired', 'PersonRequired', 'InvalidRules', 'LinkingDelayed')
  async found(@Command(FoundCommunity) command: FoundCommunity, @Acting() acting: Acting): Promise<FoundingAnswer> {
    if (!this.issuer.enabled && !isFoundingCode(this.secrets, command.code))
      throw communityRejections.FoundingCodeRequired();
    const ack = await this.commands.run(command, acting);
    const owed = await this.obligations.settled(ack.position);
    if (owed.some(({ process }) => process === personLinkingProcess.name))
      throw communityRejections.LinkingDelayed({ retryAfter: 1 });
    const { founderInvitations } = ack.dataOf<Founded>('CommunityFounded');
    const invitations = founderInvitations.map((invitation) => withInvitationCode(invitation, this.secrets));
    const first = this.issuer.enabled ? await mintFirstToken(acting, this.commands, this.issuer) : undefined;
    return new FoundingAnswer(ack, acting.actor, first, invitations);
  }

  @Get('community')
  @Public()
  @Describes('Get the community, with its charter and rules')
  @Answers('Community', COMMUNITY)
  @Rejects('NotFound')
  async read(@Reading() at: Reading) {
    const { position, tables } = await this.views.read(communityView, at);
    return answer(position, readCommunity(tables) ?? notFound('community', 'community'));
  }

  @Post('community/founder-invitations/:invitation/replacement')
  @ForLinkedPersons()
  @Describes(
    'Replace a founder’s invitation',
    'Use this if the invitation was lost, or expired before the founder accepted the charter.',
  )
  @Creates()
  @Answers(ReplacementAnswer)
  @Rejects('CommunityNotFounded', 'CommunityInForceAlready', 'FirstFounderOnly', 'SeatStillOffered')
  async replace(
    @Command(ReplaceFounderInvitation) command: ReplaceFounderInvitation,
    @Acting() acting: Acting,
  ): Promise<ReplacementAnswer> {
    const ack = await this.commands.run(command, acting);
    return new ReplacementAnswer(
      ack,
      withInvitationCode(ack.dataOf<Replaced>('FounderInvitationReplaced'), this.secrets),
    );
  }

  @Post('charter/acceptance')
  @ForLinkedPersons()
  @Describes(
    'Accept the charter as a founder',
    'Once all founders have accepted it, the community is in force. The accepted charter counts as its first ' +
      'certificate.',
  )
  @Rejects('CommunityNotFounded', 'CharterAlreadyAccepted', 'NoFoundersSeat')
  async accept(@Command(AcceptCharter) command: AcceptCharter, @Acting() acting: Acting) {
    const ack = await this.commands.run(command, acting);
    // Wait for the follow-up work: the last acceptance turns the founders into members.
    await this.obligations.settled(ack.position);
    return ack;
  }
}
