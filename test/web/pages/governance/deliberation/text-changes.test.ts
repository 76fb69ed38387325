// A suggested change, and "What changed?", say how each field of a proposal's text differs.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;
let atOren: Browser;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  atOren = await browserOf(town.service, town.oren.id);
});
afterAll(() => town.close());

const shed = { title: 'Build a second shed', prose: 'Some day.', measure: { kind: 'resolution' } };
const options = ['Cart', 'Baler'].map((title, index) => ({ ...shed, title, option: `option-${index + 1}` }));
const measure = { kind: 'choose-one', method: 'approval', options };
const machine = { title: 'A machine', prose: 'Choose one.', measure };

async function admitted(text: object): Promise<string> {
  const id = await town.makes(town.oren, 'POST /proposals', text);
  await town.does(town.oren, `POST /proposals/${id}/submission`);
  await town.does(town.zara, `POST /proposals/${id}/admission`);
  return id;
}

/** Returns the path of Iva's suggestion. */
async function suggest(change: object, text: object = machine): Promise<string> {
  const at = `/proposals/${await admitted(text)}/amendments`;
  return `${at}/${await town.makes(town.iva, `POST ${at}`, { ...text, ...change, against: 1 })}`;
}

const changesOn = async (path: string, reader = atOren) =>
  /What would change (.*) Removed · New/.exec((await reader.open(path)).text)?.[1]?.replaceAll(' :', ':');

test.each([
  [
    { measure: { ...measure, method: 'ranked' } },
    'How do members vote? Removed: Tick every option they accept New: Rank the options',
  ],
  [
    { measure: { ...measure, tie: 'lot' } },
    'What if there is a tie? Removed: Nothing changes New: A random draw decides',
  ],
  [{ privacy: 'secret' }, 'Who sees ballots Removed: Open ballot (the charter’s default) New: Secret ballot'],
])('a suggestion names only the setting that it changes, with both values: %#', async (change, said) => {
  expect(await changesOn(await suggest(change))).toBe(said);
});

test('a suggestion names the proposal to wait for, unless the reader may not see it', async () => {
  const visitor = new Browser(town.url);
  const named = 'Depends on Removed: No other proposal New: “Build a second shed”';
  expect(await changesOn(await suggest({ requires: [await admitted(shed)] }), visitor)).toBe(named);

  const onDraft = await suggest({ requires: [await town.makes(town.oren, 'POST /proposals', shed)] });
  expect(await changesOn(onDraft)).toBe(named);
  expect(await changesOn(onDraft, visitor)).toBe(
    'Depends on Removed: No other proposal New: a proposal that is not public',
  );
});

test('a suggestion to wait for another proposal of the same title shows as a change', async () => {
  const path = await suggest({ requires: [await admitted(shed)] }, { ...machine, requires: [await admitted(shed)] });
  expect(await changesOn(path)).toBe('Depends on Removed: “Build a second shed” New: “Build a second shed”');
});

test('“What changed?” names every setting that an accepted suggestion changed', async () => {
  const requires = [await admitted(shed)];
  const path = await suggest({ privacy: 'secret', requires, measure: { ...measure, method: 'ranked', tie: 'lot' } });
  const day = town.in({}).slice(0, 10);
  await town.passes({ days: 1 });
  await town.does(town.oren, `POST ${path}/acceptance`);
  expect((await atOren.open(`/record/compare?about=${path.split('/')[2]}&from=${day}`)).text).toContain(
    [
      'Now How do members vote? Tick every option they accept Rank the options',
      'What if there is a tie? Nothing changes A random draw decides',
      'Who sees ballots Open ballot Secret ballot',
      'Depends on No other proposal “Build a second shed”',
      'What happened in between',
    ].join(' '),
  );
});
