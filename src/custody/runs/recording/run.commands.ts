import { ArrayUnique, IsIn, IsUUID } from 'class-validator';
import { Doc, IsInstant, IsText, ListOf, Nested, Optional } from '#validation';
import { OPERATIONS, type Operation } from '../../heaps/operations.ts';
import { StatedQuantity } from '../../lots/lot.commands.ts';
import { MAX_LOTS } from '../../movements/movement.ts';
import { BatchLine, BatchLoss, MAX_LINES, WithMass } from '../balance.commands.ts';

const EachLotOnce = () =>
  ArrayUnique((line: RunInput | null) => line?.lot, { message: '$property must name each lot once' });

export class RunInput extends WithMass {
  @IsUUID()
  readonly lot!: string;

  @Doc('How much of the lot went in. All of it if left out.')
  @Optional()
  @Nested(() => StatedQuantity)
  readonly quantity?: StatedQuantity;
}

export class RunOutput extends BatchLine {
  @Doc('For rejects: the recovery or disposal code, such as `D1` for landfill. They are then written off at once.')
  @Optional()
  @IsIn(OPERATIONS)
  readonly operation?: Operation;
}

export class RecordRun {
  @IsUUID()
  readonly facility!: string;

  @Doc('The lots that went in. The facility must hold them, and they must have one owner.')
  @ListOf(() => RunInput, MAX_LOTS)
  @EachLotOnce()
  readonly inputs!: readonly RunInput[];

  @Doc('The products and rejects. Each becomes a new lot with the same owner.')
  @ListOf(() => RunOutput, MAX_LINES)
  readonly outputs!: readonly RunOutput[];

  @Doc('What escaped, such as water or gas. It counts as used here, so it must not include rejects.')
  @Optional()
  @ListOf(() => BatchLoss, MAX_LINES)
  readonly losses?: readonly BatchLoss[];

  @Doc('Id of the facility’s recipe to compare the run with.')
  @Optional()
  @IsUUID()
  readonly recipe?: string;

  @Doc('When the run ended, if you record it later.')
  @Optional()
  @IsInstant()
  readonly occurredAt?: string;
}

class OnRun {
  @Doc('The run’s id.')
  @IsUUID()
  readonly run!: string;
}

export class ReviewRun extends OnRun {
  @Doc('What explains the unusual balance.')
  @IsText(1000)
  readonly note!: string;
}

export class CorrectedRunLot extends WithMass {
  @IsUUID()
  readonly lot!: string;

  @Doc('How much actually went in or came out. May be zero.')
  @Nested(() => StatedQuantity)
  readonly quantity!: StatedQuantity;
}

export class RunMistake extends OnRun {
  @Doc('What was wrong.')
  @IsText(1000)
  readonly reason!: string;
}

export class StrikeOutRun extends RunMistake {}

export class CorrectRun extends RunMistake {
  @Doc('The inputs and products whose amounts change.')
  @ListOf(() => CorrectedRunLot, MAX_LOTS + MAX_LINES)
  @EachLotOnce()
  readonly lots!: readonly CorrectedRunLot[];

  @Doc('Replaces all losses. They stay as they are if left out.')
  @Optional()
  @ListOf(() => BatchLoss, MAX_LINES)
  readonly losses?: readonly BatchLoss[];
}

class OnRunCorrection extends OnRun {
  @Doc('The correction’s id.')
  @IsUUID()
  readonly correction!: string;
}

export class ConfirmRunCorrection extends OnRunCorrection {}

export class DropRunCorrection extends OnRunCorrection {}
