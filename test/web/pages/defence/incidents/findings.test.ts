// An incident is closed as an accident or a false alarm, somebody agrees, and it may be reopened.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Somebody } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let nils: Somebody, anke: Somebody;

beforeAll(async () => {
  town = await openTownWithYard();
  [nils, anke] = [await town.member('Nils'), await town.member('Anke')];
  await town.elects({ auditor: [anke.id] });
});
afterAll(() => town.close());

type Rows = { rows: Record<string, unknown>[] };

const ACCIDENT = { cause: 'The hose burst.', isAccident: true };
const SUSPECTS = /Petrovic|Rossi|Quispe/g;

const browser = ({ id }: Somebody) => browserOf(town.service, id);
const open = async (who: Somebody, path: string) => (await browser(who)).open(path);
const suspectsIn = (text: string) => [...new Set(text.match(SUSPECTS))].toSorted();
const printoutOf = async (who: Somebody, path: string) =>
  /<article class="paper incident-account">.*<\/article>/s.exec((await open(who, path)).html)?.[0] ?? '';
const newestIncident = async () => `/incidents/${(await town.reads<Rows>(town.zara, '/incidents')).rows[0]?.['key']}`;
const newSite = (name: string) => town.makes(town.kim, 'POST /places', { name, party: town.community });
const countReports = async () =>
  (await town.reads<{ sabotageReports: { count: number } }>(town.zara, '/dashboard')).sabotageReports.count;
const isAsked = async (who: Somebody, incident: string) =>
  (await town.reads<{ tasks: { kind: string; href: string }[] }>(who, '/my-page')).tasks.some(
    ({ kind, href }) => kind === 'findings' && href === incident,
  );

/** Mara names Petrovic, Nils as a witness names Rossi, and Lee's note names Quispe. */
async function suspect(newPlace: string, where: object = { newPlace }) {
  const id = await town.makes(town.mara, 'POST /sabotage', { ...where, statement: 'It was Petrovic.' });
  const [report, incident] = [`/sabotage/${id}`, await newestIncident()];
  await town.does(nils, `POST ${report}/corroborations`, { statement: 'I saw Rossi.' });
  await town.does(town.lee, `POST ${incident}/notes`, { text: 'Quispe has a saw.' });
  return { id, report, incident };
}

async function agreedAccident(...at: Parameters<typeof suspect>) {
  const suspected = await suspect(...at);
  const before = `?asOf=${await town.head()}`;
  await town.does(town.kim, `POST ${suspected.incident}/closure`, ACCIDENT);
  await town.does(town.mara, `POST ${suspected.incident}/agreement`);
  return { ...suspected, before };
}

describe.each([
  ['Accident', 'accident', 'closure', ACCIDENT],
  ['False alarm', 'false-alarm', 'false-alarm', { reason: 'The wind.' }],
])('closed as: %s', (name, state, route, body) => {
  test('is no sabotage in a count, a list or the account, also for a read key', async () => {
    const counted = await countReports();
    const { id, incident } = await suspect(`Shed ${route}`);
    await town.does(town.kim, `POST ${incident}/${route}`, body);
    expect(await countReports()).toBe(counted);
    expect(await printoutOf(town.zara, incident)).toMatch(new RegExp(`^(?!.*sabotage).*${name} at Shed`, 'is'));
    const key = { kind: 'read', name: 'Office', readsDefence: true };
    const token = (await town.does(town.zara, 'POST /access-keys', key)).body['secret'] as string;
    for (const reader of [town.zara, { id: '', token }]) {
      expect((await town.reads<Rows>(reader, '/incidents')).rows[0]).toMatchObject({ kind: 'other', kinds: ['other'] });
      for (const period of ['', `&from=${town.in({ days: -2 }).slice(0, 10)}`]) {
        expect(JSON.stringify(await town.reads(reader, `/sabotage?limit=50${period}`))).not.toContain(id);
        const { rows } = await town.reads<Rows>(reader, `/sabotage?state=${state}${period}`);
        expect(rows[0]).toMatchObject({ key: id, state, statement: null });
      }
    }
  });

  test('takes no more witnesses', async () => {
    const { report, incident } = await suspect(`Pond ${route}`);
    await town.does(town.kim, `POST ${incident}/${route}`, body);
    await town.refuses('ConfirmingEnded', town.zara, `POST ${report}/corroborations`, {});
    expect((await open(town.zara, incident)).text).not.toContain('Did you see it too?');
  });
});

describe('the accusations', () => {
  test('stay while one officer alone says so, and the reporter and the other officers are asked', async () => {
    const { incident } = await suspect('Kiln');
    await town.refuses('NoSuchFinding', town.mara, `POST ${incident}/agreement`);
    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    for (const who of [town.kim, nils]) await town.refuses('MayNotAgreeWithFinding', who, `POST ${incident}/agreement`);
    expect(suspectsIn(await printoutOf(town.zara, incident))).toEqual(['Petrovic', 'Quispe', 'Rossi']);
    const asked = [town.mara, town.lee, town.zara, town.kim, nils].map((who) => isAsked(who, incident));
    expect(await Promise.all(asked)).toEqual([true, true, true, false, false]);
    expect((await open(town.lee, incident)).html).toContain(`href="${incident}/agreement"`);
    expect((await open(town.lee, `${incident}/agreement`)).text).toMatch(/Agree that it was an accident.*hose burst/);
    await (await browser(town.lee)).send(`${incident}/agreement`);
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual([]);
    expect(await isAsked(town.mara, incident)).toBe(false);
    await town.refuses('AgreedAlready', town.mara, `POST ${incident}/agreement`);
  });

  test('are then read only by their authors and auditors, and printed for nobody', async () => {
    const { report, incident } = await agreedAccident('Mill');
    for (const [who, read] of [
      [town.zara, []],
      [town.mara, ['Petrovic']],
      [nils, ['Rossi']],
      [town.lee, ['Quispe']],
      [anke, ['Petrovic', 'Quispe', 'Rossi']],
    ] as const) {
      expect(suspectsIn((await open(who, incident)).html)).toEqual(read);
      expect(suspectsIn(JSON.stringify([await town.reads(who, report), await town.reads(who, incident)]))).toEqual(
        read,
      );
      expect(suspectsIn(await printoutOf(who, incident))).toEqual([]);
    }
  });

  test('of two reporters stay until the one agrees who has not closed it', async () => {
    const { incident } = await suspect('Gate');
    await town.does(town.kim, 'POST /sabotage', { incident: incident.split('/')[2], statement: 'The lock is cut.' });
    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    await town.refuses('MayNotAgreeWithFinding', town.kim, `POST ${incident}/agreement`);
    expect(suspectsIn((await open(town.zara, incident)).html)).toHaveLength(3);
    await town.does(town.mara, `POST ${incident}/agreement`);
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual([]);
  });

  test('stay if an officer makes himself the only reporter, and whoever raised the alarm can reopen it', async () => {
    const id = await town.makes(nils, 'POST /incidents', { kind: 'break-in', site: await newSite('Cage') });
    const incident = `/incidents/${id}`;
    await town.does(nils, `POST ${incident}/notes`, { text: 'I saw Rossi.' });
    await town.does(town.kim, 'POST /sabotage', { incident: id, statement: 'The lock is cut.' });
    await town.does(town.kim, `POST ${incident}/false-alarm`, { reason: 'A cat.' });
    await town.refuses('MayNotAgreeWithFinding', town.kim, `POST ${incident}/agreement`);
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual(['Rossi']);
    expect(await isAsked(town.zara, incident)).toBe(true);
    await town.does(nils, `POST ${incident}/reopening`);
  });

  test('stay if the reporter who closes it is an officer', async () => {
    const id = await town.makes(town.kim, 'POST /sabotage', { newPlace: 'Silo', statement: 'The lock is cut.' });
    const incident = await newestIncident();
    await town.does(nils, `POST /sabotage/${id}/corroborations`, { statement: 'I saw Rossi.' });
    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual(['Rossi']);
  });

  test('cannot be added to afterwards, where nobody would read them', async () => {
    const { incident } = await agreedAccident('Quay');
    await town.refuses('NotesEnded', nils, `POST ${incident}/notes`, { text: 'The camera shows it.' });
  });

  test('leave at once if the reporter herself calls it a false alarm', async () => {
    const { incident } = await suspect('Well');
    await town.does(town.mara, `POST ${incident}/false-alarm`, { reason: 'I was wrong.' });
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual([]);
    expect(await printoutOf(town.zara, incident)).toContain('Mara closed it as a false alarm.');
  });

  test('under a device’s alarm wait for a second officer, even if the first has raised it too', async () => {
    const site = await town.makes(town.kim, 'POST /places', { name: 'Tank', party: town.community });
    const { id, secret } = (await town.does(town.zara, 'POST /devices', { site, name: 'Door' })).body;
    const device = { id: id as string, token: secret as string };
    await town.does(device, 'POST /device-alarms', { kind: 'break-in' });
    await town.does(town.kim, 'POST /incidents', { site, kind: 'break-in' });
    const incident = await newestIncident();
    await town.does(nils, `POST ${incident}/notes`, { text: 'I saw Rossi.' });
    await town.does(town.kim, `POST ${incident}/false-alarm`, { reason: 'A cat.' });
    expect((await town.tries(device, `POST ${incident}/agreement`)).status).toBe(403);
    await town.refuses('MayNotAgreeWithFinding', town.kim, `POST ${incident}/agreement`);
    await town.does(town.lee, `POST ${incident}/agreement`);
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual([]);

    await town.does(town.zara, `POST ${incident}/reopening`);
    await town.passes({ minutes: 61 });
    await town.does(device, 'POST /device-alarms', { kind: 'break-in' });
    expect(await newestIncident()).not.toBe(incident);
  });

  test('stay away when the closing note is reworded, and come back if it no longer says accident', async () => {
    const { incident } = await agreedAccident('Ramp');
    const counted = await countReports();
    await town.does(town.lee, `PUT ${incident}/closure`, { ...ACCIDENT, cause: 'The old hose burst.' });
    expect(suspectsIn((await open(town.zara, incident)).html)).toEqual([]);
    await town.does(town.lee, `PUT ${incident}/closure`, { cause: 'Unknown.' });
    expect(suspectsIn((await open(town.zara, incident)).html)).toHaveLength(3);
    expect(await countReports()).toBe(counted + 1);
    await town.does(town.lee, `PUT ${incident}/closure`, ACCIDENT);
    await town.refuses('MayNotAgreeWithFinding', town.lee, `POST ${incident}/agreement`);
    await town.does(town.kim, `POST ${incident}/agreement`);
  });
});

describe('reopening', () => {
  test('is for the reporter and stewards, and brings back the words, the count and confirming', async () => {
    const { report, incident } = await agreedAccident('Barn');
    const counted = await countReports();
    const occurredAt = town.in({ days: -1 });
    await town.does(town.mara, `PUT ${report}/statement`, { statement: 'It was Petrovic, yesterday.', occurredAt });
    expect(await countReports()).toBe(counted);
    for (const who of [town.kim, nils]) await town.refuses('MayNotReopenIncident', who, `POST ${incident}/reopening`);
    expect((await open(town.mara, incident)).html).toContain(`href="${incident}/reopening"`);
    await (await browser(town.mara)).send(`${incident}/reopening`);
    const { text } = await open(town.zara, incident);
    expect(text).toMatch(/Suspected sabotage at Barn.*Reopened by Mara.*Did you see it too\?/);
    expect(suspectsIn(text)).toHaveLength(3);
    expect(await countReports()).toBe(counted + 1);
    await town.does(town.zara, `POST ${report}/corroborations`, {});
    await town.refuses('NoSuchFinding', town.zara, `POST ${incident}/reopening`);

    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    expect(suspectsIn((await open(town.zara, incident)).html)).toHaveLength(3);
    await town.does(town.zara, `POST ${incident}/reopening`);
    expect(await town.reads(town.zara, report)).toMatchObject({ state: 'confirmed', outcome: null });
  });

  test('does not tell an old fire as burning', async () => {
    const incident = `/incidents/${await town.makes(nils, 'POST /incidents', { kind: 'heat', site: await newSite('Forge') })}`;
    const emergency = /fire brigade|on their way/;
    expect((await open(town.mara, incident)).text).toMatch(emergency);
    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    await town.passes({ days: 1 });
    await town.does(town.zara, `POST ${incident}/reopening`);
    expect((await open(town.mara, incident)).text).not.toMatch(emergency);
    const { tasks } = await town.reads<{ tasks: { href: string }[] }>(town.mara, '/my-page');
    expect(tasks.filter(({ href }) => href === incident)).toMatchObject([{ urgency: 'normal' }]);
  });

  test('takes along the incidents that had joined it, as agreeing does', async () => {
    const { incident } = await suspect('Loft');
    const part = `/incidents/${await town.makes(nils, 'POST /incidents', { kind: 'leak' })}`;
    await town.does(nils, `POST ${part}/notes`, { text: 'Rossi again.' });
    await town.does(nils, `POST ${part}/location`, { newPlace: 'Loft' });
    await town.does(town.kim, `POST ${incident}/closure`, ACCIDENT);
    await town.refuses('NoSuchFinding', town.lee, `POST ${part}/agreement`);
    await town.does(town.mara, `POST ${incident}/agreement`);
    expect((await open(town.zara, incident)).text).toMatch(/^(?!.*Rossi).*Accident: Leak or gas at Loft/);
    await town.does(town.zara, `POST ${incident}/reopening`);
    expect(await town.reads(town.zara, part)).toMatchObject({ state: 'open', notes: [{ text: 'Rossi again.' }] });
  });
});

test('an earlier moment has a line that says how it ended, and does not bring the words back', async () => {
  const wilma = await town.representative(town.loom, 'Wilma');
  const { report, incident, before } = await agreedAccident('', { facility: town.loom });
  expect((await open(town.zara, incident + before)).text).toMatch(
    /^(?!.*(Petrovic|Rossi|Quispe)).*This turned out to be an accident\..*Suspected sabotage at Loom/,
  );
  expect((await open(wilma, report + before)).text).toMatch(/^(?!.*(Petrovic|Rossi)).*turned out to be an accident/);
  expect((await open(wilma, report)).text).toMatch(/^(?!.*(Petrovic|Rossi)).*Accident at Loom/);
  const agreed = `?asOf=${await town.head()}`;
  await town.does(town.zara, `POST ${incident}/reopening`);
  expect((await open(town.zara, incident + agreed)).text).toMatch(/This ending was later taken back.*Accident at Loom/);
});
