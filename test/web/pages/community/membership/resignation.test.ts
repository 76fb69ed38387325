// Leaving the community from My page.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { wordsIn } from '#web/site/words.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';

const FORM = '/membership/resignation';
let town: TestTown;

beforeAll(async () => {
  town = await openTown({ rules: { roleMinimum: { steward: 3 } } });
});
afterAll(() => town.close());

test('a member reads what leaving means, and leaves', async () => {
  const mara = await town.member('Mara');
  const browser = await browserOf(town.service, mara.id);
  expect((await browser.open('/my-page')).html).toContain(`href="${FORM}"`);
  expect((await browser.open(FORM)).text).toContain('Your membership and your roles end at once.');
  expect((await mara.reads('/my-page')).body.status).toBe('member');

  expect((await browser.send(FORM)).location).toBe('/my-page');
  expect((await mara.reads('/my-page')).body.status).toBe('left');
  expect((await browser.open('/my-page')).html).not.toContain(FORM);
});

test('an indispensable steward is told that they cannot leave, and gets no button', async () => {
  const { text } = await (await browserOf(town.service, town.zara.id)).open(FORM);
  expect(text).toContain(wordsIn('en').refusals('RoleMinimum'));
  expect(text).not.toContain('End my membership');
});

test('a visitor is asked to sign in', async () => {
  const visitor = new Browser(town.service.url);
  expect((await visitor.open(FORM)).location).toBe(`/sign-in?to=${encodeURIComponent(FORM)}`);
  expect((await visitor.send(FORM)).status).toBe(401);
});
