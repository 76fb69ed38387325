import { Controller, Get, Post } from '@nestjs/common';
import { readsCommunity, type Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Describes,
  FileContent,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  TakesFile,
  TriesFile,
  Viewing,
  Views,
} from '#http';
import { readUploadBytes, toPageOptions } from '#runtime';
import { groupByReason, listUnnumberedLines, MAX_LISTED } from './reading/findings.ts';
import { TICKET_MEANINGS } from './reading/guesses.ts';
import { TICKET_UPLOAD, ticketRejections } from './rejections.ts';
import { TicketFileOptions } from './ticket-file.commands.ts';
import { FILE_ROW, TICKET_ROW, UPLOAD_ANSWER, type UploadAnswer } from './ticket-file.schemas.ts';
import { ticketFilesView } from './ticket-files.view.ts';
import { assertKeeper, TicketUploads } from './ticket-uploads.service.ts';

@Controller('ticket-files')
export class TicketFileController {
  constructor(
    private readonly uploads: TicketUploads,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @TakesFile()
  @TriesFile()
  @Describes(
    'Import a file of weighbridge tickets',
    'Keepers only. Send a CSV or .xlsx file from a weighbridge or a spreadsheet. Each new ticket becomes a lot, which can go into a `heap`. ' +
      'Nothing is recorded while the file has `faults` or leaves `questions` open: the refusal lists them by line, and each question ' +
      'names the parameter that answers it. CSV is read as UTF-8, unless `Content-Type` names a `charset`. A dry run lists the intakes and columns. Once recording has begun, it finishes even after a crash. ' +
      `The meanings for \`column\` are ${TICKET_MEANINGS.join(', ')}; perMaterial is the amount of the material that the heading names, and piece is the material of lines that are one piece each.`,
  )
  @Answers('UploadedTicketFile', UPLOAD_ANSWER)
  @Rejects(
    'MayNotTakeInFile',
    'InvalidTicketFile',
    'TicketFileUnclear',
    'TicketFileTooLarge',
    'TicketFileIncomplete',
    'NoSuchPlace',
  )
  @Rejects('PlaceIsInOtherHands')
  @Rejects(
    'CommunityNotInForce',
    'MayNotTakeIn',
    'InAnotherName',
    'NotInTheCatalogue',
    'CannotHold',
    'DeniedByProtocol',
    'DeniedByBarrier',
  )
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake', 'NoSuchLot', 'LotsDoNotMix')
  async takeIn(
    @FileContent() { content, charset }: FileContent,
    @Listing(TicketFileOptions) options: TicketFileOptions,
    @Acting() acting: Acting,
    @Viewing() viewer: Viewer,
  ): Promise<UploadAnswer> {
    assertKeeper(viewer);
    const upload = { bytes: await readUploadBytes(content, TICKET_UPLOAD), options: { ...options, charset } };
    const outcome = await (acting.dryRun ? this.uploads.check(upload, acting) : this.uploads.takeIn(upload, acting));
    if ('file' in outcome) return outcome;
    const {
      findings: { faults, questions, skipped, wrongSums, columns },
      intakes,
      position,
    } = outcome;
    if (faults.length > 0)
      throw ticketRejections.InvalidTicketFile({ faults: faults.slice(0, MAX_LISTED), total: faults.length });
    if (questions.length > 0)
      throw ticketRejections.TicketFileUnclear({ questions: questions.slice(0, MAX_LISTED), total: questions.length });
    return {
      file: null,
      position,
      recorded: 0,
      keptApart: 0,
      partsLeft: 0,
      skipped: groupByReason(skipped),
      wrongSums,
      ...(acting.dryRun
        ? { intakes, columns: columns?.columns ?? [], unnumbered: listUnnumberedLines(outcome.findings, intakes) }
        : {}),
    };
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List imported files of tickets',
    'Newest first, with their progress and skipped lines. Only members see any.',
  )
  @Answers('TicketFile', FILE_ROW, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(ticketFilesView, at);
    return answer(
      position,
      readsCommunity(viewer)
        ? tables.file.list({ ...toPageOptions({ after: cursor, limit }), order: 'newest' })
        : { rows: [] },
    );
  }

  @Get(':file/tickets')
  @ForLinkedPersons()
  @Describes(
    'List the tickets recorded from a file',
    'For members. Amounts are as the file had them, without later corrections.',
  )
  @Answers('Ticket', TICKET_ROW, 'page')
  @Rejects('NotFound')
  async tickets(
    @PathId('file', 'The file’s id.') file: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(ticketFilesView, at);
    if (!readsCommunity(viewer) || !tables.file.get(file)) notFound('file', file);
    return answer(position, tables.ticket.list({ ...toPageOptions({ after: cursor, limit }), where: { file } }));
  }
}
