// What Today says once an incident is over.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
beforeEach(async () => {
  town = await openTownWithYard();
});
afterEach(() => town.close());

const raises = (kind: string, site?: string) => town.makes(town.mara, 'POST /incidents', { kind, site });
const closes = (incident: string) => town.does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'Rust.' });
const todayOf = async ({ id }: Somebody) => (await (await browserOf(town.service, id)).open('/')).text;

test('members get the all-clear for a day and then find it among the news, and outsiders never do', async () => {
  const incident = await raises('leak', town.place);
  await town.passes({ days: 2 });
  expect(await todayOf(town.lee)).not.toContain('All clear');
  await closes(incident);
  expect((await todayOf(town.lee)).match(/(All clear )?Leak or gas at East yard Closed by Kim/g)).toEqual([
    'All clear Leak or gas at East yard Closed by Kim',
  ]);
  expect(await todayOf(town.rana)).not.toMatch(/All clear|Leak/);

  await town.passes({ days: 1 });
  await town.does(town.kim, `PUT /incidents/${incident}/closure`, { cause: 'A loose lid.' });
  const later = await todayOf(town.lee);
  expect(later).toMatch(/Since your last visit Leak or gas at East yard Closed by Kim/);
  expect(later).not.toContain('All clear');
});

test('a false alarm is labelled as such, and is listed below an alarm that is still open', async () => {
  await town.does(town.mara, `POST /incidents/${await raises('hurt')}/false-alarm`, { reason: 'A slip of the thumb.' });
  await raises('leak', town.place);
  expect(await todayOf(town.lee)).toMatch(
    /Leak or gas at East yard Help.* All clear False alarm: Injury Closed by Mara/,
  );
});

test('joined incidents get one all-clear, which disappears with the next alarm at that place', async () => {
  const whole = await raises('leak', town.place);
  const part = await raises('heat');
  await town.does(town.mara, `POST /incidents/${part}/location`, { site: town.place });
  await closes(whole);
  const today = await todayOf(town.lee);
  expect(today).toContain('All clear Fire or heat and leak or gas at East yard');
  expect(today.match(/Closed by/g)).toHaveLength(1);
  await raises('leak', town.place);
  expect(await todayOf(town.lee)).not.toContain('All clear');
});
