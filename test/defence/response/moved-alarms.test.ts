// Who hears of an alarm that is moved to the right place, where it goes further, and who gets which all-clear.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openReceivers, type Receivers } from '../../personal/alerts/receivers.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { until } from '../../support/until.ts';
import { confirmAddress, listEmailed, mailFlags } from './mail.ts';

const OFFICERS = ['iva', 'kim', 'lee', 'oren', 'zara'];

let town: TownWithYard;
let ned: TownWithYard['mara'];
let mail: SmtpServer;
let receivers: Receivers;
let program: ReturnType<Receivers['webhook']>, siren: typeof program;

beforeAll(async () => {
  [mail, receivers] = [await smtpServer(), await openReceivers()];
  [program, siren] = [receivers.webhook('program'), receivers.webhook('siren', '&once=yes')];
  const argv = [...mailFlags(mail), '--webhooks', `${program.option} ${siren.option}`];
  town = await openTownWithYard({ argv, rules: { token: { days: 365 } } });
  ned = await town.member('Ned');
  const { zara, oren, iva, kim, lee, mara } = town;
  const people = { zara, oren, iva, kim, lee, mara, ned, pia: await town.member('Pia') };
  for (const [name, person] of Object.entries(people)) await confirmAddress(mail, person, name);
});
afterAll(async () => {
  await town.close();
  await Promise.all([mail.close(), receivers.close()]);
});

async function addPlace(name: string, contact: { id: string }) {
  const site = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [contact.id] });
  await town.passes({ seconds: 1 });
  return site;
}

async function sends(who: typeof ned, route: string, body: object) {
  const { events } = (await town.does(who, route, body)).body as { events: { data: { incident: string } }[] };
  return events.at(-1)!.data.incident;
}
const raises = (who: typeof ned, kind: string, site: string) => sends(who, 'POST /incidents', { kind, site });
const moves = (who: typeof ned, incident: string, site: string) =>
  sends(who, `POST /incidents/${incident}/location`, { site });
const closes = (incident: string) => town.does(town.zara, `POST /incidents/${incident}/closure`, { cause: 'Over.' });

const stepsOf = (incident: string) =>
  town.service.service.stores.log
    .readStream(`response-${incident}`)
    .filter(({ type }) => type === 'incidents.alarm-escalated.v1')
    .map(({ data }) => `${(data as { kind: string }).kind} ${(data as { to: string }).to}`);

async function expectEmails(subject: string, names: readonly string[]): Promise<void> {
  await until(() => listEmailed(mail, subject).length >= names.length);
  expect(listEmailed(mail, subject)).toEqual(names.toSorted());
}

const webhooksAbout = (hook: typeof program, place: string) =>
  (hook.verified() as { type: string; data: { location?: string } }[]).filter(({ data }) => data.location === place);

test('everybody who was told the wrong place hears the right one once, with the true time', async () => {
  const [wrong, right] = [await addPlace('Digester', town.kim), await addPlace('Boathouse', ned)];
  const damage = await raises(town.lee, 'damage', wrong);
  await town.does(town.kim, `POST /incidents/${damage}/responders`);
  await town.passes({ minutes: 20 });
  const raisedAt = town.in({});
  await raises(town.mara, 'heat', wrong);
  await town.passes({ minutes: 5 });
  await until(() => listEmailed(mail, 'Alarm: Fire.*Digester').includes('zara'));
  await town.passes({ minutes: 2 });
  const fire = await moves(town.mara, damage, right);
  await expectEmails('Alarm: Fire or heat at Boathouse', [...OFFICERS, 'mara', 'ned']);
  expect(mail.taken.at(-1)?.message.replaceAll(/=\r?\n/g, '')).toContain('needed there too: Damage at Digester');
  await until(() => webhooksAbout(program, 'Boathouse').length > 0);
  expect(webhooksAbout(program, 'Boathouse')).toMatchObject([{ data: { id: fire, raisedAt, movedFrom: damage } }]);
  expect(webhooksAbout(siren, 'Boathouse')).toEqual([]);

  // The officers have had it, so all members are next. Kim is at the digester, and no answer to it.
  await town.passes({ minutes: 9 });
  expect([stepsOf(damage), stepsOf(fire)]).toEqual([['heat officers'], []]);
  await town.passes({ minutes: 1 });
  expect([stepsOf(damage), stepsOf(fire)]).toEqual([['heat officers'], ['heat members']]);
  await until(() => listEmailed(mail, 'Alarm: .*Boathouse').includes('pia'));

  await closes(damage);
  await expectEmails('All clear: Damage at Digester', ['iva', 'kim', 'lee', 'mara', 'oren']);
  await closes(fire);
  await expectEmails('All clear: Fire or heat at Boathouse', ['iva', 'kim', 'lee', 'mara', 'ned', 'oren', 'pia']);
});

test('all members hear of each move once they were woken, and only the officers hear again that nobody is on it', async () => {
  const wrong = await addPlace('Kiln', town.kim);
  const incident = await raises(town.lee, 'damage', wrong);
  await raises(town.mara, 'leak', wrong);
  for (const minutes of [5, 10, 1]) await town.passes({ minutes });
  await until(() => listEmailed(mail, 'Alarm: .*Kiln').includes('pia'));
  const leak = await moves(town.mara, incident, await addPlace('Loft', ned));
  await expectEmails('Alarm: .*Loft', [...OFFICERS, 'mara', 'ned', 'pia']);
  await moves(town.zara, leak, await addPlace('Cellar', ned));
  await expectEmails('Alarm: .*Cellar', [...OFFICERS, 'mara', 'ned', 'pia']);
  for (const minutes of [5, 5, 10]) await town.passes({ minutes });
  expect(stepsOf(leak)).toEqual(['leak officers']);
  for (const one of [incident, leak]) await closes(one);
});

test('an alarm that was answered at the wrong place for over an hour goes further at the right one', async () => {
  const [wrong, right] = [await addPlace('Dock', town.kim), await addPlace('Ferry', town.lee)];
  const incident = await raises(town.lee, 'damage', wrong);
  await raises(town.mara, 'leak', wrong);
  await town.does(town.kim, `POST /incidents/${incident}/responders`);
  await town.passes({ minutes: 90 });
  const leak = await moves(town.mara, incident, right);
  for (const minutes of [5, 10]) await town.passes({ minutes });
  expect([stepsOf(incident), stepsOf(leak)]).toEqual([[], ['leak officers', 'leak members']]);
  for (const one of [incident, leak]) await closes(one);
});

test.each(['first', 'repeat'])('of two alarms of one kind, each goes further after the %s has moved', async (which) => {
  const [wrong, right] = [await addPlace(`Press ${which}`, town.kim), await addPlace(`Quarry ${which}`, town.lee)];
  const incident = await raises(town.mara, 'heat', wrong);
  await town.passes({ minutes: 1 });
  await raises(ned, 'heat', wrong);
  await town.passes({ minutes: 1 });
  const moved = await moves(which === 'first' ? town.mara : ned, incident, right);
  await town.passes({ minutes: 3 });
  expect([stepsOf(incident), stepsOf(moved)]).toEqual([['heat officers'], []]);
  await town.passes({ minutes: 2 });
  expect(stepsOf(moved)).toEqual(['heat officers']);
  await town.does(town.lee, `POST /incidents/${moved}/responders`);
  await town.passes({ minutes: 10 });
  expect([stepsOf(incident), stepsOf(moved)]).toEqual([['heat officers', 'heat members'], ['heat officers']]);
  for (const one of [incident, moved]) await closes(one);
});

test('an alarm that could not be sent yet gives way to the move’s message, but still rings a siren', async () => {
  const [wrong, right] = [await addPlace('Forge', town.kim), await addPlace('Granary', town.lee)];
  mail.busy = true;
  receivers.manners.set('program', 503).set('siren', 503);
  const incident = await raises(town.mara, 'leak', wrong);
  await town.passes({ seconds: 5 });
  await moves(town.mara, incident, right);
  await town.does(town.lee, `POST /incidents/${incident}/responders`);
  await town.passes({ seconds: 1 });
  mail.busy = false;
  receivers.forget();
  receivers.manners.clear();
  for (const minutes of [1, 2]) await town.passes({ minutes });
  await until(() => ['kim', 'lee'].every((name) => listEmailed(mail, 'Alarm: .*Granary').includes(name)));
  await until(() => [program, siren].every((hook) => webhooksAbout(hook, 'Granary').length > 0));
  await closes(incident);
  await until(() => listEmailed(mail, 'All clear: .*Granary').length > 0);
  const emailed = listEmailed(mail, 'Alarm: .*(Forge|Granary)');
  expect(emailed).toEqual([...new Set(emailed)]);
  expect([program, siren].map((hook) => hook.ids().length)).toEqual([1, 1]);
});

test('a steward moves a device’s alarm, which keeps its reading and mutes the device while it is open', async () => {
  const [wrong, right] = [await addPlace('Smithy', town.kim), await addPlace('Tannery', town.lee)];
  const { body } = await town.does(town.zara, 'POST /devices', { site: wrong, name: 'Probe' });
  const signals = () =>
    fetch(`${town.service.url}/device-alarms`, {
      method: 'POST',
      headers: { authorization: `Bearer ${String(body['secret'])}`, 'content-type': 'application/json' },
      body: JSON.stringify({ kind: 'heat', reading: '81 degrees' }),
    });
  const incident = await raises(town.mara, 'damage', wrong);
  expect((await signals()).ok).toBe(true);
  const { alarms } = await town.reads<{ alarms: { key: string }[] }>(town.zara, `/incidents/${incident}`);
  const move = { site: right, alarms: [alarms[1]!.key] };
  await town.refuses('MayNotMoveAlarm', town.mara, `POST /incidents/${incident}/location`, move);
  const moved = await sends(town.zara, `POST /incidents/${incident}/location`, move);
  await until(() => webhooksAbout(program, 'Tannery').length > 0);
  expect(webhooksAbout(program, 'Tannery')).toMatchObject([{ data: { device: 'Probe', reading: '81 degrees' } }]);
  await closes(incident);
  await town.passes({ hours: 2 });
  expect((await signals()).status).toBe(409);
  await closes(moved);
});

test('the incident’s page offers the move to the raiser and to stewards, and then leads to the alarm', async () => {
  const [wrong, right] = [await addPlace('Mill', town.kim), await addPlace('Weir', town.lee)];
  const path = `/incidents/${await raises(ned, 'damage', wrong)}`;
  await raises(town.mara, 'heat', wrong);
  const [mara, zara, kim] = await Promise.all(
    [town.mara, town.zara, town.kim].map(({ id }) => browserOf(town.service, id)),
  );
  expect((await kim!.open(path)).text).not.toContain('Wrong place?');
  expect((await kim!.open(`${path}/place`)).location).toBe(path);
  expect((await mara!.open(path)).text).toContain('Wrong place?');
  expect((await zara!.open(`${path}/place`)).text).toMatch(/Which alarm.*Ned.*Mara/);
  expect((await zara!.send(`${path}/place`, { place: right })).text).toContain('Choose at least one');
  const { html, text } = await mara!.open(`${path}/place`);
  expect(text).not.toContain('Which alarm');
  const [, field, key] = /name="(alarms[^"]+)" value="(\d+)"/.exec(html)!;
  const { location } = await mara!.send(`${path}/place`, { place: right, [field!]: key! });
  expect((await mara!.open(location!)).text).toMatch(/Fire or heat at Weir.*Raised by Mara/);
  const left = await kim!.open(path);
  expect(left.text).toMatch(/Damage at Mill.*Mara moved an alarm away from here: Fire or heat at Weir/);
  expect(left.html).toContain(`href="${location}"`);
});
