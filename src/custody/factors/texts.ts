// Texts for CO₂e factors.
import { message } from '#messages';
import { factorsEvents } from './event.texts.ts';

export const factors = {
  ...factorsEvents,
  title: 'CO₂e factors',
  lead: 'The dashboard estimates the CO₂e avoided from these factors. A steward enters each one, with its source.',
  empty: 'There are no materials yet. Once there are, a steward can enter their factors here.',
  sourced: message<{ factor: string; source: string }>('Avoids {factor}. Source: {source}'),
  high: 'Unusually high! A figure per tonne must be divided by 1,000.',
  none: message<{ unit: string }>('No factor per {unit, select, LTR {litre} H87 {piece} other {kilogram}} yet'),
  enter: 'Enter',
  change: 'Change',
  form: {
    title: 'Enter the CO₂e factor',
    fields: {
      unit: {
        label: 'Unit of the factor',
        options: { KGM: 'kg CO₂e per kilogram', LTR: 'kg CO₂e per litre', H87: 'kg CO₂e per piece' },
      },
      amount: {
        label: 'Kilograms of CO₂e avoided',
        hint: 'If your table gives kg CO₂e per tonne, divide by 1,000. If it gives tonnes per tonne, enter the same number.',
      },
      source: { label: 'Source', hint: 'Such as a study’s title or a web address.' },
    },
    consequence: 'The factor applies to all periods, including past ones. It replaces any earlier factor in that unit.',
    submit: 'Save the factor',
  },
  removal: {
    title: 'Remove the factor',
    fields: {},
    consequence: 'The estimate of CO₂e avoided will no longer use this factor, for any period.',
    submit: 'Remove the factor',
  },
};
