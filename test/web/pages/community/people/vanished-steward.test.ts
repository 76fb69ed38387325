// Mara has lost her phone, and Oren, one of two stewards, has vanished. The members recall him, and one of them confirms.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';

let town: TestTown;
beforeAll(async () => {
  town = await openTown({ rules: { recovery: { days: 1 }, reading: {}, token: { days: 365 } } });
});
afterAll(() => town.close());

test('a recall lets a member confirm, even if the first link expires during the vote', async () => {
  const mara = await town.member('Mara');
  const nils = await town.member('Nils');
  await town.does(town.iva, 'POST /roles/steward/resignation');
  await town.passes({});
  const zara = await browserOf(town.service, town.zara.id);
  const member = await browserOf(town.service, nils.id);
  const phone = new Browser(town.service.url);
  const relinking = `/persons/${mara.id}/relinking`;
  const back = `/return/${mara.id}`;
  async function opensNewLink(): Promise<void> {
    const { html } = await zara.open((await zara.send(relinking)).location ?? '');
    await phone.send(back, { code: /\/return\/[^#]+#([\w-]{43})/.exec(html)?.[1] ?? '' });
  }

  await opensNewLink();
  expect((await zara.open('/?waits=all')).text).toContain('Mara is waiting for a second person');
  expect((await zara.open('/relinkings')).html).toContain(
    `kind=recall-role&amp;person=${town.oren.id}&amp;role=steward`,
  );
  for (const path of ['/', '/relinkings']) expect((await member.open(path)).text).not.toContain('Mara is asking');

  const measure = { kind: 'recall-role', person: town.oren.id, role: 'steward' };
  const draft = { title: 'Recall Oren', prose: 'He has vanished.', measure, writtenAgainst: 1 };
  const recall = `/proposals/${await town.makes(town.zara, 'POST /proposals', draft)}`;
  await town.does(town.zara, `POST ${recall}/submission`);
  await town.passes({});
  const { text: submitted } = await member.open(recall);
  expect(submitted).toMatch(/Waiting for support.* it needs the support of two members\./);
  expect(submitted).not.toMatch(/Waiting for a steward|a steward checks it/);
  for (const sponsor of [town.iva, nils]) await town.does(sponsor, `PUT ${recall}/sponsorship`);
  await town.passes({});
  await town.does(town.zara, `POST ${recall}/freeze`);
  await town.passes({});
  for (const voter of [town.zara, town.iva, nils]) await town.does(voter, `PUT ${recall}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });

  expect((await zara.open('/relinkings')).text).toContain('The link for Mara has expired.');
  const other = await town.proposal('lamps', []);
  await town.passes({});
  await town.does(mara, `PUT /proposals/${other}/ballot`, { choice: 'no' });
  await opensNewLink();
  expect((await phone.open(back)).text).toMatch(/Now another member has to recognise you\..* Then wait 1 day/);
  expect((await member.open('/')).text).toContain('Mara is asking for access');
  const identity = /name="identity" value="([^"]+)"/.exec((await member.open('/relinkings')).html)?.[1] ?? '';
  expect((await member.send(`${relinking}/confirmation`, { identity })).status).toBe(303);

  const iva = await browserOf(town.service, town.iva.id);
  const today = await iva.open('/');
  expect(today.text).toMatch(/Mara is being let back in Zara and Nils have recognised Mara .* tell Mara or a steward/);
  for (const seen of [today.html, (await iva.open('/relinkings')).html]) {
    expect(seen).not.toContain(identity);
    expect(seen).not.toContain('/relinking/end');
  }
  expect((await zara.open('/?waits=all')).text).not.toContain('waiting for a second person');
  expect((await zara.open('/')).html).toContain(`${relinking}/end`);
  expect((await new Browser(town.service.url).open('/')).text).not.toContain('let back in');

  await town.passes({ days: 1 });
  expect(await phone.send(back)).toMatchObject({ status: 303, location: '/' });
  expect((await phone.open(`/proposals/${other}`)).text).toMatch(/That ballot stands.* If it was not you/);
  expect((await phone.open(`/proposals/${other}/receipt`)).html).not.toContain('#ballot');
  expect((await phone.send(`/proposals/${other}/ballot`, { choice: 'yes' })).status).toBe(409);
  expect((await phone.send(`/proposals/${other}/ballot/withdrawal`)).status).toBe(409);

  const next = await town.proposal('benches', []);
  await town.passes({});
  for (const choice of ['yes', 'no'])
    expect((await phone.send(`/proposals/${next}/ballot`, { choice })).status).toBe(303);
});
