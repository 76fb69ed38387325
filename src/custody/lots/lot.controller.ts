// API routes for registering and listing lots, and for making and answering offers.
import { Controller, Get, Post } from '@nestjs/common';
import { IntersectionType } from '@nestjs/mapped-types';
import { IsIn } from 'class-validator';
import { communityView } from '#community';
import { protocolStatusView } from '#governance';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
  withProperties,
  withTotal,
} from '#http';
import { Names, namesSchema } from '#community/directory/names.service.ts';
import type { Viewer } from '#kernel';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  GiveUpOwnership,
  OfferCustody,
  RegisterLot,
  WithdrawOffer,
} from './lot.commands.ts';
import { lotById, findLots, findOurLots, listOverdueLots, findLotUnchecked } from '../material-custody/lots.queries.ts';
import { countLotsIfCheap } from '../material-custody/balances.queries.ts';
import { findActiveHoldOnLot, holdsView } from '../holds/index.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { LotQuery } from './lot.schemas.ts';
import { lotPermissionsFor } from './permissions.queries.ts';
import { LOT_PERMISSIONS } from './permissions.schemas.ts';
import { Doc, DocsFrom, Optional } from '#validation';
import { LOT_COLUMNS } from './columns.schemas.ts';

const { tables: shapes } = materialCustodyView;

@DocsFrom(LotQuery, Paging)
class LotListing extends IntersectionType(LotQuery, Paging) {
  @Doc(
    'Only our stock: leaves out the lots that outside parties own, such as those we have sold. With other filters than `material`, a page may be shorter than its limit.',
  )
  @Optional()
  @IsIn(['true'])
  readonly ours?: 'true';
}

const MAX_OVERDUE = 500;
const NAMED = ['owner', 'custodian', 'inTrustFor', 'offeredTo'] as const;
const lotRow = rowOf(shapes.lot, LOT_COLUMNS, { names: namesSchema(NAMED) });

@Controller('lots')
export class LotController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Register a lot',
    'A lot is a quantity of one material, with an owner and a custodian, who holds it. For keepers, and for ' +
      'anyone acting for the custodian if that is the community, a member or a facility. The material must be in ' +
      'the catalogue: see `POST /materials`. To record a load with a tare, or add it to a heap, use `POST ' +
      '/intakes`.',
  )
  @Creates()
  @Rejects(
    'MayNotTakeIn',
    'InAnotherName',
    'NotInTheCatalogue',
    'CannotHold',
    'NothingThere',
    'PiecesAreWhole',
    'MethodDoesNotFit',
    'DeniedByProtocol',
    'DeniedByBarrier',
  )
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake')
  register(@Command(RegisterLot) command: RegisterLot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers')
  @ForLinkedPersons()
  @Describes(
    'Offer or lend a lot, or part of it',
    'You must act for the holder to offer custody, and also for the owner to offer ownership. An offer that a ' +
      'protocol denies is refused and recorded. Otherwise the recipient accepts it next, with `POST ' +
      '/lots/{lot}/offers/{transfer}/acceptance`, or declines it. To lend something, such as a tool, set `loan`.',
  )
  @Creates()
  @Rejects(
    'NoSuchLot',
    'NotTheCustodian',
    'NotTheOwner',
    'InAnotherName',
    'HeldInTrust',
    'AlreadyOffered',
    'OfferedToItsHolder',
    'CannotHold',
  )
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake', 'LotOnHold')
  @Rejects('NotALoan', 'LotIsOnLoan', 'LoanStaysInside', 'ReturnDayNeeded', 'ReturnDayHasPassed')
  @Rejects(
    'NoSuchRequest',
    'RequestIsForAnother',
    'RequestSettled',
    'OfferEndsInThePast',
    'DeniedByProtocol',
    'DeniedByBarrier',
  )
  @Rejects(
    'LotIsEmpty',
    'LotIsPacked',
    'NotEnoughInLot',
    'NotInLotThen',
    'NothingThere',
    'PiecesAreWhole',
    'UnitsDoNotAgree',
    'NotHappenedYet',
  )
  @Rejects('RequestBeingAnswered', 'NotTheRequestedMaterial', 'OnlyKeepersAnswer')
  offer(@Command(OfferCustody) command: OfferCustody, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers/:transfer/acceptance')
  @ForLinkedPersons()
  @Describes(
    'Accept the offer of a lot',
    'For the recipient. If the amount that arrived differs from the offer, the difference is booked to the ' +
      'giver. If it is more than 2%, or the lot is counted in pieces, the giver is asked to explain it. If a ' +
      'protocol now in force denies the transfer, the acceptance is refused and recorded as a refused request.',
  )
  @Rejects(
    'NoSuchLot',
    'NoSuchOffer',
    'NotTheRecipient',
    'InAnotherName',
    'OfferExpired',
    'CannotHold',
    'CustodyHasMoved',
    'DeniedByProtocol',
    'DeniedByBarrier',
    'TakingNotReserved',
  )
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake', 'LotOnHold')
  @Rejects(
    'NothingAccepted',
    'FarMoreThanOffered',
    'SaleLeavesAsAWhole',
    'RefusedMoreThanOffered',
    'RefusedPartNeedsReason',
    'PiecesAreWhole',
    'UnitsDoNotAgree',
  )
  @Rejects('LotIsPacked', 'NoSuchPlace', 'EvidenceNotFiled', 'NotHappenedYet', 'NotInLotThen')
  accept(@Command(AcceptOffer) command: AcceptOffer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/relinquishment')
  @ForLinkedPersons()
  @Describes('Give a lot you own to the community', 'For members and former members. The custodian does not change.')
  @Rejects('NoSuchLot', 'NotYourLot', 'LotIsEmpty', 'LotOnHold')
  giveUp(@Command(GiveUpOwnership) command: GiveUpOwnership, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers/:transfer/confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm an offer as a second person',
    'For a member who is neither making nor accepting the offer. If a clause requires confirmation, it must come before acceptance. ' +
      'A handover that a keeper recorded takes effect with its last confirmation, if the protocols still allow it. ' +
      'Confirm a sale of several lots with `POST /sales/{sale}/confirmation`.',
  )
  @Rejects(
    'NoSuchLot',
    'NoSuchOffer',
    'MayNotConfirm',
    'InAnotherName',
    'OwnOffer',
    'ConfirmedAlready',
    'SaleLeavesAsAWhole',
  )
  @Rejects('CannotHold', 'CustodyHasMoved', 'DeniedByProtocol', 'DeniedByBarrier', 'TakingNotReserved')
  @Rejects('FacilityNotInUse', 'FacilityDoesNotTake', 'LotOnHold')
  confirm(@Command(ConfirmTransfer) command: ConfirmTransfer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers/:transfer/refusal')
  @ForLinkedPersons()
  @Describes('Decline the offer of a lot', 'For the recipient.')
  @Rejects('NoSuchLot', 'NoSuchOffer', 'NotTheRecipient', 'InAnotherName', 'LotIsPacked')
  decline(@Command(DeclineOffer) command: DeclineOffer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers/:transfer/withdrawal')
  @ForLinkedPersons()
  @Describes(
    'Withdraw the offer of a lot',
    'For the lot’s holder, or for its owner if it was offered to its holder. Any keeper can withdraw a recorded ' +
      'handover that is still waiting for confirmation.',
  )
  @Rejects('NoSuchLot', 'NoSuchOffer', 'NotTheCustodian', 'NotTheOwner', 'InAnotherName', 'LotIsPacked')
  withdraw(@Command(WithdrawOffer) command: WithdrawOffer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List or search lots, with their owners, holders and locations',
    'Members see them all. Others see the lots they own, hold or are offered. Oldest first; search results are newest first.',
  )
  @Answers('Lot', lotRow, 'counted page')
  async list(
    @Reading() at: Reading,
    @Listing(LotListing) { cursor, ours, ...filter }: LotListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const asked = { ...filter, after: cursor };
    const page = ours
      ? findOurLots(tables, viewer, asked)
      : withTotal(findLots(tables, viewer, asked), cursor, () => countLotsIfCheap(tables, viewer, filter));
    return this.names.answerPage(position, viewer, NAMED, page);
  }

  @Get('overdue')
  @ForLinkedPersons()
  @Describes(
    'List lots that have stayed with their holder too long',
    'The most overdue first, up to 500. Members see them all. Others see the lots they own, hold or are offered.',
  )
  @Answers('Lot', lotRow, 'counted page')
  async overdue(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return this.names.answerPage(position, viewer, NAMED, { rows: listOverdueLots(tables, viewer, MAX_OVERDUE) });
  }

  @Get(':lot')
  @ForLinkedPersons()
  @Describes('Get a lot, with its owner, holder and location')
  @Answers('LotDetail', withProperties(lotRow, { may: LOT_PERMISSIONS }))
  async one(@PathId('lot') lot: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const row = lotById(tables, viewer, lot) ?? notFound('lot', lot);
    const same = { asOf: position, waitFor: position };
    const [{ tables: people }, { tables: governance }, { tables: holds }, named] = await Promise.all([
      this.views.read(communityView, same),
      this.views.read(protocolStatusView, same),
      this.views.read(holdsView, same),
      this.names.createNameAdder(position, viewer, NAMED),
    ]);
    const now = momentOf(at, this.log, this.clock);
    const isOnHold = findActiveHoldOnLot(holds, findLotUnchecked(tables, lot) ?? row, now) !== undefined;
    const permissions = lotPermissionsFor(tables, { viewer, people, governance, now, isOnHold }, lot);
    return timeDependentAnswer(position, { ...named(row), may: permissions });
  }
}
