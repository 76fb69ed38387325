// The fields of a facility's description form, and the command that they become.
import { Transform } from 'class-transformer';
import { ArrayMaxSize, IsIn, Matches } from 'class-validator';
import { DescribeFacility, OnFacility } from '#custody/runs/facilities/facility.commands.ts';
import { FACILITY_STATES, FACILITY_TYPES, type FacilityState, type FacilityType } from '#custody/lot-state/facility.ts';
import { defined } from '#kernel';
import { IsText, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { IsIdOrNew } from '#web/pages/custody/lots/inline-registration.ts';

export class FilledFacility extends OnFacility {
  @IsIn(FACILITY_TYPES)
  readonly type!: FacilityType;

  @IsIn(FACILITY_STATES)
  readonly state!: FacilityState;

  /** The place's id. Sending the facility's own id instead creates a new place named after the facility. */
  @Optional()
  @IsIdOrNew()
  readonly place?: string;

  @Optional()
  @IsText(200)
  readonly newPlace?: string;

  /** One checkbox per material, named like `takes.glass`. */
  @Optional()
  @Transform(({ value }: { readonly value: object }) => Object.keys(value))
  @ArrayMaxSize(200)
  @Matches(/^[a-z0-9-]{1,64}$/, { each: true })
  readonly takes?: readonly string[];

  @Optional()
  @IsText(40)
  readonly capacity?: string;
}

/** Builds the command without its place. The caller adds the place, because it may have to be registered first. */
export function toDescribeFacilityCommand(
  visit: Visit,
  { facility, type, state, takes, capacity }: FilledFacility,
): DescribeFacility {
  const mass = capacity === undefined ? undefined : parseTypedQuantity(visit, 'capacity', capacity, 'KGM');
  return Object.assign(new DescribeFacility(), defined({ facility, type, state, takes, capacity: mass }));
}
