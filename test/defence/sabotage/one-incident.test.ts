// Several members report the same thing, and it stays one place, one incident and one question for a witness.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Somebody } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const statement = 'The lock was cut.';
const reports = (who: Somebody, newPlace: string) => town.makes(who, 'POST /sabotage', { newPlace, statement });

test('the response to a report that joins an incident names the place, and registers none', async () => {
  const first = await town.does(town.oren, 'POST /sabotage', { newPlace: 'North gate', statement });
  const second = await town.does(town.iva, 'POST /sabotage', { newPlace: 'North gate', statement });
  const [registered] = first.body['events'] as { type: string; data: { place: string } }[];
  expect(registered?.type).toBe('PlaceRegistered');
  expect(second.body['events']).toMatchObject([
    { type: 'SabotageReported', data: { place: registered?.data.place, location: 'North gate' } },
    { type: 'AlarmJoined' },
  ]);
});

test('Today asks about one report of an incident: the first that the reader can still confirm', async () => {
  const weir = [await reports(town.oren, 'Weir'), await reports(town.iva, 'Weir'), await reports(town.zara, 'Weir')];
  const quay = await reports(town.oren, 'Quay');
  const asked = async ({ id }: Somebody) => {
    const { html } = await (await browserOf(town.service, id)).open('/?waits=all');
    return [...weir, quay].filter((report) => html.includes(`/today/sabotage/${report}/saw-nothing`));
  };
  expect(await asked(town.mara)).toEqual([weir[0], quay]);
  expect(await asked(town.oren)).toEqual([weir[1]]);
  await town.does(town.mara, `POST /sabotage/${weir[0]}/corroborations`, {});
  expect(await asked(town.mara)).toEqual([weir[1], quay]);
});
