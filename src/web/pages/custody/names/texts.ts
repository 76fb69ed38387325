// Texts for correcting names and sources.
import { message } from '#messages';
import { namesEvents } from './event.texts.ts';

export const names = {
  ...namesEvents,
  material: {
    title: 'Correct the name',
    fields: { name: { label: 'What is the material called?' } },
    consequence:
      'The catalogue will also show the former name. If a protocol in force names this material, two stewards have to agree.',
    submit: 'Save the name',
  },
  place: {
    title: 'Correct the name',
    fields: { name: { label: 'What is the place called?' } },
    consequence: 'The lots at this place will show the new name. Earlier entries keep the old one.',
    submit: 'Save the name',
  },
  source: {
    title: 'Correct the source',
    fields: {
      provenance: { label: 'Where did the load come from?' },
    },
    consequence: 'Totals, traces and parts of this load will show the new source. The old one stays in its history.',
    submit: 'Save the source',
  },
  formerly: message<{ former: string }>('Formerly {former}'),
  proposed: message<{ who: string; oldName: string; newName: string }>(
    '{who} wants to rename “{oldName}” to “{newName}”. A second steward has to agree.',
  ),
  confirm: 'Agree to the new name',
  keep: 'Keep the old name',
};
