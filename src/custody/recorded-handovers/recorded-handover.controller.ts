// API routes with which a keeper records a handover for somebody without an account.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Creates, Describes, ForLinkedPersons, Rejects } from '#http';
import { RecordAcceptance, RecordHandover } from './recorded-handover.commands.ts';

@Controller('lots')
export class SaleController {
  constructor(private readonly commands: Commands) {}

  @Post(':lot/handovers')
  @ForLinkedPersons()
  @Describes(
    'Sell in one step: record a sale, gift or return',
    'For keepers, where the other side is an outside party without a representative for transfers. Every clause and quota applies, and ' +
      'a refusal is recorded as a denied offer. Under a two-person clause the lot stays on offer until the second person confirms.',
  )
  @Creates()
  @Rejects(
    'NoSuchLot',
    'OnlyKeepersRecord',
    'InvolvedCannotRecordReturn',
    'AnswersForItself',
    'NotOurHandover',
    'NotTheOwner',
    'InAnotherName',
    'CannotHold',
  )
  @Rejects('AlreadyOffered', 'OfferedToItsHolder', 'HeldInTrust', 'LotIsEmpty', 'LotIsPacked')
  @Rejects(
    'DeniedByProtocol',
    'DeniedByBarrier',
    'LotOnHold',
    'TakingNotReserved',
    'FacilityNotInUse',
    'FacilityDoesNotTake',
  )
  @Rejects('NotEnoughInLot', 'NotInLotThen', 'NothingThere', 'PiecesAreWhole', 'UnitsDoNotAgree', 'NotHappenedYet')
  @Rejects('NoSuchPlace', 'PlaceIsInOtherHands')
  @Rejects('NotALoan', 'LotIsOnLoan', 'LoanStaysInside', 'ReturnDayNeeded', 'ReturnDayHasPassed')
  record(@Command(RecordHandover) command: RecordHandover, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/offers/:transfer/collection')
  @ForLinkedPersons()
  @Describes(
    'Record that the recipient took what was offered',
    'For keepers, where the recipient is an outside party without a representative for transfers.',
  )
  @Rejects('NoSuchLot', 'NoSuchOffer', 'OnlyKeepersRecord', 'AnswersForItself', 'OfferExpired', 'LotIsPacked')
  @Rejects('CannotHold', 'CustodyHasMoved', 'DeniedByProtocol', 'DeniedByBarrier', 'LotOnHold', 'TakingNotReserved')
  @Rejects('SaleLeavesAsAWhole')
  collected(@Command(RecordAcceptance) command: RecordAcceptance, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
