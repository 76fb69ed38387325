import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly, readCommunity, communityView, noticeLocaleOf } from '#community';
import {
  Acting,
  answer,
  Answers,
  CALENDAR,
  renderCalendar,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Public,
  PublicUrl,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import {
  CancelGathering,
  ChangeGathering,
  PlanGathering,
  PostAnnouncement,
  TakeDownAnnouncement,
} from './gathering.commands.ts';
import { listGatherings, gatheringById } from './gatherings.queries.ts';
import { gatheringRow, materialReport } from './gatherings.schemas.ts';
import { toGatheringEntry } from './calendar.ts';
import { gatheringsView } from './gatherings.view.ts';
import { MaterialReports } from './material.service.ts';

const BAD_PLAN = ['GatheringEndsTooEarly', 'GatheringTooLong', 'ItemOutsideGathering', 'NoSuchGatheringSite'];
const NOT_ORGANISING = ['NoSuchGathering', 'NotAnOrganiser', 'GatheringOver'];

const GatheringIdParam = () => PathId('gathering', 'The gathering’s id.');

@Controller('gatherings')
export class GatheringsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly site: PublicUrl,
    private readonly material: MaterialReports,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Plan a gathering',
    'For members. It is public at once. Its organisers are the member who planned it, and all stewards and keepers.',
  )
  @Creates()
  @Rejects('MayNotPlanGathering', ...BAD_PLAN)
  plan(@Command(PlanGathering) command: PlanGathering, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':gathering')
  @ForLinkedPersons()
  @Describes(
    'Change a gathering',
    'For its organisers. Replaces the whole plan, including the programme, whose times are absolute. If its start or ' +
      'place changes, its open calls for help follow, and their helpers must confirm their pledges.',
  )
  @Rejects(...NOT_ORGANISING, ...BAD_PLAN)
  change(@Command(ChangeGathering) command: ChangeGathering, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':gathering/cancellation')
  @ForLinkedPersons()
  @Describes('Cancel a gathering', 'For its organisers. Its calls for help end too.')
  @Rejects(...NOT_ORGANISING)
  cancel(@Command(CancelGathering) command: CancelGathering, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':gathering/announcements')
  @ForLinkedPersons()
  @Describes('Post an announcement for a gathering', 'For the organisers. It appears above the programme.')
  @Creates()
  @Rejects(...NOT_ORGANISING, 'TooManyAnnouncements')
  announce(@Command(PostAnnouncement) command: PostAnnouncement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':gathering/announcements/:announcement')
  @ForLinkedPersons()
  @Describes('Take down an announcement', 'For the organisers. It stays on record.')
  @Rejects(...NOT_ORGANISING, 'NoSuchAnnouncement')
  takeDown(@Command(TakeDownAnnouncement) command: TakeDownAnnouncement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List gatherings', 'The most recently planned first, including past and cancelled ones.')
  @Answers('Gathering', gatheringRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(gatheringsView, at);
    return timeDependentAnswer(
      position,
      listGatherings(tables, momentOf(at, this.log, this.clock), { after: cursor, limit }),
    );
  }

  @Get(':gathering')
  @Public()
  @Describes('Get a gathering, with what is on now and next')
  @Answers('Gathering', gatheringRow)
  async one(@GatheringIdParam() id: string, @Reading() at: Reading) {
    const { position, gathering } = await this.readGathering(id, at);
    return timeDependentAnswer(position, gathering);
  }

  @Get(':gathering/calendar')
  @Public()
  @Describes('Get a gathering as a calendar entry', 'In iCalendar format. Subscribe to it to get changes, too.')
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/calendar' })
  async calendar(@GatheringIdParam() id: string, @Reading() at: Reading) {
    const { position, gathering } = await this.readGathering(id, at);
    const { tables } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const { community, timeZone, language } = readCommunity(tables) ?? notFound('community', 'self');
    const entry = toGatheringEntry(gathering, community, this.site.url);
    const parts = {
      name: gathering.title,
      timeZone,
      language: noticeLocaleOf(language),
      timeOf: createPositionTimeLookup(this.log),
    };
    return answer(position, await renderCalendar({ ...parts, entries: [entry] }), CALENDAR);
  }

  @Get(':gathering/material')
  @ForLinkedPersons()
  @Describes(
    'Get the material that came in, went out and was refused at a gathering',
    'For members. Covers what was recorded at its site between its start and its end.',
  )
  @Answers('GatheringMaterial', materialReport)
  @Rejects('MembersOnly')
  async report(@GatheringIdParam() id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, gathering } = await this.readGathering(id, at);
    return answer(position, await this.material.reportFor(gathering, position));
  }

  private async readGathering(id: string, at: Reading) {
    const { position, tables } = await this.views.read(gatheringsView, at);
    const gathering = gatheringById(tables, id, momentOf(at, this.log, this.clock)) ?? notFound('gathering', id);
    return { position, gathering };
  }
}
