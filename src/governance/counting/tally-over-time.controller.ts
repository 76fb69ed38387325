// The route that shows how a vote's tally changed over time.
import { Controller, Get } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsInt, Max, Min } from 'class-validator';
import { assertMembersOnly } from '#community';
import type { Viewer } from '#kernel';
import {
  answer,
  Answers,
  Describes,
  Inquiries,
  instant,
  Listing,
  logPosition,
  LogReader,
  NOBODY,
  notFound,
  objectOf,
  PathId,
  Public,
  Reading,
  Rejects,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import { Doc, Optional } from '#validation';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { assertCountsVisible, findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { ballotRejections } from '../voting/rejections.ts';
import { talliesAtPositionsInquiry } from './counting.ts';
import { election, markedCounts, plainCounts } from '../voting/result.schemas.ts';
import { sampleTallyOverTime, type TallyOverTime, type TallyPoint } from './tally-over-time.ts';

class PointsAsked {
  @Doc('How many points to return, including the start and end. Default: 50. At most 20 for a vote between options.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(2)
  @Max(200)
  readonly points?: number;
}

const overTime = objectOf<TallyOverTime>({
  proposal: { type: 'string', format: 'uuid' },
  round: { type: 'integer', minimum: 1, description: 'Which vote on the proposal this is about, counting from 1.' },
  closesAt: instant('When the vote closes, unless it is extended.'),
  points: {
    type: 'array',
    items: objectOf<TallyPoint, 'election'>(
      {
        at: instant('The time of this tally.'),
        position: logPosition('The log position that the counts reflect.'),
        counts: {
          oneOf: [plainCounts, markedCounts],
          description: 'The counts at that time. In a yes/no vote they include delegated votes.',
        },
      },
      {
        election: {
          ...election,
          description: 'In a vote between options, the result at that time, including delegated votes.',
        },
      },
    ),
    description: 'The tally at evenly spaced times, oldest first.',
  },
});

@Controller('proposals/:proposal/tally-over-time')
export class TallyOverTimeController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly inquiries: Inquiries,
  ) {}

  @Get()
  @Public()
  @Describes(
    'Get the tally of the latest vote over time',
    'Runs from the opening to the close, or to now. Only members can see it until the vote is certified.',
  )
  @Answers('TallyOverTime', overTime)
  @Rejects('MembersOnly', 'VotingNotOpen', 'CountsNotTold', 'TooMuchContention', 'ShuttingDown')
  async overTime(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(PointsAsked) { points = 50 }: PointsAsked,
    @Viewing() viewer: Viewer,
  ) {
    const read = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(read.tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (row.certificate === null) assertMembersOnly(viewer);
    assertCountsVisible(row);
    const shown = await sampleTallyOverTime(read.tables, row, read.position, points, {
      timeOf: createPositionTimeLookup(this.log),
      positionAt: (time) => this.log.positionAt(time),
      tablesAt: async (asOf) => (await this.views.read(protocolStatusView, { asOf })).tables,
      // Read as of the last point, so that all requests after the close ask the same question and can share one answer.
      growth: (positions) =>
        this.inquiries.answer(
          talliesAtPositionsInquiry,
          { proposal, positions },
          { by: viewer.person ?? NOBODY, asOf: positions.at(-1) ?? read.position },
        ),
    });
    if (!shown) throw ballotRejections.VotingNotOpen({ phase: row.state });
    return answer(read.position, shown);
  }
}
