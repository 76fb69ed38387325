// Texts for CO₂e factors.
import { message } from '#messages';
import { factorsEvents } from './event.texts.ts';

export const factors = {
  ...factorsEvents,
  title: 'CO₂e factors',
  lead: 'The dashboard estimates the CO₂e avoided from these factors. A steward enters each one, with its source.',
  empty: 'There are no materials yet. Once there are, a steward can enter their factors here.',
  sourced: message<{ factor: string; source: string }>('Avoids {factor}. Source: {source}'),
  from: message<{ day: string }>('From {day}:'),
  high: 'Unusually high! A figure per tonne must be divided by 1,000.',
  none: message<{ unit: string }>('No factor per {unit, select, LTR {litre} H87 {piece} other {kilogram}} yet'),
  enter: 'Enter',
  change: 'Change',
  add: 'New factor',
  replacesAll: 'If you give no day, your factor replaces every one in its unit.',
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
      from: {
        label: 'Applies from',
        hint: 'For a new table, give its first day, so that earlier periods keep their figures.',
      },
    },
    consequence: 'The estimate changes for every day on which this factor applies, past days too.',
    submit: 'Save the factor',
  },
  removal: {
    title: 'Remove the factor',
    all: 'Remove all in this unit',
    fields: {},
    consequence: 'The estimate of CO₂e avoided will no longer use what is shown here, for any period.',
    submit: 'Remove the factor',
  },
};
