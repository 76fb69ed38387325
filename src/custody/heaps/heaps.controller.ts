// API routes for splitting, merging, moving and writing off lots.
import { Controller, Post } from '@nestjs/common';
import { Acting, Command, Commands, Creates, Describes, ForLinkedPersons, Rejects } from '#http';
import { MergeLots, MoveLot, RecordFind, RecoverTaken, SplitLot, WriteOff } from './heaps.commands.ts';

const MOVE_REJECTIONS = [
  'NoSuchLot',
  'NotTheCustodian',
  'InAnotherName',
  'AlreadyOffered',
  'LotIsPacked',
  'HeldInTrust',
  'LotIsEmpty',
  'NotHappenedYet',
];
const HOLDER_REJECTIONS = [...MOVE_REJECTIONS, 'LotOnHold'];
const AMOUNT_REJECTIONS = ['NothingThere', 'PiecesAreWhole', 'UnitsDoNotAgree'];
const INCREASE_REJECTIONS = ['CannotHold', 'DeniedByProtocol', 'DeniedByBarrier'];

@Controller('lots')
export class HeapsController {
  constructor(private readonly commands: Commands) {}

  @Post(':lot/splits')
  @ForLinkedPersons()
  @Describes(
    'Split parts off a lot',
    'For its holder. The lot keeps its id. Each part becomes a new lot: the response’s `id` is the first, and ' +
      'its events name them all.',
  )
  @Creates()
  @Rejects(...HOLDER_REJECTIONS, ...AMOUNT_REJECTIONS, 'NotEnoughInLot', 'NotInLotThen', 'NothingWouldStay')
  split(@Command(SplitLot) command: SplitLot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/merges')
  @ForLinkedPersons()
  @Describes(
    'Merge other lots into this one',
    'For their holder. Material, owner and chain-of-custody model must match. Time limits run from the oldest lot.',
  )
  @Rejects(...HOLDER_REJECTIONS, 'LotsDoNotMix', 'LotIsOnLoan', 'NotInLotThen')
  merge(@Command(MergeLots) command: MergeLots, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/moves')
  @ForLinkedPersons()
  @Describes(
    'Move a lot to a place',
    'For its holder. Moving it into or out of the community takes a handover instead.',
  )
  @Rejects(...MOVE_REJECTIONS, 'NoSuchPlace', 'PlaceIsInOtherHands', 'LotIsThereAlready')
  move(@Command(MoveLot) command: MoveLot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/write-offs')
  @ForLinkedPersons()
  @Describes(
    'Write off material as used up, disposed of, lost or stolen',
    'For its holder, or its owner while it is on loan. To use or dispose of it you must also act for its owner, ' +
      'unless a facility holds it for the community. If only part of the lot was stolen (`taken`), that part ' +
      'becomes a new lot, whose `id` is in the response.',
  )
  @Rejects(
    ...HOLDER_REJECTIONS,
    ...AMOUNT_REJECTIONS,
    'NotEnoughInLot',
    'NotInLotThen',
    'NotYoursToUse',
    'OnlyOwnerWritesOffLoan',
    'DisposalNeedsCode',
    'CodeIsForDisposal',
    'LossNeedsReason',
  )
  writeOff(@Command(WriteOff) command: WriteOff, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/finds')
  @ForLinkedPersons()
  @Describes(
    'Add found material to a lot',
    'For its holder, if that is the community, a member or a facility. Protocols apply as they do to an intake.',
  )
  @Rejects(...HOLDER_REJECTIONS, ...AMOUNT_REJECTIONS, ...INCREASE_REJECTIONS, 'MayNotTakeIn')
  find(@Command(RecordFind) command: RecordFind, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':lot/recoveries')
  @ForLinkedPersons()
  @Describes(
    'Record that stolen material has come back',
    'For the holder it was taken from. Protocols apply as they do to an intake.',
  )
  @Rejects(...HOLDER_REJECTIONS, ...AMOUNT_REJECTIONS, ...INCREASE_REJECTIONS, 'NothingIsMissing', 'MoreThanWasTaken')
  recover(@Command(RecoverTaken) command: RecoverTaken, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
