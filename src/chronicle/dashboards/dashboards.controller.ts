// Routes for figures over time: one measure as a series, a period's whole dashboard, and one protocol's material.
import { Controller, Get, Param } from '@nestjs/common';
import { IsIn, IsString, IsUUID, MaxLength } from 'class-validator';
import { assertMembersOnly, communityView, readCommunity } from '#community';
import { FIGURE_UNITS } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import {
  Answers,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  parsePeriod,
  PeriodQuery,
  Public,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import { dayOf, msOf, STEPS, defined, type Step, type Unit, type Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import type { ReadView } from '#runtime';
import type { CourseRef } from '#governance';
import { readComparedDashboard, readDashboard } from './dashboard.queries.ts';
import { COMPARISONS, type ComparisonKind } from './dashboard.ts';
import { dashboardSchema, seriesSchema, tonnageSchema } from './dashboards.schemas.ts';
import { DIMENSIONS, MEASURES, type Dimension, type Measure } from './measures.ts';
import { closePeriod } from './periods.ts';
import { assertMayRead, readSeries } from './series.queries.ts';
import { readSinceTheVote } from './since-the-vote.queries.ts';
import { sinceTheVoteSchema } from './since-the-vote.schemas.ts';
import { toTonnage } from './tonnage.ts';

class SeriesListing extends PeriodQuery {
  @Doc('What to measure. `inStock` is the stock at the end of each step, and `turnout` a share between 0 and 1.')
  @IsIn(MEASURES)
  readonly measure!: Measure;

  @Doc('The time that each row covers. Default: `month`. Weeks begin on Monday.')
  @Optional()
  @IsIn(STEPS)
  readonly step?: Step;

  @Doc('Groups the rows by material, protocol or outside party. Not every measure can be grouped in every way.')
  @Optional()
  @IsIn(DIMENSIONS)
  readonly by?: Dimension;

  @Doc('Only the material with this code.')
  @Optional()
  @IsString()
  @MaxLength(128)
  readonly material?: string;

  @Doc('Only kilograms, litres or pieces, for a measure of material.')
  @Optional()
  @IsIn(FIGURE_UNITS)
  readonly unit?: Unit;

  @Doc('Only the refusals under the protocol with this code, or the barrier with this id.')
  @Optional()
  @IsString()
  @MaxLength(128)
  readonly protocol?: string;

  @Doc('Only the outside party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;
}

class DashboardListing extends PeriodQuery {
  @Doc('Only the material with this code, the protocols that cover it, and their refusals of it.')
  @Optional()
  @IsString()
  @MaxLength(128)
  readonly material?: string;

  @Doc(
    'What `comparison` is for: the period before, or the same days a year earlier. Default: the period before, ' +
      'if the community existed for all of it.',
  )
  @Optional()
  @IsIn(COMPARISONS)
  readonly compare?: ComparisonKind;
}

const PERIOD =
  'An entry counts on the day it happened, even if it was recorded later. Without `from` and `to`, the period ' +
  'is the last twelve months.';
const PUBLICITY =
  'Without a token, you get what the charter makes public. `totals` releases the refusals, `takenIn`, `received`, ' +
  '`made`, `passedOn`, `wentOut` and `inStock`, and `outflows` the other figures of material.';
const SINCE_THE_VOTE = `The figures are under \`sinceFirstCovered\`. They count whole days, across amendments, until today or its end. ${PUBLICITY}`;
const BAD_PERIOD = ['InvalidDay', 'PeriodEndsBeforeStart'];

@Controller()
export class DashboardsController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get('series')
  @Public()
  @ForAccessKeys('read')
  @Describes(
    'Get a time series, such as stock, intake or siphon attempts',
    `Returns one \`measure\` for each day, week, month, quarter or year, ready to chart. ${PERIOD} ` +
      `Steps in which nothing happened are included, but not those that have not begun. ${PUBLICITY}`,
  )
  @Answers('Series', seriesSchema)
  @Rejects(...BAD_PERIOD, 'MeasureNotKeptThatWay', 'FigureNotPublic', 'SeriesTooLong')
  async series(@Reading() at: Reading, @Listing(SeriesListing) listing: SeriesListing, @Viewing() viewer: Viewer) {
    const { position, read, period, today, clearance } = await this.open(at, listing, viewer);
    const { measure, step = 'month', by, material, unit, protocol, party } = listing;
    const query = { measure, period, today, step, by, material, unit, protocol, party };
    assertMayRead(query, clearance);
    return timeDependentAnswer(position, {
      rows: await readSeries(read, { ...query, ...defined({ includes: clearance.includes }) }),
    });
  }

  @Get('dashboard')
  @Public()
  @ForAccessKeys('read')
  @Describes(
    'Get protocol status and material custody for a period',
    `${PERIOD} ${PUBLICITY} Withheld figures are null, and so are those of a period that has not begun.`,
  )
  @Answers('Dashboard', dashboardSchema)
  @Rejects(...BAD_PERIOD, 'TooManyYears')
  async dashboard(
    @Reading() at: Reading,
    @Listing(DashboardListing) asked: DashboardListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, read, ...query } = await this.open(at, asked, viewer);
    const { material, compare } = asked;
    return timeDependentAnswer(position, await readComparedDashboard(read, { ...query, material, compare }));
  }

  @Get('tonnage')
  @ForLinkedPersons()
  @Describes('Get the tonnes of each material that were taken in, passed on and disposed of', `For members. ${PERIOD}`)
  @Answers('Tonnage', tonnageSchema)
  @Rejects(...BAD_PERIOD, 'TooManyYears', 'MembersOnly')
  async tonnage(@Reading() at: Reading, @Listing(PeriodQuery) asked: PeriodQuery, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, read, ...query } = await this.open(at, asked, viewer);
    return timeDependentAnswer(position, toTonnage(await readDashboard(read, query)));
  }

  @Get('protocols/:protocol/since-the-vote')
  @Public()
  @ForAccessKeys('read')
  @Describes('Get where a protocol’s material went', SINCE_THE_VOTE)
  @Answers('SinceTheVote', sinceTheVoteSchema)
  @Rejects('NotFound')
  ofProtocol(@Param('protocol') rule: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    return this.sinceTheVote({ kind: 'protocol', rule }, at, viewer);
  }

  @Get('barriers/:barrier/since-the-vote')
  @Public()
  @ForAccessKeys('read')
  @Describes('Get where a barrier’s material went', SINCE_THE_VOTE)
  @Answers('SinceTheVote', sinceTheVoteSchema)
  @Rejects('NotFound')
  ofBarrier(@Param('barrier') rule: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    return this.sinceTheVote({ kind: 'barrier', rule }, at, viewer);
  }

  private async sinceTheVote(ref: CourseRef, at: Reading, viewer: Viewer) {
    const { position, read, ...query } = await this.open(at, {}, viewer);
    return timeDependentAnswer(position, (await readSinceTheVote(read, ref, query)) ?? notFound(ref.kind, ref.rule));
  }

  private async open(at: Reading, asked: PeriodQuery, viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const read: ReadView = async (view) => (await this.views.read(view, { asOf: position, waitFor: position })).tables;
    const timeZone = readCommunity(tables)?.timeZone ?? 'UTC';
    const today = dayOf(msOf(momentOf(at, this.log, this.clock)), timeZone);
    const period = closePeriod(parsePeriod(asked, timeZone), today);
    return { position, read, today, period, clearance: clearanceOf(viewer) };
  }
}
