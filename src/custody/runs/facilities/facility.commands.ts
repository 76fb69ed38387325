import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  IsArray,
  IsIn,
  IsInt,
  IsUUID,
  Matches,
  Max,
  Min,
} from 'class-validator';
import { Doc, IsText, ListOf, Nested, Optional } from '#validation';
import { MATERIAL_CODE } from '../../lot-state/material-code.commands.ts';
import { BatchLine, BatchLoss, BatchMass, MAX_LINES } from '../balance.commands.ts';
import { FACILITY_STATES, FACILITY_TYPES, type FacilityState, type FacilityType } from '../../lot-state/facility.ts';

export class OnFacility {
  @IsUUID()
  readonly facility!: string;
}

export class DescribeFacility extends OnFacility {
  @Doc('What kind of facility it is. A `district` is where a district receives its share.')
  @IsIn(FACILITY_TYPES)
  readonly type!: FacilityType;

  @Doc('Planned, then in use or resting, and finally closed. Closing cannot be undone.')
  @IsIn(FACILITY_STATES)
  readonly state!: FacilityState;

  @Doc('Id of the place where it is. By default it keeps its place, or gets a new one named after it.')
  @Optional()
  @IsUUID()
  readonly place?: string;

  @Doc('Codes of the materials it takes. Any material if left out.')
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayMaxSize(200)
  @ArrayUnique()
  @Matches(MATERIAL_CODE, { each: true })
  readonly takes?: readonly string[];

  @Doc('How much it can hold. No run may be larger. Unlimited if left out.')
  @Optional()
  @Nested(() => BatchMass)
  readonly capacity?: BatchMass;
}

export class NamedRecipe extends OnFacility {
  @Doc('What people call the recipe.')
  @IsText(100)
  readonly name!: string;

  @Doc('How far a run may differ from the recipe without needing a review, as a percentage of the mass that goes in.')
  @IsInt()
  @Min(0)
  @Max(100)
  readonly tolerance!: number;
}

export class AddRecipe extends NamedRecipe {
  @Doc('What goes into a typical batch. Only the proportions matter.')
  @ListOf(() => BatchLine, MAX_LINES)
  readonly inputs!: readonly BatchLine[];

  @Doc('What that batch makes.')
  @ListOf(() => BatchLine, MAX_LINES)
  readonly outputs!: readonly BatchLine[];

  @Doc('What that batch loses.')
  @Optional()
  @ListOf(() => BatchLoss, MAX_LINES)
  readonly losses?: readonly BatchLoss[];
}

export class RetireRecipe extends OnFacility {
  @Doc('The recipe’s id.')
  @IsUUID()
  readonly recipe!: string;
}
