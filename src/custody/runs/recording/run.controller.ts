// API routes for runs.
import { Controller, Get, Post } from '@nestjs/common';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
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
import { production } from '../production.view.ts';
import {
  ConfirmRunCorrection,
  CorrectRun,
  DropRunCorrection,
  RecordRun,
  ReviewRun,
  StrikeOutRun,
} from './run.commands.ts';

const OPERATING = ['NoSuchFacility', 'MayNotRun', 'InAnotherName'];
const BALANCING = [
  'MassNeeded',
  'MassContradictsQuantity',
  'RunIsIncomplete',
  'MoreOutThanIn',
  'MoreThanFits',
  'PiecesAreWhole',
  'UnitsDoNotAgree',
];
const BOOKING = ['AlreadyOffered', 'LotIsPacked', 'LotOnHold', 'LotIsEmpty', 'NotEnoughInLot', 'DeniedByProtocol'];
const REBOOKING = [...BOOKING, 'RunIsBuiltOn', 'RaiseOneLotAtATime', 'HeldInTrust', 'CannotHold', 'DeniedByBarrier'];
const CORRECTING = [...OPERATING, ...REBOOKING, 'NoSuchRun', 'RunStruckOut', 'RunCorrectionWaits'];
const SECONDING = ['NoSuchRun', 'NothingWaitsOnRun', 'NotASecondForRun'];

@Controller('runs')
export class RunController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Record a run',
    'Uses up the inputs and registers the products, all or nothing. For anyone acting for the facility.',
  )
  @Rejects(
    ...OPERATING,
    ...BALANCING,
    ...BOOKING,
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
  )
  record(@Command(RecordRun) command: RecordRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/review')
  @ForLinkedPersons()
  @Describes('Review a run that is outside its tolerance', 'For another keeper, or a steward if there is none.')
  @Rejects(...SECONDING, 'RunCorrectionWaits')
  review(@Command(ReviewRun) command: ReviewRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections')
  @ForLinkedPersons()
  @Describes(
    'Correct a run',
    'Waits for a second person, unless it is a small change to your own balanced run and its products are untouched.',
  )
  @Rejects(...CORRECTING, ...BALANCING, 'NotPartOfRun', 'RunUnchanged')
  correct(@Command(CorrectRun) command: CorrectRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/cancellation')
  @ForLinkedPersons()
  @Describes('Strike out a run', 'A correction that restores the inputs and empties the products.')
  @Rejects(...CORRECTING)
  strikeOut(@Command(StrikeOutRun) command: StrikeOutRun, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections/:correction/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm the correction of a run', 'For another keeper, or a steward if there is none.')
  @Rejects(...SECONDING, ...REBOOKING)
  confirm(@Command(ConfirmRunCorrection) command: ConfirmRunCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':run/corrections/:correction/refusal')
  @ForLinkedPersons()
  @Describes('Drop the correction of a run', 'For its author, and anyone who could confirm it.')
  @Rejects(...SECONDING)
  drop(@Command(DropRunCorrection) command: DropRunCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get(':run')
  @ForLinkedPersons()
  @Describes('A run and its mass balance')
  @Answers(runSchema)
  async one(@PathId('run', 'The run’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(production, at);
    return answer(position, runById(tables, viewer, id) ?? notFound('run', id));
  }
}
