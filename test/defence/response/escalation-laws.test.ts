// Alarms, answers, turning back, closing, joining and restarts in any order. The laws are checked against the log alone.
import { afterAll, expect, test } from '@jest/globals';
import fc from 'fast-check';
import { after, msOf, SimulatedClock } from '#kernel';
import { SEED } from '../../support/seed.ts';
import { startTestService } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { TestTown } from '../../support/town.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const SITES = 16;
const LAST_MINUTE = 150;

const acts = fc.array(
  fc.record({
    minute: fc.nat(LAST_MINUTE),
    site: fc.nat(SITES - 1),
    who: fc.nat(2),
    kind: fc.constantFrom('leak', 'hurt', 'damage'),
    act: fc.constantFrom(
      'alarm',
      'alarm',
      'alarm',
      'alarm',
      'answer',
      'answer',
      'turn back',
      'turn back',
      'task',
      'join',
      'close',
    ),
  }),
  { minLength: 260, maxLength: 260 },
);

const data = temporaryDirectory();
afterAll(() => data.remove());

async function play() {
  const clock = new SimulatedClock('2147-02-28T00:00:00.000Z');
  const open = () => startTestService({ data: data.path, clock });
  let service = await open();
  const start = '2147-03-01T00:00:00.000Z';
  await service.passTime(start);
  let town = await TestTown.found(service);
  const sites: string[] = [];
  for (let n = 0; n < SITES; n += 1)
    sites.push(await town.makes(town.zara, 'POST /places', { name: `Site ${n}`, party: town.community }));
  const latest: string[] = [];
  const [script = []] = fc.sample(acts, { seed: SEED, numRuns: 1, unbiased: true });
  for (let minute = 0; minute <= LAST_MINUTE + 20; minute += 1) {
    await service.passTime(after(start, { minutes: minute }));
    if (minute % 47 === 46) {
      await service.close();
      service = await open();
      town = town.at(service.url);
    }
    for (const { site, who, kind, act } of script.filter((one) => one.minute === minute)) {
      const person = town.founders[who]!;
      const incident = `POST /incidents/${latest[site]}`;
      const raise = async (where: object) => {
        const { body } = await town.does(person, 'POST /incidents', { kind, ...where });
        return (body['events'] as { data: { incident: string } }[])[0]!.data.incident;
      };
      if (act === 'alarm' || latest[site] === undefined) latest[site] = await raise({ site: sites[site] });
      else if (act === 'join')
        await town.tries(person, `POST /incidents/${await raise({})}/location`, { site: sites[site] });
      else if (act === 'answer') await town.tries(person, `${incident}/responders`);
      else if (act === 'close') await town.tries(person, `${incident}/closure`, { cause: 'Over.' });
      else if (act === 'turn back')
        for (const one of town.founders) await town.tries(one, `${incident}/responders/withdrawal`);
      else {
        const { body } = await town.tries(person, `${incident}/tasks`, { title: 'Look' });
        await town.tries(person, `${incident}/tasks/${String(body['id'])}/taking`, { minutes: 240 });
      }
    }
  }
  const events = service.service.stores.log.readAll(0, 100_000).filter(({ type }) => type.startsWith('incidents.'));
  await service.close();
  return events.map(({ type, time, position, data: own }) => ({
    ...(own as {
      incident: string;
      kind: string;
      by: string;
      to: string;
      raisedAt: string;
      partOf?: string;
      repeats?: boolean;
      passedOn?: true;
      resumes?: string[];
    }),
    type: type.split('.')[1],
    time,
    position,
  }));
}

test('no step is taken twice or while an answer covers it, and an unanswered alarm takes every step', async () => {
  const events = await play();
  const wholeOf = (incident: string) =>
    events.find((one) => one.type === 'incident-located' && one.incident === incident)?.partOf ?? incident;
  const find = (incident: string, ...types: string[]) =>
    events.filter((one) => types.includes(one.type!) && wholeOf(one.incident) === wholeOf(incident));
  const steps = events.filter(({ type }) => type === 'alarm-escalated');

  const names = steps.map(({ incident, kind, raisedAt, to }) => [incident, kind, raisedAt, to].join());
  expect(new Set(names).size).toBe(steps.length);
  for (const step of steps) {
    const before = (...types: string[]) => find(step.incident, ...types).filter((one) => one.position < step.position);
    const turnedBack = before('responder-turned-back');
    const standing = before('responder-set-out', 'task-taken').filter(
      ({ type, by, position }) =>
        type === 'task-taken' || !turnedBack.some((one) => one.by === by && one.position > position),
    );
    expect([step, standing.filter(({ time }) => msOf(step.raisedAt) < time + HOUR)]).toEqual([step, []]);
    expect([step, before('incident-closed')]).toEqual([step, []]);
    expect(step.time - msOf(step.raisedAt)).toBeLessThan(HOUR);
    const resumed = turnedBack.filter(({ resumes }) => resumes?.includes(step.incident)).map(({ time }) => time);
    const first = before('alarm-escalated').findLast(({ kind, to }) => kind === step.kind && to === 'officers');
    const waitsFrom = step.to === 'members' ? (first?.time ?? Infinity) + 5 * MINUTE : msOf(step.raisedAt);
    expect(step.time).toBeGreaterThanOrEqual(Math.max(waitsFrom, ...resumed) + 5 * MINUTE);
    // A step stands for the alarms that follow it closely, as a sensor's do.
    if (first && step.to === 'officers') expect(msOf(step.raisedAt) - first.time).toBeGreaterThan(10 * MINUTE);
    if (step.to === 'members') {
      expect(step.kind).not.toBe('damage');
      expect(before('alarm-escalated').filter(({ to }) => to === 'members')).toEqual([]);
    }
  }

  const alarms = events.filter(({ type, repeats, passedOn }) => /opened|joined/.test(type!) && !repeats && !passedOn);
  const owed = { officers: 0, members: 0, resumed: 0 };
  for (const alarm of alarms) {
    const taken = find(alarm.incident, 'alarm-escalated');
    const answers = find(alarm.incident, 'responder-set-out', 'task-taken', 'responder-turned-back', 'incident-closed');
    const isLeftAlone = (from: number, to: number) => !answers.some(({ time }) => from < time && time <= to);
    const hasFirstStep = (by: number) =>
      taken.some(
        ({ kind, to, time }) => kind === alarm.kind && to === 'officers' && time > alarm.time - HOUR && time <= by,
      );
    if (isLeftAlone(alarm.time - HOUR, alarm.time + 5 * MINUTE)) {
      owed.officers += 1;
      expect([alarm, hasFirstStep(alarm.time + 5 * MINUTE)]).toEqual([alarm, true]);
    }
    if (alarm.kind !== 'damage' && isLeftAlone(alarm.time - HOUR, alarm.time + 15 * MINUTE)) {
      owed.members += 1;
      const woken = taken.some(({ to, time }) => to === 'members' && time <= alarm.time + 15 * MINUTE);
      expect([alarm, woken]).toEqual([alarm, true]);
    }
    // Everybody turns back together, so the last to do so leaves no answer but a task.
    for (const { type, time, position } of answers) {
      const due = time + 5 * MINUTE;
      const isLast = !answers.some((one) => one.position > position && one.time <= due);
      const isRecent = alarm.time <= time && due < alarm.time + HOUR;
      if (type !== 'responder-turned-back' || !isLast || !isRecent || answers.some((one) => one.type === 'task-taken'))
        continue;
      owed.resumed += 1;
      expect([alarm, hasFirstStep(due)]).toEqual([alarm, true]);
    }
  }
  expect(Math.min(...Object.values(owed), events.filter(({ partOf }) => partOf).length)).toBeGreaterThan(0);
}, 300_000);
