// Pages follow what happens later to the things that they tell of.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { openTown, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

const NOBODY = { id: '', token: undefined };
let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
});
afterAll(() => town.close());

async function open(path: string, who?: { readonly id: string }, headers = {}) {
  await town.passes({});
  return (who ? await browserOf(town.service, who.id) : new Browser(town.url, headers)).open(path);
}
const textOf = async (...page: Parameters<typeof open>) => (await open(...page)).text;

const plan = (title: string, hours: number) =>
  town.makes(town.mara, 'POST /gatherings', {
    title,
    where: 'Depot',
    startsAt: town.in({}),
    endsAt: town.in({ hours }),
  });
const goLive = (occasion: string, page: string) =>
  town.does(town.zara, 'POST /live', { occasion, page, sentence: 'We are here.', delayMinutes: 0 });
const stateOf = async (page: string) => (await town.reads(NOBODY, `/live/${page}`))['state'];

test('a forgotten live page ends by itself, and a new post revives it', async () => {
  const page = await plan('Fair', 30);
  await goLive('gathering', page);
  await town.passes({ hours: 29 });
  expect(await stateOf(page)).toBe('on');
  expect(await textOf('/')).toContain('Live now');
  await town.passes({ hours: 2 });
  await town.lot(await town.material(), 70);
  expect(await town.reads(NOBODY, `/live/${page}`)).toMatchObject({
    state: 'ended',
    figures: { takenIn: { amount: '0' } },
  });
  for (const path of ['/', '/stories', '/live']) expect(await textOf(path)).not.toContain('Live now');
  await town.does(town.zara, `POST /live/${page}/lines`, { text: 'Thank you all.' });
  expect(await stateOf(page)).toBe('on');
});

test('a cancelled gathering says so on its live page and on its helpers’ page', async () => {
  const subject = await plan('Swap', 5);
  await goLive('gathering', subject);
  const appeal = {
    title: 'Hands',
    where: 'Depot',
    until: town.in({ hours: 5 }),
    needs: [{ kind: 'hands', what: 'Door', amount: 1 }],
  };
  const call = await town.makes(town.mara, 'POST /calls-for-help', { occasion: 'gathering', subject, ...appeal });
  const { code } = await town.reads<{ code: string }>(town.mara, `/calls-for-help/${call}`);
  await town.does(town.mara, `POST /gatherings/${subject}/cancellation`, { reason: 'Storm' });
  for (const path of [`/live/${subject}`, `/help/${call}/${code}`])
    expect(await textOf(path)).toContain('The gathering is cancelled.');
});

test('in an incident that nobody closes, people stop being on their way, and its live page ends after a week', async () => {
  const incident = await town.makes(town.mara, 'POST /incidents', { site: town.place, kind: 'leak' });
  await town.does(town.kim, `POST /incidents/${incident}/responders`);
  await goLive('incident', incident);
  expect(await textOf(`/incidents/${incident}`, town.mara)).toContain('One person is coming');
  await town.passes({ days: 6 });
  expect(await textOf(`/incidents/${incident}`, town.mara)).toMatch(/Who set out earlier .?Kim/);
  expect(await stateOf(incident)).toBe('on');
  await town.passes({ days: 2 });
  expect(await stateOf(incident)).toBe('ended');
});

test('a request says that its lot is used up, or has gone to somebody who cannot answer', async () => {
  const { kim, rana, meridian } = town;
  const material = await town.material('Tin');
  const [empty, sold] = [await town.lot(material, 50), await town.lot(material, 50)];
  const ask = (lot: string) => town.makes(rana, 'POST /requests', { party: meridian, lot, purpose: 'Samples' });
  const [first, second] = [await ask(empty), await ask(sold)];
  await town.does(kim, `POST /lots/${empty}/write-offs`, { cause: 'taken', reason: 'Gone.' });
  await town.does(kim, 'POST /sales', { to: await town.party('external', 'Dealer'), lines: [{ lot: sold }] });
  expect(await textOf(`/requests/${first}`, kim)).toMatch(/is asking for tin.*Nothing is left of this lot/);
  expect(await textOf('/', kim)).not.toContain(' 0 kg');
  for (const path of ['/', `/requests/${second}`]) expect(await textOf(path, rana)).toMatch(/Dealer.? has the lot now/);
});

test('a date of a repeating meeting keeps its UID when it becomes the next, and when it moves', async () => {
  const { zara } = town;
  const meeting = { title: 'Yard meeting', place: 'Shed', beginsAt: town.in({ days: 8 }), repeats: 'weekly' };
  const first = await town.makes(zara, 'POST /sessions', meeting);
  async function uidsOf(session: string) {
    const response = await fetch(`${town.url}/sessions/${session}/calendar?waitFor=${await town.passes({})}`);
    return (await response.text()).replaceAll('\r\n ', '').match(/^UID:.*/gm)!;
  }
  const announced = await uidsOf(first);
  await town.does(zara, `POST /sessions/${first}/cancellation`, { reason: 'Storm' });
  const { followedBy: second } = await town.reads<{ followedBy: string }>(zara, `/sessions/${first}`);
  expect((await uidsOf(second)).slice(0, 2)).toEqual(announced.slice(1, 3));
  expect(await textOf(`/sessions/${first}`)).toContain('One of a series');

  await town.does(zara, `POST /sessions/${second}/move`, {
    beginsAt: meeting.beginsAt,
    place: 'Shed',
    following: true,
  });
  const moved = await uidsOf(second);
  expect(moved[0]).toBe(announced[1]);
  expect(new Set(moved).size).toBe(moved.length);
});

test('a barrier that a vote has lifted neither lasts nor asks to be ratified', async () => {
  const quick = await openTown({ rules: { reading: { hours: 1 }, voting: { days: 1 } } });
  try {
    const { zara, oren, iva, does } = quick;
    await quick.elects({ guardian: [iva.id] }, quick, { hours: 6 });
    const scope = { materials: 'all', parties: 'all-external', exceptions: [] };
    await does(iva, 'POST /barriers', {
      title: 'Gate',
      reasons: 'Trucks',
      scope,
      transit: 'return',
      until: quick.in({ days: 20 }),
    });
    const [{ key: barrier }] = (await quick.reads<{ rows: [{ key: string }] }>(zara, '/barriers')).rows;
    const read = async () => (await (await browserOf(quick.service, zara.id)).open(`/barriers/${barrier}`)).text;
    expect(await read()).toMatch(/lasts until.*Propose ratifying it/);

    const lifting = { title: 'Lift it', prose: 'They have left.', measure: { kind: 'lift-barrier', barrier } };
    const path = `/proposals/${await quick.makes(oren, 'POST /proposals', lifting)}`;
    await does(oren, `POST ${path}/submission`);
    for (const step of ['admission', 'freeze']) await does(zara, `POST ${path}/${step}`, { textRevision: 1 });
    await quick.passes({ hours: 2 });
    for (const voter of quick.founders) await does(voter, `PUT ${path}/ballot`, { choice: 'yes' });
    await quick.passes({ hours: 30 });
    expect(await read()).toMatch(/Lifted by a vote.*no longer has any effect/);
    expect(await read()).not.toMatch(/lasts until|ratif/);
  } finally {
    await quick.close();
  }
});

test('what members wrote is marked with the community’s language, on a page in another', async () => {
  const story = await town.makes(town.zara, 'POST /stories', { title: 'Our jars', text: 'We washed them.' });
  await town.does(town.zara, `POST /stories/${story}/publication`);
  const { html } = await open(`/stories/${story}`, undefined, { 'accept-language': 'de' });
  expect(html).toMatch(/<html lang="de".*<span lang="en">Our jars<.*<p lang="en">We washed them/s);
  expect((await open(`/stories/${story}`)).html.match(/ lang="en"/g)).toHaveLength(1);
});

test('a quoted refusal says why it names nobody, and the editor says so first', async () => {
  const { zara, rana, meridian } = town;
  const material = await town.material('Silk');
  await town.enacts('silk', [{ kind: 'untouchable', id: 'silk', materials: [material], parties: 'all-external' }]);
  const { body } = await town.tries(rana, 'POST /requests', {
    party: meridian,
    lot: await town.lot(material, 5),
    purpose: 'Ties',
  });
  const quote = {
    kind: 'refusal',
    subject: (body['details'] as { attempt: string }).attempt,
    position: await town.head(),
  };
  const path = `/stories/${await town.makes(zara, 'POST /stories', { title: 'No', text: 'They asked.', quote })}`;
  await town.does(zara, `POST ${path}/publication`);
  expect(await textOf(path)).toMatch(/Meridian.? asked for this(?!.*has the name)/);
  await town.decides({
    kind: 'change-rules',
    rules: { publicity: { totals: true, names: false, pictures: true } },
  });
  expect(await textOf(path)).toMatch(/Somebody asked for this.*charter does not allow publishing it/);
  expect((await open(`${path}/edit`, zara)).html).toMatch(/will not say who asked.*href="\/charter#publicity"/);
});
