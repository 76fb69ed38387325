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
  notFound,
  PathId,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import { runById } from '../production.queries.ts';
import { runSchema } from '../production.schemas.ts';
import { productionView } from '../production.view.ts';
import {
  ConfirmRunCorrection,
  CorrectRun,
  DropRunCorrection,
  RecordRun,
  ReviewRun,
  StrikeOutRun,
} from './run.commands.ts';

const OPERATOR_REJECTIONS = ['NoSuchFacility', 'MayNotRun', 'InAnotherName'];
const BALANCE_REJECTIONS = [
  'MassNeeded',
  'MassContradictsQuantity',
  'RunIsIncomplete',
  'MoreOutThanIn',
  'MoreThanFits',
  'PiecesAreWhole',
  'UnitsDoNotAgree',
];
const BOOKING_REJECTIONS = [
  'AlreadyOffered',
  'LotIsPacked',
  'LotOnHold',
  'LotIsEmpty',
  'NotEnoughInLot',
  'DeniedByProtocol',
];
const REBOOKING_REJECTIONS = [
  ...BOOKING_REJECTIONS,
  'RunIsBuiltOn',
  'RaiseOneLotAtATime',
  'HeldInTrust',
  'CannotHold',
  'DeniedByBarrier',
];
const CORRECTION_REJECTIONS = [
  ...OPERATOR_REJECTIONS,
  ...REBOOKING_REJECTIONS,
  'NoSuchRun',
  'RunStruckOut',
  'RunCorrectionWaits',
];
const REVIEW_REJECTIONS = ['NoSuchRun', 'NothingWaitsOnRun', 'NotASecondForRun'];

@Controller('runs')
export class RunController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Record a run that turns lots into products',
    'Uses up the inputs and registers the products, all or nothing. For anyone acting for the facility.',
  )
  @Creates()
  @Rejects(
    ...OPERATOR_REJECTIONS,
    ...BALANCE_REJECTIONS,
    ...BOOKING_REJECTIONS,
    'FacilityNotInUse',
    'FacilityDoesNotTake',
    'NoSuchRecipe',
    'NoSuchLot',
    'NotAtFacility',
    'InputsOfSeveralOwners',
    'NothingThere',
    'NotInTheCatalogue',
    'CannotHold',
    'NotHappenedYet',
    'NotInLotThen',
  )
  record(@Command(RecordRun) command: RecordRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/review')
  @ForLinkedPersons()
  @Describes('Review a run that is outside its tolerance', 'For another keeper, or a steward if there is none.')
  @Rejects(...REVIEW_REJECTIONS, 'RunCorrectionWaits')
  review(@Command(ReviewRun) command: ReviewRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections')
  @ForLinkedPersons()
  @Describes(
    'Correct a run',
    'A second person must confirm the correction, unless it is a small change to your own balanced run and its ' +
      'products are untouched.',
  )
  @Creates()
  @Rejects(...CORRECTION_REJECTIONS, ...BALANCE_REJECTIONS, 'NotPartOfRun', 'RunUnchanged')
  correct(@Command(CorrectRun) command: CorrectRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/cancellation')
  @ForLinkedPersons()
  @Describes('Strike out a run', 'A correction that restores the inputs and empties the products.')
  @Creates()
  @Rejects(...CORRECTION_REJECTIONS)
  strikeOut(@Command(StrikeOutRun) command: StrikeOutRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections/:correction/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm the correction of a run', 'For another keeper, or a steward if there is none.')
  @Rejects(...REVIEW_REJECTIONS, ...REBOOKING_REJECTIONS)
  confirm(@Command(ConfirmRunCorrection) command: ConfirmRunCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections/:correction/refusal')
  @ForLinkedPersons()
  @Describes('Decline or withdraw the correction of a run', 'For its author, and anyone who could confirm it.')
  @Rejects(...REVIEW_REJECTIONS)
  drop(@Command(DropRunCorrection) command: DropRunCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get(':run')
  @ForLinkedPersons()
  @Describes('Get a run, with its mass balance')
  @Answers('Run', runSchema)
  async one(@PathId('run', 'The run’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(productionView, at);
    return answer(position, runById(tables, viewer, id) ?? notFound('run', id));
  }
}
