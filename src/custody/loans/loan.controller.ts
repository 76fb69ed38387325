// API routes for listing loans, changing their day and recording their return. A lot is lent by an offer or a handover with `loan`.
import { Controller, Get, Post } from '@nestjs/common';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { ExtendLoan, RecordLoanReturn } from './loan.commands.ts';
import { listLoans } from './loans.queries.ts';
import { loansView } from './loans.view.ts';

const NAMED = ['lender', 'borrower', 'owner'] as const;

const loanRow = rowOf(
  loansView.tables.loan,
  {
    key: { format: 'uuid', description: 'The lot’s id.' },
    lender: 'Id of the party that lent the lot, and gets it back.',
    borrower: 'Id of the party that has to give it back.',
    owner: 'The owner’s id.',
    returnBy: 'The end of the day on which it is due back, if one was set. After that it is overdue.',
    accepted: 'False while the borrower has yet to accept the offer.',
    extendedBy: 'Id of the person who last changed the day, if anybody has since this borrower got it.',
    extendedAt: 'When they changed it.',
  },
  { names: namesSchema(NAMED) },
);

@Controller('loans')
export class LoanController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('List lots on loan', 'Oldest first. Members see every loan. Others see those that they are a party to.')
  @Answers('Loan', loanRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(loansView, at);
    return this.names.answerPage(position, viewer, NAMED, listLoans(tables, viewer, { after: cursor, limit }));
  }

  @Post(':lot/extension')
  @ForLinkedPersons()
  @Describes(
    'Change the day on which a loan is due back',
    'For the lender, or a keeper if the lender has no account or has left. Never for the borrower. ' +
      'The day may also be brought forward, or set for the first time. A protocol’s time limit does not move.',
  )
  @Rejects('NoSuchLot', 'NotOnLoan', 'OwnLoan', 'NotTheLender', 'InAnotherName')
  @Rejects('ReturnDayHasPassed', 'DueThatDayAlready')
  extend(@Command(ExtendLoan) command: ExtendLoan, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/return')
  @ForLinkedPersons()
  @Describes(
    'Record the return of a loan',
    'For keepers. The lot goes back to its lender in one step, and the transfer’s `enteredFor` names who did not confirm it. ' +
      'If the lender has left, it goes to the community. `occurredAt` moves no time limit, and undoes no breach of one. ' +
      'Every clause applies. Under a two-person clause the lot stays on offer until the second person confirms. ' +
      'A loan that was never accepted is withdrawn. A lent part is merged back into its lot where that is possible.',
  )
  @Rejects('NoSuchLot', 'OnlyKeepersRecordReturns', 'NotOnLoan', 'LenderMustAccept', 'InAnotherName', 'CannotHold')
  @Rejects('LoanNotAccepted', 'AlreadyOffered', 'LotIsEmpty', 'LotIsPacked', 'LotOnHold')
  @Rejects('DeniedByProtocol', 'DeniedByBarrier', 'TakingNotReserved', 'FacilityNotInUse', 'FacilityDoesNotTake')
  @Rejects('NotEnoughInLot', 'NothingThere', 'PiecesAreWhole', 'UnitsDoNotAgree', 'NoSuchPlace', 'PlaceIsInOtherHands')
  @Rejects('NotHappenedYet', 'NotInLotThen', 'OwnLoan')
  record(@Command(RecordLoanReturn) command: RecordLoanReturn, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
