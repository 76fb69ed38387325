// API routes for the shares and deliveries of districts and purposes.
import { Controller, Get } from '@nestjs/common';
import { readCommunity, communityView } from '#community';
import {
  answer,
  Answers,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  Paging,
  PathId,
  Reading,
  ServiceClock,
  timedAnswer,
  timeOfPosition,
  Viewing,
  Views,
} from '#http';
import { instantOf, type Viewer } from '#kernel';
import { deliverySchema, yieldSchema } from '../production.schemas.ts';
import { deliveriesTo, yieldShares, type YieldsQuery } from './yields.queries.ts';

@Controller('yields')
export class YieldsController {
  constructor(
    private readonly views: Views,
    private readonly clock: ServiceClock,
    private readonly log: LogReader,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'What is due to each district and purpose',
    'Members see every account. Others see those of the parties they represent.',
  )
  @Answers(yieldSchema, 'page')
  async shares(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const asked = await this.buildYieldsQuery(at, viewer);
    return timedAnswer(asked.position, { rows: await yieldShares(asked) });
  }

  @Get(':account')
  @ForLinkedPersons()
  @Describes('What the community has offered to a district or purpose, newest first')
  @Answers(deliverySchema, 'page')
  async deliveries(
    @PathId('account', 'A party’s id, or the code of a purpose.') account: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const asked = await this.buildYieldsQuery(at, viewer);
    return answer(asked.position, await deliveriesTo(asked, account, { after: cursor, limit }));
  }

  private async buildYieldsQuery(at: Reading, viewer: Viewer): Promise<YieldsQuery> {
    const { position, tables } = await this.views.read(communityView, at);
    const now = instantOf(at.asOf === undefined ? this.clock.now() : timeOfPosition(this.log)(position));
    return { views: this.views, viewer, community: readCommunity(tables)?.community ?? '', position, now };
  }
}
