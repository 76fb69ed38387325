// Routes for a person's calendar, read either with a token or through a secret address.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import { IsString } from 'class-validator';
import {
  readCommunity,
  communityView,
  noticeLocaleOf,
  readAnyName,
  responseSchemaFromRow,
  type Somebody,
} from '#community';
import { materialCustodyView } from '#custody';
import { gatheringsView, listGatheringEntries } from '#defence/gatherings';
import {
  mandateDeadlines,
  sessionDeadlines,
  termDeadlines,
  toCalendarEntries,
  mandatesView,
  protocolStatusView,
  sessionsView,
  withNamesInTitles,
} from '#governance';
import {
  Acknowledgement,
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
  LogReader,
  notFound,
  PathId,
  Public,
  PublicUrl,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  createPositionTimeLookup,
  Viewing,
  Views,
  type Answer,
  ServiceClock,
} from '#http';
import { Standing } from '#community/people/standing.service.ts';
import { instantOf } from '#kernel';
import { GiveCalendarAddress, RevokeCalendarAddress } from './calendar-address.commands.ts';
import { calendarUrlSegment, CALENDAR_KEY, type CalendarAddressEvent } from './calendar-address.ts';
import { calendarAddressesView, findCalendarOwner } from './calendar-addresses.view.ts';
import { listPersonalDeadlines } from './my-calendar.ts';
import { Doc } from '#validation';

type Given = Extract<CalendarAddressEvent, { type: 'CalendarAddressGiven' }>;

/** The response to creating an address. It is the only response that contains the URL. */
export class CalendarAddressAnswer extends Acknowledgement {
  @Doc('The URL to subscribe to. Anyone who has it can read the calendar.')
  @IsString()
  readonly url: string;

  constructor(done: Acknowledgement, url: string) {
    super(done);
    this.url = url;
  }
}

const ADDRESS = responseSchemaFromRow(
  rowOf(calendarAddressesView.tables.address, {}),
  ['person', 'codeHash', 'label', 'given'],
  {
    address: { type: 'string', format: 'uuid', description: 'Id of the calendar address.' },
    label: {
      type: ['string', 'null'],
      description: 'A label to tell this address from your others. Stored encrypted.',
    },
  },
);

@Controller()
export class MyCalendarController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly secrets: Secrets,
    private readonly standing: Standing,
    private readonly site: PublicUrl,
    private readonly clock: ServiceClock,
  ) {}

  @Get('my-page/calendar')
  @ForLinkedPersons()
  @Describes(
    'Get your personal calendar',
    'Everything in `/calendar`, and the deadlines for your ballots and for offers to you, in iCalendar format.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/calendar' })
  mine(@Reading() at: Reading, @Viewing() viewer: Somebody): Promise<Answer> {
    return this.buildCalendarAnswer(viewer, at);
  }

  @Post('my-page/calendar/addresses')
  @ForLinkedPersons()
  @Describes(
    'Create a secret address for your calendar',
    'For calendar apps, which cannot send a token. The URL gives access to the calendar and nothing else.',
  )
  @Creates()
  @Answers(CalendarAddressAnswer)
  @Rejects('TooManyCalendarAddresses')
  async give(
    @Command(GiveCalendarAddress) command: GiveCalendarAddress,
    @Acting() acting: Acting,
  ): Promise<CalendarAddressAnswer> {
    const ack = await this.commands.run(command, acting);
    const { address } = ack.dataOf<Given>('CalendarAddressGiven');
    return new CalendarAddressAnswer(
      ack,
      `${this.site.url}/calendars/${calendarUrlSegment(this.secrets.key(CALENDAR_KEY), address)}`,
    );
  }

  @Get('my-page/calendar/addresses')
  @ForLinkedPersons()
  @Describes('List your calendar’s secret addresses', 'The secret codes are not stored, so they are not shown.')
  @Answers('CalendarAddress', ADDRESS, 'list')
  async addresses(@Reading() at: Reading, @Viewing() { person }: Somebody) {
    const { position, tables } = await this.views.read(calendarAddressesView, at);
    const { rows } = tables.address.list({ where: { person } });
    return answer(
      position,
      rows.map(({ key: address, label }) => ({
        address,
        label: label === null ? null : (this.secrets.open(label) ?? null),
      })),
    );
  }

  @Delete('my-page/calendar/addresses/:address')
  @ForLinkedPersons()
  @Describes('Revoke a secret calendar address', 'The URL stops working at once.')
  @Rejects('NoSuchCalendarAddress')
  revoke(@Command(RevokeCalendarAddress) command: RevokeCalendarAddress, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('calendars/:secret')
  @Public()
  @Describes(
    'Get a personal calendar by its secret address',
    'The same calendar that its owner gets from `/my-page/calendar`.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/calendar' })
  async bySecret(@PathId('secret', 'The last part of the calendar’s secret URL.') secret: string): Promise<Answer> {
    // Read the latest state, so that a revoked address stops working at once.
    const { position } = this.log.head();
    const { tables } = await this.views.read(calendarAddressesView, { waitFor: position });
    const owner = findCalendarOwner(tables, secret) ?? notFound('calendar', 'of this address');
    return this.buildCalendarAnswer(this.standing.viewerOf(owner) as Somebody, { waitFor: position });
  }

  private async buildCalendarAnswer(viewer: Somebody, at: Reading): Promise<Answer> {
    const { position, tables: community } = await this.views.read(communityView, at);
    const same = { ...at, asOf: position, waitFor: position };
    const [governance, custody, sessions, mandates, gatherings] = await Promise.all([
      this.views.read(protocolStatusView, same),
      this.views.read(materialCustodyView, same),
      this.views.read(sessionsView, same),
      this.views.read(mandatesView, same),
      this.views.read(gatheringsView, same),
    ]);
    const here = readCommunity(community) ?? notFound('community', 'self');
    const decrypt = (sealed: string) => this.secrets.open(sealed);
    const named = withNamesInTitles(governance.tables, (person) => readAnyName(community, person, viewer, decrypt));
    const deadlines = [
      ...listPersonalDeadlines(
        { community, governance: named, custody: custody.tables },
        viewer,
        instantOf(this.clock.now()),
      ),
      ...sessionDeadlines(sessions.tables, viewer, here.timeZone),
      ...mandateDeadlines(mandates.tables, viewer),
      ...termDeadlines(community, viewer),
    ];
    return answer(
      position,
      await renderCalendar({
        ...here,
        language: noticeLocaleOf(here.language),
        entries: [
          ...toCalendarEntries(deadlines, here, this.site.url),
          ...listGatheringEntries(gatherings.tables, here.community, this.site.url),
        ],
        timeOf: createPositionTimeLookup(this.log),
      }),
      CALENDAR,
    );
  }
}
