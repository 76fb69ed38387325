// Words that were withdrawn or corrected are gone for readers, wherever and as of whenever they look.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../support/case-file.ts';
import type { Somebody } from '../support/person.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { bearer } from '../support/sse.ts';
import { openTownWithCast, type TownWithCast } from '../support/town-with-cast.ts';
import { fieldsOn } from '../web/form-fields.ts';

let town: TownWithCast;
const browsers = new Map<Somebody, Browser>();

beforeAll(async () => {
  town = await openTownWithCast();
  for (const who of [town.zara, town.kaito, town.mira, town.anke, town.arno])
    browsers.set(who, await browserOf(town.service, who.id));
});
afterAll(() => town.close());

const fetchText = async (who: Somebody, path: string) =>
  (await fetch(town.url + path, { headers: bearer(who) })).text();
const pageOf = async (who: Somebody, path: string) => (await browsers.get(who)!.open(path)).html;
const asOf = (path: string, position: number) => `${path}${path.includes('?') ? '&' : '?'}asOf=${position}`;

/** Where somebody finds a word: at these addresses, in the record and the export, today or at an earlier position. */
async function findWord(who: Somebody, word: string, paths: readonly string[], earlier: number): Promise<string[]> {
  await town.passes({});
  const found = [];
  for (const path of [...paths, '/record'].flatMap((one) => [one, asOf(one, earlier)]))
    if ((await fetchText(who, path)).includes(word) || (await pageOf(who, path)).includes(word)) found.push(path);
  for (const path of ['/events', '/my-page/data']) if ((await fetchText(who, path)).includes(word)) found.push(path);
  return found;
}

/** Mira reads the word at every address until it is taken back. Afterwards only its author, Anke and Arno do. */
async function expectGone(word: string, author: Somebody, paths: readonly string[], takeBack: () => Promise<unknown>) {
  const before = await town.passes({});
  expect(await findWord(town.mira, word, paths, before)).toEqual(expect.arrayContaining([...paths]));
  await takeBack();
  expect(await findWord(town.mira, word, paths, before)).toEqual([]);
  for (const who of [author, town.anke, town.arno])
    expect(await pageOf(who, asOf(paths[0] ?? '', before))).toContain(word);
  return before;
}

async function raiseAlarm(name: string) {
  const site = await town.makes(town.kaito, 'POST /places', { name, party: town.community });
  const incident = await town.makes(town.kaito, 'POST /incidents', { kind: 'damage', site });
  return { incident, path: `/incidents/${incident}` };
}

async function addNote(path: string, text: string): Promise<string> {
  const { position } = (await town.does(town.kaito, `POST ${path}/notes`, { text })).body;
  return `${path}/notes/${String(position)}/text`;
}

test('a note that is withdrawn takes the words of the report that quotes it along', async () => {
  const { incident, path } = await raiseAlarm('Tap');
  const [quoted, other] = [await addNote(path, 'Tomaz cut\nthe hose.'), await addNote(path, 'dawn')];
  const statement = 'At dawn: Tomaz cut the hose.';
  const report = `/sabotage/${await town.makes(town.kaito, 'POST /sabotage', { incident, statement })}`;
  await town.does(town.kaito, `DELETE ${other}`);
  expect(await town.reads(town.mira, report)).toMatchObject({ statement });
  await expectGone('Tomaz', town.kaito, [path, report, '/sabotage', '/defence'], () =>
    town.does(town.kaito, `DELETE ${quoted}`),
  );
  await town.refuses('StatementWithdrawnAlready', town.kaito, `DELETE ${report}/statement`);
  expect(await town.reads(town.anke, report)).toMatchObject({ wordings: [{ text: statement }, { text: null }] });
});

test('a corrected task and closing note stay in the feed, without their earlier words', async () => {
  const { path } = await raiseAlarm('Gutter');
  const task = `${path}/tasks/${await town.makes(town.kaito, `POST ${path}/tasks`, { title: 'Follow Ulrik' })}`;
  await town.does(town.kaito, `POST ${path}/closure`, { cause: 'Ulrik did it.', lost: 'Two sacks' });
  const before = await expectGone('Ulrik', town.kaito, [path, `${path}/response`], async () => {
    await town.does(town.kaito, `PUT ${task}`, { title: 'Follow the van' });
    await town.does(town.zara, `PUT ${path}/closure`, { cause: 'Hail.', lost: 'Two sacks' });
  });
  expect(await fetchText(town.mira, '/events')).toMatch(/incident-closed.*"cause":"…","lost":"Two sacks"/);
  expect(await pageOf(town.mira, asOf('/search?q=Ulrik', before))).not.toContain(path);
  expect(await pageOf(town.anke, asOf('/search?q=Ulrik', before))).toContain(path);
});

test('an edited comment and a withdrawn report of an attempt are gone', async () => {
  const proposal = `/proposals/${await town.admitted('A new gate')}`;
  const comment = `${proposal}/comments/${await town.makes(town.kaito, `POST ${proposal}/comments`, { text: 'Vasco lies.' })}`;
  const report = await town.makes(town.kaito, 'POST /reported-attempts', { channel: 'gate', statement: 'Vasco came.' });
  await expectGone('Vasco', town.kaito, [comment, '/reported-attempts'], async () => {
    await town.does(town.kaito, `PUT ${comment}`, { text: 'I doubt it.' });
    await town.does(town.kaito, `POST /reported-attempts/${report}/withdrawal`);
  });
});

test('a gathering loses its earlier title and places, and the announcements that were taken down', async () => {
  const plan = { where: 'The yard', startsAt: town.in({ days: 9 }), endsAt: town.in({ days: 10 }), programme: [] };
  const tea = { title: 'Tea', startsAt: plan.startsAt };
  const first = { ...plan, title: 'For Wanda', where: 'At Wanda’s', programme: [{ ...tea, where: 'Wanda’s porch' }] };
  const path = `/gatherings/${await town.makes(town.zara, 'POST /gatherings', first)}`;
  const announcement = await town.makes(town.zara, `POST ${path}/announcements`, { text: 'Wanda is ill.' });
  await expectGone('Wanda', town.zara, [path], async () => {
    await town.does(town.zara, `PUT ${path}`, { ...plan, title: 'A farewell', programme: [tea] });
    await town.does(town.zara, `DELETE ${path}/announcements/${announcement}`);
  });
});

test('the earlier words of a statement in a dispute are for its author and the judges', async () => {
  await town.addsMaterial('slate');
  const lot = await town.lot('slate', town.community);
  const path = `/cases/${await town.makes(town.kaito, 'POST /cases', { lot, statement: 'Xavier cheated.' })}`;
  const { statements } = await town.reads<{ statements: { key: string }[] }>(town.kaito, path);
  await expectGone('Xavier', town.kaito, [path], () =>
    town.does(town.kaito, `PUT ${path}/statements/${statements[0]?.key}`, { statement: 'It was short.' }),
  );
  expect(await town.reads(town.mira, path)).toMatchObject({ statements: [{ wordings: [{ text: 'It was short.' }] }] });
});

test.each(['before', 'during'])('an item that is taken off the agenda %s the meeting is gone', async (when) => {
  const { zara } = town;
  const word = `Ximena-${when}`;
  const meeting = { title: 'Round', place: 'Shed', beginsAt: town.in({ days: 1 }) };
  const items = [{ words: `${word} stole` }, { words: 'Tea' }, { words: 'The roof' }];
  const path = `/sessions/${await town.makes(zara, 'POST /sessions', { ...meeting, items })}`;
  if (when === 'during') {
    await town.passes({ days: 1 });
    await town.does(zara, `POST ${path}/opening`);
    await town.does(zara, `POST ${path}/notes`, { item: 3, note: 'It leaks.' });
  }
  const before = await town.passes({});
  expect(await findWord(town.mira, word, [path], before)).toEqual(expect.arrayContaining([path, '/events']));
  await town.does(zara, `PUT ${path}/agenda`, { items: [{ words: 'Tea' }] });
  expect(await findWord(town.mira, word, [path, `${path}/agenda`, `${path}/minutes`], before)).toEqual([]);
  expect(await pageOf(town.anke, asOf(path, before))).toContain(word);
  // An item with a note stays in the minutes.
  expect((await pageOf(town.mira, asOf(path, before))).includes('The roof')).toBe(when === 'during');
  await town.passes({ days: 3 });
});

test('minutes that are corrected before their approval say that they were, but not what they said', async () => {
  const { zara, mira, anke } = town;
  const meeting = { title: 'About Yolanda', place: 'Shed', beginsAt: town.in({ days: 1 }) };
  const id = await town.makes(zara, 'POST /sessions', { ...meeting, items: [{ words: 'Yolanda’s debt' }] });
  const path = `/sessions/${id}`;
  await town.passes({ days: 1 });
  await town.does(zara, `POST ${path}/opening`);
  const noted = await town.does(zara, `POST ${path}/notes`, { item: 1, note: 'Yolanda owes 200.' });
  const agree = (text: string) => town.makes(zara, `POST ${path}/agreements`, { item: 1, text });
  const [corrected, struck] = [await agree('Ask Yolanda'), await agree('Sue Yolanda')];
  const objection = await town.makes(zara, `POST ${path}/objections`, { statement: 'Yolanda paid.' });
  const { agenda } = await town.reads<{ agenda: { id: string }[] }>(zara, path);
  const file = `/case-files/meeting/${id}?with=names`;
  const copies = [`${path}/minutes`, path, `${path}/agenda`, `${path}/calendar`, '/calendar', '/sessions', file];

  const before = await expectGone('Yolanda', zara, [...copies, '/agreements', `/agreements/${corrected}`], async () => {
    await town.does(zara, `PUT ${path}/agenda`, { items: [{ id: agenda[0]?.id, words: 'Yolanda’s loan' }] });
    await town.does(zara, `POST ${path}/close`);
    const wording = `${path}/items/${agenda[0]?.id}/wording`;
    await town.refuses('MayNotConvene', mira, `PUT ${wording}`, { words: 'A debt' });
    expect(await pageOf(zara, path)).toContain(wording);
    await browsers.get(zara)!.send(wording, { ...fieldsOn(await pageOf(zara, wording), wording), words: 'A debt' });
    await town.does(zara, `PUT ${path}/title`, { title: 'About a debt' });
    for (const note of ['Yolanda owes 100.', 'A member owes 100.'])
      await town.does(zara, `POST ${path}/notes`, { item: 1, note });
    await town.does(zara, `PUT ${path}/agreements/${corrected}`, { text: 'Ask her' });
    await town.does(zara, `DELETE ${path}/agreements/${struck}`);
    await town.does(zara, `DELETE ${path}/objections/${objection}`);
  });

  expect(await pageOf(mira, asOf('/search?q=Yolanda', before))).not.toContain(path);
  expect(await pageOf(zara, `${path}/minutes`)).toMatch(/no-print[^>]*>Hidden from other readers: .{0,9}Sue Yolanda/);
  const markdown = await fetchText(zara, `${path}/minutes`);
  expect(markdown).toMatch(/^(?!.*Yolanda).*owes 100\..*Changed by.*Changed by.*Ask her.*Changed by.*Struck out by/s);
  const passedOn = await pageOf(anke, file);
  const { summary } = verifyCaseFile(Buffer.from(passedOn), await keyShownTo(browsers.get(mira)!), catalogue);
  expect(passedOn).not.toContain('Yolanda');
  expect(summary.findings.meeting?.text.changes.filter(({ of }) => of === 'note')).toHaveLength(2);
  const proofFor = (who: Somebody) => fetchText(who, `/record/proofs/${String(noted.body['position'])}`);
  const contentsOf = (proof: string) => Buffer.from(/^extra (.*)/m.exec(proof)?.[1] ?? '', 'base64').toString();
  expect(contentsOf(await proofFor(anke))).toContain('Yolanda');
  expect([await proofFor(mira), contentsOf(await proofFor(mira))]).toEqual([
    expect.stringContaining('tlog-proof'),
    expect.not.stringContaining('Yolanda'),
  ]);
});
