// Reads of confidential data are recorded. Each person sees who read theirs, and the auditor sees all reads.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { listen } from '../support/sse.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let [mara, nils, anke]: Person[] = [];

beforeAll(async () => {
  town = await openTown();
  [mara, nils, anke] = [await town.member('Mara'), await town.member('Nils'), await town.member('Anke')];
  await town.elects({ auditor: [anke.id] });
});
afterAll(() => town.close());

const found = async (who: Person | undefined, query = ''): Promise<unknown> => {
  const { rows } = (await (who as Person).reads(`/disclosures${query}`, await town.head())).body;
  return (rows as Record<string, unknown>[]).map(({ reader, matter, person }) => ({ reader, matter, person }));
};

test('given a proposed suspension, when Iva reads the reasons, then only Mara sees that she did, once per day', async () => {
  const of = mara as Person;
  const { iva, zara } = town;
  const path = `/members/${of.id}/suspension`;
  const moved = await zara.posts(path, { ground: 'disruption', reasons: 'She shouted the meeting down.' });
  const reads = async (who: Person) =>
    expect((await who.reads(path, moved)).body).toMatchObject({ reasons: 'She shouted the meeting down.' });
  await reads(iva);
  const once = { reader: iva.id, matter: 'suspension', person: of.id };
  expect(await found(mara)).toEqual([once]);
  const before = await town.head();
  for (const who of [iva, of, iva]) await reads(who);
  expect(await town.head()).toBe(before);
  await town.passes({ days: 1 });
  await reads(iva);
  expect(await found(mara)).toEqual([once, once]);
  expect([await found(nils), await found(nils, `?person=${of.id}`), await found(iva, `?reader=${iva.id}`)]).toEqual([
    [],
    [],
    [],
  ]);
});

test('given an auditor, when she reads the log and the disclosures, then she can filter by person and matter, and everybody sees that she looked', async () => {
  const auditor = anke as Person;
  const { iva } = town;
  expect(told(await auditor.reads('/events'))).toBe('200');
  expect(await found(anke, `?person=${mara?.id}&matter=suspension`)).toMatchObject([
    { reader: iva.id },
    { reader: iva.id },
  ]);
  expect(await found(anke, `?reader=${auditor.id}`)).toEqual([
    { reader: auditor.id, matter: 'disclosures', person: null },
    { reader: auditor.id, matter: 'log', person: null },
  ]);
  expect(await found(nils, '?matter=log')).toEqual([{ reader: auditor.id, matter: 'log', person: null }]);
  expect(told(await auditor.reads('/disclosures?matter=weather'))).toBe('400 MalformedRequest');
  // A steward's read is recorded too, unless it asks only for events that everybody may see.
  const { zara, oren } = town;
  for (const [who, events] of [
    [iva, ''],
    [nils as Person, ''],
    [zara, '?types=community.in-force.v1'],
  ] as const)
    expect(told(await who.reads(`/events${events}`))).toBe('200');
  const feed = await listen(`${oren.url}/feed`, { authorization: `Bearer ${oren.token}` });
  feed.close();
  expect(await found(nils, '?matter=log')).toMatchObject([
    { reader: oren.id },
    { reader: iva.id },
    { reader: auditor.id },
  ]);
});

test('given a member on the feed, when he is elected steward, then the feed ends before showing him more, and his access is recorded on each day he reconnects', async () => {
  const who = nils as Person;
  const follows = (after: number) =>
    listen(`${who.url}/feed`, { authorization: `Bearer ${who.token}`, 'last-event-id': String(after) });
  const asMember = await follows(await town.head());
  await town.elects({ steward: [who.id] });
  await asMember.ended;
  expect(asMember.comments.at(-1)).toBe('to be put on record');
  const recorded = async () => ((await found(anke, `?reader=${who.id}&matter=log`)) as unknown[]).length;
  expect(await recorded()).toBe(0);
  const asSteward = await follows(await town.head());
  expect(await recorded()).toBe(1);
  await town.passes({ days: 1 });
  await town.iva.posts('/invitations');
  await asSteward.ended;
  (await follows(await town.head())).close();
  expect(await recorded()).toBe(2);
});
