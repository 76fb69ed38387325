// Routes for refused requests and denied offers.
import { Controller, Get } from '@nestjs/common';
import {
  answer,
  Answers,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  notFound,
  parsePeriod,
  PathId,
  Reading,
  Rejects,
  Viewing,
  Views,
  withTotal,
} from '#http';
import { Names } from '#community/directory/names.service.ts';
import { withMembersSight, type Viewer } from '#kernel';
import { mapPage } from '#runtime';
import { timeZoneOf } from '../day-counts/index.ts';
import {
  listDeniedOffers,
  findRefusedRequest,
  countRefusedRequests,
  countRefusedRequestsForLot,
  listRefusedRequests,
} from './defence-log.queries.ts';
import { defenceLogView } from './defence-log.view.ts';
import {
  AttemptListing,
  deniedRow,
  NAMED_COLUMNS,
  namedRefusal,
  OfferListing,
  SiphonListing,
} from './defence-log.schemas.ts';

@Controller()
export class RefusedRequestController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get('siphon-attempts')
  @ForLinkedPersons()
  @ForAccessKeys('read', 'readsCustody')
  @Describes(
    'List siphon attempts',
    'The refused requests of outside parties, newest first. Members see them all, and a party sees its own. ' +
      'Add `.csv` to the path for a spreadsheet.',
  )
  @Answers('RefusedRequest', namedRefusal, 'counted page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  siphonAttempts(@Reading() at: Reading, @Listing(SiphonListing) query: SiphonListing, @Viewing() viewer: Viewer) {
    return this.list(at, { ...query, outsiders: 'true' }, viewer);
  }

  @Get('refused-requests')
  @ForLinkedPersons()
  @Describes(
    'List refused requests, also those of our own facilities',
    'Requests and acceptances that a protocol or a barrier denied, newest first. Those of outside parties are ' +
      'siphon attempts, which `/siphon-attempts` lists alone. Members see them all, and a party sees its own.',
  )
  @Answers('RefusedRequest', namedRefusal, 'counted page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(
    @Reading() at: Reading,
    @Listing(AttemptListing) { cursor, outsiders, ...query }: AttemptListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    const filter = {
      ...query,
      outsiders: outsiders && (true as const),
      period: parsePeriod(query, timeZoneOf(tables)),
    };
    const reader = withMembersSight(viewer);
    const found = listRefusedRequests(tables, reader, { ...filter, after: cursor });
    const page = mapPage(found, (row) => ({ ...row, actor: viewer.accessKey ? null : row.actor }));
    return this.names.answerPage(
      position,
      viewer,
      NAMED_COLUMNS,
      withTotal(page, cursor, () =>
        query.lot === undefined
          ? countRefusedRequests(tables, reader, filter)
          : countRefusedRequestsForLot(tables, reader, query.lot, filter),
      ),
    );
  }

  @Get('refused-requests/:attempt')
  @ForLinkedPersons()
  @Describes('Get a refused request, with the clauses that denied it')
  @Answers('RefusedRequest', namedRefusal)
  async one(@PathId('attempt') attempt: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return this.names.answerRow(
      position,
      viewer,
      NAMED_COLUMNS,
      findRefusedRequest(tables, viewer, attempt) ?? notFound('refused request', attempt),
    );
  }
}

@Controller('denied-offers')
export class DeniedOfferController {
  constructor(private readonly views: Views) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List offers that a protocol denied',
    'For members. Newest first. A denied offer is not held against its intended recipient.',
  )
  @Answers('DeniedOffer', deniedRow, 'page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(
    @Reading() at: Reading,
    @Listing(OfferListing) { cursor, outsiders, ...query }: OfferListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    const filter = {
      ...query,
      outsiders: outsiders && (true as const),
      period: parsePeriod(query, timeZoneOf(tables)),
    };
    return answer(position, listDeniedOffers(tables, viewer, { ...filter, after: cursor }));
  }
}
