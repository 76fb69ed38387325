// Alarms of several kinds, answers, turning back, overdue and finished tasks, corrected places, closing, joining and restarts in any
// order. The laws are checked against the log alone.
import { randomUUID } from 'node:crypto';
import { afterAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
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
      'task',
      'errand',
      'move',
      'join',
      'close',
    ),
  }),
  { minLength: 420, maxLength: 420 },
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
  const errands: { path: string; minute: number }[] = [];
  const misplaced: { id: string; minute: number }[] = [];
  const [script = []] = await fc.sample(fc.noBias(acts), { seed: SEED, numRuns: 1 });
  for (let minute = 0; minute <= LAST_MINUTE + 90; minute += 1) {
    await service.passTime(after(start, { minutes: minute }));
    if (minute % 47 === 46) {
      await service.close();
      service = await open();
      town = town.at(service.url);
    }
    for (const { id } of misplaced.filter((one) => one.minute === minute))
      await town.does(town.zara, `POST /incidents/${id}/location`, { newPlace: `Beside ${id}` });
    for (const { path } of errands.filter((one) => one.minute === minute))
      await town.tries(town.zara, `${path}/completion`, {});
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
      else if (act === 'move') {
        // Nobody else has confirmed the place of this one, so it can be corrected.
        const name = `Yard ${randomUUID()}`;
        const id = await raise({ site: await town.makes(town.zara, 'POST /places', { name, party: town.community }) });
        await town.does(person, `POST /incidents/${id}/responders`);
        misplaced.push({ id, minute: minute + 1 + site });
      } else if (act === 'answer') await town.tries(person, `${incident}/responders`);
      else if (act === 'close') await town.tries(person, `${incident}/closure`, { cause: 'Over.' });
      else if (act === 'turn back')
        for (const one of town.founders) await town.tries(one, `${incident}/responders/withdrawal`);
      else {
        const { body } = await town.tries(person, `${incident}/tasks`, { title: 'Look' });
        const path = `${incident}/tasks/${String(body['id'])}`;
        await town.tries(person, `${path}/taking`, { minutes: who === 0 ? 70 : 7 });
        if (act === 'errand') errands.push({ path, minute: minute + site });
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
      correctsPlace?: true;
      task?: string;
    }),
    type: type.split('.')[1],
    time,
    position,
  }));
}

test('no step is taken without cause, and an alarm with nobody on it goes further, however late it loses its helper', async () => {
  const events = await play();
  type Happened = (typeof events)[number];
  const joiningOf = (incident: string) => events.find((one) => one.partOf && one.incident === incident);
  const wholeOf = (incident: string) => joiningOf(incident)?.partOf ?? incident;
  const find = (incident: string, ...types: string[]) =>
    events.filter((one) => types.includes(one.type!) && wholeOf(one.incident) === wholeOf(incident));
  const endOf = ({ type, incident, by, task, position }: Happened) =>
    events.find((one) => {
      if (one.incident !== incident || one.position < position) return false;
      const isTakenBack =
        type === 'task-taken'
          ? /task-(overdue|finished)/.test(one.type!) && one.task === task
          : one.type === 'responder-turned-back' && one.by === by;
      return isTakenBack || one.correctsPlace;
    });
  const answersTo = ({ incident }: Happened) => find(incident, 'responder-set-out', 'task-taken');
  const steps = events.filter(({ type }) => type === 'alarm-escalated');

  for (const step of steps) {
    const before = (...types: string[]) => find(step.incident, ...types).filter((one) => one.position < step.position);
    const since = answersTo(step).filter(
      ({ time, position }) => time > msOf(step.raisedAt) && position < step.position,
    );
    const lastEnd = Math.max(0, ...since.map((answer) => endOf(answer)?.time ?? Infinity));
    expect([step, before('incident-closed')]).toEqual([step, []]);
    const first = before('alarm-escalated').findLast(({ kind, to }) => kind === step.kind && to === 'officers');
    const waitsFrom = step.to === 'members' ? (first?.time ?? Infinity) + 5 * MINUTE : msOf(step.raisedAt);
    expect([step, step.time >= Math.max(waitsFrom, lastEnd) + 5 * MINUTE]).toEqual([step, true]);
    // A step stands for the alarms that follow it closely, as a sensor's do.
    const hasLostAnswer = answersTo(step)
      .map(endOf)
      .some((end) => end && end.position < step.position && end.time >= (first?.time ?? 0));
    if (first && step.to === 'officers' && !hasLostAnswer)
      expect(msOf(step.raisedAt) - first.time).toBeGreaterThan(10 * MINUTE);
    if (step.to === 'members') {
      expect(step.kind).not.toBe('damage');
      expect(before('alarm-escalated').filter(({ to }) => to === 'members')).toEqual([]);
    }
  }

  const alarms = events.filter(({ type, repeats, passedOn }) => /opened|joined/.test(type!) && !repeats && !passedOn);
  const seen: Record<string, number> = { officers: 0, members: 0, otherKind: 0, turnedBack: 0, overdue: 0, finished: 0, moved: 0, late: 0 };
  for (const alarm of alarms) {
    const taken = find(alarm.incident, 'alarm-escalated');
    const closedAt = find(alarm.incident, 'incident-closed')[0]?.time ?? Infinity;
    const sameKind = find(alarm.incident, 'incident-opened', 'alarm-joined').filter(({ kind }) => kind === alarm.kind);
    const recent = answersTo(alarm).filter(({ time }) => time > alarm.time - HOUR);
    const covering = recent.filter(({ position }) => sameKind.some((one) => one.position < position));
    if (recent.some((one) => !covering.includes(one) && !endOf(one))) seen['otherKind']! += 1;
    const ends = covering.flatMap((answer) => endOf(answer) ?? []).filter(({ time }) => time >= alarm.time);
    for (const from of [alarm, ...ends]) {
      const isLeftAlone = (until: number) =>
        until < closedAt &&
        covering.every((answer) => answer.time > until || (endOf(answer)?.time ?? Infinity) <= from.time);
      const [first, second] = [from.time + 5 * MINUTE, from.time + 15 * MINUTE];
      if (!isLeftAlone(first)) continue;
      const why = from.correctsPlace ? 'moved' : (/overdue|finished/.exec(from.type!)?.[0] ?? 'turnedBack');
      if (from.time > alarm.time + HOUR) seen['late']! += 1;
      seen[from === alarm ? 'officers' : why]! += 1;
      const ofKind = taken.filter(({ kind, to }) => kind === alarm.kind && to === 'officers');
      expect([alarm, from, ofKind.some(({ time }) => time > alarm.time - HOUR && time <= first)]).toEqual([
        alarm,
        from,
        true,
      ]);
      // However often people were told before, somebody hears that the last helper is gone.
      const isLatest = !sameKind.some(({ position, time }) => position > alarm.position && time <= second);
      const wasInTime = covering.some((one) => endOf(one) === from && one.time < alarm.time + HOUR);
      if (isLatest && wasInTime && isLeftAlone(second))
        expect([alarm, from, taken.some(({ time }) => time > from.time && time <= second)]).toEqual([
          alarm,
          from,
          true,
        ]);
      if (alarm.kind === 'damage' || !isLeftAlone(second)) continue;
      seen['members']! += 1;
      expect([alarm, from, taken.some(({ to, time }) => to === 'members' && time <= second)]).toEqual([
        alarm,
        from,
        true,
      ]);
    }
  }
  expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([]);
  expect(events.some(({ partOf }) => partOf)).toBe(true);
}, 300_000);
