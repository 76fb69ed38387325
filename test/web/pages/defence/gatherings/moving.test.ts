// A gathering that moves takes its programme and its call for help along, and its helpers are asked again.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { shiftOf } from '#defence/gatherings';
import type { Duration } from '#kernel';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

const NOBODY = { id: '', token: undefined };
const HOUR = 3_600_000;
let town: TownWithYard;

beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const at = (days: number, hours = 0) => town.in({ days, hours } satisfies Duration);
const visit = async (path: string) => {
  await town.passes({});
  return new Browser(town.url).open(path);
};

interface Board {
  readonly until: string;
  readonly where: string;
  readonly state: string;
  readonly pledges: readonly { readonly state: string; readonly dueAt: string }[];
  readonly code: string;
}

/** A fair in five days, for which Kim and Pim have covered the need for two helpers. */
async function planFair(appeal: object = {}) {
  const { mara, kim, makes, does } = town;
  const programme = [
    { title: 'Kettles', startsAt: at(5, 1), endsAt: at(5, 2) },
    { title: 'Bicycles', startsAt: at(5, 3) },
  ];
  const plan = { title: 'Repair fair', where: 'Depot', startsAt: at(5), endsAt: at(5, 6), programme };
  const subject = await makes(mara, 'POST /gatherings', plan);
  const needs = [{ kind: 'hands', what: 'People at the door', amount: 2 }];
  const call = await makes(mara, 'POST /calls-for-help', {
    occasion: 'gathering',
    subject,
    title: 'Hands',
    where: 'Depot',
    until: plan.endsAt,
    needs,
    ...appeal,
  });
  const board = () => town.reads<Board>(mara, `/calls-for-help/${call}`);
  const link = `/help/${call}/${(await board()).code}`;
  const pledge = { need: 1, amount: 1, dueAt: plan.startsAt };
  await does(kim, `POST ${link}/pledges`, pledge);
  const { body } = await does(NOBODY, `POST ${link}/pledges`, { ...pledge, name: 'Pim' });
  const path = `/gatherings/${subject}`;
  const change = (changed: object) => does(mara, `PUT ${path}`, { ...plan, programme: [], ...changed });
  return { plan, path, call, link, board, change, pims: `${link}/pledges/${String(body['receipt'])}` };
}

test('its call follows, and pledges count again only once their helpers say that they still come', async () => {
  const { path, call, link, board, change, pims } = await planFair();
  expect((await board()).state).toBe('enough');
  await change({ where: 'Town hall', startsAt: at(12), endsAt: at(12, 6) });
  const asked = { state: 'unconfirmed', dueAt: at(12) };
  expect(await board()).toMatchObject({ until: at(12, 6), where: 'Town hall', state: 'open', pledges: [asked, asked] });

  expect((await visit(pims)).text).toMatch(
    /Are you still coming\? The gathering has moved\. It now starts on .*, at .?Town hall/,
  );
  const kim = await browserOf(town.service, town.kim.id);
  expect((await visit(path)).text).toMatch(/This gathering has moved\. It was planned for /);
  expect((await kim.open('/')).text).toMatch(/Moved: .?Repair fair.?\. Are you still coming\?/);
  await new Browser(town.url).send(`${pims}/confirmation`);
  await town.refuses('PledgeCountsAlready', NOBODY, `POST ${pims}/confirmation`);
  const { html } = await kim.open(`/calls-for-help/${call}`);
  const confirmed = await kim.send(/formaction="([^"]+\/confirmation)"/.exec(html)![1]!);
  expect(confirmed.location ?? confirmed.text).toBe(`/calls-for-help/${call}`);
  const coming = { state: 'on-its-way', dueAt: at(12) };
  expect(await board()).toMatchObject({ state: 'enough', pledges: [coming, coming] });
  await town.refuses('EnoughPledged', town.lee, `POST ${link}/pledges`, { need: 1, amount: 1, dueAt: at(12) });
  expect((await kim.open('/')).text).not.toContain('Are you still coming');
});

test('after two moves, others can take the places, and a confirmation is for the latest day', async () => {
  const { link, board, change, pims } = await planFair({ where: 'Side door', until: at(5, 1) });
  await change({ startsAt: at(12), endsAt: at(12, 6) });
  await town.does(NOBODY, `POST ${pims}/confirmation`);
  await change({ where: 'Town hall', startsAt: at(19), endsAt: at(19, 6) });
  await town.does(town.lee, `POST ${link}/pledges`, { need: 1, amount: 2, dueAt: at(19, 1) });
  await town.does(NOBODY, `POST ${pims}/confirmation`);
  expect(await board()).toMatchObject({
    until: at(19, 1),
    where: 'Side door',
    pledges: [
      { state: 'unconfirmed', dueAt: at(19) },
      { state: 'on-its-way', dueAt: at(19) },
      { state: 'on-its-way', dueAt: at(19, 1) },
    ],
  });
});

test('a later end, a new title or another spelling of the place asks nobody again', async () => {
  const { board, change } = await planFair();
  await change({ title: 'Big repair fair', where: 'depot.', endsAt: at(5, 8) });
  expect(await board()).toMatchObject({ until: at(5, 8), state: 'enough' });
});

test('the form says what will move before it moves the programme, and a cancelled item stays', async () => {
  const { plan, path, board } = await planFair();
  await town.passes({});
  const mara = await browserOf(town.service, town.mara.id);
  const { html } = await mara.open(`${path}/change`);
  const fieldsIn = (page: string) =>
    Object.fromEntries(
      [...page.slice(page.indexOf('<main')).matchAll(/<input\b[^>]*>/g)].flatMap(([input]) => {
        const [name, value] = ['name', 'value'].map((one) => new RegExp(` ${one}="([^"]*)"`).exec(input)?.[1]);
        const sent = input.includes('type="checkbox"') ? input.includes(' checked') && 'on' : value;
        return name && sent ? [[name, sent]] : [];
      }),
    );
  const typed = fieldsIn(html);
  const weekLater = new Date(Date.parse(`${typed['startsAt']}Z`) + 7 * 24 * HOUR).toISOString().slice(0, 16);
  const asked = await mara.send(`${path}/change`, { ...typed, startsAt: weekLater, 'programme.0.isCancelled': 'on' });
  expect(asked.text).toMatch(
    /2 items of the programme move with it.*Its call for help moves too\. 2 pledges count again only/,
  );
  expect((await board()).until).toBe(plan.endsAt);

  expect((await mara.send(`${path}/change`, fieldsIn(asked.html))).location).toBe(path);
  expect(await town.reads(town.mara, path)).toMatchObject({
    startsAt: at(12),
    endsAt: at(12, 6),
    programme: [
      { startsAt: at(12, 1), endsAt: at(12, 2), isCancelled: true, timing: 'later' },
      { startsAt: at(12, 3), timing: 'next' },
    ],
  });
  expect((await visit(path)).html).toMatch(/<s>.?Kettles.?<\/s><\/b>Cancelled/);
});

test('a program that knows neither setting leaves a call public and an item cancelled', async () => {
  const { plan, path, call, board, change } = await planFair({ isPublic: true });
  await change({ programme: [{ ...plan.programme[0], isCancelled: true }] });
  await change({ programme: plan.programme });
  expect(await town.reads(town.mara, path)).toMatchObject({ programme: [{ isCancelled: true }, { timing: 'next' }] });
  await change({ programme: [{ ...plan.programme[0], isCancelled: false }] });
  expect(await town.reads(town.mara, path)).toMatchObject({ programme: [{ timing: 'next' }] });

  const needs = [{ need: 1, kind: 'hands', what: 'People', amount: 2 }];
  await town.does(town.mara, `PUT /calls-for-help/${call}`, { title: 'Hands', where: 'Depot', until: at(6), needs });
  expect(await board()).toMatchObject({ isPublic: true });
});

test.each([
  ['a week later', 168, 168, 168],
  ['a week later, and opening an hour earlier', 167, 168, 168],
  ['a week earlier, and closing two hours later', -168, -166, -168],
  ['four hours later', 4, 4, 4],
  ['opening earlier', -1, 0, 0],
  ['opening earlier and closing later', -1, 1, 0],
])('%s moves the programme by the right number of hours', (_, start, end, hours) => {
  const setting = (from: number, to: number) => ({
    where: '',
    startsAt: new Date(from * HOUR).toISOString(),
    endsAt: new Date(to * HOUR).toISOString(),
  });
  expect(shiftOf({ from: setting(1000, 1006), to: setting(1000 + start, 1006 + end) })).toBe(hours * HOUR);
});

test('visitors see a call only if it is ticked and still runs, and never a name', async () => {
  const hidden = await planFair();
  expect((await visit(hidden.path)).html).not.toContain('/help/');

  const { path, call, link } = await planFair({ isPublic: true });
  const { text, html } = await visit(path);
  expect(text).toContain('People at the door');
  expect(text).not.toMatch(/Pim|Kim|Mara/);
  expect(html).toContain(`href="${link}"`);
  const position = await town.passes({});
  await town.does(town.mara, `POST /calls-for-help/${call}/end`);
  for (const address of [path, `${path}?asOf=${position}`]) expect((await visit(address)).html).not.toContain(link);
});
