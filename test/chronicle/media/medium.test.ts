// Who may add a medium, who may see it, and that a withdrawal is for good.
import { describe, test } from '@jest/globals';
import { NOTHING_PUBLIC } from '#community';
import {
  buildMediaPlacedEvent,
  mediaView,
  mediumDecider,
  withdrawMediumDecider,
  type MediumEvent,
} from '#chronicle/media';
import { given, NOON } from '../../support/given.ts';
import { EVERYTHING_PUBLIC } from './pictures.ts';

const medium = 'a'.repeat(64);
const file = { kind: 'sound', mediaType: 'audio/ogg', size: 10 } as const;
const description = { medium, description: 'Kaito sings.', consent: 'agreed' } as const;
const added: MediumEvent = { type: 'MediumAdded', data: { medium, ...file } };
const described: MediumEvent = { type: 'MediumDescribed', data: description };
const withdrawn: MediumEvent = { type: 'MediumWithdrawn', data: { medium } };
const chronicler = { mayWrite: true, publicity: EVERYTHING_PUBLIC };

test('a chronicler adds a file, and then records its description and consent', () => {
  given(mediumDecider, chronicler).when('AddMedium', { medium, file }).then(added);
  given(mediumDecider, chronicler, added).when('DescribeMedium', description).then(described);
  given(mediumDecider, chronicler).when('DescribeMedium', description).thenRefused('NoSuchMedium');
});

test.each([
  ['NotAChronicler', { ...chronicler, mayWrite: false }, []],
  ['PicturesNotPublic', { ...chronicler, publicity: NOTHING_PUBLIC }, []],
  ['MediumIsWithdrawn', chronicler, [withdrawn]],
])('adding and describing are refused with %s', (refusal, writing, later) => {
  given(mediumDecider, writing, added, later).when('AddMedium', { medium, file }).thenRefused(refusal);
  given(mediumDecider, writing, added, later).when('DescribeMedium', description).thenRefused(refusal);
});

test('withdrawing needs the link and nothing else', () => {
  const command = { medium, code: 'c' };
  given(withdrawMediumDecider, { hasLink: true }, added, described).when('WithdrawMedium', command).then(withdrawn);
  given(withdrawMediumDecider, { hasLink: false }, added, described)
    .when('WithdrawMedium', command)
    .thenRefused('NoSuchMedium');
});

describe('the view', () => {
  const row = { file, description: 'Kaito sings.', consent: 'agreed', isWithdrawn: false } as const;
  const placed = [
    added,
    described,
    buildMediaPlacedEvent('/a', [medium], NOON),
    buildMediaPlacedEvent('/b', [medium], NOON),
  ];

  test('keeps a medium on one page when another page drops it, or it is uploaded again', () => {
    given(mediaView, placed, buildMediaPlacedEvent('/a', [], NOON), added).then('medium', {
      [medium]: { ...row, places: { '/b': NOON } },
    });
  });

  test('forgets the description of a withdrawn medium', () => {
    given(mediaView, added, described, withdrawn).then('medium', {
      [medium]: { ...row, description: null, places: {}, isWithdrawn: true },
    });
  });
});
