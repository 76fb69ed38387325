// Texts for your own membership, name and calendar, and the records about you.
import { message } from '#messages';
import { membershipEvents } from './event.texts.ts';

export const membership = {
  resign: {
    title: 'Leave the community',
    fields: {},
    consequence:
      'Your membership and your roles end at once. The community looks after any lots you hold, and you keep what you own. Ballots you have cast still count. You can apply again later.',
    submit: 'End my membership',
  },
  stepDown: {
    title: 'Step down',
    which: message<{ role: string }>('You will no longer be {role}.'),
    fields: {},
    consequence: 'The role ends at once, and only a vote can give it back to you. You stay a member.',
    submit: 'Step down now',
  },
  apply: {
    title: 'Apply again',
    fields: {},
    consequence: 'You do not need a new invitation. A steward decides on your application.',
    submit: 'Send my application',
  },
  renameMe: 'Correct your name',
  rename: {
    title: 'Correct the name',
    fields: { name: { label: 'The correct name' } },
    consequence:
      'Members see the new name from now on. If the name came from a register, correct it there too, or the next import will offer to change it back.',
    submit: 'Save the name',
  },
  calendar: {
    title: 'Get deadlines in your calendar',
    how: 'Subscribe to a calendar link, and votes, meetings, gatherings and offers to you appear in your calendar app.',
    label: 'What is it for?',
    labelHint: 'For example: My phone',
    secret: 'Anybody who has the link can read your calendar. They cannot act as you.',
    create: 'Create a calendar link',
    another: 'Another link',
    unlabelled: 'Your calendar link',
    show: 'Show this link',
    subscribe: 'Open in my calendar app',
    revoke: 'Revoke this link',
    ended: 'This link stopped working when you were let back in on a new device.',
  },
  terms: {
    title: 'Who has held which office',
    see: 'See all terms, also those that have ended',
    order: 'The latest term comes first. A name leads to its vote, if there was one.',
    ended: message<{ from: string; to: string }>('{from} to {to}'),
    lasts: message<{ from: string; to: string | undefined }>(
      'In office since {from}{hasTo, select, true {, until {to}} other {}}',
    ),
    fromOutside: 'from outside',
  },
  unreached: {
    title: 'Undelivered emails',
    how: 'These people missed an email that affects their rights. Please tell them another way.',
    none: 'Nobody has missed an email that affects their rights.',
    about: message<{ kind: string; when: string }>('“{kind}”, {when}'),
    causes: {
      noAddress: 'They have no confirmed email address.',
      bounced: 'Their mail server refused it.',
      down: 'The mail server could not be reached.',
      filed: 'This service cannot send email yet.',
    },
    kinds: {
      hearing: 'A vote that concerns you is disputed',
      arbiter: 'You were drawn to judge a dispute',
      'case-opened': 'A dispute concerns you',
      'case-judge': 'You were drawn to judge a dispute',
      'case-closed': 'A dispute is closed',
      suspension: 'You are suspended',
      judge: 'You were drawn to judge an appeal',
      relinking: 'Somebody claims to be you',
      striking: 'Your membership is about to end',
      trustee: 'Your key is needed for a sealed vote',
      emergency: 'An emergency meeting is called',
      'on-paper': 'You are marked as having voted on paper',
      'council-vote': 'How you are recorded in a vote of the council',
      objection: 'Somebody objects to your place on the roll',
      confirmation: 'Confirm your email address',
    },
  },
  disclosures: {
    title: 'Who has read restricted information',
    how: 'When an officer reads restricted information about you, it is listed here, at most once a day.',
    none: 'Nothing has been recorded so far.',
    common: 'Information that concerns everybody',
    matters: {
      suspension: 'The reasons for a suspension',
      relinking: 'A request to be let back in',
      claim: 'A claim to vote',
      notice: 'Whether an email arrived',
      comment: 'A hidden or withdrawn comment',
      register: 'An imported register',
      log: 'Restricted parts of the record',
      disclosures: 'This list of who has read what',
    },
  },
  ...membershipEvents,
};
