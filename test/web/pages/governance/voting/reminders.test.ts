// Seeing who has not voted, reminding them and sharing the vote, in a community without mail.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';

let town: TestTown;
let mara: Person;
let visitor: Browser;
let browsers: Record<'zara' | 'oren' | 'iva' | 'mara', Browser>;

beforeAll(async () => {
  town = await openTown({ rules: { reading: { seconds: 0 }, voting: { days: 3 } } });
  mara = await town.member('Mara');
  visitor = new Browser(town.service.url);
  const of = ({ id }: Person) => browserOf(town.service, id);
  const { zara, oren, iva } = town;
  browsers = { zara: await of(zara), oren: await of(oren), iva: await of(iva), mara: await of(mara) };
});
afterAll(() => town.close());

/** Opens a vote on Oren's proposal, and returns its address. */
async function voting(text: object = {}): Promise<string> {
  const draft = { title: 'Tea', prose: 'At four.', measure: { kind: 'resolution' }, ...text };
  const at = `/proposals/${(await town.oren.posts('/proposals', draft)).body.id}`;
  await town.oren.posts(`${at}/submission`);
  await town.zara.posts(`${at}/admission`);
  await town.zara.posts(`${at}/freeze`);
  await town.passes({ minutes: 1 });
  return at;
}

test('a steward sees who has not voted in a secret vote, also after a ballot is withdrawn', async () => {
  const at = await voting({ privacy: 'secret' });
  await browsers.mara.send(`${at}/ballot`, { choice: 'no' });
  expect((await browsers.zara.open(at)).html).toContain(`href="${at}/reminders"`);
  const { text } = await browsers.zara.open(`${at}/reminders`);
  expect(text).toMatch(/3 people have not voted.* Iva Tell them yourself Oren Tell them yourself Zara You/);
  expect(text).toContain('None of them gets emails or alerts');
  expect(text).not.toContain('Send a reminder');
  await browsers.mara.send(`${at}/ballot/withdrawal`);
  expect((await browsers.zara.open(`${at}/reminders`)).text).toMatch(/4 people have not voted.* Mara Tell/);
});

test('other members are led to the roll, and are told why they cannot remind', async () => {
  const at = await voting();
  expect((await browsers.mara.open(at)).html).not.toContain(`${at}/reminders`);
  expect((await browsers.mara.open(`${at}/reminders`)).location).toBe(`${at}/roll`);
  expect((await visitor.open(`${at}/reminders`)).location).toMatch(/^\/sign-in/);
  const { status, text } = await browsers.mara.send(`${at}/reminders`);
  expect([status, text]).toEqual([403, expect.stringContaining('Only a steward or the proposer can')]);
});

test('a second reminder is refused with the next possible time, and the page as of an earlier moment shows no reminder', async () => {
  const at = await voting();
  const { position } = (await mara.puts(`${at}/ballot`, { choice: 'yes' })).body;
  await browsers.oren.send(`${at}/reminders`);
  const { status, text } = await browsers.zara.send(`${at}/reminders`);
  expect(status).toBe(409);
  expect(text).toMatch(/sent already\. The next one is possible from tomorrow, .* Oren sent a reminder today/);
  const past = await browsers.zara.open(`${at}/reminders?asOf=${position}`);
  expect(past.text).toContain('3 people have not voted');
  expect(past.text).not.toMatch(/sent a reminder|Send it/);
});

test('any member gets a text to share in a chat, which names nobody whom visitors may not see', async () => {
  const at = await voting({
    title: 'Mara becomes a keeper',
    measure: { kind: 'grant-role', person: mara.id, role: 'keeper' },
  });
  const [, message] = /<code[^>]*>(Please vote[^<]*)/.exec((await browsers.mara.open(at)).html) ?? [];
  expect(message?.split('\n')).toEqual([
    expect.stringMatching(
      /^Please vote on “A member – proposed as a keeper” by \w+ \d+ \w+, \d\d:\d\d \(Lisbon time\)\.$/,
    ),
    town.service.url + at,
  ]);
  expect((await visitor.open(at)).text).not.toContain('Please vote');
});
