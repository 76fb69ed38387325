// Texts for lots on hold.
import { message } from '#messages';
import { holdsEvents } from './event.texts.ts';

export const holds = {
  onHold: 'On hold.',
  orderedBy: message<{ name: string; place: string; until: string }>(
    '{name} put the lots at {place} on hold until {until}.',
  ),
  voted: message<{ place: string; until: string }>('A vote put the lots at {place} on hold until {until}.'),
  /** For outsiders, who are not told who ordered a hold, where, or for how long. */
  withoutDetails: 'Some lots cannot be handed over for now.',
  onlyMoved: 'They can only be moved to safety or counted, and stay on hold when moved.',
  forbidden: 'While it is on hold, it can only be moved or counted.',
  askSteward: 'Any steward can lift the hold.',
  withdrawFirst: 'To move this one, withdraw its offer first.',
  seeIncident: 'See the incident',
  move: 'Move it to safety',
  count: 'Count the lots here',
  lotsOnHold: message<{ count: number }>(
    '{count, plural, =0 {This place is on hold} =1 {1 lot is on hold} other {{count} lots are on hold}}',
  ),
  moved: 'Moved to safety',
  more: message<{ count: number }>('and {count} more'),
  seePlace: 'See all lots at this place',
  ended: 'The hold has ended',
  mayBeSpoiled: 'This material may be spoiled',
  ranOut: message<{ place: string; until: string }>(
    'The hold at {place} ran out on {until}, but its incident is still open. Check the material before you use it or hand it out.',
  ),
  liftedBy: message<{ name: string }>('{name} lifted it early.'),
  needsVote: message<{ day: string }>('Until {day}, repeating the hold needs a vote.'),
  propose: 'Propose repeating it',
  repeats: 'The hold is repeated for 72 hours. Its lots can only be moved to safety or counted.',
  covers: message<{ place: string }>('It covers the lots at {place}. Only members are shown the place.'),
  order: {
    title: 'Put the lots at this place on hold',
    fields: { hours: { label: 'For how many hours?', hint: 'At most 72.' } },
    consequence:
      'The lots can then only be moved to safety or counted. Open offers cannot be accepted. Any steward can lift the hold, and repeating it within 30 days needs a vote.',
    submit: 'Put the lots on hold',
  },
  lift: {
    title: 'Lift the hold',
    fields: {},
    consequence:
      'The lots can be handed over and used again. Another hold here within 30 days of this one needs a vote.',
    submit: 'Lift the hold',
  },
  ...holdsEvents,
};
