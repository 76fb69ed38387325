// API routes for the material allocated to districts and purposes: how much each is due, and what has been delivered.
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
  timeDependentAnswer,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import { instantOf, type Viewer } from '#kernel';
import { deliverySchema, yieldSchema } from '../production.schemas.ts';
import { listDeliveriesTo, listYieldShares, type YieldsQuery } from './yields.queries.ts';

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
    'List how much material is due to each district and purpose',
    'Members see every account. Others see those of the parties they represent.',
  )
  @Answers('Yield', yieldSchema, 'page')
  async shares(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const asked = await this.buildYieldsQuery(at, viewer);
    return timeDependentAnswer(asked.position, { rows: await listYieldShares(asked) });
  }

  @Get(':account')
  @ForLinkedPersons()
  @Describes('List what the community has offered to a district or purpose', 'Newest first.')
  @Answers('YieldDelivery', deliverySchema, 'page')
  async deliveries(
    @PathId('account', 'A party’s id, or the code of a purpose.') account: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const asked = await this.buildYieldsQuery(at, viewer);
    return answer(asked.position, await listDeliveriesTo(asked, account, { after: cursor, limit }));
  }

  private async buildYieldsQuery(at: Reading, viewer: Viewer): Promise<YieldsQuery> {
    const { position, tables } = await this.views.read(communityView, at);
    const now = instantOf(at.asOf === undefined ? this.clock.now() : createPositionTimeLookup(this.log)(position));
    return { views: this.views, viewer, community: readCommunity(tables)?.community ?? '', position, now };
  }
}
