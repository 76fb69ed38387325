// One steward alone cannot add voters.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;
beforeEach(async () => void (town = await openTown({ rules: { admission: undefined } })));
afterEach(() => town.close());

async function sees({ id }: { readonly id: string }, path: string) {
  await town.passes({});
  return (await (await browserOf(town.service, id)).open(path)).text.replaceAll(/[\u2066-\u2069]/g, '');
}
const standingOf = ({ id }: { readonly id: string }) => town.reads(town.zara, `/members/${id}`);

test('four people whom one steward let in have no vote, until a second admits them all with one form', async () => {
  const four = [];
  for (const name of ['Ana', 'Bea', 'Caio', 'Dina'])
    four.push(await town.member(name, name === 'Ana' ? ['keeper'] : []));
  const van = await town.callsVote({ title: 'The van is Zara’s', measure: { kind: 'resolution' } });
  await town.passes({ days: 3 });
  for (const one of four)
    expect((await town.tries(one, `PUT /proposals/${van}/ballot`, { choice: 'yes' })).status).toBe(403);
  expect(await sees(town.zara, '/members')).toMatch(/Zara has agreed.*one more steward agrees. Not yet: (Iva|Oren)/);
  expect(await sees(town.zara, '/')).not.toContain('Ana');

  const oren = await browserOf(town.service, town.oren.id);
  const { html } = await oren.open('/members');
  const [, action = '', form = ''] = /<form[^>]*action="(\/members\/admissions?)"(.*?)<\/form>/s.exec(html) ?? [];
  const ticks = [...form.matchAll(/<input[^>]*type="checkbox"[^>]*>/g)].map(([box]): [string, string] => [
    /name="([^"]+)"/.exec(box)![1]!,
    /value="([^"]+)"/.exec(box)![1]!,
  ]);
  expect((await oren.send(action, ticks)).status).toBe(303);
  expect(await Promise.all(four.map(standingOf))).toMatchObject([
    { status: 'member', roles: expect.arrayContaining(['keeper']) },
    ...Array.from({ length: 3 }, () => ({ status: 'member' })),
  ]);
});

test('a steward’s agreement goes with her office', async () => {
  const ana = await town.member('Ana');
  await town.does(town.zara, 'POST /roles/steward/resignation');
  await town.does(town.oren, `POST /members/${ana.id}/admission`);
  expect(await standingOf(ana)).toMatchObject({ status: 'applied', supportedBy: [town.oren.id] });
  await town.does(town.iva, `POST /members/${ana.id}/admission`, { roles: [] });
  expect(await standingOf(ana)).toMatchObject({ status: 'member' });
});

test('a steward who refuses takes back her yes, and the applicant sees how many have agreed', async () => {
  const kai = await town.applicant('Kai');
  expect(await sees(kai, '/')).toContain('0 of 2 stewards have agreed so far');
  await town.does(town.zara, `POST /members/${kai.id}/admission`, { roles: ['keeper'] });
  expect(await sees(kai, '/my-page')).toContain('1 of 2 stewards has agreed so far');
  await town.does(town.zara, `POST /members/${kai.id}/refusal`, { reasons: 'I was mistaken about him.' });
  expect(await sees(kai, '/')).toMatch(/^(?!.*Members invite).*Your application was refused/);
  expect(await sees(kai, '/my-page')).toMatch(/I was mistaken about him.*Appeal/);
  await town.does(kai, 'POST /membership/appeal', { statement: 'Please look again.' });
  for (const path of ['/members', `/members/${kai.id}/admission`])
    expect(await sees(town.oren, path)).toMatch(/Zara refused the application: I was mistaken.*Please look again/);
  expect(await town.reads(kai, `/members/${kai.id}`)).toMatchObject({ supportedBy: [], stewardsNeeded: 2 });
  await town.does(town.oren, `POST /members/${kai.id}/admission`);
  expect(await standingOf(kai)).toMatchObject({ status: 'applied', supportedBy: [town.oren.id] });
  await town.does(town.zara, `POST /members/${kai.id}/admission`);
  expect(await standingOf(kai)).toMatchObject({ status: 'member', roles: ['member'], stewardsNeeded: null });
});

test('one steward’s refusal leaves another’s yes standing', async () => {
  const kai = await town.member('Kai');
  await town.does(town.oren, `POST /members/${kai.id}/refusal`, { reasons: 'I do not know him.' });
  await town.does(kai, 'POST /membership/appeal', { statement: 'Zara does.' });
  await town.does(town.iva, `POST /members/${kai.id}/admission`);
  expect(await standingOf(kai)).toMatchObject({ status: 'member' });
});
