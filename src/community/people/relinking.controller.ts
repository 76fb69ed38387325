// Routes for relinking, which gives a new identity to a person who has lost theirs.
import { Controller, Delete, Get, Post } from '@nestjs/common';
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
  LocalIssuer,
  NOBODY,
  Paging,
  Public,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  uuid,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import { Disclosures } from './disclosures.service.ts';
import { personIdOf, type Viewer } from '#kernel';
import { communityView } from '../directory/community.view.ts';
import { InvitationAnswer } from './invitation.controller.ts';
import { withInvitationCode } from './issued-invitation.ts';
import { ClaimPerson, ConfirmRelinking, MoveRelinking, StopRelinking } from './relinking.commands.ts';
import type { RelinkingEvent } from '../directory/relinking.events.ts';
import { responseSchemaFromRow } from '../directory/row-schema.ts';
import { listRelinkings } from './relinking.queries.ts';
import { mintFirstToken, LinkedAnswer } from './token.controller.ts';
import { RELINKING_COLUMNS } from './relinking.schemas.ts';

type Moved = Extract<RelinkingEvent, { type: 'RelinkingMoved' }>;

const RELINKING = responseSchemaFromRow(
  rowOf(communityView.tables.relinking, RELINKING_COLUMNS),
  ['letterHash', 'letter'],
  { person: uuid() },
);

@Controller('relinkings')
export class RelinkingsController {
  constructor(
    private readonly views: Views,
    private readonly disclosures: Disclosures,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List relinkings in progress',
    'Stewards and guardians see them all. Others see their own, which they can stop until `effectiveAt`.',
  )
  @Answers('Relinking', RELINKING, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) filter: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const page = listRelinkings(tables, viewer, toListOptions(filter));
    await this.disclosures.record(
      viewer,
      'relinking',
      page.rows.map(({ person: of }) => of),
    );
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
  @Describes(
    'Start restoring a person’s access with a new identity',
    'This is called relinking. A steward starts it at the person’s request. The code to give them appears only ' +
      'in this response. Next, the person claims their account with the code, and a second steward confirms it.',
  )
  @Creates()
  @Answers(InvitationAnswer)
  @Rejects('StewardRequired', 'PersonNotLinked', 'RelinkingUnderWay', 'LetterNotNeeded')
  async move(@Command(MoveRelinking) command: MoveRelinking, @Acting() acting: Acting): Promise<InvitationAnswer> {
    const ack = await this.commands.run(command, acting);
    const { relinking: invitation, expiresAt } = ack.dataOf<Moved>('RelinkingMoved');
    return new InvitationAnswer(ack, withInvitationCode({ invitation, expiresAt }, this.secrets));
  }

  @Post('claim')
  @Public()
  @Describes(
    'Claim your account with a new identity',
    'Your token’s identity becomes the new one. ' +
      'If you send no token and the service issues its own, it creates an identity and returns its token, which gives no access ' +
      'until the relinking takes effect.',
  )
  @Answers(LinkedAnswer)
  @Rejects('PersonRequired', 'RelinkingNotValid', 'AlreadyLinked')
  async claim(@Command(ClaimPerson) command: ClaimPerson, @Acting() asking: Acting): Promise<LinkedAnswer> {
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    const acting = isNew ? asking.as(personIdOf(this.issuer.issuer, `relinking:${command.code}`)) : asking;
    const ack = await this.commands.run(command, acting);
    return new LinkedAnswer(
      ack,
      acting.actor,
      isNew ? await mintFirstToken(acting, this.commands, this.issuer) : undefined,
    );
  }

  @Post('confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm a person’s new identity',
    'A second steward does this after recognising the person. If there is no second steward and the charter sets ' +
      '`recovery`, another member does. The new identity takes over after the `recovery` period, or seven days if ' +
      'none is set, unless the person or a steward stops it.',
  )
  @Rejects('StewardRequired', 'NoRelinking', 'AnotherSteward', 'AnotherMember')
  confirm(@Command(ConfirmRelinking) command: ConfirmRelinking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete()
  @ForLinkedPersons()
  @Describes('Stop a relinking', 'Any steward can do this, and so can the person, using their old identity.')
  @Rejects('StewardRequired', 'NoRelinking')
  stop(@Command(StopRelinking) command: StopRelinking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
