// Whom an unanswered alarm reaches by email and webhook, and what stops it.
import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { derivedId, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { insteadOfConnecting, openReceivers, type Receivers } from '../../personal/alerts/receivers.ts';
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
let restore: () => void;
let program: ReturnType<Receivers['webhook']>, siren: typeof program;

beforeAll(async () => {
  [mail, receivers] = [await smtpServer(), await openReceivers()];
  restore = insteadOfConnecting(() => connect(receivers.port, '127.0.0.1'));
  [program, siren] = [receivers.webhook('program'), receivers.webhook('siren', '&once=yes')];
  const argv = [...mailFlags(mail), '--webhooks', `${program.option} ${siren.option}`];
  town = await openTownWithYard({ argv, rules: { token: { days: 365 } } });
  const { zara, oren, iva, kim, lee, mara } = town;
  ned = await town.member('Ned');
  const people = { zara, oren, iva, kim, lee, mara, ned };
  for (const [name, person] of Object.entries(people)) await confirmAddress(mail, person, name);
});
afterAll(async () => {
  await town.close();
  await Promise.all([mail.close(), receivers.close()]);
  restore();
});

/** Mara raises an alarm at a new place, whose only contact is Kim. */
async function raiseAt(name: string, kind = 'leak', more = {}) {
  const site = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [town.kim.id] });
  await town.passes({ seconds: 1 });
  const id = await town.makes(town.mara, 'POST /incidents', { kind, site, ...more });
  await until(() => listEmailed(mail, `Alarm: .*${name}`).length > 0);
  return { id, site, path: `/incidents/${id}` };
}

const stepsOf = (incident: string) =>
  town.service.service.stores.log
    .readStream(`response-${incident}`)
    .flatMap(({ type, data }) => (type === 'incidents.alarm-escalated.v1' ? (data as { to: string }).to : []));

async function expectEmails(subject: string, names: readonly string[]): Promise<void> {
  await until(() => listEmailed(mail, subject).length >= names.length);
  expect(listEmailed(mail, subject)).toEqual(names.toSorted());
}

const textOf = async (path: string, who = town.mara) => (await (await browserOf(town.service, who.id)).open(path)).text;

test('an unanswered alarm goes to officers and its raiser, then to all members, who all get the all-clear', async () => {
  const { id, path } = await raiseAt('Digester');
  expect(await textOf(path)).toMatch(/I can deal with it.* keepers and stewards are alerted at \d\d:\d\d\./);
  await town.passes({ minutes: 4 });
  expect(stepsOf(id)).toEqual([]);
  await town.passes({ minutes: 1 });
  await expectEmails('Alarm: .*Digester', ['kim', ...OFFICERS, 'mara']);
  expect(await textOf(path, town.kim)).toMatch(/I’m on my way.* all members are alerted at \d\d:\d\d\./);
  await town.passes({ minutes: 9 });
  expect(stepsOf(id)).toEqual(['officers']);
  await town.passes({ minutes: 1 });
  await expectEmails('Alarm: .*Digester', ['kim', ...OFFICERS, 'mara', ...OFFICERS, 'mara', 'ned']);
  expect(await textOf(path)).not.toContain('are alerted at');
  expect(await textOf(path)).toContain('Nobody else will be alerted to this alarm.');

  const typesAt = (hook: typeof program) =>
    hook.bodies().flatMap(({ type, data }) => ((data as { id: string }).id === id ? type : []));
  await until(() => typesAt(program).length === 3);
  expect(typesAt(program)).toEqual(['alarm.raised', 'alarm.unanswered', 'alarm.unanswered']);
  expect(typesAt(siren)).toEqual(['alarm.raised']);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A valve.' });
  await expectEmails('All clear: .*Digester', ['iva', 'lee', 'mara', 'ned', 'oren', 'zara']);
});

test('turning back starts the five minutes again', async () => {
  const { id, path } = await raiseAt('Weir');
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ minutes: 20 });
  await town.does(town.kim, `POST ${path}/responders/withdrawal`);
  await town.passes({ minutes: 4 });
  expect(stepsOf(id)).toEqual([]);
  await town.passes({ minutes: 1 });
  expect(stepsOf(id)).toEqual(['officers']);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

test('so does giving back a task', async () => {
  const { id, path } = await raiseAt('Sluice');
  const task = `${path}/tasks/${await town.makes(town.kim, `POST ${path}/tasks`, { title: 'Shut it' })}`;
  await town.does(town.kim, `POST ${task}/taking`, { minutes: 60 });
  await town.passes({ minutes: 20 });
  expect(stepsOf(id)).toEqual([]);
  await town.does(town.kim, `POST ${task}/return`);
  await town.passes({ minutes: 15 });
  expect(stepsOf(id)).toEqual(['officers', 'members']);
});

test('an overdue task is no answer any more, not even once it is done', async () => {
  const { id, path } = await raiseAt('Culvert');
  const task = await town.makes(town.kim, `POST ${path}/tasks`, { title: 'Shut it' });
  await town.does(town.kim, `POST ${path}/tasks/${task}/taking`, { minutes: 10 });
  await town.passes({ minutes: 14 });
  expect(stepsOf(id)).toEqual([]);
  await town.passes({ minutes: 1 });
  expect(stepsOf(id)).toEqual(['officers']);
  await town.does(town.kim, `POST ${path}/tasks/${task}/completion`, {});
  await town.passes({ minutes: 15 });
  expect(stepsOf(id)).toEqual(['officers', 'members']);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

async function runErrand(path: string, who = town.mara) {
  const task = `${path}/tasks/${await town.makes(who, `POST ${path}/tasks`, { title: 'Ring Kai' })}`;
  await town.does(who, `POST ${task}/taking`, { minutes: 10 });
  await town.does(who, `POST ${task}/completion`, { report: 'No answer.' });
}

test('a finished errand does not silence a fire, but whoever did it and stays can', async () => {
  const { id, path } = await raiseAt('Barn', 'heat');
  await runErrand(path, town.oren);
  await town.passes({ minutes: 5 });
  expect(stepsOf(id)).toEqual(['officers']);
  expect(await textOf(path, town.oren)).toMatch(/I can deal with it.* all members are alerted at/);
  expect(await textOf(path, town.kim)).toContain('I’m on my way');
  await town.does(town.oren, `POST ${path}/responders`);
  await town.passes({ minutes: 30 });
  expect(stepsOf(id)).toEqual(['officers']);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A spark.' });
});

test('an alarm goes on when its helper turns back after two hours, and is emailed', async () => {
  const { id, path } = await raiseAt('Dam');
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ hours: 2 });
  await town.does(town.kim, `POST ${path}/responders/withdrawal`);
  await town.passes({ minutes: 5 });
  await expectEmails('Alarm: .*Dam$', ['kim', ...OFFICERS, 'mara']);
  await town.passes({ minutes: 10 });
  expect(stepsOf(id)).toEqual(['officers', 'members']);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

test('it stays quiet if another helper has come in those hours', async () => {
  const { id, path } = await raiseAt('Dyke');
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ hours: 2 });
  await town.does(town.lee, `POST ${path}/responders`);
  await town.does(town.kim, `POST ${path}/responders/withdrawal`);
  await town.passes({ minutes: 20 });
  expect(stepsOf(id)).toEqual([]);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

test('if the only helper turns back after the last step, the officers are told again, once', async () => {
  const { id, path } = await raiseAt('Ford');
  await town.passes({ minutes: 15 });
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ minutes: 10 });
  await town.does(town.kim, `POST ${path}/responders/withdrawal`);
  await town.passes({ hours: 2 });
  expect(stepsOf(id)).toEqual(['officers', 'members', 'officers']);
  await runErrand(path);
  await town.passes({ minutes: 20 });
  expect(stepsOf(id)).toHaveLength(3);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

test('turning back from yesterday’s alarm wakes nobody', async () => {
  const { id, path } = await raiseAt('Pond');
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST ${path}/responders/withdrawal`);
  await town.passes({ minutes: 20 });
  expect(stepsOf(id)).toEqual([]);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A branch.' });
});

test('an answer about damage is none about a later fire', async () => {
  const { site, path } = await raiseAt('Press', 'damage');
  await town.does(town.mara, `POST ${path}/responders`);
  await town.passes({ minutes: 20 });
  await town.does(town.oren, 'POST /incidents', { kind: 'heat', site });
  await town.passes({ minutes: 5 });
  await until(() => listEmailed(mail, 'Alarm: Fire.*Press').includes('zara'));
  expect(await textOf(path)).toContain('all members are alerted at');
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A spark.' });
});

test('whoever ran to the wrong place is told the right one, and must answer again', async () => {
  const { id, path } = await raiseAt('Kiln');
  const site = await town.makes(town.kim, 'POST /places', { name: 'Boathouse', party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [town.lee.id] });
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ minutes: 2 });
  await town.does(town.mara, `POST ${path}/location`, { site });
  await expectEmails('Alarm: .*Boathouse', ['kim', 'lee']);
  expect(mail.taken.at(-1)?.message).toContain('The place was wrong');
  expect(await textOf(path, town.kim)).toMatch(/^(?!.*One person is coming).*I’m on my way/);
  await town.passes({ minutes: 5 });
  expect(stepsOf(id)).toEqual(['officers']);
  await town.does(town.kim, `POST ${path}/responders`);
  await town.refuses('OnYourWayAlready', town.kim, `POST ${path}/responders`);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A pipe.' });
});

test('so is whoever answered it as part of the wrong place’s own incident', async () => {
  const { site, path } = await raiseAt('Lock', 'damage');
  const sent = mail.taken.length;
  const fire = await town.makes(town.mara, 'POST /incidents', { kind: 'heat' });
  await until(() => mail.taken.length >= sent + OFFICERS.length);
  await town.does(town.mara, `POST /incidents/${fire}/location`, { site });
  await town.does(ned, `POST ${path}/responders`);
  const right = await town.makes(town.kim, 'POST /places', { name: 'Granary', party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${right}`, { contacts: [town.lee.id] });
  await town.does(town.mara, `POST /incidents/${fire}/location`, { site: right });
  await expectEmails('Alarm: .*Granary', [...OFFICERS, 'ned']);
  for (const one of [path, `/incidents/${fire}`]) await town.does(town.kim, `POST ${one}/closure`, { cause: 'Over.' });
});

test('after an outage of mail, alarms go first and to the officers too, unless they are old and answered', async () => {
  const site = await town.makes(town.kim, 'POST /places', { name: 'Loft', party: town.community });
  await town.does(town.kim, `POST /incidents/plans/${site}`, { contacts: [town.kim.id] });
  const sent = mail.taken.length;
  mail.busy = true;
  await town.does(town.zara, 'POST /sessions', { title: 'Spring', place: 'Hall', beginsAt: town.in({ days: 20 }) });
  const answered = await town.makes(town.mara, 'POST /incidents', { kind: 'other' });
  await town.does(town.kim, `POST /incidents/${answered}/responders`);
  const id = await town.makes(town.mara, 'POST /incidents', { kind: 'leak', site });
  await town.passes({ hours: 2 });
  mail.busy = false;
  await town.passes({ minutes: 1 });
  await until(() => listEmailed(mail, '.*Spring').length > 0);
  const subjects = mail.taken.slice(sent).map(({ message }) => /^Subject: (.*)/m.exec(message)![1]!);
  expect(subjects.filter((subject) => subject.startsWith('Alarm'))).toEqual(subjects.slice(0, OFFICERS.length));
  expect(listEmailed(mail, 'Alarm: .*Loft')).toEqual(OFFICERS);
  for (const one of [id, answered]) await town.does(town.kim, `POST /incidents/${one}/closure`, { cause: 'Over.' });
  await expectEmails('All clear: .*Loft', ['iva', 'lee', 'oren', 'zara']);
});

test('a fresh alarm goes further although it repeats a tap that came an hour late', async () => {
  const { id, site } = await raiseAt('Mill', 'hurt', { tappedAt: town.ago(3_600_000) });
  await town.passes({ minutes: 3 });
  await town.does(town.lee, 'POST /incidents', { kind: 'hurt', site });
  await town.passes({ minutes: 15 });
  expect(stepsOf(id)).toEqual(['officers', 'members']);
});

test('the morning’s answer does not cover the night’s alarm, and the same person can answer again', async () => {
  const { id, site, path } = await raiseAt('Kiln');
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ hours: 11 });
  await town.refuses('OnYourWayAlready', town.kim, `POST ${path}/responders`);
  await town.does(town.mara, 'POST /incidents', { kind: 'hurt', site });
  await town.passes({ minutes: 5 });
  expect(await textOf(path, town.kim)).toMatch(/Nobody has answered the latest alarm.*I’m on my way/);
  await town.does(town.kim, `POST ${path}/responders`);
  await town.passes({ minutes: 30 });
  expect(stepsOf(id)).toEqual(['officers']);
});

test('a sensor that repeats neither postpones a step nor repeats one', async () => {
  const { id, site } = await raiseAt('Boiler', 'heat');
  for (const expected of [['officers'], ...Array.from({ length: 4 }, () => ['officers', 'members'])]) {
    await town.passes({ minutes: 10 });
    await town.does(town.mara, 'POST /incidents', { kind: 'heat', site });
    expect(stepsOf(id)).toEqual(expected);
  }
  await town.does(town.kim, `POST /incidents/${id}/closure`, { cause: 'A sensor.' });
});

test('damage and an undated report stop at the first step, and what is an hour old goes no further', async () => {
  const report = async (newPlace: string, more = {}) => {
    await town.does(town.mara, 'POST /sabotage', { newPlace, statement: 'Cut.', ...more });
    const { rows } = await town.reads<{ rows: { key: string; location: string }[] }>(town.mara, '/incidents');
    return rows.find(({ location }) => location === newPlace)!.key;
  };
  const incidents = [
    (await raiseAt('Fence', 'damage')).id,
    await report('Gate'),
    await report('Pump', { occurredAt: town.ago(600_000) }),
    await report('Shed', { occurredAt: town.ago(3_600_000) }),
    (await raiseAt('Silo', 'leak', { tappedAt: town.ago(3_600_000) })).id,
  ];
  await town.passes({ hours: 2 });
  expect(incidents.map(stepsOf)).toEqual([['officers'], ['officers'], ['officers', 'members'], [], []]);
});

test('an email that could not be sent is dropped once somebody has answered', async () => {
  const { path } = await raiseAt('Quay');
  mail.answers.set('oren@quay.example', '451 4.3.0 try again later');
  await town.passes({ minutes: 5 });
  const got = ['kim', 'iva', 'kim', 'lee', 'mara', 'zara'];
  await expectEmails('Alarm: .*Quay', got);
  await town.does(town.kim, `POST ${path}/responders`);
  mail.answers.clear();
  await town.passes({ minutes: 40 });
  await raiseAt('Lock', 'damage');
  expect(listEmailed(mail, 'Alarm: .*Quay')).toEqual(got.toSorted());
});

test('with 300 addresses, the last step is emailed to each once, first to those without a phone, and so is its all-clear', async () => {
  const { log, secrets } = town.service.service.stores;
  const put = (stream: string, ...events: Event[]) =>
    log.append({
      stream,
      expected: 'none',
      events: events.map((event) => catalogue.encode(event)),
      guards: [],
      commandId: randomUUID(),
      attempt: 0,
      metadata: { actor: 'system' },
    });
  await Promise.all(
    Array.from({ length: 300 }, async (_, n) => {
      const person = derivedId(randomUUID());
      const own = { person, contact: derivedId(person) };
      const address = secrets.seal(person, `p${n}@quay.example`);
      await put(`member-${person}`, { type: 'MemberAdmitted', data: { person, roles: ['member'], as: 'admitted' } });
      await put(
        `contact-${person}`,
        { type: 'ContactEntered', data: { ...own, address, until: town.in({ days: 1 }) } },
        { type: 'ContactConfirmed', data: own },
      );
    }),
  );
  const phones = ['kim', 'mara', 'zara'] as const;
  for (const name of phones) await town.does(town[name], 'POST /my-page/push', receivers.phone(name).subscription);
  const { id, path } = await raiseAt('Harbour');
  await town.passes({ minutes: 5 });
  const first = ['kim', ...OFFICERS, 'mara'];
  await expectEmails('Alarm: .*Harbour', first);
  const before = mail.taken.length;
  await town.passes({ minutes: 10 });
  expect(stepsOf(id)).toEqual(['officers', 'members']);
  const all = [...OFFICERS, 'mara', 'ned', ...Array.from({ length: 300 }, (_, n) => `p${n}`)];
  await expectEmails('Alarm: .*Harbour', [...first, ...all]);
  const order = mail.taken.slice(before).map(({ to }) => to.split('@')[0]);
  expect(order.slice(-3).toSorted()).toEqual(phones);
  await town.does(town.kim, `POST ${path}/closure`, { cause: 'A valve.' });
  await expectEmails(
    'All clear: .*Harbour',
    all.filter((name) => name !== 'kim'),
  );
}, 180_000);
