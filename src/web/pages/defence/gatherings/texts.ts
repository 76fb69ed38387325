// Texts for gatherings and their programmes.
import { message, sentence } from '#messages';
import { gatheringsEvents } from './event.texts.ts';

export const gatherings = {
  title: 'Gatherings',
  list: {
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {No gathering is} =1 {<b>One gathering</b> is} other {<b>{count} gatherings</b> are}} planned.',
    ),
    past: 'Earlier gatherings',
    whoCan: 'Any member can plan a gathering, such as a repair fair or an open day.',
  },
  states: { coming: 'Coming up', on: 'On now', over: 'Over', cancelled: 'Cancelled' },
  timings: { now: 'Now', next: 'Next' },
  programme: 'Programme',
  earlier: 'Earlier',
  calendar: 'Add to my calendar',
  share: 'Invite others',
  code: 'QR code of the link to this gathering',
  whoCan: message<{ name: string }>(
    '{name} organises this gathering, together with the stewards and keepers. They can post announcements and call for help.',
  ),
  announcing: {
    title: 'Tell the visitors',
    label: 'Announcement',
    hint: 'For example: The north gate is blocked. Come in by the dyke.',
    submit: 'Post it',
    posted: message<{ when: string }>('Posted {when}'),
    takeDown: 'Take it down',
  },
  material: {
    title: 'Material',
    at: message<{ site: string }>('What was recorded at {site} during the gathering. Only members see this.'),
    everywhere: 'What was recorded in the whole community during the gathering. Only members see this.',
    cameIn: 'Came in',
    wentOut: 'Went out',
    refused: 'Refused',
    nothing: 'Nothing.',
    refusals: message<{ count: number }>('{count, plural, =1 {1 refusal} other {{count} refusals}}'),
  },
  place: message<{ name: string }>('{name} (place)'),
  fields: {
    title: { label: 'Name' },
    where: { label: 'Where is it?', hint: 'Describe it as you would to a visitor.' },
    startsAt: { label: 'Starts' },
    endsAt: { label: 'Ends' },
    description: { label: 'What should visitors know?' },
    site: {
      label: 'Facility or place',
      hint: 'Afterwards, members see what material came and went there. If you choose none, they see it for the whole community.',
    },
    programme: {
      label: 'Programme',
      hint: 'Fill in a box for each item, and another one appears.',
      columns: {
        title: { label: 'What happens?' },
        startsAt: { label: 'From' },
        endsAt: { label: 'Until' },
        where: { label: 'Room or stall' },
        isCancelled: { label: 'Cancelled: show it struck through' },
      },
    },
  },
  plan: {
    title: 'Plan a gathering',
    consequence: 'Anybody can see it straight away, even without an account. You can change it until it is over.',
    submit: 'Publish the gathering',
  },
  change: {
    title: 'Change the plan',
    consequence:
      'The public page changes at once. If you move the gathering, its programme and its call for help move with it.',
    submit: 'Save the changes',
  },
  isCancelled: 'The gathering is cancelled.',
  moving: {
    to: message<{ when: string; where: string }>('The gathering moves to {when}, at {where}.'),
    programme: message<{ count: number; title: string; when: string }>(
      '{count, plural, =1 {“{title}” moves to {when}.} other {{count} items of the programme move with it, beginning with “{title}” on {when}.}}',
    ),
    call: 'Its call for help moves too.',
    below: 'The fields below show the times as you entered them.',
    done: 'This gathering has moved',
    from: message<{ when: string }>('It was planned for {when}.'),
    helpers: message<{ count: number }>(
      '{count, plural, =1 {One pledge counts again only once its helper says} other {{count} pledges count again only once their helpers say}} that they are still coming. Please ring those who have no email address here.',
    ),
  },
  cancel: {
    title: 'Cancel the gathering',
    fields: { reason: { label: 'Why is it cancelled?' } },
    consequence: 'Its page will say that it is cancelled, and its calls for help will end. You cannot undo this.',
    submit: 'Cancel the gathering',
  },
  ...gatheringsEvents,
};
