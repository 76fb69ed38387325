// Routes of relinking: a person who has lost the own identity comes to be known by another one.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import {
  Acting, Answers, answer, Command, Commands, Describes, Disclosures, ForLinkedPersons, Listing, LocalIssuer, NOBODY, Paging, Public, Reading, Rejects, rowOf, Secrets, Viewing, Views,
} from '../../http/index.ts';
import { personIdOf } from '../../kernel/index.ts';
import { communityView } from '../community.view.ts';
import { InvitationAnswer } from './invitation.controller.ts';
import { issued } from './issued.ts';
import { listing } from '../listing.ts';
import { ClaimPerson, ConfirmRelinking, MoveRelinking, StopRelinking } from './relinking.commands.ts';
import type { RelinkingEvent } from './relinking.events.ts';
import { shown } from '../row-schema.ts';
import { relinkingsShown } from '../membership/standing.queries.ts';
import { firstToken, LinkedAnswer } from './token.controller.ts';
import type { Viewer } from '../viewer.ts';

type Moved = Extract<RelinkingEvent, { type: 'RelinkingMoved' }>;

const person = { type: 'string', format: 'uuid' };
const RELINKING = shown(rowOf(communityView.tables.relinking, { claimedBy: { type: 'array', items: person, description: 'Identities that say they are the person.' } }), ['letterHash', 'letter'], { person });

@Controller('relinkings')
export class RelinkingsController {
  constructor(
    private readonly views: Views,
    private readonly disclosures: Disclosures,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('Relinkings on their way', 'All for stewards and guardians, for others the own one: it can be stopped until `effectiveAt`.')
  @Answers(RELINKING, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) filter: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const page = relinkingsShown(tables, viewer, listing(filter));
    await this.disclosures.record(viewer, 'relinking', page.rows.map(({ person: of }) => of));
    return answer(position, page);
  }
}

@Controller('persons/:person/relinking')
export class RelinkingController {
  constructor(
    private readonly commands: Commands,
    private readonly secrets: Secrets,
    private readonly issuer: LocalIssuer,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes('Move that a person be known by another identity', 'By a steward whom the person has asked. Answers a code for the person, which is told to nobody else.')
  @Answers(InvitationAnswer)
  @Rejects('StewardRequired', 'PersonNotLinked', 'RelinkingUnderWay', 'LetterNotNeeded')
  async move(@Command(MoveRelinking) command: MoveRelinking, @Acting() acting: Acting): Promise<InvitationAnswer> {
    const ack = await this.commands.run(command, acting);
    const { relinking: invitation, expiresAt } = ack.dataOf<Moved>('RelinkingMoved');
    return new InvitationAnswer(ack, issued({ invitation, expiresAt }, this.secrets));
  }

  @Post('claim')
  @Public()
  @Describes(
    'Say that one is the person, under another identity',
    'With a token, its identity is the new one. Without one, where the service mints tokens itself, one is made, and the answer carries its token: it opens nothing before the relinking is in effect.',
  )
  @Answers(LinkedAnswer)
  @Rejects('PersonRequired', 'RelinkingNotValid', 'AlreadyLinked')
  async claim(@Command(ClaimPerson) command: ClaimPerson, @Acting() asking: Acting): Promise<LinkedAnswer> {
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    const acting = isNew ? asking.as(personIdOf(this.issuer.issuer, `relinking:${command.code}`)) : asking;
    const ack = await this.commands.run(command, acting);
    return new LinkedAnswer(ack, acting.actor, isNew ? await firstToken(acting, this.commands, this.issuer) : undefined);
  }

  @Post('confirmation')
  @ForLinkedPersons()
  @Describes('Confirm that an identity is the person’s', 'By another steward, who has recognised the person. It takes effect after a week, in which the person and every steward can stop it.')
  @Rejects('StewardRequired', 'NoRelinking', 'AnotherSteward')
  confirm(@Command(ConfirmRelinking) command: ConfirmRelinking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete()
  @ForLinkedPersons()
  @Describes('Stop a relinking', 'By the person, under the identity of before, or by a steward.')
  @Rejects('StewardRequired', 'NoRelinking')
  stop(@Command(StopRelinking) command: StopRelinking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
