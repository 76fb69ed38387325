import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { AddRecipe, DescribeFacility, RetireRecipe } from './facility.commands.ts';
import { facilityDecider, loadFacilityContext } from './facility.context.ts';
import { facilityStream } from '../../lot-state/facility.ts';

const facilityStreams: StreamsOf<typeof facilityDecider> = {
  stream: ({ facility }) => facilityStream(facility),
  context: loadFacilityContext,
};

@CommandHandler(DescribeFacility)
export class DescribeFacilityHandler extends DeciderHandler(facilityDecider, DescribeFacility, facilityStreams) {}

@CommandHandler(AddRecipe)
export class AddRecipeHandler extends DeciderHandler(facilityDecider, AddRecipe, facilityStreams) {}

@CommandHandler(RetireRecipe)
export class RetireRecipeHandler extends DeciderHandler(facilityDecider, RetireRecipe, facilityStreams) {}
