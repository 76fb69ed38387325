// Moving an alarm to the right place: who may, what goes along and what stays.
import { beforeEach, expect, test } from '@jest/globals';
import { incidentsView, listIncidentEntries, listWholeIncidents, type Alarm } from '#defence/incidents';
import { CloseFalseAlarm, LocateIncident, RaiseAlarm } from '#defence/incidents/incident.commands.ts';
import { ReportSabotage } from '#defence/sabotage/sabotage.commands.ts';
import { after, instantOf } from '#kernel';
import { InMemoryTown, idOf, refusal } from '../../custody/in-memory-town.ts';

let town: InMemoryTown;
let works: string, mill: string, barn: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['mara', 'nils', 'iva']) await town.member(name);
  await town.member('zara', 'steward');
  works = await town.party('works', 'facility');
  mill = await town.party('mill', 'facility');
  barn = await town.party('barn', 'facility');
});

async function raises(by: string, kind: RaiseAlarm['kind'], site?: string) {
  town.clock.advanceTo(after(instantOf(town.clock.now()), { minutes: 1 }));
  const { events } = await town.does(by, RaiseAlarm, { kind, ...(site && { site }) });
  const [{ data, position }] = events as [(typeof events)[number]];
  return { ...(data as Alarm & { repeats?: boolean }), key: String(position) };
}

/** @returns the incident that the alarm is in afterwards */
async function moves(by: string, incident: string, site: string, ...alarms: { key: string }[]) {
  const keys = alarms.length > 0 ? { alarms: alarms.map(({ key }) => key) } : {};
  const { events } = await town.does(by, LocateIncident, { incident, site, ...keys });
  return (events.at(-1)!.data as Alarm).incident;
}

const refused = async (sent: Promise<unknown>) => (await refusal(sent)).name;
const nameOf = (id: string | null) => ['mara', 'nils', 'iva', 'works', 'mill', 'barn'].find((one) => idOf(one) === id);
const countSentAgain = () =>
  town
    .events('AlarmJoined')
    .filter(({ data }) => 'passedOn' in (data as Alarm) && !(data as { repeats: boolean }).repeats).length;

/** Each open incident as a list shows it, with the alarms on its page. */
function shown() {
  const tables = town.tables(incidentsView);
  const viewer = { person: idOf('zara'), member: true, roles: [], parties: [] } as never;
  const lines = listWholeIncidents(tables, viewer, { state: 'open' }).rows.map((row) => {
    const alarms = listIncidentEntries(tables, row, { viewer, open: String }).alarms.filter(
      ({ passedOn }) => !passedOn,
    );
    expect(row.kinds.toSorted()).toEqual([...new Set(alarms.map(({ kind }) => kind))].toSorted());
    return `${nameOf(row.facility)}, by ${nameOf(row.by)}: ${alarms.map(({ by, kind }) => `${nameOf(by)} ${kind}`).join(', ')}`;
  });
  return lines.toSorted();
}

test('an alarm that joined another leaves it, with its second tap, and goes out again once', async () => {
  const { incident } = await raises('mara', 'damage', works);
  await raises('nils', 'heat', works);
  await raises('nils', 'heat', works);
  await raises('nils', 'hurt', works);
  await moves('nils', incident, mill);
  expect(shown()).toEqual(['mill, by nils: nils heat, nils heat, nils hurt', 'works, by mara: mara damage']);
  expect(countSentAgain()).toBe(1);
  expect(town.events('AlarmJoined').at(-1)?.data).toMatchObject({ kind: 'hurt', moved: { kinds: ['hurt', 'heat'] } });
  expect(await raises('iva', 'heat', works)).toMatchObject({ incident, repeats: false });
});

test('if it was the first, the incident stays with the alarms that joined it', async () => {
  const { incident } = await raises('mara', 'heat', works);
  await raises('nils', 'damage', works);
  const moved = await moves('mara', incident, mill);
  expect(shown()).toEqual(['mill, by mara: mara heat', 'works, by nils: nils damage']);
  const takesBack = (by: string, id: string) => town.does(by, CloseFalseAlarm, { incident: id, reason: 'Steam' });
  expect(await refused(takesBack('mara', incident))).toBe('MayNotCloseIncident');
  await takesBack('nils', incident);
  expect(shown()).toEqual(['mill, by mara: mara heat']);
  await takesBack('mara', moved);
});

test('only its raiser or a steward moves it, and a steward says which if there are several', async () => {
  const first = await raises('mara', 'damage', works);
  const { incident } = first;
  expect(await refused(moves('iva', incident, mill))).toBe('MayNotMoveAlarm');
  const second = await raises('nils', 'heat', works);
  expect(await refused(moves('nils', incident, mill, first))).toBe('MayNotMoveAlarm');
  expect(await refused(moves('zara', incident, mill))).toBe('NeedsAlarms');
  await moves('zara', incident, mill, second);
  expect(await refused(moves('zara', incident, mill, second))).toBe('NoSuchAlarm');
  expect(await refused(moves('zara', incident, mill))).toBe('NeedsAlarms');
  expect(await refused(moves('nils', incident, mill))).toBe('MayNotMoveAlarm');
  expect(shown()).toEqual(['mill, by nils: nils heat', 'works, by mara: mara damage']);
});

test('one of somebody’s two alarms can move alone', async () => {
  const { incident } = await raises('mara', 'damage', works);
  await moves('mara', incident, mill, await raises('mara', 'heat', works));
  expect(shown()).toEqual(['mill, by mara: mara heat', 'works, by mara: mara damage']);
});

test('it joins the incident at the right place, and can move on from there, or back', async () => {
  const { incident } = await raises('mara', 'damage', works);
  const { incident: there } = await raises('iva', 'leak', mill);
  await raises('nils', 'heat', works);
  await moves('nils', incident, mill);
  expect(shown()).toEqual(['mill, by iva: iva leak, nils heat', 'works, by mara: mara damage']);
  const moved = await moves('nils', there, barn);
  expect(shown()).toEqual(['barn, by nils: nils heat', 'mill, by iva: iva leak', 'works, by mara: mara damage']);
  await moves('nils', moved, works);
  expect(shown()).toEqual(['mill, by iva: iva leak', 'works, by mara: mara damage, nils heat']);
  expect(await raises('iva', 'leak', barn)).not.toMatchObject({ incident: moved });
});

test('an incident whose own alarm leaves stays for its part, and follows when that leaves too', async () => {
  const { incident } = await raises('mara', 'damage', works);
  await moves('nils', (await raises('nils', 'heat')).incident, works);
  await moves('mara', incident, mill);
  expect(shown()).toEqual(['mill, by mara: mara damage', 'works, by nils: nils heat']);
  await moves('nils', incident, mill);
  expect(shown()).toEqual(['mill, by mara: mara damage, nils heat']);
});

test('a steward can move everybody’s alarms at once, which leaves nothing behind', async () => {
  const first = await raises('mara', 'damage', works);
  const second = await raises('nils', 'heat');
  await moves('nils', second.incident, works);
  await moves('zara', first.incident, mill, first, second);
  expect(shown()).toEqual(['mill, by mara: mara damage, nils heat']);
  expect(countSentAgain()).toBe(2);
  expect(await raises('iva', 'leak', mill)).toMatchObject({ incident: first.incident });
});

test('alarms without a place get one together, and whose was another emergency moves theirs on', async () => {
  const { incident } = await raises('mara', 'hurt');
  await raises('nils', 'hurt');
  await moves('mara', incident, works);
  expect(shown()).toEqual(['works, by mara: mara hurt, nils hurt']);
  await moves('nils', incident, mill);
  expect(shown()).toEqual(['mill, by nils: nils hurt', 'works, by mara: mara hurt']);
});

test('a sabotage report stays at its place', async () => {
  const { incident } = await raises('mara', 'damage', works);
  await town.does('nils', ReportSabotage, { incident, statement: 'Cut.' });
  expect(await refused(moves('nils', incident, mill))).toBe('IncidentPlaceConfirmed');
  await moves('mara', incident, mill);
  expect(shown()).toEqual(['mill, by mara: mara damage', 'works, by nils: nils sabotage']);
});
