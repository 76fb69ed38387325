import { namesSchema } from '#community/directory/names.service.ts';
import { listOf, objectOf, orNull, rowOf, text, textOrNull, uuid } from '#http';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import { broughtView } from './brought.view.ts';

export const LOAD_PARTIES = ['member', 'owner', 'by'] as const;

const shared = {
  group: text('The same for one member, or for one source whatever its case, accents, spaces and punctuation.'),
  member: uuid('Id of the member who brought it.'),
  material: text('The material’s code in the catalogue.'),
  amount: text('An exact decimal, after all corrections.'),
  unit: { enum: FIGURE_UNITS, description: 'Kilograms, litres or pieces.' },
};

const sum = objectOf({
  ...shared,
  member: orNull(shared.member, 'Null if no member is named.'),
  source: textOrNull('One spelling of the source. Null for a member’s loads.'),
  loads: { type: 'integer', description: 'How many loads it adds up.' },
  names: namesSchema(['member']),
});

export const BROUGHT = objectOf({ sums: listOf(sum, 'One for each group, material and unit.') });

export const LOAD = rowOf(
  broughtView.tables.load,
  {
    ...shared,
    key: { format: 'uuid', description: 'Id of the load’s lot.' },
    source: 'Where it came from. Empty if that was not entered.',
    at: 'When it arrived.',
    day: 'The day on which it counts, in the community’s time zone.',
    owner: 'Id of its owner when it arrived.',
    by: 'Id of the person who entered it.',
    position: 'The log position at which it was entered.',
  },
  { names: namesSchema(LOAD_PARTIES) },
);
