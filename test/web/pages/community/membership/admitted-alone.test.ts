// Nobody adds voters unseen.
import { afterEach, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;
afterEach(() => town.close());

const reads = async ({ id }: { readonly id: string }, path: string) =>
  (await (await browserOf(town.service, id)).open(path)).text;

async function admitProposal(): Promise<string> {
  const draft = { title: 'Soup', prose: 'On Fridays.', measure: { kind: 'resolution' } };
  const path = `/proposals/${await town.makes(town.iva, 'POST /proposals', draft)}`;
  await town.does(town.iva, `POST ${path}/submission`);
  await town.does(town.zara, `POST ${path}/admission`);
  return path;
}

test('the other stewards see whom a colleague admitted alone: on Today, and at their first vote', async () => {
  town = await openTown();
  const ana = await town.member('Ana');
  await town.member('Rui');
  const news = 'Zara let 2 new members in, without a second steward Ana and Rui';
  expect(await reads(town.oren, '/')).toContain(news);
  for (const other of [town.zara, ana]) expect(await reads(other, '/')).not.toContain('without a second steward');

  const first = await admitProposal();
  const named = 'New on the roll Zara let Ana and Rui in, without a second steward.';
  expect(await reads(town.oren, first)).toContain(named);
  await town.does(town.zara, `POST ${first}/freeze`);
  await town.member('Eva');
  expect(await reads(town.oren, first)).toContain(named);

  await town.passes({ days: 15 });
  expect(await reads(town.oren, await admitProposal())).toContain('New on the roll Zara let Eva in,');
});

test('many new voters are counted, and their names are folded away', async () => {
  town = await openTown();
  for (const name of ['Ana', 'Bea', 'Caio', 'Dina', 'Eva', 'Rui']) await town.member(name);
  const { html, text } = await (await browserOf(town.service, town.oren.id)).open(await admitProposal());
  expect(text).toContain('Zara let 6 new members in, without a second steward Ana, Bea, Caio, Dina, Eva and Rui');
  expect(html.replace(/<details class="folded">.*?<\/details>/gs, '')).not.toContain('Dina');
});

test('nobody is named if the charter asks for two stewards', async () => {
  town = await openTown({ rules: { admission: 2, roleMinimum: { steward: 2 } } });
  const ana = await town.member('Ana');
  await town.does(town.iva, `POST /members/${ana.id}/admission`);
  for (const path of ['/', await admitProposal()]) expect(await reads(town.oren, path)).not.toContain('second steward');
});
