// Routes of registers: bringing one in, deciding on it, and finding somebody by the number that the register has.
import { Controller, Get, Post } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsString, Length, Max, Min } from 'class-validator';
import {
  Acting, Answers, answer, Command, Commands, Describes, FileContent, ForLinkedPersons, Listing, notFound, PathId, Reading, Rejects, Secrets, TakesFile, TriesFile, Viewing, Views,
} from '../../http/index.ts';
import { Optional } from '../../validation/index.ts';
import { memberShown } from '../community.queries.ts';
import { communityView } from '../community.view.ts';
import { communityRejections } from '../rejections.ts';
import type { Viewer } from '../viewer.ts';
import { RegisterImports } from './import.controller.ts';
import { storedForms } from './card-number.ts';
import { importUnderWay } from './import.queries.ts';
import { memberNumbered } from './namesakes.ts';
import { ConfirmImport, RejectImport } from './register.commands.ts';
import { MOST_PERSONS } from './register-file.ts';
import { BROUGHT, CONCERNED, IMPORT, ON_REGISTER, type Brought } from './register.schemas.ts';
import { PART, personNumbered, REGISTER_KEY } from './register.ts';

class PartOfImport {
  /** From 0; the `next` of the part before. */
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(MOST_PERSONS / PART)
  readonly part: number = 0;
}

class Bringing {
  /** What becomes of members who came by a register and are not in the file: `stay`, as when it has only some people, or `strike-off`, when it has everybody. */
  @Optional()
  @IsIn(['stay', 'strike-off'])
  readonly missing: 'stay' | 'strike-off' = 'stay';
}

class NumberAsked {
  /** As it stands on the card, however it is written. */
  @IsString()
  @Length(1, 100)
  readonly number!: string;
}

@Controller('register')
export class RegisterController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly imports: RegisterImports,
  ) {}

  @Post('imports')
  @ForLinkedPersons()
  @TakesFile()
  @TriesFile()
  @Describes(
    'Bring in a register of inhabitants',
    'By a steward. The body is a file of comma-separated values, one person a line, with the columns `number` and `name`, or what towns call them, and `member` where somebody is one already. It is taken whole or, with all its faults told by line, not at all. As a dry run it tells who is new, goes by another name or is missing, and leaves nothing on record. Sent again under its key, it goes on where it was.',
  )
  @Answers(BROUGHT)
  @Rejects('CommunityNotInForce', 'StewardRequired', 'InvalidRegister', 'EmptyRegister', 'RegisterTooLarge', 'RegisterIncomplete', 'NobodyNew', 'ImportUnderWay', 'NoSuchImport')
  async bring(@FileContent() file: FileContent, @Acting() acting: Acting, @Viewing() viewer: Viewer, @Listing(Bringing) { missing }: Bringing): Promise<Brought> {
    const brought = { content: file.content, isWhole: missing === 'strike-off' };
    return acting.dryRun ? this.imports.tries(brought, viewer) : this.imports.brings(brought, acting, viewer);
  }

  @Get('imports/:import')
  @ForLinkedPersons()
  @Describes('An import that has not taken effect yet', 'For stewards: what it would change, and how many a vote would need then.')
  @Answers(IMPORT)
  @Rejects('StewardRequired', 'NotFound')
  async underWay(@PathId('import') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    const { position, tables } = await this.views.read(communityView, at);
    const shown = importUnderWay(tables);
    return answer(position, shown?.import === id ? shown : notFound('import', id));
  }

  @Post('imports/:import/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm an import', 'By other stewards: when more than half of all want it, and three at least, with who has brought it, its persons become members as soon as the charter’s time for objections is over; no proposal is frozen while only some of them are.')
  @Rejects('CommunityNotInForce', 'StewardRequired', 'NoSuchImport', 'OwnImport')
  confirm(@Command(ConfirmImport) command: ConfirmImport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('imports/:import/rejection')
  @ForLinkedPersons()
  @Describes('Reject an import', 'By a steward, until its persons are entered.')
  @Rejects('CommunityNotInForce', 'StewardRequired', 'NoSuchImport')
  reject(@Command(RejectImport) command: RejectImport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('imports/:import/persons')
  @ForLinkedPersons()
  @Describes('Whom an import concerns: who is new, goes by another name, is on the register no longer, or would be found by a number', 'For stewards, who confirm or reject it: a thousand persons at a time.')
  @Answers(CONCERNED)
  @Rejects('StewardRequired', 'NotFound', 'TooMuchContention', 'ShuttingDown')
  async persons(@PathId('import') id: string, @Reading() at: Reading, @Listing(PartOfImport) { part }: PartOfImport, @Viewing() viewer: Viewer) {
    const { position } = await this.views.read(communityView, at);
    return answer(position, await this.imports.concerned(id, part, viewer, position));
  }

  @Get('person')
  @ForLinkedPersons()
  @Describes('Who has this number on the register', 'For members: at a polling station a voter is found by it.')
  @Answers(ON_REGISTER)
  @Rejects('NotFound')
  async person(@Reading() at: Reading, @Listing(NumberAsked) { number }: NumberAsked, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const key = this.secrets.key(REGISTER_KEY);
    const [person] = storedForms(number).flatMap((form) => memberNumbered(tables, personNumbered(key, form)) ?? []);
    const member = person === undefined ? undefined : memberShown(tables, viewer, (sealed) => this.secrets.open(sealed), person);
    if (!member) return notFound('number', number);
    return answer(position, { person: member.person, name: member.name });
  }
}
