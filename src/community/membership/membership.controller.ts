// Routes for members and parties.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  notFound,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  text,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import { readMember, listMembers, listParties, readParty } from '../directory/community.queries.ts';
import { readCommunitySeenBy } from '../directory/party-sight.ts';
import { communityView } from '../directory/community.view.ts';
import { InvitationAnswer } from '../people/invitation.controller.ts';
import { InviteRepresentative } from '../people/invitation.commands.ts';
import type { InvitationEvent } from '../people/invitation.ts';
import { withInvitationCode } from '../people/issued-invitation.ts';
import { AdmitMember } from './membership.commands.ts';
import { DEPARTURE_REASONS } from '../directory/member-suspension.ts';
import { NOT_A_NAMESAKE, MEMBERSHIP_STATES, type MembershipState } from '../directory/membership.ts';
import { OFFICES } from '../charter/offices.ts';
import {
  DeclareAffiliate,
  RegisterParty,
  RemoveRepresentative,
  StrikeOffAffiliate,
} from '../parties/party.commands.ts';
import { PARTY_KINDS, PARTY_STANDINGS, SCOPES, type PartyKind, type PartyStanding } from '../directory/party.ts';
import { Namesakes } from '../register/namesakes.ts';
import { communityRejections } from '../directory/rejections.ts';
import { arraySchemaOf, responseSchemaFromRow } from '../directory/row-schema.ts';
import { RefuseApplication } from './standing.commands.ts';
import { ROLES, type Viewer } from '#kernel';
import { Doc, Optional } from '#validation';

type Issued = Extract<InvitationEvent, { type: 'InvitationIssued' }>;

const WAYS_IN = ['founder', 'admitted'] as const;

class MemberFilter extends Paging {
  @Doc('Only people with this membership status.')
  @Optional()
  @IsIn(MEMBERSHIP_STATES)
  readonly status?: MembershipState;
}

class PartyFilter extends Paging {
  @Doc('Only parties of this kind.')
  @Optional()
  @IsIn(PARTY_KINDS)
  readonly kind?: PartyKind;

  @Doc('Only parties with this standing.')
  @Optional()
  @IsIn(PARTY_STANDINGS)
  readonly standing?: PartyStanding;
}

const name = {
  type: ['string', 'null'],
  description: 'The person’s name; null if it was erased or you may not see it.',
};

const MEMBER = responseSchemaFromRow(
  rowOf(communityView.tables.member, {
    status: { enum: MEMBERSHIP_STATES, description: 'The status of the membership.' },
    roles: {
      ...arraySchemaOf({ enum: ROLES }),
      description: 'The member’s roles. A suspended member cannot use them.',
    },
    as: { enum: WAYS_IN, description: 'How the person became a member; null if they never did.' },
    gone: { enum: DEPARTURE_REASONS, description: 'Why two stewards are striking the member off, if they are.' },
    appliedAt: 'When the person applied; null if they did not.',
    admittedAt: 'When the person was admitted; null if they were not.',
    admittedBy: 'Id of the steward who admitted them; null for founders and people imported from a register.',
    endedAt: 'When the membership ended, if it has.',
    endsAt: 'When the member will be struck off, unless someone stops it.',
  }),
  ['admissions', 'onPaper'],
  {
    person: text(),
    name,
    supportedBy: {
      ...arraySchemaOf({ type: 'string', format: 'uuid' }),
      description: 'For an applicant, the stewards who have agreed so far. One who refused them later is left out.',
    },
    stewardsNeeded: {
      type: ['integer', 'null'],
      description: 'For an applicant, how many stewards must agree. Null for everybody else.',
    },
    terms: {
      ...arraySchemaOf({
        type: 'object',
        properties: {
          role: { enum: OFFICES, description: 'The role held.' },
          until: { type: 'string', format: 'date-time', description: 'When the term ends.' },
        },
        required: ['role', 'until'],
      }),
      description: 'Roles held for a fixed term, the earliest to end first.',
    },
  },
);

const REPRESENTATIVE = responseSchemaFromRow(
  rowOf(communityView.tables.representative, {
    scope: { ...arraySchemaOf({ enum: SCOPES }), description: 'What the representative may do for the party.' },
    until: 'When the appointment ends.',
  }),
  ['party'],
  { person: text(), name },
);

const PARTY = responseSchemaFromRow(
  rowOf(communityView.tables.party, {
    kind: { enum: PARTY_KINDS, description: 'What kind of organisation or place the party is.' },
    standing: { enum: PARTY_STANDINGS, description: 'The party’s standing with the community.' },
    affiliates: {
      ...arraySchemaOf({ type: 'string', format: 'uuid' }),
      description: 'Ids of the parties that share its quotas.',
    },
    name: 'The party’s name.',
    registeredAt: 'When the party was registered.',
    formerNames: {
      ...arraySchemaOf({ type: 'string' }),
      description: 'The names it had before, oldest first. Empty except for members and the party itself.',
    },
    expelledBy: 'Id of the proposal that expelled it, if one did.',
    joinedTo: 'If it was retired as a second entry of another party, that party’s id.',
  }),
  ['formerly'],
  { party: text() },
  {
    representatives: {
      ...arraySchemaOf(REPRESENTATIVE),
      description: 'The people who act for the party. Shown to members and to the party itself.',
    },
    proposedJoin: {
      type: 'object',
      properties: {
        into: { type: 'string', format: 'uuid', description: 'Id of the entry that would stay.' },
        by: { type: 'string', format: 'uuid', description: 'Id of the steward who proposed it.' },
      },
      required: ['into', 'by'],
      description: 'A proposal to join this entry to another, which waits for a second steward. Shown to members.',
    },
    proposedName: {
      type: 'object',
      properties: {
        name: { type: 'string', description: 'The new name.' },
        by: { type: 'string', format: 'uuid', description: 'Id of the steward who proposed it.' },
      },
      required: ['name', 'by'],
      description: 'A new name that waits for a second steward. Shown to members.',
    },
  },
);

@Controller('members')
export class MemberController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly namesakes: Namesakes,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('List members, applicants and former members', 'For members. Others see their own membership only.')
  @Answers('Member', MEMBER, 'page')
  async list(@Reading() at: Reading, @Listing(MemberFilter) filter: MemberFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    return answer(
      position,
      listMembers(tables, viewer, (sealed) => this.secrets.open(sealed), toListOptions(filter)),
    );
  }

  @Get(':person')
  @ForLinkedPersons()
  @Describes('Get a member or applicant')
  @Answers('Member', MEMBER)
  async one(@PathId('person') person: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    return answer(
      position,
      readMember(tables, viewer, (sealed) => this.secrets.open(sealed), person) ?? notFound('member', person),
    );
  }

  @Post(':person/admission')
  @ForLinkedPersons()
  @Describes(
    'Admit an applicant',
    'Two stewards must each send this, unless the charter says otherwise or there is only one. The applicant also becomes a keeper if all of them ask for that. ' +
      'Other roles need a vote.',
  )
  @Rejects(
    'CommunityNotInForce',
    'StewardRequired',
    'NamedAsRegistered',
    'NotAnApplicant',
    'RoleNeedsDecision',
    'SupportedAdmission',
  )
  async admit(@Command(AdmitMember) command: AdmitMember, @Acting() acting: Acting, @Viewing() viewer: Viewer) {
    // Check whether an imported member has the same name as the applicant. Only do so for stewards, because the
    // rejection reveals names. A retried command passed this check the first time, so it is not checked again.
    if (
      viewer.roles.includes('steward') &&
      command.member !== NOT_A_NAMESAKE &&
      !this.log.findCommand(acting.commandId)
    )
      await this.rejectIfImportedNamesake(command.person);
    return this.commands.run(command, acting);
  }

  @Post(':person/refusal')
  @ForLinkedPersons()
  @Describes('Refuse an application for membership', 'Stewards only. The applicant can appeal to another steward.')
  @Rejects('StewardRequired', 'NotAnApplicant', 'RefusedBefore')
  refuse(@Command(RefuseApplication) command: RefuseApplication, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  private async rejectIfImportedNamesake(applicant: string): Promise<void> {
    const now = await this.views.read(communityView, { waitFor: this.log.head().position });
    if (now.tables.member.get(applicant)?.status !== 'applied') return;
    const persons = await this.namesakes.findImportedNamesakes(applicant, now);
    if (persons.length > 0) throw communityRejections.NamedAsRegistered({ persons });
  }
}

@Controller('parties')
export class PartyController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Register a party',
    'Stewards register outsiders, carriers and the community’s facilities. Keepers can register outsiders too.',
  )
  @Creates()
  @Rejects('CommunityNotInForce', 'StewardRequired')
  register(@Command(RegisterParty) command: RegisterParty, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes(
    'List parties: outsiders, carriers and facilities',
    'Members see them all. Anybody sees those that a protocol or a barrier names and, if the charter publishes ' +
      'names, every outside party that is not retired. A buyer also sees their own, the facilities and the ' +
      'carriers. Facilities and carriers see every party that is not retired. Only members and the party itself ' +
      'see its representatives and former names.',
  )
  @Answers('Party', PARTY, 'page')
  async list(@Reading() at: Reading, @Listing(PartyFilter) filter: PartyFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await readCommunitySeenBy(this.views, viewer, at);
    return answer(
      position,
      listParties(tables, viewer, (sealed) => this.secrets.open(sealed), toListOptions(filter)),
    );
  }

  @Get(':party')
  @Public()
  @Describes('Get a party')
  @Answers('Party', PARTY)
  async one(@PathId('party') party: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await readCommunitySeenBy(this.views, viewer, at);
    return answer(
      position,
      readParty(tables, viewer, (sealed) => this.secrets.open(sealed), party) ?? notFound('party', party),
    );
  }

  @Post(':party/invitations')
  @ForLinkedPersons()
  @Describes(
    'Invite a representative of a party',
    'The invitation’s code appears only in this response. Pass it on to the person, who accepts it with `POST ' +
      '/invitations/{invitation}/acceptance`.',
  )
  @Creates()
  @Answers(InvitationAnswer)
  @Rejects('CommunityNotInForce', 'StewardRequired', 'PartyNotRegistered', 'InvalidTerm')
  async invite(
    @Command(InviteRepresentative) command: InviteRepresentative,
    @Acting() acting: Acting,
  ): Promise<InvitationAnswer> {
    const ack = await this.commands.run(command, acting);
    return new InvitationAnswer(ack, withInvitationCode(ack.dataOf<Issued>('InvitationIssued'), this.secrets));
  }

  @Delete(':party/representatives/:person')
  @ForLinkedPersons()
  @Describes('Remove a party’s representative')
  @Rejects('StewardRequired', 'NotRepresented')
  remove(@Command(RemoveRepresentative) command: RemoveRepresentative, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
  @Post(':party/affiliates')
  @ForLinkedPersons()
  @Describes(
    'Declare an affiliate of a party',
    'Stewards only. A party and its affiliates share any quota that a clause gives the party.',
  )
  @Rejects('StewardRequired', 'PartyNotRegistered', 'OwnAffiliate', 'AffiliatedAlready')
  declare(@Command(DeclareAffiliate) command: DeclareAffiliate, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':party/affiliates/:affiliate')
  @ForLinkedPersons()
  @Describes('Remove a party’s affiliate')
  @Rejects('StewardRequired', 'NotAffiliated')
  strikeOff(@Command(StrikeOffAffiliate) command: StrikeOffAffiliate, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
