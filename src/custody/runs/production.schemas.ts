// Response schemas for facilities, runs and yields.
import { listOf, objectOf, text } from '#http';
import { UNITS, type Quantity } from '#kernel';
import type { WeighedLine, Loss, Recipe } from './balance.ts';
import { FACILITY_STATES, FACILITY_TYPES, type Description } from '../lot-state/facility.ts';
import type { FacilityShown, RunShown } from './production.queries.ts';
import { DELIVERY_STATES } from './production.view.ts';
import { RUN_STATES, type LotLine, type RunCorrection } from './recording/run.ts';
import type { Delivery, YieldShare } from './yields/yields.queries.ts';

const timestampSchema = (description: string) => ({ ...text(description), format: 'date-time' });
const quantitySchema = (description: string) => ({
  ...objectOf<Quantity>({ amount: text(), unit: { ...text(), enum: UNITS } }),
  description,
});

const line = {
  material: text(),
  quantity: quantitySchema('How much of the material.'),
  mass: quantitySchema('What it weighs, in kilograms.'),
};
const batchSchemas = (item: object) => ({
  inputs: listOf(item, 'What goes in.'),
  outputs: listOf(item, 'The products.'),
  losses: listOf(objectOf<Loss>({ name: text('What is lost.'), mass: line.mass }), 'The named losses.'),
});

const recipe = objectOf<Recipe>({
  recipe: text('The recipe’s id.'),
  name: text('What people call the recipe.'),
  tolerance: {
    type: 'integer',
    description:
      'How far a run may differ from the recipe without needing a review, as a percentage of the mass that goes in.',
  },
  ...batchSchemas(objectOf<WeighedLine>(line)),
});

const description = objectOf<Description, 'takes' | 'capacity'>(
  {
    type: { ...text('What kind of facility it is.'), enum: FACILITY_TYPES },
    state: { ...text('The facility’s state. Runs can be recorded only while it is in use.'), enum: FACILITY_STATES },
    place: text('Id of the place where it is.'),
    location: text('The name of that place.'),
  },
  {
    takes: listOf(text(), 'Codes of the materials it takes. Absent if it takes any.'),
    capacity: quantitySchema('How much it can hold. Absent if there is no limit.'),
  },
);

export const facilitySchema = objectOf<FacilityShown, 'description'>(
  { facility: text(), name: text('The facility’s name.'), recipes: listOf(recipe, 'Its recipes.') },
  {
    description: {
      ...description,
      description: 'Absent until someone describes the facility. Until then it is in use and takes anything.',
    },
  },
);

const figures = {
  ...batchSchemas(
    objectOf<LotLine, 'madeOf' | 'operation'>(
      { lot: text(), ...line },
      {
        madeOf: listOf(text(), 'Codes of the materials an input was made of.'),
        operation: text('For rejects, the recovery or disposal code with which they were written off.'),
      },
    ),
  ),
  state: {
    ...text('The status of the run. An `unusual` run is outside its tolerance and waits for a review.'),
    enum: RUN_STATES,
  },
  by: text('Id of the person who entered these figures.'),
};

const correction = objectOf<RunCorrection>({
  correction: text('The correction’s id.'),
  reason: text('What was wrong. Empty for outside parties.'),
  ...figures,
});

export const runSchema = objectOf<RunShown, 'recipe' | 'waiting'>(
  {
    run: text('The run’s id.'),
    facility: text(),
    owner: text('Id of the owner of the inputs and products.'),
    at: timestampSchema('When the run took place.'),
    ...figures,
    unexplained: quantitySchema('The mass that went in and is neither a product nor a named loss.'),
  },
  {
    recipe: { ...recipe, description: 'The recipe it followed, if any.' },
    waiting: { ...correction, description: 'A correction that waits for a second person, if any.' },
  },
);

export const yieldSchema = objectOf<YieldShare>({
  account: text('A party’s id, or the code of a purpose.'),
  protocol: text(),
  title: text('The protocol’s title.'),
  clause: text(),
  materials: {
    oneOf: [
      { ...text(), enum: ['all'] },
      { type: 'array', items: text() },
    ],
    description: 'Codes of the materials shared out, or `all`.',
  },
  days: { type: 'integer', description: 'How many days are counted, including today.' },
  share: { $ref: '#/components/schemas/StatedFraction', description: 'The account’s fraction.' },
  yielded: quantitySchema('How much was made or taken in during those days.'),
  due: quantitySchema('The account’s share of that.'),
  claimed: quantitySchema('How much is on offer to the account.'),
  delivered: quantitySchema('How much it accepted during those days.'),
  left: quantitySchema('How much of the share is neither claimed nor delivered.'),
});

export const deliverySchema = objectOf<Delivery>({
  transfer: text(),
  lot: text(),
  material: text(),
  quantity: quantitySchema('How much was offered or, once delivered, accepted.'),
  state: {
    ...text(
      'Whether it is on offer, was accepted, or came back because the offer was declined, was withdrawn or lapsed.',
    ),
    enum: DELIVERY_STATES,
  },
  at: timestampSchema('When it reached that state.'),
});
