// Texts that all forms share.
import { message } from '#messages';

export const form = {
  choose: 'Choose …',
  none: 'None',
  optional: message<{ label: string }>('{label} (optional)'),
  unit: 'Unit',
  search: 'Not in the list? Search by name',
  find: 'Search',
  cancel: 'Cancel',
  preview: { show: 'Preview', note: 'This is a preview. Nothing is published yet.', toForm: 'Change it or publish it' },
  confirm: { note: 'Nothing is saved yet. If this is not right, change it below.', act: 'That is right' },
  dropRow: 'Remove this one',
  min: message<{ limit: string }>('Enter {limit} or more.'),
  max: message<{ limit: string }>('Enter {limit} or less.'),
  foreignMark: message<{ mark: string; own: string }>('“{mark}” does not fit here. Enter the number in {own}.'),
  twoReadings: message<{ typed: string }>('“{typed}” can be read in two ways. Choose one, and send the form again.'),
  whichReading: 'Which do you mean?',
  between: message<{ amount: string; low: number; high: number }>('{amount} (between {low} and {high})'),
  negative: 'This cannot be negative. Enter a number without a minus sign.',
  longest: message<{ limit: string }>('This can be at most {limit} characters long.'),
  shorten: message<{ excess: string }>('Shorten it by {excess}.'),
  public: {
    field: {
      anybody: 'This will be public.',
      inForce: 'This will be public once it is in force.',
      link: 'Anybody with the link can read this.',
    },
    form: {
      anybody: 'What you write here will be public.',
      inForce: 'What you write here will be public once it is in force.',
      link: 'Anybody with the link can read what you write here.',
    },
  },
  names: {
    question: message<{ name: string; names: string }>('Is “{name}” the same as {names}?'),
    exists: message<{ name: string }>('We already have {name}'),
    alsoKnownAs: message<{ names: string }>('Also known as {names}.'),
    expulsion: 'Expelled by a vote.',
    rule: 'A protocol or a barrier names it.',
    keptBy: message<{ rules: string; name: string }>(
      'Protected by {rules}. That will not cover what is taken in as “{name}”.',
    ),
    same: message<{ name: string }>('Yes, I mean {name}'),
    another: {
      party: message<{ name: string }>('No, “{name}” is somebody else'),
      material: message<{ name: string }>('No, “{name}” is another material'),
      place: message<{ name: string }>('No, “{name}” is another place'),
    },
    notSaved: 'Answer or correct the name, and send the form again.',
    forStewards: 'If it is not the same, a steward has to add it first.',
    taken: {
      party:
        'If this is somebody else, add something to the name, such as their town. If one party was entered twice, two stewards can join the entries.',
      material: 'Use that material. If this is another, say in its name how it differs.',
      place: 'Use that place. If this is another, say in its name how it differs.',
    },
  },
  meanwhile: {
    title: 'Saved in the meantime',
    next: 'Your version is below. Add what you want to keep from this one, because saving replaces it.',
  },
  corrected: {
    link: 'Correct this',
    by: message<{ name: string; when: string }>('Corrected by {name} on {when}'),
    earlier: message<{ name: string; when: string }>('Earlier wording, by {name} on {when}:'),
  },
  file: {
    largest: message<{ size: string }>('At most {size}.'),
    tooLarge: message<{ size: string }>('This file is too large. Choose one of at most {size}.'),
    sending: 'Sending the file …',
    waiting: 'The form will be sent as soon as the file has arrived.',
    added: 'The file is ready, and goes with this form.',
    failed: 'The file could not be sent. Choose it again, or continue without it.',
    without: 'The file is not attached. Continue without it?',
    needsScript: 'Attaching a file needs JavaScript.',
    remove: 'Remove the file',
    sentAtOnce:
      'The file is sent as soon as you choose it. Every member can download it, and photos and films come without their GPS position.',
    original: 'Every member can download the file. Photos and films come without their GPS position.',
  },
};
