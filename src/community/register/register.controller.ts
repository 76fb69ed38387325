// Routes for uploading, confirming and rejecting a register, and for finding a person by their register number.
import { Controller, Get, Post } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsString, Length, Max, Min } from 'class-validator';
import {
  Acting,
  Answers,
  answer,
  Command,
  Commands,
  Creates,
  Describes,
  FileContent,
  ForLinkedPersons,
  Listing,
  notFound,
  PathId,
  Reading,
  Rejects,
  Secrets,
  TakesFile,
  TriesFile,
  Viewing,
  Views,
} from '#http';
import { Doc, Optional } from '#validation';
import { readUploadBytes } from '#runtime';
import { readMember } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { communityRejections } from '../directory/rejections.ts';
import type { Viewer } from '#kernel';
import { assertSteward } from '../directory/viewer.ts';
import { RegisterImports } from './register-imports.service.ts';
import { possibleStoredNumbers } from './card-number.ts';
import { findPendingImport } from './import.queries.ts';
import { findMemberByRegisterId } from './namesakes.ts';
import { AddByName, ConfirmImport, RejectImport } from './register.commands.ts';
import { TableAnswers } from '../sheets/table.commands.ts';
import { REGISTER_MEANINGS } from './columns.ts';
import { MAX_PERSONS, REGISTER_UPLOAD } from './register-file.ts';
import { IMPORT_RESULT, AFFECTED_PEOPLE, IMPORT, ON_REGISTER, type ImportResult } from './register.schemas.ts';
import { IMPORT_PART_SIZE, personIdForNumber, REGISTER_KEY } from './register.ts';

class PartOfImport {
  @Doc('Which part to return: 0 for the first, then the previous response’s `next`.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(MAX_PERSONS / IMPORT_PART_SIZE)
  readonly part: number = 0;
}

class Bringing extends TableAnswers {
  @Doc(
    'What happens to previously imported members who are not in the file. ' +
      'Use `stay` (the default) for a partial list, `strike-off` for a complete one.',
  )
  @Optional()
  @IsIn(['stay', 'strike-off'])
  readonly missing: 'stay' | 'strike-off' = 'stay';
}

class NumberAsked {
  @Doc('The person’s number on the register. Formatting is ignored.')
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
    'Import a register of residents',
    'Stewards only. Send a CSV or .xlsx file with one person per line and the columns `number` and `name` (common alternative headings work ' +
      'too), plus `member` for existing members. A file with errors is refused as a whole, with the errors listed by line. ' +
      'If the sheet or the columns are unclear, the refusal has `sheets` or a `question`: answer with `sheet`, `column` and `lines`. ' +
      'If it has `hiddenRows`, answer with `hidden`. CSV is read as UTF-8, unless `Content-Type` names a `charset`. ' +
      `The meanings for \`column\` are ${REGISTER_MEANINGS.join(', ')}. ` +
      'A dry run shows who is new, renamed or missing, and records nothing. Resend with the same key to resume an interrupted import.',
  )
  @Answers('UploadedRegister', IMPORT_RESULT)
  @Rejects(
    'CommunityNotInForce',
    'StewardRequired',
    'InvalidRegister',
    'EmptyRegister',
    'RegisterTooLarge',
    'RegisterIncomplete',
    'NobodyNew',
    'ImportUnderWay',
    'NoSuchImport',
  )
  async bring(
    @FileContent() file: FileContent,
    @Acting() acting: Acting,
    @Viewing() viewer: Viewer,
    @Listing(Bringing) { missing, ...answers }: Bringing,
  ): Promise<ImportResult> {
    assertSteward(viewer);
    const table = await this.imports.openFile(await readUploadBytes(file.content, REGISTER_UPLOAD), {
      ...answers,
      charset: file.charset,
    });
    const brought = { table, isWhole: missing === 'strike-off' };
    return acting.dryRun ? this.imports.dryRun(brought, viewer) : this.imports.stageAndPropose(brought, acting, viewer);
  }

  @Post('persons')
  @ForLinkedPersons()
  @Creates()
  @Describes(
    'Add a member by name',
    'For stewards. Proposes an import of one person, who needs neither a number nor a sign-in. The `id` is the ' +
      'import’s, which other stewards confirm like any other.',
  )
  @Rejects('CommunityNotInForce', 'StewardRequired', 'NamesakeExists', 'ImportUnderWay')
  add(@Command(AddByName) asked: AddByName, @Acting() acting: Acting, @Viewing() viewer: Viewer) {
    return this.imports.addByName(asked, acting, viewer);
  }

  @Get('imports/:import')
  @ForLinkedPersons()
  @Describes(
    'Get a register import that has not taken effect yet',
    'Shows stewards what it would change, including the quorum.',
  )
  @Answers('RegisterImport', IMPORT)
  @Rejects('StewardRequired', 'NotFound')
  async underWay(@PathId('import') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    const { position, tables } = await this.views.read(communityView, at);
    const shown = findPendingImport(tables);
    return answer(position, shown?.import === id ? shown : notFound('import', id));
  }

  @Post('imports/:import/confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm a register import',
    'More than half of the stewards, and at least three, must agree, counting the one who uploaded it. ' +
      'People become members when the objection period ends. No proposal can be frozen while they are being added.',
  )
  @Rejects('CommunityNotInForce', 'StewardRequired', 'NoSuchImport', 'OwnImport')
  confirm(@Command(ConfirmImport) command: ConfirmImport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('imports/:import/rejection')
  @ForLinkedPersons()
  @Describes('Reject a register import', 'Any steward can do this until the people are added.')
  @Rejects('CommunityNotInForce', 'StewardRequired', 'NoSuchImport')
  reject(@Command(RejectImport) command: RejectImport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('imports/:import/persons')
  @ForLinkedPersons()
  @Describes(
    'List the people affected by a register import',
    'Shows stewards who is new, renamed, missing or given a number, a thousand people at a time.',
  )
  @Answers('ImportedPersonPage', AFFECTED_PEOPLE)
  @Rejects('StewardRequired', 'NotFound', 'TooMuchContention', 'ShuttingDown')
  async persons(
    @PathId('import') id: string,
    @Reading() at: Reading,
    @Listing(PartOfImport) { part }: PartOfImport,
    @Viewing() viewer: Viewer,
  ) {
    const { position } = await this.views.read(communityView, at);
    return answer(position, await this.imports.listAffectedPeople(id, part, viewer, position));
  }

  @Get('person')
  @ForLinkedPersons()
  @Describes(
    'Find a person by their number on the register',
    'For members. Polling stations use this to look up voters.',
  )
  @Answers('RegisterEntry', ON_REGISTER)
  @Rejects('NotFound')
  async person(@Reading() at: Reading, @Listing(NumberAsked) { number }: NumberAsked, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const key = this.secrets.key(REGISTER_KEY);
    const [person] = possibleStoredNumbers(number).flatMap(
      (form) => findMemberByRegisterId(tables, personIdForNumber(key, form)) ?? [],
    );
    const member =
      person === undefined ? undefined : readMember(tables, viewer, (sealed) => this.secrets.open(sealed), person);
    if (!member) return notFound('number', number);
    return answer(position, { person: member.person, name: member.name });
  }
}
