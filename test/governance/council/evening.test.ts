// The forms of a council's evening: attendance, a vote under its item, its task, and vouching for all votes at once.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { browserOf, type Browser } from '../../support/plain-browser.ts';
import { openHall, type Hall } from './hall.ts';

let h: Hall;
let zara: Browser;
beforeAll(async () => {
  h = await openHall();
  zara = await browserOf(h.service, h.zara.id);
});
afterAll(() => h.close());

/** Opens a council's meeting with two items. Paz has apologised. */
async function meets() {
  const items = [{ words: 'The gutter' }, { words: 'The fee' }];
  const beginsAt = h.in({ minutes: 10 });
  const session = await h.makes(h.zara, 'POST /sessions', {
    council: true,
    title: 'Council',
    place: 'Kitchen',
    beginsAt,
    items,
  });
  const at = `/sessions/${session}`;
  await h.does(h.paz, `PUT ${at}/apology`);
  await h.passes({ minutes: 15 });
  await h.does(h.zara, `POST ${at}/opening`);
  const { agenda } = await h.reads<{ agenda: { id: string }[] }>(h.zara, at);
  const [gutter = '', fee = ''] = agenda.map(({ id }) => id);
  const present = h.councillors.slice(0, 4).map(({ id }) => id);
  const records = (text: string, more: Record<string, string> = {}) =>
    zara.send(`${at}/council-votes`, {
      item: gutter,
      question: 'new',
      text,
      effect: 'once',
      present: present.join(),
      ...more,
    });
  const ticks = () =>
    zara.send(
      `${at}/attendance`,
      present.map((id): [string, string] => [`present.${id}:boolean`, 'true']),
    );
  return { session, at, gutter, fee, records, ticks };
}

async function findRecord(title: string) {
  const { rows } = await h.reads<{ rows: { key: string; title: string }[] }>(h.zara, '/proposals?limit=100');
  const proposal = rows.find((row) => row.title === title)?.key;
  return h.reads<{ proposal: string; record: string; state: string; item: string }>(
    h.zara,
    `/proposals/${proposal}/council-vote`,
  );
}

async function confirms(title: string, ...councillors: Townsperson[]) {
  const { proposal, record } = await findRecord(title);
  for (const one of councillors) await h.does(one, `POST /proposals/${proposal}/council-vote/confirmation`, { record });
  return proposal;
}

async function listTasks(session: string) {
  const { rows } = await h.reads<{ rows: { session: string }[] }>(h.zara, '/agreements?limit=100');
  return rows.filter((row) => row.session === session);
}

test('the first attendance list has the councillors ticked, except one who apologised', async () => {
  const { at } = await meets();
  const listTicked = async () =>
    [...(await zara.open(`${at}/attendance`)).html.matchAll(/checked\/?>(\w+)/g)].map(([, name]) => name);
  expect(await listTicked()).toEqual(['Iva', 'Noor', 'Oren', 'Zara']);
  await zara.send(`${at}/attendance`, { [`present.${h.oren.id}:boolean`]: 'true' });
  expect(await listTicked()).toEqual(['Oren']);
});

describe('“All present said yes”', () => {
  test('is offered once a majority is ticked, and is not the button that Enter presses', async () => {
    const { at, ticks } = await meets();
    expect((await zara.open(`${at}/council-votes`)).text).not.toContain('All present said yes');
    await ticks();
    expect((await zara.open(`${at}/council-votes`)).text).toMatch(
      /Ticked as present: .?Iva.*Record the vote All present said yes/,
    );
  });

  test('leaves marks that were set by hand, and records the others as absent', async () => {
    const { at, records } = await meets();
    await records('Paint the door', { [`votes.${h.noor.id}`]: 'no' });
    expect(await h.sees(h.rui, at)).toContain(
      'The gutter Paint the door Recorded, but not confirmed. Yes: Iva, Oren and Zara. No: Noor. Absent: Paz.',
    );
    expect(await h.sees(h.rui, `${at}/minutes`)).toContain('4 of 5 councillors were present');
    expect(await h.sees(undefined, at)).not.toContain('Paint the door');
  });
});

describe('a decision’s task', () => {
  test('is noted under the item, and corrected when the vote is recorded again', async () => {
    const { session, at, records } = await meets();
    await records('Mend the roof\r\nbefore winter', { who: h.oren.id });
    for (const _ of [1, 2])
      expect((await records('Mend the roof\r\nbefore winter', { who: h.kim.id })).status).toBe(303);
    await confirms('Mend the roof', h.oren, h.iva);
    expect(await listTasks(session)).toMatchObject([{ who: h.kim.id, item: { words: 'The gutter' } }]);
    for (const page of [at, `${at}/minutes`]) {
      const text = await h.sees(h.rui, page);
      expect(text).toContain('responsible: Kim');
      expect(text.split('Corrected during')[0]?.split('before winter')).toHaveLength(2);
    }
  });

  test('starts when its decision takes effect, and ends with it', async () => {
    const [title, { session, at, records }] = ['Buy a van for €9,000', await meets()];
    await records(title, { who: h.noor.id });
    const expectTask = async (state: string) => {
      expect(await listTasks(session)).toMatchObject([{ state }]);
      expect(JSON.stringify(await h.reads(h.noor, '/agreements?state=to-do')).includes(title)).toBe(state === 'to-do');
    };
    await expectTask('not-in-force');
    expect(await h.sees(h.oren, `${at}/council-votes/confirmation`)).not.toContain('Task:');
    const proposal = await confirms(title, h.oren, h.iva);
    expect(await h.sees(h.oren, `${at}/council-votes/confirmation`)).toMatch(/van.*Task: Noor/);
    await h.passes({ days: 2 });
    await expectTask('to-do');
    await h.carries('members', { kind: 'resolution', ends: proposal });
    await h.passes({ days: 2 });
    await expectTask('not-in-force');
  });

  test('is not noted if the vote failed', async () => {
    const { session, records } = await meets();
    await records('Sell the van', { who: h.oren.id, [`votes.${h.noor.id}`]: 'no', [`votes.${h.iva.id}`]: 'no' });
    expect(await findRecord('Sell the van')).toMatchObject({ state: 'waiting' });
    expect(await listTasks(session)).toEqual([]);
  });

  test('is struck out when its vote is corrected to a defeat', async () => {
    const { session, records } = await meets();
    await records('Sell the cart', { who: h.iva.id });
    expect(await listTasks(session)).toHaveLength(1);
    await records('Sell the cart', { [`votes.${h.noor.id}`]: 'no', [`votes.${h.iva.id}`]: 'no' });
    expect(await listTasks(session)).toEqual([]);
  });

  test('is hidden from visitors with its vote, and does not read as agreed once that is overturned', async () => {
    const { at, records } = await meets();
    await records('Sell the boat', { who: h.iva.id, [`votes.${h.noor.id}`]: 'no' });
    for (const page of [at, `${at}/minutes`]) expect(await h.sees(undefined, page)).not.toContain('Sell the boat');
    const { proposal, record } = await findRecord('Sell the boat');
    await h.does(h.iva, `POST /proposals/${proposal}/council-vote/disowning`, { record });
    for (const page of [at, `${at}/minutes`]) expect(await h.sees(h.rui, page)).not.toContain('We agreed');
    expect(await h.sees(h.zara, `${at}/close`)).toContain('No outcome has been noted for “The gutter”');
  });

  test('that is due before the meeting is refused, with its vote', async () => {
    const { at, records } = await meets();
    const refused = await records('Buy a broom', { due: '2001-01-01' });
    expect(refused.status).toBe(422);
    expect(refused.html).toContain('Buy a broom');
    expect(await h.sees(h.zara, at)).not.toContain('Buy a broom');
  });
});

test('a waiting record is offered only under its own item, and keeps that when it is corrected', async () => {
  const { at, gutter, fee, records } = await meets();
  await records('Clear the drain');
  const { proposal } = await findRecord('Clear the drain');
  expect((await zara.open(`${at}/council-votes?item=${fee}`)).text).not.toContain('Clear the drain');
  expect((await zara.open(`${at}/council-votes?item=${gutter}`)).text).toContain('Clear the drain');
  expect((await zara.open(`${at}/council-votes?proposal=${proposal}`)).html).toContain(`value="${gutter}" selected`);
});

test('members are not asked to support a recorded question, nor after its record is taken back', async () => {
  const { at, records } = await meets();
  await records('Buy a scale for €4000');
  expect(await h.sees(h.rui, '/')).not.toContain('€4000');
  const { proposal, record } = await findRecord('Buy a scale for €4000');
  const path = `/proposals/${proposal}/council-vote/withdrawal`;
  expect((await zara.open(`${at}/council-votes?proposal=${proposal}`)).html).toContain(path);
  expect(await zara.send(path, { 'hidden.record:string': record })).toMatchObject({ location: at });
  expect(await h.shown(proposal)).toMatchObject({ state: 'withdrawn' });
  expect(await h.sees(h.rui, '/')).not.toContain('€4000');
});

test('a secretary who is no councillor finds the meeting on Today', async () => {
  const called = { council: true, title: 'Spring council', place: 'Kitchen', beginsAt: h.in({ hours: 1 }) };
  const session = await h.makes(h.zara, 'POST /sessions', called);
  await h.does(h.zara, `PUT /sessions/${session}/secretary`, { who: h.kim.id });
  const { waiting } = await h.reads<{ waiting: { sessions: object[] } }>(h.kim, '/my-page');
  expect(waiting.sessions).toContainEqual(expect.objectContaining({ session }));
});

test('the same words under two items are two decisions', async () => {
  const { at, fee, records } = await meets();
  await records('Approved as presented');
  await records('Approved as presented', { item: fee });
  expect(await h.sees(h.rui, at)).toMatch(/The gutter Approved as presented.*The fee Approved as presented/);
});

test('a secretary is told if another steward replaces her record and takes his own back', async () => {
  const { session, records } = await meets();
  await records('Buy a kettle');
  const at = `POST /proposals/${(await findRecord('Buy a kettle')).proposal}/council-vote`;
  const record = await h.makes(h.noor, at, h.marked(session, 'yes yes yes no absent'));
  await h.does(h.noor, `${at}/withdrawal`, { record });
  const lapsed = 'Your record of the vote on “Buy a kettle” has lapsed';
  expect(await h.sees(h.zara, '/')).toContain(lapsed);
  expect(await h.sees(h.noor, '/')).not.toContain(lapsed);
});

test('an item that the meeting does not have is refused, and leaves no proposal behind', async () => {
  const { records } = await meets();
  expect((await records('Plant a tree', { item: crypto.randomUUID() })).status).toBe(422);
  expect(JSON.stringify(await h.reads(h.zara, '/proposals?limit=100'))).not.toContain('Plant a tree');
});

test('a councillor vouches for an evening at once, and a record that changed meanwhile stops no other', async () => {
  const { at, fee, records } = await meets();
  await records('Oil the gate');
  await records('The fee is €5', { item: fee });
  await confirms('The fee is €5', h.iva);
  const oren = await browserOf(h.service, h.oren.id);
  const path = `${at}/council-votes/confirmation`;
  const { tasks } = await h.reads<{ tasks: { href: string }[] }>(h.oren, '/my-page');
  expect(tasks.filter(({ href }) => href === path)).toMatchObject([{ title: expect.stringMatching(/as: 2 × Yes$/) }]);
  const shown = [...(await oren.open(path)).html.matchAll(/name="(records\.[^"]+)" value="([^"]+)"/g)];
  expect(shown).toHaveLength(2);
  await records('Oil the gate', { [`votes.${h.noor.id}`]: 'abstain' });
  const { text } = await oren.send(
    path,
    shown.map(([, name = '', value = '']): [string, string] => [name, value]),
  );
  expect(text).toMatch(/You could not confirm “.?Oil the gate.?”\./);
  expect(await findRecord('Oil the gate')).toMatchObject({ state: 'waiting' });
  expect(await findRecord('The fee is €5')).toMatchObject({ state: 'counted', item: fee });
});
