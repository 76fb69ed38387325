// Loads the state that the decisions in facility.handlers.ts need.
import {
  charter,
  CHARTER_STREAM,
  communityRejections,
  holdsRole,
  isKnownParty,
  material,
  materialStream,
  membership,
  memberStream,
} from '#community';
import { accept, decider, defined, refuse, type Act } from '#kernel';
import type { Load } from '#runtime';
import { actsFor, isInNameOf, loadHolder, speaksFor } from '../../lot-state/holder.ts';
import { requireValidQuantity } from '../../movements/movement.ts';
import { placeFieldsOf, placeFold, placeStream, type PlaceEvent } from '../../movements/place.ts';
import { custodyRejections } from '../../lot-state/rejections.ts';
import type { BatchLine } from '../balance.commands.ts';
import { assertMassBalance, normaliseLosses, withMassInKilograms } from '../balance.ts';
import { runRejections } from '../rejections.ts';
import { AddRecipe, DescribeFacility, RetireRecipe } from './facility.commands.ts';
import { allowedNextStates, facilityFold, type Facility, type FacilityEvent } from '../../lot-state/facility.ts';

const MAX_RECIPES = 50;

export function loadFacilityContext(
  command: DescribeFacility | AddRecipe | RetireRecipe,
  load: Load,
  act: Act,
  { description }: Facility,
) {
  const { takes = [], place = description?.place } = 'type' in command ? command : {};
  const materials = 'inputs' in command ? [...command.inputs, ...command.outputs].map((line) => line.material) : takes;
  return {
    standing: load(membership, memberStream(act.actor)),
    holder: loadHolder(command.facility, load(charter, CHARTER_STREAM), load),
    place: load(placeFold, placeStream(place ?? act.newId('place'))),
    uncatalogued: materials.filter((code) => load(material, materialStream(code)).status === 'absent'),
  };
}

type Context = ReturnType<typeof loadFacilityContext> & Act;

/**
 * Checks that the actor may change the facility and that all materials are in the catalogue. Returns the facility's
 * party.
 */
function assertMayManageFacility(context: Context, representsFacility = actsFor) {
  const { holder, standing, uncatalogued } = context;
  if (holder.kind !== 'facility' || !isKnownParty(holder.party)) throw runRejections.NoSuchFacility();
  const may =
    holdsRole(standing, 'steward') || representsFacility(holder, { act: context, membership: standing }, 'transfers');
  if (!may) throw runRejections.MayNotManageFacility();
  if (!isInNameOf(context, holder)) throw custodyRejections.InAnotherName();
  if (uncatalogued.length > 0) throw communityRejections.NotInTheCatalogue({ materials: uncatalogued });
  return holder.party;
}

const toBatchLines = (stated: readonly BatchLine[]) =>
  stated.map((line) => withMassInKilograms({ ...line, quantity: requireValidQuantity(line.quantity) }));

export const facilityDecider = decider<FacilityEvent | PlaceEvent, Facility>()({
  ...facilityFold,
  decide: {
    DescribeFacility(
      { type, state, place, takes, capacity }: DescribeFacility,
      { description }: Facility,
      context: Context,
    ) {
      // Keepers operate a facility, but may not change its description or close it.
      const { party, name } = assertMayManageFacility(context, speaksFor);
      const possible = allowedNextStates(description?.state);
      if (!possible.includes(state)) return refuse(runRejections.FacilityStateOutOfOrder({ possible }));
      const described = {
        facility: party,
        type,
        state,
        ...defined({ takes, capacity: capacity && requireValidQuantity(capacity) }),
      };
      if (description || place !== undefined)
        return accept({ type: 'FacilityDescribed', data: { ...described, ...placeFieldsOf(context.place) } });
      const newPlace = context.newId('place');
      return accept<FacilityEvent | PlaceEvent>(
        { type: 'PlaceRegistered', data: { place: newPlace, name, party } },
        { type: 'FacilityDescribed', data: { ...described, place: newPlace, location: name } },
      );
    },

    AddRecipe({ name, tolerance, inputs, outputs, losses }: AddRecipe, { recipes }: Facility, context: Context) {
      const { party: facility } = assertMayManageFacility(context);
      if (recipes.length >= MAX_RECIPES) return refuse(runRejections.TooManyRecipes());
      const batch = { inputs: toBatchLines(inputs), outputs: toBatchLines(outputs), losses: normaliseLosses(losses) };
      assertMassBalance(batch);
      return accept({
        type: 'RecipeAdded',
        data: { recipe: context.newId(), facility, name: name.trim(), tolerance, ...batch },
      });
    },

    RetireRecipe({ recipe }: RetireRecipe, { recipes }: Facility, context: Context) {
      const { party: facility } = assertMayManageFacility(context);
      if (!recipes.some((one) => one.recipe === recipe)) return refuse(runRejections.NoSuchRecipe());
      return accept({ type: 'RecipeRetired', data: { facility, recipe } });
    },
  },
});
