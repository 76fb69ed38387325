// Texts for barriers, rallies and emergency decisions. Their keys are under `guardians`.
import { message } from '#messages';

export const mandates = {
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
    annulled: 'Ended early, because its vote was annulled.',
    liftedUntil: message<{ until: string }>('Lifted until {until}.'),
    byGuardian: message<{ name: string; when: string }>('Ordered by {name} as guardian, {when}'),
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
    endsSooner: message<{ time: string }>(
      'But as an emergency decision, it ends after {time} unless an ordinary vote ratifies it.',
    ),
    expired: 'This decision has expired.',
    overtaken: 'This decision no longer has any effect.',
    notAgain: 'It cannot be repeated until an ordinary vote ratifies it.',
    ratify: 'Propose ratifying it',
  },
};
