// Texts for the guardians' powers.
import { message } from '#messages';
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
      'You cannot take a veto back. Once enough guardians have vetoed the decision, it is stopped, and the members vote on whether to override the veto.',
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
  order: {
    title: 'Order a barrier',
    fields: {
      title: { label: 'Title', hint: 'Such as “No copper leaves this week”.' },
      reasons: { label: 'Your reasons' },
      materials: {
        label: 'Only these materials',
        hint: 'The barrier covers them wherever they are stored. Tick none to cover all materials.',
      },
      parties: { label: 'Only these outsiders', hint: 'Tick none to cover all outsiders.' },
      exceptions: { label: 'Outsiders who are exempt' },
      transit: {
        label: 'Goods already with a carrier',
        options: { finish: 'They can still be delivered', return: 'They can only come back' },
      },
      until: {
        label: 'Until',
        hint: 'Your order lasts 72 hours at most. A later time applies only if a vote ratifies it.',
      },
    },
    consequence:
      'The barrier applies at once, and only a vote can lift it early. The order cannot be repeated until a vote has ratified it.',
    submit: 'Raise the barrier now',
  },
  ways: {
    ask: message<{ names: string }>('A guardian can order a barrier at once. Ask {names}.'),
    noGuardian: 'The community has no guardian, so a barrier takes a vote.',
  },
  barriers: {
    propose: 'Propose a barrier',
    lift: 'Propose lifting it',
    except: message<{ names: string }>('Exempt: {names}.'),
    stands: message<{ until: string }>('In force until {until}.'),
    lifted: 'Lifted by a vote.',
    liftedUntil: message<{ until: string }>('Lifted until {until}.'),
    byVote: message<{ when: string }>('Raised by a vote, {when}'),
    byGuardian: message<{ name: string; when: string }>('Ordered by {name} as guardian, {when}'),
    liftingVote: 'The vote that lifted it',
    ifRatified: message<{ until: string }>('If it is ratified in time, it stays in force until {until}.'),
  },
  rallies: {
    on: message<{ place: string; until: string }>('Come to {place}, until {until}.'),
    over: message<{ place: string; until: string }>('{place}. Ended: {until}.'),
  },
  emergencies: {
    what: {
      'barrier-raised': 'The barrier was raised in an emergency.',
      'barrier-lifted': 'The barrier was lifted in an emergency.',
      'protocol-adopted': 'The protocol was adopted in an emergency.',
    },
    ratified: 'A vote has ratified this.',
    expires: message<{ until: string }>('This decision lasts until {until}.'),
    expired: 'This decision has expired.',
    notAgain: 'It cannot be repeated until an ordinary vote ratifies it.',
    ratify: 'Propose ratifying it',
  },
  ...guardiansEvents,
};
