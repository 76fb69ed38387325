// Who can post what on a live page.
import { expect, test } from '@jest/globals';
import { postLineDecider } from '#chronicle/live/live.ts';
import { given } from '../../support/given.ts';

const page = 'fire';
const opened = {
  type: 'LivePageOpened',
  data: { page, occasion: 'incident', sentence: 'A fire', delayMinutes: 0 },
} as const;

const postsPhoto = ({ mayWrite = true, pictures = true }) =>
  given(postLineDecider, opened, { mayWrite, publicity: { totals: true, names: true, pictures } }).when(
    'PostLiveLine',
    { page, medium: 'photo' },
  );

test('a photo is posted only by a chronicler, and only if the charter makes pictures public', () => {
  expect(postsPhoto({}).state.lines).toMatchObject([{ medium: 'photo' }]);
  postsPhoto({ mayWrite: false }).thenRefused('NotAChronicler');
  postsPhoto({ pictures: false }).thenRefused('PicturesNotPublic');
});
