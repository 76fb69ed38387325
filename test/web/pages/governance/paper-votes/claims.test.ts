// Late is not on the roll and has voted all the same: stewards read why, and decide whether it counts, by pages alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { told, type Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';

journey();

let town: TestTown;
let late: Person;
let vote: string;
let page: string;
let [zara, oren, iva, hers]: Browser[] = [];

const finds = (steward: Browser | undefined, finding: string, reason = 'The minutes say so.') =>
  (steward as Browser).send(`${page}/${late.id}/findings`, { finding, reason });
const read = async (who: Browser | undefined) => (await (who as Browser).open(page)).text;

beforeAll(async () => {
  town = await openTown({ rules: { canvass: { days: 2 } } });
  const proposal = await town.proposal('ferry', []);
  late = await town.member('Late');
  await town.passes({ days: 3 });
  vote = `/proposals/${proposal}`;
  page = `${vote}/claims`;
  [zara, oren, iva, hers] = await Promise.all(
    [town.zara, town.oren, town.iva, late].map(({ id }) => browserOf(town.service, id)),
  );
});
afterAll(() => town.close());

test('somebody missing from the roll is offered a provisional ballot, which needs grounds', async () => {
  const claimant = hers as Browser;
  const steward = zara as Browser;
  const form = `${vote}/provisional-ballot`;
  expect((await claimant.open(vote)).html).toContain(`href="${form}"`);
  expect((await steward.open(vote)).text).not.toContain('Provisional');
  const groundless = await claimant.send(form, { choice: 'yes', grounds: '' });
  expect(groundless.text).toContain('Why should you be on the roll? Fill this in.');
  expect(groundless.html).toMatch(/value="yes *"[^>]*checked/);
  const cast = await claimant.send(form, { choice: 'yes', grounds: 'I was admitted at the spring meeting.' });
  expect(cast.location).toBe(vote);
  expect((await claimant.open(vote)).text).toContain('It counts if two stewards uphold your claim.');
  expect((await steward.open(vote)).html).toContain(`href="${page}"`);
});

test('resending a provisional ballot does not prove its choice', async () => {
  const send = async (choice: string) =>
    told(
      await late.puts(
        `${vote}/provisional-ballot`,
        { choice, grounds: 'I was admitted at the spring meeting.' },
        { key: 'once' },
      ),
    );
  expect(await send('yes')).toBe('200 ProvisionalBallotCast');
  expect([await send('yes'), await send('no')]).toEqual(['409 BallotAlreadyReceived', '409 BallotAlreadyReceived']);
});

test('people involved in the vote can read the claim, and others are asked to decide it', async () => {
  const texts = await Promise.all([zara, iva, oren].map(read));
  for (const text of texts)
    expect(text).toMatch(/One person claims a vote\. .*“I was admitted at the spring meeting\.”/);
  expect(texts.map((text) => text.includes('Their vote should count'))).toEqual([true, true, false]);
  expect(await read(hers)).toContain('Only a steward can do this');
});

test('a decision needs a reason, and the ballot counts once two stewards agree', async () => {
  expect((await finds(zara, 'upheld', '')).status).toBe(400);
  expect((await finds(zara, 'upheld')).location).toBe(page);
  expect(await read(iva)).toContain('Zara: it should count. The minutes say so.');
  await finds(iva, 'upheld');
  expect(await read(zara)).toContain('The vote counts.');
  expect((await (hers as Browser).open(vote)).text).toContain('Your claim was upheld, so your ballot counts.');
});
