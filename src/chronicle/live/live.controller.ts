import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForCrowds,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  ServiceClock,
  Shared,
  timeDependentAnswer,
  Views,
} from '#http';
import { ChangeLivePage, EndLivePage, OpenLivePage, PostLiveLine, TakeDownLiveLine } from './live.commands.ts';
import { liveHeading, liveReport } from './live.schemas.ts';
import { LiveReports } from './live.service.ts';
import { liveView } from './live.view.ts';

const NOT_WRITING = ['NotAChronicler', 'NoSuchLivePage', 'LivePageHasEnded'];

@Controller('live')
export class LiveController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly reports: LiveReports,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Open a live page',
    'For chroniclers, or stewards while there is no chronicler. This also reopens a page that has ended.',
  )
  @Rejects('NotAChronicler', 'NothingToReportOn', 'LivePageAlreadyOpen')
  open(@Command(OpenLivePage) command: OpenLivePage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':page')
  @ForLinkedPersons()
  @Describes(
    'Change a live page’s status sentence or delay',
    'A new delay applies at once, even to lines that are not public yet.',
  )
  @Rejects(...NOT_WRITING)
  change(@Command(ChangeLivePage) command: ChangeLivePage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':page/end')
  @ForLinkedPersons()
  @Describes('End a live page', 'It stays public, and its figures stop counting.')
  @Rejects(...NOT_WRITING)
  end(@Command(EndLivePage) command: EndLivePage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':page/lines')
  @ForLinkedPersons()
  @Describes('Post a line on a live page', 'The line and its picture become public after the page’s delay.')
  @Creates()
  @Rejects(...NOT_WRITING, 'EmptyLiveLine', 'PicturesNotPublic', 'NoSuchMedium', 'MediumNotDescribed')
  post(@Command(PostLiveLine) command: PostLiveLine, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':page/lines/:line')
  @ForLinkedPersons()
  @Describes(
    'Remove a line from a live page',
    'It disappears at once, even from reads with `asOf`. Chroniclers and stewards can still see its event.',
  )
  @Rejects('NotAChronicler', 'NoSuchLiveLine')
  takeDown(@Command(TakeDownLiveLine) command: TakeDownLiveLine, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes(
    'List live pages',
    'The most recently opened first, including those that have ended. Each has its delay applied.',
  )
  @Answers('LiveReportSummary', liveHeading, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const moment = await this.resolveMoment(at);
    return timeDependentAnswer(moment.position, await this.reports.list(moment, { after: cursor, limit }));
  }

  @Get(':page')
  @ForCrowds()
  @Shared()
  @Describes(
    'Get a live page, with its figures and latest lines',
    'The same for every reader, with the delay applied. Without a token or a query, it may be a second old, is not rate-limited, and has an ETag that changes only when it does.',
  )
  @Answers('LiveReport', liveReport)
  @Rejects('NoSuchLivePage')
  async one(
    @PathId('page', 'The id of the gathering or incident.') page: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
  ) {
    const moment = await this.resolveMoment(at);
    return timeDependentAnswer(moment.position, await this.reports.buildReport(page, moment, { after: cursor, limit }));
  }

  private async resolveMoment(at: Reading) {
    const { position } = await this.views.read(liveView, at);
    return { position, now: momentOf(at, this.log, this.clock) };
  }
}
