// A device raises the alarm in its own name, at its own place, and only once.
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Alarm } from '#defence/incidents';
import { browserOf } from '../../support/plain-browser.ts';
import { runInBash, shellTest } from '../../support/shell.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { until } from '../../support/until.ts';
import { confirmAddress, listEmailed, mailFlags } from '../response/mail.ts';

const LEAK = { kind: 'leak', reading: 'Methane at 4.2%' };

let mail: SmtpServer;
let town: TownWithYard;
let sensor: { id: string; token: string };

async function addDevice(name: string) {
  const { id, secret } = (await town.does(town.zara, 'POST /devices', { site: town.place, name })).body;
  return { id: id as string, token: secret as string };
}

beforeEach(async () => {
  mail = await smtpServer();
  town = await openTownWithYard({ argv: mailFlags(mail) });
  await confirmAddress(mail, town.kim, 'Kim');
  await town.does(town.kim, `POST /incidents/plans/${town.place}`, { contacts: [town.kim.id] });
  sensor = await addDevice('Gas sensor');
});
afterEach(async () => {
  await town.close();
  await mail.close();
});

const raises = async (device = sensor, alarm: object = LEAK) =>
  (await town.does(device, 'POST /device-alarms', alarm)).body['incident'] as string;
const isRefused = (alarm: object = LEAK) => town.refuses('AlarmAlreadyRaised', sensor, 'POST /device-alarms', alarm);
const textOf = async (path: string) => (await (await browserOf(town.service, town.mara.id)).open(path)).text;
const emailed = () => listEmailed(mail, 'Alarm: ').length;
const lastEmail = () =>
  mail.taken
    .at(-1)!
    .message.replaceAll(/=\r?\n/g, '')
    .replaceAll(/\s+/g, ' ');

test('only a steward gives a device its key, and only for one of our places', async () => {
  await town.refuses('StewardRequired', town.kim, 'POST /devices', { site: town.place, name: 'Mine' });
  await town.refuses('NoSuchSite', town.zara, 'POST /devices', { site: town.meridian, name: 'Theirs' });
  await town.refuses('MalformedRequest', town.zara, 'POST /access-keys', { kind: 'device', name: 'Nowhere' });
  await town.refuses('DeviceKeyRequired', town.zara, 'POST /device-alarms', LEAK);
  await town.refuses('MalformedRequest', sensor, 'POST /device-alarms', { ...LEAK, site: town.loom });
});

test('the alarm, its emails, the record and the printed account name the device, and no person', async () => {
  const incident = await raises();
  expect(await town.reads(town.mara, `/incidents/${incident}`)).toMatchObject({
    place: town.place,
    by: sensor.id,
    alarms: [{ device: 'Gas sensor', reading: LEAK.reading }],
  });
  await until(() => emailed() === 1);
  expect(lastEmail()).toMatch(/reported by the device .*Gas sensor.*Methane at 4\.2%/);
  await town.passes({ minutes: 5 });
  await until(() => emailed() === 2);
  expect(lastEmail()).toMatch(/reported by the device .*Gas sensor.*Nobody is on it/);

  for (const text of (await textOf(`/incidents/${incident}`)).split('Account of an incident'))
    expect(text).toContain('The device “Gas sensor” raised the alarm: Leak or gas (“Methane at 4.2%”)');
  expect(await textOf('/record')).toMatch(/The device “Gas sensor” raised the alarm.*It read: “Methane at 4.2%”/);
  for (const path of ['/', '/defence', '/incidents', `/incidents/${incident}`])
    expect([path, /\ba member\b|somebody raised/i.exec(await textOf(path))]).toEqual([path, null]);
});

test('the spreadsheet of incidents names the device', async () => {
  await raises();
  const sheet = await fetch(`${town.url}/incidents.csv`, { headers: { authorization: `Bearer ${town.mara.token}` } });
  expect(await sheet.text()).toContain('Gas sensor');
});

test('after a false alarm, the device wakes the officers but not the town, for a day', async () => {
  const reaches = async () => {
    const incident = await raises();
    const alarm = town.service.service.stores.log.readAll(0).findLast(({ type }) => type.includes('incident-opened'));
    await town.does(town.kim, `POST /incidents/${incident}/false-alarm`, { reason: 'Nothing to see.' });
    return (alarm?.data as Alarm | undefined)?.escalatesTo;
  };
  expect(await reaches()).toBe('members');
  await town.passes({ hours: 23 });
  expect(await reaches()).toBe('officers');
  await town.passes({ hours: 24 });
  expect(await reaches()).toBe('members');
});

test('neither a fixed idempotency key nor a bare number as its reading silences a device', async () => {
  const headers = { authorization: `Bearer ${sensor.token}`, 'content-type': 'application/json' };
  const incidents = new Set<string>();
  for (const reading of [4.2, 4.2, '', null]) {
    const answer = await fetch(`${town.url}/device-alarms`, {
      method: 'POST',
      headers: { ...headers, 'idempotency-key': '7d9c1c0e-2f0b-4c57-9d53-0d1f6a3b8e11' },
      body: JSON.stringify({ kind: 'leak', reading }),
    });
    const { incident } = (await answer.json()) as { incident: string };
    await town.does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'A loose hose.' });
    await town.passes({ hours: 1 });
    incidents.add(incident);
  }
  expect(incidents.size).toBe(4);
});

test('a stuck sensor writes nothing and wakes nobody, until an hour after the incident was closed', async () => {
  const incident = await raises();
  await town.does(town.kim, `POST /incidents/${incident}/responders`);
  await town.passes({ hours: 2 });
  const [head, emails] = [await town.head(), emailed()];
  for (let n = 0; n < 30; n += 1) {
    await isRefused({ kind: 'leak', reading: `Methane at ${n}%` });
    await town.passes({ minutes: 11 });
  }
  expect([await town.head(), emailed()]).toEqual([head, emails]);

  await town.does(town.kim, `POST /incidents/${incident}/closure`, { cause: 'A loose hose.' });
  await town.passes({ minutes: 59 });
  await isRefused();
  await town.passes({ minutes: 1 });
  expect(await raises()).not.toBe(incident);
  await until(() => emailed() === emails + 1);
});

test('of many alarms at once, one is taken', async () => {
  const headers = { authorization: `Bearer ${sensor.token}`, 'content-type': 'application/json' };
  const send = () => fetch(`${town.url}/device-alarms`, { method: 'POST', headers, body: JSON.stringify(LEAK) });
  const answers = await Promise.all(Array.from({ length: 20 }, send));
  expect(answers.map(({ status }) => status).toSorted()).toEqual([200, ...Array(19).fill(409)]);
});

test('another kind of alarm is news, and so is a person who sees the leak', async () => {
  const incident = await raises();
  expect(await raises(sensor, { kind: 'heat' })).toBe(incident);
  await town.does(town.mara, 'POST /incidents', { site: town.place, kind: 'leak' });
  await town.does(town.lee, 'POST /incidents', { site: town.place, kind: 'leak' });
  await raises(await addDevice('Second sensor'));
  const { alarms } = await town.reads(town.mara, `/incidents/${incident}`);
  expect(alarms).toMatchObject([false, false, false, true, true].map((repeats) => ({ repeats })));
});

test('one steward revokes one key, and its alarms keep its name', async () => {
  const other = await addDevice('Heat sensor');
  const incident = await raises();
  await town.does(town.zara, `DELETE /access-keys/${sensor.id}`);
  await town.refuses('InvalidAccessKey', sensor, 'POST /device-alarms', { kind: 'heat' });
  await raises(other, { kind: 'heat', reading: '80 °C' });
  const headline = /Raised by the device “Gas sensor”.{0,50}\. The device “Heat sensor” raised the alarm: .*?80 °C/;
  expect(await textOf(`/incidents/${incident}`)).toMatch(headline);
});

shellTest('the manual’s line raises the alarm', async () => {
  const line = /^curl .*\/device-alarms.*$/m.exec(readFileSync('docs/api.md', 'utf8'))?.[0];
  const printed = await runInBash(`URL=${town.url} KEY=${sensor.token}\n${line}`, { url: town.url, data: '' });
  const { incident } = JSON.parse(printed) as { incident: string };
  expect(await town.reads(town.mara, `/incidents/${incident}`)).toMatchObject({ alarms: [{ device: 'Gas sensor' }] });
});
