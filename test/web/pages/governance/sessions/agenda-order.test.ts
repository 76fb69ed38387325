// Proposals can stand anywhere on an agenda, and stay there when something else about it changes.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';
import { fieldsOn } from '../../../form-fields.ts';

let town: TestTown;

beforeAll(async () => {
  town = await openTown();
});
afterAll(() => town.close());

const readAgenda = async (path: string) =>
  (await town.reads<{ agenda: { id: string; words?: string }[] }>(town.zara, path)).agenda;
const readOrder = async (path: string) => (await readAgenda(path)).map(({ words }) => words ?? 'the proposal');

async function callMeeting() {
  const text = { title: 'Tea', prose: 'For all.', measure: { kind: 'resolution' } };
  const proposal = await town.makes(town.iva, 'POST /proposals', text);
  const agenda = { proposals: [proposal], items: [{ words: 'Welcome' }, { words: 'Keys' }] };
  const id = await town.makes(town.zara, 'POST /sessions', { title: 'Weekly', place: 'Hall', ...agenda });
  return { path: `/sessions/${id}`, proposal, agenda };
}

test('a program names the order, and without one the proposals come first', async () => {
  const { path, agenda } = await callMeeting();
  const [, welcome] = await readAgenda(path);
  await town.does(town.zara, `PUT ${path}/agenda`, { ...agenda, order: [welcome?.id] });
  expect(await readOrder(path)).toEqual(['Welcome', 'the proposal', 'Keys']);
  await town.refuses('NoSuchItem', town.zara, `PUT ${path}/agenda`, { ...agenda, order: [randomUUID()] });
  await town.does(town.zara, `PUT ${path}/agenda`, agenda);
  expect(await readOrder(path)).toEqual(['the proposal', 'Welcome', 'Keys']);
});

test('a steward moves a proposal by its number, and later changes leave it there', async () => {
  const { path, proposal } = await callMeeting();
  const zara = await browserOf(town.service, town.zara.id);
  async function revise(changes: Record<string, string>): Promise<void> {
    const fields = fieldsOn((await zara.open(`${path}/agenda/revision`)).html, `${path}/agenda`);
    await zara.send(`${path}/agenda`, { ...fields, ...changes });
  }
  await revise({ [`places.${proposal}`]: '2' });
  await zara.send(`${path}/items`, { words: 'Soup' });
  await revise({ items: 'Bread' });
  expect(await readOrder(path)).toEqual(['Welcome', 'the proposal', 'Keys', 'Soup', 'Bread']);
  await revise({ [`proposals.${proposal}:boolean`]: 'false' });
  expect(await readOrder(path)).toEqual(['Welcome', 'Keys', 'Soup', 'Bread']);
});
