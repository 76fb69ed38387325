// The dashboard's list of what happens next.
import { expect, test } from '@jest/globals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { Clocks } from '#web/today/dashboard.page.tsx';
import { reader } from './reader.ts';

test.each([
  ['vote-opens', 'Tuesday 3 March, 00:00'],
  ['vote-closes', 'Monday 2 March, 24:00'],
] as const)('at midnight, %s is shown as %s', (what, shown) => {
  const visit = reader({ now: '2026-03-01T12:00:00.000Z' });
  const clocks = [{ what, at: '2026-03-03T00:00:00.000Z', about: 'ferry', title: 'Ferry' }];
  expect(renderToString(h(Clocks, { visit, clocks, isWall: false }))).toContain(shown);
});
