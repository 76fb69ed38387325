// Comments on the pages: who hears of a reply, and what is left of an erased comment.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { COMMENTS_PER_PAGE } from '#governance/deliberation/comments.queries.ts';
import type { Somebody } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
});
afterAll(() => town.close());

async function opens({ id }: Somebody, path: string) {
  await town.passes({});
  return (await browserOf(town.service, id)).open(path);
}

/** Oren's admitted proposal, and two new members to discuss it. */
async function discussion() {
  const text = { title: 'A roof for the shed', prose: 'In May.', measure: { kind: 'resolution' } };
  const at = `/proposals/${await town.makes(town.oren, 'POST /proposals', text)}`;
  await town.does(town.oren, `POST ${at}/submission`);
  await town.does(town.zara, `POST ${at}/admission`);
  const says = (who: Somebody, replyTo?: string) =>
    town.makes(who, `POST ${at}/comments`, { text: 'Who pays?', replyTo });
  return { at, says, noa: await town.member('Noa'), pia: await town.member('Pia') };
}

test('a reply is news to the person replied to, with a link to it, and not to its author', async () => {
  const { at, says, noa, pia } = await discussion();
  const reply = await says(pia, await says(noa));
  const today = await opens(noa, '/');
  expect(today.text).toContain('A roof for the shed A reply to your comment, from Pia');
  expect(today.html).toContain(`href="${at}#c-${reply}"`);
  expect((await opens(noa, at)).html).toContain(`id="c-${reply}"`);
  expect((await opens(pia, '/')).text).not.toContain('to your comment');
});

test('answering a reply passes the news to the other person', async () => {
  const { says, noa, pia } = await discussion();
  const question = await says(noa);
  await says(pia, question);
  await says(noa, question);
  await says(town.zara, question);
  expect((await opens(noa, '/')).text).toContain('A reply to your comment, from Zara');
  expect((await opens(pia, '/')).text).toMatch(/2 replies to your comment, from Noa.* and Zara/);
});

test('a reply that was withdrawn or hidden is no news', async () => {
  const { at, says, noa, pia } = await discussion();
  const question = await says(noa);
  await town.does(pia, `DELETE ${at}/comments/${await says(pia, question)}`);
  await town.does(town.zara, `POST ${at}/comments/${await says(pia, question)}/hiding`, { reason: 'Rude.' });
  expect((await opens(noa, '/')).text).not.toContain('to your comment');
});

test('in a long discussion, the link leads to the reply’s own page', async () => {
  const { at, says, noa, pia } = await discussion();
  const question = await says(noa);
  for (let n = 1; n < COMMENTS_PER_PAGE; n += 1) await says(n % 2 === 0 ? town.zara : town.iva);
  const reply = await says(pia, question);
  expect((await opens(noa, '/')).html).toContain(`href="${at}/comments/${reply}"`);
});

test('an erased comment says so, also in the past, where one that was hidden since says that', async () => {
  const { at, says, noa, pia } = await discussion();
  const erased = await says(noa);
  const hidden = await says(pia);
  const past = `?asOf=${await town.head()}`;
  await town.does(town.zara, `POST ${at}/comments/${hidden}/hiding`, { reason: 'Rude.' });
  await town.does(await town.operator(), 'POST /erasures', { person: noa.id });
  for (const path of [at, at + past, `${at}/comments/${erased}`])
    expect((await opens(town.iva, path)).text).toContain('This comment was erased.');
  expect((await opens(await town.member('Uli'), `${at}/comments/${hidden}${past}`)).text).toContain(
    'This comment was hidden.',
  );
});
