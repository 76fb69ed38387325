// What the pages and emails say where a delegation does not help.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Townsperson } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;

beforeAll(async () => {
  const delegation = { allowed: true, topics: [] };
  town = await openTown({ rules: { reading: {}, voting: { days: 3 }, earlyClose: true, delegation } });
  await (await browserOf(town.service, town.iva.id)).send('/delegations', { to: town.oren.id, scope: 'all' });
});
afterAll(() => town.close());

const textFor = async ({ id }: Townsperson, path: string) =>
  (await (await browserOf(town.service, id)).open(path)).text;

async function opens(title: string, measure: object): Promise<string> {
  const path = `/proposals/${await town.makes(town.oren, 'POST /proposals', { title, prose: 'As told.', measure })}`;
  await town.does(town.oren, `POST ${path}/submission`);
  for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST ${path}/${step}`);
  await town.passes({});
  return path;
}

test('a delegation on everything says that it leaves out secret votes', async () => {
  const text = await textFor(town.iva, '/delegations');
  expect(text).toContain('Oren On everything except secret votes');
  expect(text).toContain('Nobody can vote for you in a secret vote. Under the charter, elections and other votes');
});

test('while a secret vote is open, a member and her delegate both learn that she must vote herself', async () => {
  const path = await opens('An auditor', { kind: 'grant-role', role: 'auditor', person: town.iva.id });
  for (const reader of [town.iva, town.oren])
    expect(await textFor(reader, path)).toContain('This vote is secret, so delegations do not count.');
  expect(await textFor(town.iva, '/')).toContain('An auditor (secret, so Oren cannot vote for you)');
  expect(await textFor(town.oren, '/')).not.toContain('cannot vote for you');
});

test('an open vote that counts a delegated vote does not also call it missing', async () => {
  const path = await opens('Soup', { kind: 'resolution' });
  for (const voter of [town.zara, town.oren]) await town.does(voter, `PUT ${path}/ballot`, { choice: 'yes' });
  const text = await textFor(town.zara, path);
  expect(text).toMatch(/Not voted 0.*1 person has not cast a ballot of their own yet\./);
  expect(text).not.toMatch(/has not voted yet|delegations do not count/);
  expect(await textFor(town.iva, '/')).not.toContain('Soup (secret');
});
