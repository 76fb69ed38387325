// An election in the room that leaves seats empty is run again.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { election, openAssembly, type Assembly } from './assembly.ts';

let a: Assembly;
let session: string;
let first: string;

/** Zara, Oren and Iva hold the three seats, and Rosa and João stand too. */
beforeEach(async () => {
  a = await openAssembly();
  first = await a.admitted('Elect three stewards', election(a.members.slice(0, 5), 3));
  session = await a.opens(await a.calls([first]), a.members.slice(0, 6));
  await a.triesVote(session, first);
});
afterEach(() => a.town.close());

async function decide(proposal: string, ...choices: string[]) {
  await a.cast(proposal, choices.length === 1 ? Array(6).fill(choices[0]) : choices);
  await a.town.passes({ minutes: 15 });
}

async function runAgain(by = a.iva) {
  const second = await a.town.makes(by, `POST /proposals/${first}/runoff`);
  await a.town.passes({});
  return second;
}

async function stewards() {
  const { rows } = await a.town.reads<{ rows: { person: string; roles: string[] }[] }>(a.zara, '/members');
  return rows.flatMap(({ person, roles }) => (roles.includes('steward') ? person : [])).toSorted();
}

const ids = (...people: { id: string }[]) => people.map(({ id }) => id).toSorted();

test('a steward who stands breaks the tie for the last seat, and only then do the old holders go', async () => {
  await decide(first, 'c0,c3,c2,c4', 'c0,c3,c2,c4', 'c0,c3,c2', 'c0,c3,c2', 'c0,c3,c4', 'c0,c3,c4');
  const second = await runAgain();
  expect(await a.shown(second)).toMatchObject({
    title: 'Second round: Elect three stewards',
    state: 'voting',
    privacy: 'secret',
    measure: { options: [{ option: 'c1' }, { option: 'c2' }, { option: 'c4' }] },
  });
  await a.town.refuses('NoSeatToFill', a.zara, `POST /proposals/${first}/runoff`);

  await decide(second, 'c4');
  expect(await stewards()).toEqual(ids(a.zara, a.oren, a.iva));
  await a.town.passes({ days: 2 });
  await a.town.passes({ minutes: 5 });
  expect(await stewards()).toEqual(ids(a.zara, a.rosa, a.joao));
  expect((await a.town.reads(a.zara, `/proposals/${second}/recount`))['agrees']).toBe(true);
});

test('a second round that leaves a seat empty replaces nobody, and is not run again', async () => {
  await decide(first, 'c3');
  const second = await runAgain();
  await decide(second, 'c4');
  await a.town.refuses('NoSeatToFill', a.zara, `POST /proposals/${second}/runoff`);
  await a.town.passes({ days: 3 });
  expect(await stewards()).toEqual(ids(a.zara, a.oren, a.iva, a.rosa, a.joao));
});

test('only a candidate can take their own name off the second ballot', async () => {
  await decide(first, 'c0,c3');
  await a.town.refuses('NotACandidate', a.zara, `POST /proposals/${first}/candidacy/withdrawal`);
  for (const one of [a.oren, a.iva]) await a.town.does(one, `POST /proposals/${first}/candidacy/withdrawal`);
  await a.town.refuses('StewardRequired', a.joao, `POST /proposals/${first}/runoff`);
  const second = await runAgain();
  expect((await a.shown(second)).measure.options).toMatchObject([{ option: 'c4' }]);
  await decide(second, 'c4');
  expect(await stewards()).toEqual(ids(a.zara, a.rosa, a.joao));
});

test('of two stewards who start it at once, one does', async () => {
  await decide(first, 'none');
  const replies = await Promise.all([a.zara, a.oren].map((by) => a.town.tries(by, `POST /proposals/${first}/runoff`)));
  expect(replies.map(({ status }) => status < 300).toSorted()).toEqual([false, true]);
});

test('a second round that lacks a quorum spares the first winners in a later ordinary vote too', async () => {
  await decide(first, 'c0,c3');
  const second = await runAgain();
  await decide(second, 'c4', '');
  await a.town.does(a.zara, `POST /proposals/${second}/freeze`, { textRevision: 1 });
  expect((await a.shown(second)).holders).toEqual(ids(a.oren, a.iva));
});

test('there is no second round once every seat is filled', async () => {
  await decide(first, 'c0,c1,c3');
  await a.town.refuses('NoSeatToFill', a.zara, `POST /proposals/${first}/runoff`);
});

test('a first-round winner who leaves takes only her own seat with her', async () => {
  await decide(first, 'c0,c3');
  const second = await runAgain();
  await decide(second, 'c4');
  await a.town.does(a.rosa, 'POST /membership/resignation');
  for (const time of [{ days: 2 }, { minutes: 5 }]) await a.town.passes(time);
  expect(await stewards()).toEqual(ids(a.zara, a.joao));
});
