// API routes for selling, for correcting a sale, and for what sales fetched.
import { Controller, Get, Post } from '@nestjs/common';
import { IntersectionType } from '@nestjs/mapped-types';
import { IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Names } from '#community/directory/names.service.ts';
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
  parsePeriod,
  PathId,
  PeriodQuery,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import { ALL_TIME, type Viewer } from '#kernel';
import { runInSteps } from '#runtime';
import { Doc, DocsFrom, Optional } from '#validation';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { listSoldLines, readSoldLines, saleById, type SalesFilter, type SalesTables } from './sales.queries.ts';
import { salesView, SETTINGS } from './sales.view.ts';
import { sumSales } from './totals.ts';
import {
  AcceptSale,
  CancelSale,
  ConfirmSale,
  ConfirmSaleCorrection,
  CorrectSale,
  DeclineSale,
  DropSaleCorrection,
  Sell,
  WithdrawSale,
} from './trade.commands.ts';
import { lineSchema, NAMED, saleSchema, totalsSchema } from './trade.schemas.ts';

class SalesQuery extends PeriodQuery {
  @Doc('Only this material.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('Only sales to the party or member with this id.')
  @Optional()
  @IsUUID()
  readonly buyer?: string;
}

@DocsFrom(SalesQuery, Paging)
class SalesListing extends IntersectionType(SalesQuery, Paging) {}

const toFilter = ({ settings }: SalesTables, query: SalesQuery): SalesFilter => ({
  period: parsePeriod(query, settings.get(SETTINGS)?.timeZone ?? 'UTC') ?? ALL_TIME,
  material: query.material,
  buyer: query.buyer,
});

const BY_RULES = ['DeniedByProtocol', 'DeniedByBarrier', 'LotOnHold', 'CannotHold', 'InAnotherName'];
const BY_LIMITS = ['TakingNotReserved', 'TooManyLimitedLines'];
const BY_AMOUNTS = ['LotOnTwoLines', 'PiecesAreWhole', 'UnitsDoNotAgree'];
const BY_LATER_ENTRIES = [
  'CorrectionBlocked',
  'HeldInTrust',
  'RaiseOneLotAtATime',
  'LinesShareAHeap',
  'HeavierThanReported',
];
const BY_CANCELLING = [
  'BuyerAcceptedSale',
  'SoldLotHasChanged',
  'NotSoldFromStock',
  'CountWaits',
  'FoundSinceSale',
  'LotOnHold',
];

@Controller('sales')
export class TradeController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Sell several lots to one buyer, with prices',
    'All lines or none. Each is an ordinary handover, and a refusal names its `lot`. If a keeper sells to an outside ' +
      'party without a representative for transfers, it owns the material at once. Others get offers. If one line ' +
      'needs a second person, all wait. At most five lines may count towards a quota, a ration or a share. ' +
      'A keeper’s sale to such a party counts against a quota at `occurredAt`, and is marked as a breach if it was forbidden then.',
  )
  @Creates()
  @Rejects('NoSuchLot', 'NotTheCustodian', 'NotTheOwner', 'AnswersForItself', 'NotOurHandover', 'OfferedToItsHolder')
  @Rejects('AlreadyOffered', 'HeldInTrust', 'LotIsEmpty', 'LotIsPacked', 'FacilityNotInUse', 'FacilityDoesNotTake')
  @Rejects('NotEnoughInLot', 'NotInLotThen', 'NothingThere', 'NotHappenedYet', ...BY_AMOUNTS, ...BY_RULES, ...BY_LIMITS)
  @Rejects('PriceDoesNotFit', 'CurrencyNeeded', 'OnlyMembersSetPrices')
  @Rejects('NoSuchRequest', 'RequestIsForAnother', 'OnlyKeepersAnswer', 'NotTheRequestedMaterial')
  @Rejects('RequestSettled', 'RequestBeingAnswered')
  sell(@Command(Sell) command: Sell, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List the lines that we sold',
    'All that the community and its facilities sold or gave to others, newest first. Cancelled sales are left out. ' +
      'For members, and for a buyer’s representatives if `buyer` is their party.',
  )
  @Answers('SaleLine', lineSchema, 'page')
  @Rejects('MembersOnly', 'InvalidDay', 'PeriodEndsBeforeStart')
  async list(@Reading() at: Reading, @Listing(SalesListing) query: SalesListing, @Viewing() viewer: Viewer) {
    if (!viewer.parties.includes(query.buyer ?? '')) assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(salesView, at);
    const page = await runInSteps(listSoldLines(tables, viewer, toFilter(tables, query), query));
    return this.names.answerPage(position, viewer, NAMED, page);
  }

  @Get('totals')
  @ForLinkedPersons()
  @Describes('Get what sales fetched, by material and by buyer', 'For members. It adds up the lines of `GET /sales`.')
  @Answers('SalesTotals', totalsSchema)
  @Rejects('MembersOnly', 'InvalidDay', 'PeriodEndsBeforeStart')
  async totals(@Reading() at: Reading, @Listing(SalesQuery) query: SalesQuery, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(salesView, at);
    return answer(position, sumSales(await runInSteps(readSoldLines(tables, viewer, toFilter(tables, query)))));
  }

  @Get(':sale')
  @ForLinkedPersons()
  @Describes(
    'Get a sale',
    'A lot or a container that we sold by another route is a sale too, under the id of its offer. Only members, ' +
      'auditors and the buyer see prices.',
  )
  @Answers('Sale', saleSchema)
  async one(@PathId('sale', 'The sale’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(salesView, at);
    const sale = saleById(tables, viewer, id) ?? notFound('sale', id);
    const lines = sale.lines.map(await this.names.createNameAdder(position, viewer, NAMED));
    const shown = { ...sale, lines };
    return this.names.answerRow(position, viewer, ['to'], shown);
  }

  @Post(':sale/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm a sale as its second person', 'It covers all lines of a sale made with `POST /sales`.')
  @Rejects('NoSuchOffer', 'MayNotConfirm', 'OwnOffer', 'ConfirmedAlready', 'CustodyHasMoved', ...BY_RULES, ...BY_LIMITS)
  confirm(@Command(ConfirmSale) command: ConfirmSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/acceptance')
  @ForLinkedPersons()
  @Describes(
    'Accept some or all lines of a sale',
    'For the buyer or, if the buyer has no representative, a keeper. While one line lacks its second person, none can be accepted.',
  )
  @Rejects('NoSuchOffer', 'NoSuchSaleLine', 'NotTheRecipient', 'CustodyHasMoved', 'NothingAccepted')
  @Rejects('FarMoreThanOffered', ...BY_AMOUNTS, ...BY_RULES, ...BY_LIMITS)
  accept(@Command(AcceptSale) command: AcceptSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/refusal')
  @ForLinkedPersons()
  @Describes('Decline the lines of a sale that are still on offer')
  @Rejects('NoSuchOffer', 'NotTheRecipient', 'InAnotherName')
  decline(@Command(DeclineSale) command: DeclineSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw the lines of a sale that are still on offer')
  @Rejects('NoSuchOffer', 'NotTheCustodian', 'NotTheOwner', 'InAnotherName')
  withdraw(@Command(WithdrawSale) command: WithdrawSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/corrections')
  @ForLinkedPersons()
  @Describes(
    'Enter the buyer’s weights, or correct amounts and prices',
    'For keepers, on accepted lines. It waits for a second keeper or a steward, unless the community has only one ' +
      'officer. A lower `arrived` is booked as `lost`. With a lower `sent`, the rest goes back into its heap.',
  )
  @Creates()
  @Rejects('NoSuchSaleLine', 'LineNotSold', 'OnlyKeepersCorrectSales', 'SaleCorrectionWaits', 'SaleSaysSoAlready')
  @Rejects('PriceDoesNotFit', 'CurrencyNeeded', 'ArrivalTooSmall', ...BY_AMOUNTS, ...BY_RULES, ...BY_LATER_ENTRIES)
  @Rejects('FarMoreThanSent', 'SentCannotGrow', 'SentAndArrivedAtOnce', 'RestCannotGoBack', 'SaleIsCancelled')
  correct(@Command(CorrectSale) command: CorrectSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/cancellation')
  @ForLinkedPersons()
  @Describes(
    'Cancel a sale that was entered by mistake',
    'For keepers, unless the buyer accepted it in person. It is one of the sale’s corrections, and waits for a second ' +
      'person like the others. Each line is then ours again at its former place, and the sale counts nowhere.',
  )
  @Creates()
  @Rejects('OnlyKeepersCorrectSales', 'InAnotherName', 'SaleCorrectionWaits', 'SaleIsCancelled', 'NothingToCancel')
  @Rejects(...BY_CANCELLING)
  cancel(@Command(CancelSale) command: CancelSale, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/corrections/:correction/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm a sale’s correction or cancellation', 'For another keeper or, if there is none, a steward.')
  @Rejects(...BY_CANCELLING)
  @Rejects('CorrectionSettled', 'MayNotSecondCorrection', 'CorrectionOvertaken', ...BY_RULES, ...BY_LATER_ENTRIES)
  confirmCorrection(@Command(ConfirmSaleCorrection) command: ConfirmSaleCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sale/corrections/:correction/refusal')
  @ForLinkedPersons()
  @Describes(
    'Decline or withdraw a sale’s correction or cancellation',
    'For anyone who could confirm it, and its author.',
  )
  @Rejects('CorrectionSettled', 'MayNotSecondCorrection', 'InvolvedCannotDecline', 'InAnotherName')
  dropCorrection(@Command(DropSaleCorrection) command: DropSaleCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
