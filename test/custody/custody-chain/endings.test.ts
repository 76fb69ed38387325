// Every way in which we stop holding a lot, dated by when it happened.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { browserOf } from '../../support/plain-browser.ts';
import { SEED } from '../../support/seed.ts';
import { kg } from '../../support/town-builders.ts';
import { openDealingTown, type DealingTown } from './town.ts';

let town: DealingTown;
beforeAll(async () => {
  town = await openDealingTown();
  await town.passes({ days: 30 });
});
afterAll(() => town.close());

/** The test's days are numbered from 0, which was 20 days ago. */
const day = (number: number) => town.in({ days: number - 20 });
const on = (number: number) => ({ occurredAt: day(number) });

const takeIn = (amount: number, number: number, more: object = {}) => town.takeIn(amount, { ...on(number), ...more });

const writeOff = (lot: string, cause: string, number: number, amount?: number) =>
  town.does(town.kim, `POST /lots/${lot}/write-offs`, {
    cause,
    reason: 'Gone',
    ...(cause === 'disposed' && { operation: 'D10' }),
    ...(amount && { quantity: kg(amount) }),
    ...on(number),
  });

async function addLoad(heap: string, amount: number, number: number) {
  const load = await takeIn(amount, number);
  await town.does(town.kim, `POST /lots/${heap}/merges`, { lots: [load], ...on(number) });
  return load;
}

async function count(lot: string, amount: number, number: number) {
  const lots = [{ lot, quantity: kg(amount) }];
  const id = await town.makes(town.kim, 'POST /counts', { place: town.place, lots, ...on(number) });
  await town.tries(town.lee, `POST /counts/${id}/lots/${lot}/confirmation`);
}

const numberOf = (time: string | null) => time && (Date.parse(time) - Date.parse(day(0))) / 86_400_000;

/** Such as `taken-in 0–8 used`. */
const timesOf = async (lot: string) =>
  (await town.chainOf(lot)).map(({ how, from, to, emptied }) =>
    `${how} ${numberOf(from)}–${numberOf(to) ?? ''} ${emptied?.how ?? ''}`.trim(),
  );

const splitOff = (heap: string, amount: number, number: number) =>
  town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(amount)], ...on(number) });

test.each(['used', 'disposed', 'lost', 'taken'])('a lot that was %s is held until then', async (cause) => {
  const lot = await takeIn(100, 0);
  await writeOff(lot, cause, 5);
  expect(await timesOf(lot)).toEqual([`taken-in 0–5 ${cause}`]);
});

test('a chain ends when the last of the lot went, and not with the entry that was typed last', async () => {
  const lot = await takeIn(100, 0);
  await writeOff(lot, 'used', 8, 90);
  await writeOff(lot, 'lost', 2);
  expect(await timesOf(lot)).toEqual(['taken-in 0–8 used']);
  expect(await town.chainOf(lot, `?on=${day(5).slice(0, 10)}`)).toHaveLength(1);
  expect(await town.chainOf(lot, `?on=${day(9).slice(0, 10)}`)).toEqual([]);
});

test('nobody holds a lot between its theft and its recovery, and a later part has both times', async () => {
  const lot = await takeIn(100, 0);
  await writeOff(lot, 'taken', 3);
  await town.does(town.kim, `POST /lots/${lot}/recoveries`, on(6));
  const times = ['taken-in 0–3 taken', 'recovered 6–'];
  expect([await timesOf(lot), await timesOf(await splitOff(lot, 5, 7))]).toEqual([times, times]);
  expect(await town.textOf(`/lots/${lot}`)).toContain('The last of it was taken without permission on');
});

test('a heap is not held while it is empty, and a part goes back only to when it was filled again', async () => {
  const heap = await takeIn(100, 0);
  const { part } = await town.sell(heap, 100, day(2));
  await addLoad(heap, 40, 6);
  expect(await timesOf(heap)).toEqual(['taken-in 0–2 split', 'refilled 6–']);
  expect((await town.chainOf(heap))[0]?.emptied).toEqual({ how: 'split', into: part });
  expect(await timesOf(part)).toEqual(['taken-in 0–2', 'handed-over 2–']);
  expect(await timesOf((await town.sell(heap, 5, day(9))).part)).toEqual(['refilled 6–9', 'handed-over 9–']);
  expect(await town.textOf(`/lots/${heap}`)).not.toContain('Who has held it');
});

test('a load that is entered late moves its heap’s beginning, so that a sale from it keeps its day', async () => {
  const heap = await takeIn(100, 5);
  await addLoad(heap, 40, 1);
  expect(await timesOf((await town.sell(heap, 10, day(3))).part)).toEqual(['taken-in 1–3', 'handed-over 3–']);
});

test('a lot that was used in a run is held until the run, and what a cancelled run made was never held', async () => {
  const { kim, lee, loom } = town;
  const lot = await takeIn(100, 0);
  const transfer = await town.makes(lee, `POST /lots/${lot}/offers`, { to: loom, passes: 'custody', ...on(1) });
  await town.does(kim, `POST /lots/${lot}/offers/${transfer}/acceptance`, on(1));
  const outputs = [{ material: await town.material('Sand'), quantity: kg(100) }];
  const run = await town.makes(kim, 'POST /runs', { facility: loom, inputs: [{ lot }], outputs, ...on(4) });
  expect(await timesOf(lot)).toEqual(['taken-in 0–1', 'handed-over 1–4 used']);
  const made = (await town.reads<{ outputs: { lot: string }[] }>(kim, `/runs/${run}`)).outputs[0]!.lot;
  expect(await timesOf(made)).toEqual(['made 4–']);
  const correction = await town.makes(kim, `POST /runs/${run}/cancellation`, { reason: 'Entered twice' });
  await town.tries(lee, `POST /runs/${run}/corrections/${correction}/confirmation`);
  expect([await timesOf(lot), await timesOf(made)]).toEqual([['taken-in 0–1', 'handed-over 1–'], []]);
});

describe('what was struck out', () => {
  test('was never held, also if it had gone into a heap', async () => {
    const heap = await takeIn(100, 0);
    await writeOff(heap, 'used', 2);
    const [alone, merged] = [await takeIn(50, 4), await addLoad(heap, 50, 4)];
    for (const lot of [alone, merged]) await town.correct(lot);
    expect([await timesOf(alone), await timesOf(merged)]).toEqual([[], []]);
    expect(await timesOf(heap)).toEqual(['taken-in 0–2 used']);
  });

  test('is not told as used up on its page', async () => {
    const [struck, used] = [await takeIn(50, 0), await takeIn(50, 0)];
    await town.correct(struck);
    await writeOff(used, 'used', 2);
    await town.passes({});
    const mara = await browserOf(town.service, town.mara.id);
    expect((await mara.open(`/lots/${struck}`)).text).toMatch(/This lot of \w+ was struck out/);
    expect((await mara.open(`/lots/${used}`)).text).toContain('Nothing is left');
  });

  test('does not begin a heap', async () => {
    const heap = await takeIn(100, 0);
    await addLoad(heap, 50, 4);
    await town.correct(heap);
    expect(await timesOf(heap)).toEqual(['taken-in 4–']);
  });

  test('does not end a chain', async () => {
    const lot = await takeIn(100, 0);
    const { body } = await writeOff(lot, 'taken', 3);
    await town.correct(lot, { entry: body['position'] });
    expect(await timesOf(lot)).toEqual(['taken-in 0–']);
  });
});

test('a load that is corrected down to what was used ended with that use', async () => {
  const lot = await takeIn(100, 0);
  await writeOff(lot, 'used', 3, 60);
  await town.correct(lot, { quantity: kg(60) });
  expect(await timesOf(lot)).toEqual(['taken-in 0–3 used']);
});

test('a count that found nothing ends a chain, until late entries explain all of its loss', async () => {
  const lot = await takeIn(100, 0);
  await count(lot, 0, 9);
  await writeOff(lot, 'used', 4, 40);
  expect(await timesOf(lot)).toEqual(['taken-in 0–9 counted']);
  await writeOff(lot, 'used', 2, 60);
  expect(await timesOf(lot)).toEqual(['taken-in 0–4 used']);
});

test('what a count found is held from the count on, although a late entry has taken all that was there before', async () => {
  const lot = await takeIn(10, 0);
  await count(lot, 10, 9);
  await writeOff(lot, 'used', 4, 10);
  expect(await timesOf(lot)).toEqual(['taken-in 0–4 used', 'found 9–']);
});

test('a cancelled sale of all of a heap leaves no gap', async () => {
  const heap = await takeIn(100, 0);
  const { sale, part } = await town.sell(heap, 100, day(3));
  await town.cancel(sale);
  expect([await timesOf(heap), await timesOf(part)]).toEqual([['taken-in 0–'], ['taken-in 0–3 merged']]);
});

test('the rest of a mistyped handover was never with the receiver', async () => {
  const { kim, dealer, community } = town;
  const material = await town.material('Tin');
  const lot = await takeIn(100, 0, { material });
  await town.does(kim, 'POST /sales', { to: dealer, lines: [{ lot }], ...on(3) });
  const [, sold] = await town.chainOf(lot);
  const { rows } = await town.reads<{ rows: { kind: string; since: number }[] }>(kim, `/movements?lot=${lot}`);
  await town.correct(lot, { entry: rows.find(({ kind }) => kind === 'handed-over')!.since, quantity: kg(10) });
  const ours = await town.reads<{ rows: { key: string }[] }>(kim, `/lots?material=${material}&owner=${community}`);
  expect(await town.chainOf(ours.rows[0]!.key)).toMatchObject([{ custodian: community, from: day(0), to: null }]);
  expect((await town.chainOf(lot))[1]).toEqual(sold);
});

test('a heap with more entries than are read still gives an old part its own beginning', async () => {
  const heap = await takeIn(100, 0);
  await writeOff(heap, 'used', 1);
  await addLoad(heap, 2000, 2);
  const part = await splitOff(heap, 10, 3);
  for (let n = 0; n < 3; n += 1)
    await town.does(town.kim, `POST /lots/${heap}/splits`, { parts: Array(190).fill(kg(1)), ...on(4) });
  await writeOff(heap, 'used', 6);
  expect([await timesOf(part), await timesOf(heap)]).toEqual([['refilled 2–'], ['taken-in 0–6 used']]);
});

test('a chain does not depend on the order in which its heap’s story was typed', async () => {
  const step = fc.constantFrom('load', 'load', 'some', 'all');
  const story = fc.array(fc.tuple(step, fc.constantFrom('used', 'lost'), fc.nat()), { minLength: 5, maxLength: 9 });
  const seen = new Set<string>();
  for (const steps of await fc.sample(story, { seed: SEED, numRuns: 12 })) {
    const heap = await takeIn(10, 0);
    const expected: string[] = [];
    let held = 10;
    let open: string | undefined = 'taken-in 0–';
    const acts = steps.map(([kind, cause, order], index) => {
      const number = index + 1;
      if (kind === 'load' || held === 0) {
        open ??= `refilled ${number}–`;
        held += 10;
        return { order, enter: () => addLoad(heap, 10, number) };
      }
      const amount = kind === 'all' ? held : 1;
      held -= amount;
      if (held === 0) {
        expected.push(`${open}${number} ${cause}`);
        open = undefined;
      }
      const body = { cause, reason: 'Gone', quantity: kg(amount), ...on(number) };
      return { order, body };
    });
    // What cannot be entered before an earlier load is entered again later, as a keeper would.
    const waiting = acts.toSorted((a, b) => a.order - b.order);
    for (let act = waiting.shift(); act; act = waiting.shift()) {
      if (act.enter) await act.enter();
      else if ((await town.tries(town.kim, `POST /lots/${heap}/write-offs`, act.body)).status !== 200)
        waiting.push(act);
    }
    const times = await timesOf(heap);
    expect(times).toEqual([...expected, ...(open ? [open] : [])]);
    for (const one of times) seen.add(one.split(' ')[0]!);
  }
  expect(seen).toContain('refilled');
});
