import { Controller, Get, Post } from '@nestjs/common';
import type { Viewer } from '#kernel';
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
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
  withProperties,
} from '#http';
import { ConfirmCountedLot, CountPlace, DismissCountedLot } from './count.commands.ts';
import { COUNT_OUTCOMES, WAITING_REASONS } from './count.events.ts';
import { countById, listVisibleCounts } from './counts.queries.ts';
import { stockCountsView } from './counts.view.ts';

const countRow = rowOf(stockCountsView.tables.count, {
  key: { format: 'uuid', description: 'The count’s id.' },
  place: 'Id of the place that was counted.',
  location: 'The name of that place.',
  countedBy: 'Id of the person who counted.',
  occurredAt: 'When the lots were counted.',
  position: 'The log position at which the count was entered.',
  waiting: 'How many differences are waiting.',
  state: { enum: ['waiting', 'settled'], description: 'Whether any difference is still waiting.' },
});

const listMeanings = (meanings: object): string =>
  Object.entries(meanings)
    .map(([name, means]) => `\`${name}\`: ${means}.`)
    .join(' ');

const lineRow = rowOf(stockCountsView.tables.line, {
  key: 'The ids of the count and the lot, joined by a dot.',
  count: 'The count’s id.',
  counted: 'The amount counted, in `unit`.',
  book: 'The amount in the books at the time of the count.',
  difference: 'The amount counted minus the amount in the books.',
  booked: 'The amount booked as found or, if negative, as lost, after late entries and corrections.',
  outcome: {
    enum: Object.keys(COUNT_OUTCOMES),
    description: listMeanings(COUNT_OUTCOMES),
  },
  because: {
    enum: [...Object.keys(WAITING_REASONS), null],
    description: `Why it waits, or else null. ${listMeanings(WAITING_REASONS)}`,
  },
  replaces: 'Id of the lot’s earlier count for the same time, if there was one.',
  enteredBy: 'Id of the person who counted, or whose late entry made the count wait again.',
  reviewedBy: 'Id of the person who confirmed or dismissed a difference that waited.',
});

@Controller('counts')
export class StockCountController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Count some or all of the lots at a place',
    'For anyone acting for their holder. Each lot is compared with the books as of `occurredAt`, and the difference is booked as lost ' +
      'or found. A difference above the charter’s `largeDifference` waits for a second person. A line that does not fit the books waits too, and the others are booked. ' +
      'A count for the same `occurredAt` replaces the earlier one. If that is somebody else’s, or was checked, it waits for a second person.',
  )
  @Creates()
  @Rejects(
    'NoSuchPlace',
    'NoSuchLot',
    'NothingCounted',
    'NotTheCustodian',
    'InAnotherName',
    'NotAtCountedPlace',
    'CountTooOld',
  )
  @Rejects('NotHappenedYet', 'PiecesAreWhole', 'UnitsDoNotAgree', 'OnlyOwnerWritesOffLoan')
  count(@Command(CountPlace) command: CountPlace, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':count/lots/:lot/confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm a difference between a count and the books',
    'For a keeper who did not do the count, or a steward if there is none. The part of the difference that late ' +
      'entries and corrections have not explained is booked as lost or found. Whoever counted may confirm it if it no longer needs a second person.',
  )
  @Rejects('NoDifferenceWaiting', 'MayNotReviewCount', 'CountTooOld', 'AlreadyOffered', 'HeldInTrust')
  @Rejects('NotInLotThen', 'CountBeforeLot')
  confirm(@Command(ConfirmCountedLot) command: ConfirmCountedLot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':count/lots/:lot/dismissal')
  @ForLinkedPersons()
  @Describes(
    'Dismiss a difference between a count and the books',
    'For the person who counted, and anyone who could confirm it. The books stay as they are. A count that a late entry ' +
      'has reopened cannot be dismissed: confirm it, or correct that entry.',
  )
  @Rejects('NoDifferenceWaiting', 'MayNotReviewCount', 'CountStillStands')
  dismiss(@Command(DismissCountedLot) command: DismissCountedLot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List stock counts', 'Newest first. Members see them all. Others see their own.')
  @Answers('StockCount', countRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(stockCountsView, at);
    return answer(position, listVisibleCounts(tables, viewer, { after: cursor, limit }));
  }

  @Get(':count')
  @ForLinkedPersons()
  @Describes('Get a stock count, compared with the books')
  @Answers(
    'StockCountDetail',
    withProperties(countRow, { lots: { type: 'array', items: lineRow, description: 'The lots that were counted.' } }),
  )
  async one(@PathId('count', 'The count’s id.') count: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(stockCountsView, at);
    return answer(position, countById(tables, viewer, count) ?? notFound('count', count));
  }
}
