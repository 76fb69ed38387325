// Routes for issuing, revoking and accepting invitations.
import { Controller, Delete, Get, HttpCode, Post, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { IsISO8601, IsString, IsUUID } from 'class-validator';
import {
  Acknowledgement,
  Acting,
  Answers,
  answer,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LocalIssuer,
  objectOf,
  Paging,
  Public,
  Reading,
  NOBODY,
  Rejects,
  rowOf,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { Acceptances } from './acceptances.service.ts';
import { isSameCode, personIdOf, type Viewer } from '#kernel';
import { toListOptions } from '#runtime';
import { readInvitationPreview, listOpenInvitations, type InvitationPreview } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { AcceptInvitation, InviteMember, ReadInvitation, RevokeInvitation } from './invitation.commands.ts';
import { deriveInvitationCode, INVITATION_KEY, type InvitationEvent } from './invitation.ts';
import { withInvitationCode, type IssuedInvitation } from './issued-invitation.ts';
import { PURPOSES } from '../directory/person.ts';
import { communityRejections } from '../directory/rejections.ts';
import { responseSchemaFromRow } from '../directory/row-schema.ts';
import { mintFirstToken, LinkedAnswer } from './token.controller.ts';
import { Doc } from '#validation';

type Issued = Extract<InvitationEvent, { type: 'InvitationIssued' }>;

const INVITATION = responseSchemaFromRow(
  rowOf(communityView.tables.invitation, {
    purpose: { enum: PURPOSES, description: 'What the person is invited to become.' },
    party: 'Id of the party a representative would act for; otherwise null.',
    issuedBy: 'Id of the person who issued the invitation.',
    issuedAt: 'When the invitation was issued.',
    expiresAt: 'When the invitation expires.',
    several: 'Whether it is for a poster, and so stays open after someone accepts it.',
  }),
  [],
  { invitation: { type: 'string' } },
);

const READ = objectOf<InvitationPreview>({
  invitedBy: { type: ['string', 'null'], description: 'Name of the person inviting you; null if it was erased.' },
  purpose: { enum: PURPOSES, description: 'What the person is invited to become.' },
  party: {
    type: ['string', 'null'],
    format: 'uuid',
    description: 'Id of the party a representative would act for; otherwise null.',
  },
  expiresAt: { type: 'string', format: 'date-time', description: 'When the invitation expires.' },
});

/** The response to issuing an invitation. It is the only response that contains the code. */
export class InvitationAnswer extends Acknowledgement implements IssuedInvitation {
  @IsUUID()
  readonly invitation: string;

  @Doc('The secret code needed to accept the invitation.')
  @IsString()
  readonly code: string;

  @Doc('When the invitation expires.')
  @IsISO8601()
  readonly expiresAt: string;

  constructor(done: Acknowledgement, { invitation, code, expiresAt }: IssuedInvitation) {
    super(done);
    this.invitation = invitation;
    this.code = code;
    this.expiresAt = expiresAt;
  }
}

@Controller('invitations')
export class InvitationController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly issuer: LocalIssuer,
    private readonly acceptances: Acceptances,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Invite a member',
    'The invitation’s code appears only in this response. Pass it on to the person, who joins with `POST ' +
      '/invitations/{invitation}/acceptance`. Set `several` to get a code that many people can use, as on a poster.',
  )
  @Creates()
  @Answers(InvitationAnswer)
  @Rejects('CommunityNotInForce', 'StewardRequired')
  async invite(@Command(InviteMember) command: InviteMember, @Acting() acting: Acting): Promise<InvitationAnswer> {
    const ack = await this.commands.run(command, acting);
    return new InvitationAnswer(ack, withInvitationCode(ack.dataOf<Issued>('InvitationIssued'), this.secrets));
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List open invitations', 'Stewards, guardians and auditors see them all. Others see their own.')
  @Answers('Invitation', INVITATION, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) filter: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    return answer(position, listOpenInvitations(tables, viewer, toListOptions(filter)));
  }

  @Delete(':invitation')
  @ForLinkedPersons()
  @Describes('Revoke an open invitation')
  @Rejects('StewardRequired', 'InvitationNotOpen')
  revoke(@Command(RevokeInvitation) command: RevokeInvitation, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':invitation/reading')
  @HttpCode(200)
  @Public()
  @Describes(
    'Look up an invitation with its code',
    'Shows who is inviting you, and as what. The code goes in the body to keep it out of access logs.',
  )
  @Answers('InvitationPreview', READ)
  @Rejects('InvitationNotValid')
  async read(@Command(ReadInvitation) { invitation, code }: ReadInvitation) {
    const isProven = isSameCode(code, deriveInvitationCode(this.secrets.key(INVITATION_KEY), invitation));
    const { tables } = await this.views.read(communityView);
    const read = isProven
      ? readInvitationPreview(tables, (sealed) => this.secrets.open(sealed), invitation)
      : undefined;
    if (!read) throw communityRejections.InvitationNotValid();
    return read;
  }

  @Post(':invitation/acceptance')
  @Public()
  @Describes(
    'Accept an invitation',
    'Links your token’s identity to the community. ' +
      'If you send no token and the service issues its own, it creates an identity and returns its token. ' +
      'A poster’s invitation stays open for others.',
  )
  @Answers(LinkedAnswer)
  @Rejects(
    'PersonRequired',
    'InvitationNotValid',
    'InvitationSpent',
    'InvitationExpired',
    'InvitationRevoked',
    'AlreadyLinked',
    'LinkingDelayed',
  )
  async accept(
    @Command(AcceptInvitation) said: AcceptInvitation,
    @Acting() asking: Acting,
    @Req() request: FastifyRequest,
  ): Promise<LinkedAnswer> {
    const command = await this.acceptances.toCommand(said, asking, request);
    const { invitation } = command;
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    const acting = isNew ? asking.as(personIdOf(this.issuer.issuer, `invitation:${invitation}`)) : asking;
    const ack = await this.acceptances.accept(command, acting);
    return new LinkedAnswer(
      ack,
      acting.actor,
      isNew ? await mintFirstToken(acting, this.commands, this.issuer) : undefined,
    );
  }
}
