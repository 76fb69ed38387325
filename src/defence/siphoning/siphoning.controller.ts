// Routes for the summaries of outside parties, and for members' reports of attempts.
import { Controller, Get, Post } from '@nestjs/common';
import { communityView } from '#community';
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
  parsePeriod,
  PathId,
  Reading,
  Rejects,
  Secrets,
  ServiceClock,
  timeDependentAnswer,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { timeZoneOf } from '../day-counts/index.ts';
import { withPatternEntries } from './patterns.queries.ts';
import { ReportAttempt, WithdrawAttemptReport } from './report.commands.ts';
import { ReportedAttemptListing, reportRow, summary, summaryWithEntries } from './siphoning.schemas.ts';
import { siphoningView } from './siphoning.view.ts';
import { listActiveGroups, findGroup, listReportedAttempts, summariseGroup } from './summaries.queries.ts';
import { Trends } from './trends.service.ts';

@Controller('defence')
export class SummariesController {
  constructor(
    private readonly views: Views,
    private readonly trends: Trends,
    private readonly clock: ServiceClock,
    private readonly log: LogReader,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List what each outside party has asked for, received and been refused',
    'One summary for each party, including its affiliates. Parties that were refused or reported come first. ' +
      'Members see all; a representative sees their own party alone.',
  )
  @Answers('SiphoningParty', summary, 'page')
  async all(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, people, trendOf } = await this.readSummarySources(at);
    const groups = listActiveGroups(tables, people, viewer);
    const rows = groups.map((group) => ({ ...summariseGroup(tables, viewer, group), trend: trendOf(group) }));
    return timeDependentAnswer(position, { rows });
  }

  @Get('parties/:party')
  @ForLinkedPersons()
  @Describes(
    'Get an outside party’s summary, with the entries behind each pattern',
    'For members and the party’s representatives.',
  )
  @Answers('SiphoningPartyDetail', summaryWithEntries)
  async one(@PathId('party') party: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables, people, trendOf } = await this.readSummarySources(at);
    const group = findGroup(tables, people, viewer, party) ?? notFound('party', party);
    const found = summariseGroup(tables, viewer, group);
    const patterns = found.patterns.map((pattern) => withPatternEntries(tables, pattern));
    return timeDependentAnswer(position, { ...found, patterns, trend: trendOf(group) });
  }

  private async readSummarySources(at: Reading) {
    const { position, tables } = await this.views.read(siphoningView, at);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const now = at.asOf === undefined ? this.clock.now() : createPositionTimeLookup(this.log)(position);
    return { position, tables, people, trendOf: await this.trends.weeklyRefusals(position, now) };
  }
}

@Controller('reported-attempts')
export class ReportedAttemptsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Report a siphon attempt made at the gate or by phone',
    'Members only. It is shown as your report. It never shuts a party out, and does not count as a refused request.',
  )
  @Creates()
  @Rejects('MayNotReportAttempt', 'NotAnOutsideParty', 'NotInTheCatalogue', 'NotYetHappened')
  report(@Command(ReportAttempt) command: ReportAttempt, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':report/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw your report of a siphon attempt', 'It is no longer listed or counted, but stays in the history.')
  @Rejects('NoSuchAttemptReport', 'NotYourAttemptReport')
  withdraw(@Command(WithdrawAttemptReport) command: WithdrawAttemptReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List the siphon attempts that members reported',
    'For members. Newest first. The party that is named cannot see them. With `from` or `to`, reports are ' +
      'selected and ordered by the day on which the attempt happened.',
  )
  @Answers('ReportedAttempt', reportRow, 'page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(
    @Reading() at: Reading,
    @Listing(ReportedAttemptListing) { cursor, ...filter }: ReportedAttemptListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(siphoningView, at);
    const period = parsePeriod(filter, timeZoneOf(tables));
    return answer(position, listReportedAttempts(tables, viewer, this.secrets, { ...filter, period, after: cursor }));
  }
}
