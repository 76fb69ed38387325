// The roll is checked before the freeze, by pages alone: a steward opens it, members object, and two stewards rule.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { told, type Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';

journey();

let town: TestTown;
let proposal: string;
let late: Person;
let at: Record<'zara' | 'oren' | 'iva' | 'late', Browser>;

const read = async (who: Browser, path = '') => (await who.open(proposal + path)).text;
const linkTo = async (who: Browser, path: string, label: string) =>
  new RegExp(`href="([^"]+)"[^>]*>${label}<`).exec((await who.open(proposal + path)).html)?.[1] ?? 'no such link';

beforeAll(async () => {
  town = await openTown({ rules: { objections: { days: 1 } } });
  const { zara, oren, iva } = town;
  const { body } = await oren.posts('/proposals', {
    title: 'A ferry',
    prose: 'Daily.',
    measure: { kind: 'resolution' },
  });
  proposal = `/proposals/${body.id}`;
  await oren.posts(`${proposal}/submission`);
  await zara.posts(`${proposal}/admission`);
  const browsers = Object.entries({ zara, oren, iva }).map(async ([name, { id }]) => [
    name,
    await browserOf(town.service, id),
  ]);
  at = Object.fromEntries(await Promise.all(browsers));
});
afterAll(() => town.close());

test('a steward opens the roll, and members see who is on it', async () => {
  const form = await linkTo(at.zara, '', 'Open the roll for inspection');
  expect((await at.zara.send(form)).location).toBe(`${proposal}/objections`);
  late = await town.member('Late');
  at.late = await browserOf(town.service, late.id);
  expect(await read(at.iva, '/objections')).toContain('Iva On the roll Object Late Not on the roll Object');
  expect(await read(at.iva, '/objections?search=za')).not.toContain('Late');
  expect((await new Browser(town.zara.url).open(`${proposal}/objections`)).location).toMatch(/^\/sign-in/);
});

test('somebody who is left off is told, and objects', async () => {
  expect(await read(at.late)).toContain('You are not on the roll.');
  const form = await linkTo(at.late, '', 'Object to the roll');
  const { text, html } = await at.late.open(form);
  expect(text).toContain('Late should be on the roll');
  expect(html).toContain('name="hidden.says:string" value="missing"');
  await at.late.send(form, { 'hidden.says:string': 'missing', grounds: 'I joined in spring.' });
  expect(await read(at.late)).toContain('You have objected. Waiting for two stewards');
  expect((await at.late.open(form)).text).toContain('The same objection has already been made');
});

test('two stewards who are not involved rule on it, and the vote waits for them', async () => {
  await town.passes({ days: 1 });
  expect(await read(at.zara)).toContain('to decide the objections. The vote waits for them.');
  expect((await at.zara.open(proposal)).html).not.toContain(`action="${proposal}/freeze"`);
  expect((await at.zara.open('/')).html).toContain(`href="${proposal}/objections"`);
  expect(await read(at.oren, '/objections')).not.toContain('Rule on this objection');
  const form = await linkTo(at.zara, '/objections', 'Rule on this objection');
  await at.zara.send(form, { finding: 'upheld', reason: 'The minutes say so.' });
  expect((await at.iva.open(form)).text).toContain('“I joined in spring.” Zara upholds it: “The minutes say so.”');
  await at.iva.send(form, { finding: 'upheld', reason: 'They do.' });
  expect(await read(at.late, '/objections')).toMatch(/The roll has been checked\. .* Upheld: .* Late On the roll/);
  expect((await at.zara.open(proposal)).html).toContain(`action="${proposal}/freeze"`);
  expect(told(await town.zara.posts(`${proposal}/freeze`))).toMatch(/^200/);
});
