// Texts for the guardians' powers.
import { message } from '#messages';
import { mandates } from '../mandates/texts.ts';
import { guardiansEvents } from './event.texts.ts';

export const guardians = {
  vetoes: 'Guardians’ veto',
  vetoedBy: message<{ name: string; when: string }>('Vetoed by {name}, {when}'),
  vetoUntil: message<{ deadline: string }>('Deadline for a veto: {deadline}.'),
  veto: {
    title: 'Veto this decision',
    fields: {
      ground: {
        label: 'On what ground?',
        options: {
          'breaks-charter': 'It breaks the charter',
          'harm-to-persons': 'It would harm people',
          'irreversible-harm': 'It would do harm that cannot be undone',
          'flawed-procedure': 'The procedure was flawed',
          unlawful: 'It is against the law',
        },
      },
      reasons: { label: 'Your reasons' },
    },
    consequence:
      'You cannot take a veto back. Once enough guardians have vetoed the decision, it is stopped, and the members vote on whether to override the veto. A veto on a decision of the council is final.',
    submit: 'Cast my veto',
  },
  suspensions: {
    question: 'Is a clause doing harm?',
    who: 'A guardian can suspend a faulty clause for up to 72 hours. Anything longer takes a vote.',
    until: message<{ until: string }>('Suspended until {until}'),
    by: message<{ name: string }>('Suspended by {name}.'),
    extend: 'Propose extending the suspension',
  },
  suspend: {
    title: 'Suspend this clause',
    fields: {
      ground: {
        label: 'On what ground?',
        options: {
          'endangers-people': 'It endangers people',
          'hits-whom-it-should-not': 'It affects people it was not meant for',
          'contradicts-another-clause': 'It contradicts another clause',
          'cannot-be-carried-out': 'It cannot be carried out',
        },
      },
      until: {
        label: 'Until',
        hint: 'Leave this empty for the longest time allowed: 72 hours from its first suspension.',
      },
    },
    consequence:
      'The suspension starts at once, and you can do this only once. It never lets protected material reach outsiders.',
    submit: 'Suspend it',
  },
  ...mandates,
  ...guardiansEvents,
};
