// A facility is a party that belongs to the community. It has a state, a capacity, recipes and a list of materials that
// it accepts.
import type { PartyId } from '#community';
import { describeEvents, ignoreUnknown, type Event, type Fold, type Quantity, type Rejection } from '#kernel';
import { membersAnd } from './lot.events.ts';
import type { PlaceEvent } from '../movements/place.ts';
import type { Recipe } from '../runs/balance.ts';
import { custodyRejections } from './rejections.ts';

export const facilityStream = (facility: PartyId): string => `facility-${facility}`;

/** A `district` facility is where a district receives the material allocated to it. */
export const FACILITY_TYPES = [
  'bioloom',
  'bioreactor',
  'biovivarium',
  'store',
  'gateway',
  'district',
  'other',
] as const;
export type FacilityType = (typeof FACILITY_TYPES)[number];

export const FACILITY_STATES = ['planned', 'in-use', 'resting', 'closed'] as const;
export type FacilityState = (typeof FACILITY_STATES)[number];

const NEXT: Readonly<Record<FacilityState, readonly FacilityState[]>> = {
  planned: ['in-use', 'closed'],
  'in-use': ['resting', 'closed'],
  resting: ['in-use', 'closed'],
  closed: [],
};

/** The states that a facility may be given next. Its first description may use any state. */
export const allowedNextStates = (state: FacilityState | undefined): readonly FacilityState[] =>
  state ? [state, ...NEXT[state]] : FACILITY_STATES;

export interface Description {
  readonly type: FacilityType;
  readonly state: FacilityState;
  readonly place: string;
  readonly location: string;
  /** The materials that the facility accepts. If left out, it accepts any. */
  readonly takes?: readonly string[];
  /** The largest input mass of a run. If left out, there is no limit. */
  readonly capacity?: Quantity;
}

interface OfFacility {
  readonly facility: PartyId;
}

export type FacilityEvent =
  | Event<'FacilityDescribed', OfFacility & Description>
  | Event<'RecipeAdded', OfFacility & Recipe>
  | Event<'RecipeRetired', OfFacility & { readonly recipe: string }>;

const visibility = ({ facility }: OfFacility) => membersAnd(facility);

export const facilityEvents = describeEvents<FacilityEvent>({
  FacilityDescribed: { wire: 'custody.facility-described.v1', visibility },
  RecipeAdded: { wire: 'custody.recipe-added.v1', visibility },
  RecipeRetired: { wire: 'custody.recipe-retired.v1', visibility },
});

export interface Facility {
  /** Until it is described, a facility counts as in use and accepts any material. */
  readonly description?: Description;
  readonly recipes: readonly Recipe[];
}

export const facilityFold: Fold<FacilityEvent | PlaceEvent, Facility> = {
  name: 'facility',
  initial: { recipes: [] },
  evolve(state, event) {
    switch (event.type) {
      case 'FacilityDescribed': {
        const { facility: _, ...description } = event.data;
        return { ...state, description };
      }
      case 'RecipeAdded': {
        const { facility: _, ...recipe } = event.data;
        return { ...state, recipes: [...state.recipes, recipe] };
      }
      case 'RecipeRetired':
        return { ...state, recipes: state.recipes.filter(({ recipe }) => recipe !== event.data.recipe) };
      case 'PlaceRegistered':
      case 'PlaceRenamed':
        return state;
      default:
        return ignoreUnknown(state, event);
    }
  },
};

/** The rejection if the facility is not in use or does not accept the material. */
export function whyFacilityCannotTake(
  { description }: Pick<Facility, 'description'>,
  material: string,
): Rejection | undefined {
  const { state = 'in-use', takes } = description ?? {};
  if (state !== 'in-use') return custodyRejections.FacilityNotInUse({ state });
  return takes && !takes.includes(material) ? custodyRejections.FacilityDoesNotTake({ material, takes }) : undefined;
}
