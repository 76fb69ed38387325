// Texts for neighbouring communities.
import { message } from '#messages';
import { neighboursEvents } from './event.texts.ts';

export const neighbours = {
  title: 'Neighbours',
  headline: message<{ count: number }>(
    'We follow {count, plural, =1 {one neighbour} other {<spelled>{count}</spelled> neighbours}}.',
  ),
  about:
    'Neighbours are other communities that use Biolithic. We show their news, and check that their records are never rewritten.',
  none: 'We have no neighbours yet.',
  communities: 'Communities',
  calls: { title: 'Their calls for help', on: message<{ place: string; until: string }>('{place}, until {until}') },
  rules: { title: 'Their latest protocols', older: 'Older protocols', adopt: 'Adopt it here' },
  stories: { title: 'Their latest stories', older: 'Older stories' },
  standing: {
    intact: 'We have found no changes to its past records.',
    unchecked: 'We have not checked its record yet.',
    changed: message<{ day: string }>('On {day} we found that its past records had changed.'),
  },
  troubles: {
    silent: message<{ since: string }>('It has not answered since {since}. Its news may be out of date.'),
    nonsense: message<{ since: string }>(
      'We have not been able to read its answers since {since}. Its news may be out of date.',
    ),
    'other-key': message<{ since: string }>(
      'Since {since} this address has used a different key, so we cannot check its record. Ask them what happened.',
    ),
  },
  breaches: {
    rewritten: {
      title: message<{ name: string }>('{name} has rewritten its history'),
      text: message<{ day: string; entries: string }>(
        'It had signed a record of {entries} entries. On {day} it showed us one that does not match. This can also happen after restoring an old backup. Ask them what happened.',
      ),
    },
    shortened: {
      title: message<{ name: string }>('{name} has lost part of its history'),
      text: message<{ day: string; entries: string }>(
        'It had signed a record of {entries} entries. On {day} some of them were gone, as happens after restoring an old backup. Ask them what happened.',
      ),
    },
  },
  look: 'See the evidence',
  witness: {
    title: 'How we check its record',
    how: 'Every hour we ask it to prove that it has only added to its record. We keep one of its signed checkpoints each day, unless nothing was added.',
    kept: message<{ day: string; entries: string }>('Checkpoint kept on {day}: {entries} entries'),
    before: 'The checkpoint it signed before',
    after: 'The checkpoint it signed afterwards',
    key: 'Its public key',
    compare: 'To be sure who this is, compare it with the key in their minutes.',
    removed: 'This community is no longer a neighbour.',
  },
  add: {
    title: 'Add a neighbour',
    label: 'Their web address',
    hint: 'They must use Biolithic too. A link to any of their pages will do.',
    consequence: 'Everybody can see our neighbours, and what we find in their records.',
    submit: 'Add the neighbour',
  },
  remove: {
    title: 'Remove this neighbour',
    fields: {},
    consequence: 'We stop showing its news and checking its record. What we have already found stays in our record.',
    submit: 'Remove the neighbour',
  },
  ...neighboursEvents,
};
