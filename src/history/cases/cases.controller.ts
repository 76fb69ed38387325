// Routes for cases about a handover, a lot or a refusal.
import { Controller, Get, Header, Post, Put, Res, type StreamableFile } from '@nestjs/common';
import { IsIn, IsUUID } from 'class-validator';
import type { FastifyReply } from 'fastify';
import { defenceLogView } from '#defence/defence-log';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import { EvidenceDownloads } from '#defence/defence-log/evidence-downloads.service.ts';
import { FiledEvidence } from '#defence/defence-log/evidence.controller.ts';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  FileContent,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  Secrets,
  TakesFile,
  Viewing,
  Views,
} from '#http';
import { defined, type Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import {
  AddCaseStatement,
  CloseRemedy,
  CorrectCaseStatement,
  FileCaseEvidence,
  GiveCaseOpinion,
  OpenCase,
  StepAsideFromCase,
  WithdrawCase,
} from './case.commands.ts';
import { CASE_STATES, type CaseState } from './case.ts';
import { caseById, listCases, isAttachedToCase, listCaseStatements } from './cases.queries.ts';
import { caseRow, caseWithStatements } from './cases.schemas.ts';
import { casesView } from './cases.view.ts';
import { mayFileForCases } from './case.decider.ts';
import { caseRejections } from './rejections.ts';

class CaseListing extends Paging {
  @Doc('Only cases with this status.')
  @Optional()
  @IsIn(CASE_STATES)
  readonly state?: CaseState;

  @Doc('Only cases about the transfer, lot or refusal with this id.')
  @Optional()
  @IsUUID()
  readonly subject?: string;
}

const NOT_OPEN = ['NoSuchCase', 'CaseClosed'];
const BAD_EVIDENCE = ['EvidenceNotFiled', 'EvidenceOfAnother'];
const BAD_NAMES = ['CannotBeNamed', 'TooFewJudgesLeft', 'FirstNamesKept'];

@Controller('cases')
export class CasesController {
  constructor(
    private readonly commands: Commands,
    private readonly downloads: EvidenceDownloads,
    private readonly files: EvidenceFiles,
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Open a case about a handover, a lot or a refusal',
    'A case is a dispute about material, rather than about a vote. For the giver, receiver, owner, holder or ' +
      'refused party. Keepers and stewards speak for the community. Any other member can dispute a handover of ' +
      'the community’s material, and any member a load that they brought. Judges are drawn from the arbiters, or ' +
      'from the stewards and other members if no arbiter can judge. A ruling is final, and moves no material. A case that is opened ' +
      'again before any ruling keeps the names in its first complaint.',
  )
  @Creates()
  @Rejects('NoSuchSubject', 'MayNotOpenCase', 'CaseOpenAlready', 'CaseRuledAlready', ...BAD_EVIDENCE, ...BAD_NAMES)
  open(@Command(OpenCase) command: OpenCase, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('evidence')
  @ForLinkedPersons()
  @TakesFile()
  @Describes(
    'Upload evidence for a case',
    'For members and representatives. Send the file as the body, then name its hash in a statement.',
  )
  @Answers(FiledEvidence)
  @Rejects(
    'MayNotFileCaseEvidence',
    'MediaTypeNotTaken',
    'EvidenceEmpty',
    'EvidenceIncomplete',
    'EvidenceIsDeleted',
    'EvidenceStoreUnavailable',
  )
  async file(
    @FileContent() file: FileContent,
    @Acting() acting: Acting,
    @Viewing() viewer: Viewer,
  ): Promise<FiledEvidence> {
    // Check permission before storing the upload. The decider checks it again.
    if (!mayFileForCases(viewer)) throw caseRejections.MayNotFileCaseEvidence();
    return this.files.storeAndFile(new FileCaseEvidence(), file, acting);
  }

  @Post(':case/statements')
  @ForLinkedPersons()
  @Describes('Give a statement in a case', 'For the parties, and for any member who is not one of its judges.')
  @Rejects(...NOT_OPEN, 'NotInTheCase', 'JudgeTakesNoSide', 'TooManyStatements', ...BAD_EVIDENCE)
  state(@Command(AddCaseStatement) command: AddCaseStatement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':case/statements/:key')
  @ForLinkedPersons()
  @Describes(
    'Correct your complaint or statement in a case',
    'Possible until a judge gives an opinion. See `wordings`.',
  )
  @Rejects(...NOT_OPEN, 'NotInTheCase', 'NotYourStatement', 'HeardAlready', 'TooManyCorrections')
  correct(@Command(CorrectCaseStatement) command: CorrectCaseStatement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':case/opinions')
  @ForLinkedPersons()
  @Describes(
    'Give your opinion on a case, as one of its judges',
    'For its judges, who can change their opinions until a majority agrees, which makes the ruling. Until half ' +
      'of the time has passed, they must wait for everybody named to answer, and for every party unless the case ' +
      'is about a refusal or has `answeredBy`.',
  )
  @Rejects(...NOT_OPEN, 'NotAJudgeOfTheCase', 'OtherSideNotHeard')
  judge(@Command(GiveCaseOpinion) command: GiveCaseOpinion, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':case/recusal')
  @ForLinkedPersons()
  @Describes(
    'Step aside from a case, as one of its judges',
    'Possible until you give an opinion. The next in the draw takes your place.',
  )
  @Rejects(...NOT_OPEN, 'NotAJudgeOfTheCase', 'TooLateToStepAside', 'NobodyToStepIn')
  stepAside(@Command(StepAsideFromCase) command: StepAsideFromCase, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':case/remedy/closure')
  @ForLinkedPersons()
  @Describes(
    'Say that a ruling has been carried out',
    'For the judges of an upheld case about a handover or a lot. Until then, they and the uninvolved stewards can ' +
      'propose and confirm corrections of that lot and its sale, and whoever was involved cannot decline one.',
  )
  @Rejects('NoSuchCase', 'NoRemedyOpen', 'NotAJudgeOfTheCase')
  closeRemedy(@Command(CloseRemedy) command: CloseRemedy, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':case/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw a case', 'For the person who opened it. It stays on record.')
  @Rejects(...NOT_OPEN, 'NotYourCase')
  withdraw(@Command(WithdrawCase) command: WithdrawCase, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List cases', 'Newest first. Members see them all. Others see those of the parties they represent.')
  @Answers('Case', caseRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(CaseListing) { cursor, limit, state, subject }: CaseListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(casesView, at);
    return answer(position, listCases(tables, viewer, defined({ state, subject }), { after: cursor, limit }));
  }

  @Get(':case')
  @ForLinkedPersons()
  @Describes('Get a case, with its statements')
  @Answers('CaseDetail', caseWithStatements)
  async one(@PathId('case', 'The case’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(casesView, at);
    const row = caseById(tables, viewer, id) ?? notFound('case', id);
    return answer(position, {
      ...row,
      statements: listCaseStatements(tables, row, { viewer, open: (sealed) => this.secrets.open(sealed) }),
    });
  }

  @Get(':case/evidence/:hash')
  @ForLinkedPersons()
  @Describes(
    'Download a file attached to a case',
    'For everybody who may see the case. Except for its judges, auditors and the uploader, photos and films come without their GPS position.',
  )
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: '*/*' })
  @Rejects('EvidenceIsRemoved', 'EvidenceIsDeleted', 'PictureNotCleanable', 'EvidenceStoreUnavailable')
  @Header('cache-control', 'private, no-cache')
  @Header('vary', 'authorization')
  async evidence(
    @PathId('case', 'The case’s id.') id: string,
    @PathId('hash', 'The file’s SHA-256 hash, in hex.') hash: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    const { position, tables } = await this.views.read(casesView, at);
    const row = caseById(tables, viewer, id) ?? notFound('case', id);
    if (!isAttachedToCase(tables, row, hash)) notFound('evidence', hash);
    const defence = await this.views.read(defenceLogView, { asOf: position, waitFor: position });
    const file = defence.tables.evidence.get(hash) ?? notFound('evidence', hash);
    void reply.header('biolithic-position', String(position));
    const isJudge = viewer.person !== undefined && row.judges?.includes(viewer.person) === true;
    return this.downloads.download(file, viewer, { isJudge });
  }
}
