// Forms lose nothing: not to another tab, not to the Back button, and not to a limit.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { fieldsOn } from './form-fields.ts';

let town: TestTown;
let zara: Browser;
let oren: Browser;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  zara = await browserOf(town.service, town.zara.id);
  oren = await browserOf(town.service, town.oren.id);
});
afterAll(() => town.close());

/** Opens a form in a tab. Sending it again is what happens after going back. */
async function tab(browser: Browser, page: string, action = page) {
  const fields = fieldsOn((await browser.open(page)).html, action);
  return (typed: Record<string, string>) => browser.send(action, { ...fields, ...typed });
}

async function drafted(): Promise<string> {
  const text = { title: 'Repair the roof', prose: 'It leaks.', measure: { kind: 'resolution' } };
  return `/proposals/${(await town.oren.posts('/proposals', text)).body.id}`;
}

async function admitted(): Promise<string> {
  const at = await drafted();
  await town.oren.posts(`${at}/submission`);
  await town.zara.posts(`${at}/admission`);
  return at;
}

async function called(): Promise<string> {
  const session = { kind: 'ordinary', title: 'Council', place: 'Hall', proposals: [], items: [{ words: 'Roof' }] };
  const { body } = await town.zara.posts('/sessions', { ...session, beginsAt: town.in({ days: 3 }) });
  return `/sessions/${body.id}`;
}

async function openSession(): Promise<string> {
  const at = await called();
  await town.passes({ days: 3 });
  await town.zara.posts(`${at}/opening`);
  return at;
}

interface Edited {
  readonly by: Browser;
  readonly page: string;
  readonly action?: string;
  readonly field: string;
}

const EDITS: Readonly<Record<string, () => Promise<Edited>>> = {
  'a proposal': async () => ({ by: oren, page: `${await drafted()}/revisions`, field: 'prose' }),
  async 'a comment'() {
    const at = await admitted();
    const { id } = (await town.oren.posts(`${at}/comments`, { text: 'At first' })).body;
    return { by: oren, page: `${at}/comments/${id}/edit`, field: 'text' };
  },
  async 'an agenda'() {
    const at = await called();
    const [{ id }] = (await town.anybody.reads(at)).body.agenda;
    return { by: zara, page: `${at}/agenda/revision`, action: `${at}/agenda`, field: `words.${id}` };
  },
  async 'a note in the minutes'() {
    const page = await openSession();
    return { by: zara, page, action: `${page}/notes`, field: 'note' };
  },
  async 'a name'() {
    return { by: zara, page: `/parties/${await town.party('external', 'Mill')}/name`, field: 'name' };
  },
};

test.each(Object.entries(EDITS))('%s that was changed meanwhile is shown beside the typed version', async (_, made) => {
  const { by, page, action = page, field } = await made();
  const first = await tab(by, page, action);
  const second = await tab(by, page, action);
  expect((await first({ [field]: 'From the first tab' })).status).toBe(303);
  // A double tap is no conflict with itself.
  expect((await first({ [field]: 'From the first tab' })).status).toBe(303);

  const stopped = await second({ [field]: 'From the second tab' });
  expect(stopped.status).toBe(412);
  expect(stopped.text).toMatch(/Saved in the meantime.* From the first tab/);
  const kept = fieldsOn(stopped.html, action);
  expect(kept[field]).toBe('From the second tab');

  expect((await by.send(action, kept)).status).toBe(303);
  expect(fieldsOn((await by.open(page)).html, action)[field]).toBe('From the second tab');
});

test('a facility’s details and a tare are not overwritten unseen either', async () => {
  const facility = `/facilities/${await town.party('facility', 'Hall')}/description`;
  for (const [page, field, other] of [
    [facility, 'capacity', {}],
    ['/tares', 'mass', { name: 'Blue skip' }],
  ] as const) {
    const first = await tab(zara, page);
    const second = await tab(oren, page);
    expect((await first({ ...other, [field]: '410' })).status).toBe(303);
    const { text, html } = await second({ ...other, [field]: '420' });
    expect(text).toMatch(/Saved in the meantime.* 410 kg/);
    expect((await oren.send(page, fieldsOn(html, page))).status).toBe(303);
    expect((await oren.open(page)).html).toContain('420');
  }
});

test('a check-in does not get in the way of a note', async () => {
  const at = await openSession();
  const note = await tab(zara, at, `${at}/notes`);
  expect((await oren.send(`${at}/presence`)).status).toBe(303);
  expect((await note({ note: 'We will repair it.' })).status).toBe(303);
});

describe('going back', () => {
  test('and voting differently changes the vote each time, while a double tap counts once', async () => {
    const at = await admitted();
    await town.zara.posts(`${at}/freeze`, { textRevision: 1 });
    await town.zara.reads(at, await town.passes({ days: 3 }));
    const vote = await tab(oren, at, `${at}/ballot`);
    const { log } = town.service.service.stores;
    for (const choice of ['yes', 'no', 'yes']) {
      await Promise.all([vote({ choice }), vote({ choice })]);
      expect((await oren.open(`${at}/receipt`)).text).toContain(`You voted ${choice}`);
    }
    expect(log.readAll(1, 10_000).filter(({ type }) => type.includes('ballot-cast'))).toHaveLength(3);
  });

  test('and offering another amount asks whether this is another load', async () => {
    await town.addsMaterial('glass');
    const page = `/lots/${await town.ownLot('glass', town.oren, '500')}/handover`;
    const offer = await tab(oren, page);
    const terms = { to: town.zara.id, passes: 'custody' };
    expect((await offer({ ...terms, amount: '50' })).status).toBe(303);
    const asked = await offer({ ...terms, amount: '60' });
    expect(asked.text).toContain(
      'You have already offered 50 kg to Zara. If this is another load, send the form again.',
    );
    const { location } = await oren.send(page, fieldsOn(asked.html, page));
    expect((await oren.open(location ?? '')).text).toContain('60 kg');
  });

  test('and writing another comment asks for confirmation in everyday words', async () => {
    const at = await admitted();
    const comment = await tab(oren, at, `${at}/comments`);
    await comment({ text: 'Slate' });
    const { text } = await comment({ text: 'Tiles' });
    expect(text).toContain('You have already sent this form with different details.');
    expect(text).not.toMatch(/idempotency/i);
  });
});

describe('a text that is too long', () => {
  test('comes back whole, with the limit and the excess', async () => {
    const at = await openSession();
    const note = `${'x'.repeat(5_000)}\r\nDecided.`;
    const { text, html } = await (await tab(zara, at, `${at}/notes`))({ note });
    expect(text).toContain('This can be at most 5,000 characters long. Shorten it by 9.');
    expect(fieldsOn(html, `${at}/notes`)['note']).toBe(note);
    expect(html).not.toMatch(/maxlength/i);
  });

  test('is still an answer to the same comment', async () => {
    const at = await admitted();
    const { id } = (await town.zara.posts(`${at}/comments`, { text: 'Slate?' })).body;
    const typed = { replyTo: id, text: 'x'.repeat(20_000) };
    const { html } = await oren.send(`${at}/comments`, typed);
    expect(fieldsOn(html, `${at}/comments`)).toMatchObject(typed);
  });
});
