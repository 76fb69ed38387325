// Alarms: which incident they belong to, whom they alert, and who can close it.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { communityView } from '#community';
import { ReportSabotage } from '#defence/sabotage/sabotage.commands.ts';
import {
  AddIncidentNote,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
  LocateIncident,
  RaiseAlarm,
  SaveAlarmPlan,
} from '#defence/incidents/incident.commands.ts';
import { peopleToAlert, incidentsView, type Alarm } from '#defence/incidents';
import { after } from '#kernel';
import { InMemoryTown, idOf, MIDSUMMER, refusal, type SentOn } from '../../custody/in-memory-town.ts';

let town: InMemoryTown;
let works: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['mara', 'nils', 'iva']) await town.member(name);
  await town.member('zara', 'steward');
  works = await town.party('works', 'facility');
});

async function raises(by: string, alarm: Partial<RaiseAlarm> = {}, on?: SentOn) {
  const { events } = await town.does(by, RaiseAlarm, { kind: 'leak', site: works, ...alarm }, on);
  const [{ type, data }] = events as [(typeof events)[number]];
  return { type, ...(data as Alarm & { readonly repeats?: boolean }) };
}

const incidents = () => [...town.tables(incidentsView).incident.scan()];
const alerted = (alarm: Alarm, canBeReached: (person: string) => boolean = () => true) =>
  peopleToAlert(alarm, town.tables(communityView), canBeReached).toSorted();
const people = (...names: string[]) => names.map(idOf).toSorted();
const refused = async (sent: Promise<unknown>) => (await refusal(sent)).name;

describe('an alarm', () => {
  test('is raised by members only, at a place or a facility', async () => {
    expect(await refused(raises('works-agent'))).toBe('MayNotRaiseAlarm');
    expect(await refused(raises('mara', { site: await town.party('meridian', 'external') }))).toBe('NoSuchSite');
    expect(await raises('mara')).toMatchObject({ type: 'IncidentOpened', facility: works });
  });

  test('alerts the contacts, or all keepers and stewards if there is no other contact, but never the person who raised it', async () => {
    expect(alerted(await raises('mara'))).toEqual(people('kaito', 'zara'));
    await town.does('kaito', SaveAlarmPlan, { site: works, contacts: people('kaito') });
    expect(alerted(await raises('mara'))).toEqual(people('kaito'));
    expect(alerted(await raises('kaito'))).toEqual(people('zara'));
  });

  test('also alerts the keepers and stewards unless one of the contacts can be reached', async () => {
    await town.does('kaito', SaveAlarmPlan, { site: works, contacts: people('nils', 'iva') });
    const alarm = await raises('zara');
    expect(alerted(alarm, (person) => person === idOf('iva'))).toEqual(people('nils', 'iva'));
    expect(alerted(alarm, () => false)).toEqual(people('nils', 'iva', 'kaito'));
  });

  test('joins only within 24 hours of the last alarm, and then the newest incident; the older one stays open', async () => {
    const old = await raises('mara');
    town.clock.advanceTo(after(MIDSUMMER, { hours: 23 }));
    await raises('nils');
    town.clock.advanceTo(after(MIDSUMMER, { hours: 46 }));
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident: old.incident });
    town.clock.advanceTo(after(MIDSUMMER, { hours: 70 }));
    const { type, incident } = await raises('iva');
    expect(type).toBe('IncidentOpened');
    expect(await raises('mara')).toMatchObject({ type: 'AlarmJoined', incident });
    await town.does('zara', CloseIncident, { incident, cause: 'Rust' });
    const third = await raises('mara');
    expect(incidents().map(({ state }) => state)).toEqual(['open', 'closed', 'open']);
    await town.does('zara', CloseIncident, { incident: old.incident, cause: 'Frost' });
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident: third.incident });
  });

  test('joins the open incident, and alerts again unless the same alarm went out in the last ten minutes', async () => {
    const { incident } = await raises('mara');
    town.clock.advanceTo(after(MIDSUMMER, { minutes: 9 }));
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident, repeats: true });
    expect(await raises('nils', { kind: 'hurt' })).toMatchObject({ incident, repeats: false });
    town.clock.advanceTo(after(MIDSUMMER, { minutes: 10 }));
    expect(await raises('iva')).toMatchObject({ incident, repeats: false });
    expect(incidents()).toMatchObject([{ kinds: ['leak', 'hurt'] }]);
  });

  test('opens one incident when several alarms and a report reach different replicas at once', async () => {
    const report = { facility: works, statement: 'The valve was sawn through.', evidence: [] };
    await Promise.all([
      ...['mara', 'nils', 'iva'].map((name) => raises(name, {}, { to: town.replica() })),
      town.does('zara', ReportSabotage, report, { to: town.replica() }),
    ]);
    expect(incidents()).toHaveLength(1);
    expect(town.events('AlarmJoined')).toHaveLength(3);
  });

  test('without a place joins only another of the same kind', async () => {
    for (const kind of ['leak', 'hurt', 'leak'] as const) await town.does('mara', RaiseAlarm, { kind });
    expect(incidents().map(({ kinds }) => kinds)).toEqual([['leak'], ['hurt']]);
  });

  test('says when it was tapped if it arrives late, and is accepted even from a phone whose clock is wrong', async () => {
    const tappedAt = '2147-06-21T11:00:00.000Z';
    expect(await raises('mara', { tappedAt })).toMatchObject({ tappedAt });
    for (const wrong of ['1970-01-01T00:00:00Z', '2147-06-22T00:00:00Z'])
      expect(await raises('mara', { tappedAt: wrong })).not.toHaveProperty('tappedAt');
  });
});

describe('an incident', () => {
  test('is opened by a sabotage report, but not by a refused one', async () => {
    const report = { facility: works, statement: 'The valve was sawn through.', evidence: [] };
    expect(await refused(town.does('works-agent', ReportSabotage, report))).toBe('MayNotReport');
    expect(incidents()).toEqual([]);
    const sabotage = await town.makes('mara', ReportSabotage, report);
    expect(incidents()).toMatchObject([{ kind: 'sabotage', facility: works, state: 'open' }]);
    expect(town.tables(incidentsView).alarm.count({ sabotage })).toBe(1);
  });

  test('takes a report that is made from it, however old it is, without an alarm', async () => {
    const { incident } = await raises('mara');
    town.clock.advanceTo(after(MIDSUMMER, { days: 3 }));
    const reports = (of: string) => town.does('nils', ReportSabotage, { incident: of, statement: 'It was sawn.' });
    expect((await reports(incident)).events).toMatchObject([
      { type: 'SabotageReported', data: { facility: works } },
      { type: 'IncidentReportAdded', data: { incident } },
    ]);
    expect(incidents()).toMatchObject([{ kinds: ['leak', 'sabotage'] }]);
    expect(await raises('iva')).toMatchObject({ type: 'IncidentOpened' });
    expect(await refused(town.does('mara', CloseFalseAlarm, { incident, reason: 'Steam' }))).toBe(
      'MayNotCloseIncident',
    );
    await town.does('zara', CloseIncident, { incident, cause: 'A saw' });
    expect(await refused(reports(incident))).toBe('IncidentOver');
    expect(await refused(reports(idOf('nothing')))).toBe('NoSuchIncident');
    expect(await refused(reports(await town.makes('mara', RaiseAlarm, { kind: 'hurt' })))).toBe('ReportNeedsPlace');
  });

  test('accepts notes from members, with text or with files that are on record', async () => {
    const { incident } = await raises('mara');
    const notes = (by: string, note: object) => town.does(by, AddIncidentNote, { incident, ...note });
    expect(await refused(notes('works-agent', { text: 'Hello' }))).toBe('NoSuchIncident');
    expect(await refused(notes('nils', {}))).toBe('EmptyNote');
    expect(await refused(notes('nils', { evidence: ['a'.repeat(64)] }))).toBe('EvidenceNotFiled');
    await notes('nils', { text: 'Iva burnt her hand.' });
    expect(JSON.stringify(town.log.readAll(0))).not.toContain('burnt');
  });

  test('is closed once, by an officer or a contact, and the next alarm opens a new one', async () => {
    await town.does('zara', SaveAlarmPlan, { site: works, contacts: people('iva') });
    const { incident } = await raises('mara');
    const closes = (by: string) => town.does(by, CloseIncident, { incident, cause: 'Rust', lost: '40 litres' });
    expect(await refused(closes('mara'))).toBe('MayNotCloseIncident');
    await closes('iva');
    expect(await refused(closes('kaito'))).toBe('IncidentOver');
    await raises('mara');
    expect(incidents()).toMatchObject([{ state: 'closed', cause: 'Rust', lost: '40 litres' }, { state: 'open' }]);
  });

  test('has its closing note corrected by whoever could have closed it, and stays closed', async () => {
    const { incident } = await raises('mara');
    const corrects = (by: string) => town.does(by, CorrectClosingNote, { incident, cause: 'Frost' });
    expect(await refused(corrects('zara'))).toBe('NoSuchClosingNote');
    await town.does('kaito', CloseIncident, { incident, cause: 'Rust', lost: '40 litres' });
    const next = await raises('nils');
    expect(await refused(corrects('mara'))).toBe('MayNotCorrectClosingNote');
    expect(await refused(corrects('works-agent'))).toBe('NoSuchIncident');
    expect((await corrects('zara')).events).toMatchObject([{ type: 'ClosingNoteCorrected' }]);
    expect(incidents()[0]).toMatchObject({ state: 'closed', closedBy: idOf('kaito'), cause: 'Frost', lost: null });
    expect(await raises('iva')).toMatchObject({ type: 'AlarmJoined', incident: next.incident });
  });

  test('that was a false alarm stays one when its reason is corrected', async () => {
    const { incident } = await raises('mara');
    await town.does('mara', CloseFalseAlarm, { incident, reason: 'Steam' });
    await town.does('mara', CorrectFalseAlarmReason, { incident, reason: 'Fog' });
    expect(await refused(town.does('zara', CorrectClosingNote, { incident, cause: 'Rust' }))).toBe('NoSuchClosingNote');
    expect(incidents()).toMatchObject([{ state: 'false-alarm', cause: 'Fog' }]);
  });

  test('can be closed as a false alarm by the person who raised it, unless somebody else has raised it too', async () => {
    const takesBack = ({ incident }: Alarm) => town.does('mara', CloseFalseAlarm, { incident, reason: 'Steam' });
    await takesBack(await raises('mara'));
    await raises('mara');
    expect(await refused(takesBack(await raises('nils')))).toBe('MayNotCloseIncident');
    expect(incidents().map(({ state }) => state)).toEqual(['false-alarm', 'open']);
  });
});

describe('an alarm without a place', () => {
  let incident: string;
  const raisesAnywhere = (by: string) => town.makes(by, RaiseAlarm, { kind: 'hurt' });
  const locates = (where: Partial<LocateIncident>, by = 'mara') =>
    town.does(by, LocateIncident, { incident, ...where });
  const lastAlarm = () => town.events('AlarmJoined').at(-1)?.data as Alarm;
  beforeEach(async () => {
    incident = await raisesAnywhere('mara');
  });

  test('can be given one later, which alerts that place’s contacts, and later alarms there join it', async () => {
    await town.does('zara', SaveAlarmPlan, { site: works, contacts: people('iva') });
    await locates({ site: works });
    expect(lastAlarm()).toMatchObject({ incident, kind: 'hurt', facility: works, repeats: false });
    expect(alerted(lastAlarm())).toEqual(people('iva'));
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident });
    expect(await raisesAnywhere('nils')).not.toBe(incident);
    expect(incidents()).toHaveLength(2);
  });

  test('is given one place by a member, either an existing or a new one', async () => {
    expect(await refused(locates({ site: works }, 'works-agent'))).toBe('NoSuchIncident');
    expect(await refused(locates({ site: idOf('nowhere') }))).toBe('NoSuchSite');
    expect(await refused(locates({ site: works, newPlace: 'Shed' }))).toBe('NeedsOnePlace');
    await locates({ newPlace: 'Shed' }, 'nils');
    expect(incidents()).toMatchObject([{ location: 'Shed', place: expect.any(String) }]);
    await town.does('mara', CloseFalseAlarm, { incident, reason: 'A scratch' });
    expect(await refused(locates({ site: works }))).toBe('IncidentOver');
  });

  test('can be moved from a wrong place by whoever named it', async () => {
    await locates({ site: works }, 'iva');
    expect(await refused(locates({ site: works }))).toBe('IncidentThereAlready');
    await locates({ site: await town.party('mill', 'facility') }, 'iva');
    expect(await raises('nils')).toMatchObject({ type: 'IncidentOpened' });
    expect(await raises('nils', { site: idOf('mill') })).toMatchObject({ type: 'AlarmJoined', incident });
  });

  test('becomes part of the incident that is open there, and closes with it', async () => {
    const { incident: open } = await raises('nils');
    await locates({ site: works });
    expect(town.tables(incidentsView).incident.get(incident)).toMatchObject({ partOf: open });
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident: open });
    const reason = 'Steam';
    expect(await refused(town.does('nils', CloseFalseAlarm, { incident: open, reason }))).toBe('MayNotCloseIncident');
    expect(await refused(town.does('zara', CloseFalseAlarm, { incident, reason }))).toBe('PartOfAnotherIncident');
    await town.does('zara', CloseIncident, { incident: open, cause: 'Rust' });
    expect(incidents().map(({ state }) => state)).toEqual(['closed', 'closed']);
    expect(await refused(town.does('zara', CorrectClosingNote, { incident, cause: 'Ice' }))).toBe('NoSuchClosingNote');
    await town.does('zara', CorrectClosingNote, { incident: open, cause: 'Ice' });
    expect(incidents().map(({ cause }) => cause)).toEqual(['Ice', 'Ice']);
    expect(await refused(locates({ newPlace: 'Shed' }))).toBe('IncidentOver');
    expect(await raises('nils')).toMatchObject({ type: 'IncidentOpened' });
  });

  test('stays an incident of its own at a place whose open incident is old, and later alarms there join it', async () => {
    await raises('nils');
    town.clock.advanceTo(after(MIDSUMMER, { days: 2 }));
    await locates({ site: works });
    expect(incidents().map(({ partOf }) => partOf)).toEqual([null, null]);
    expect(await raises('iva')).toMatchObject({ type: 'AlarmJoined', incident });
  });

  test('leaves an incident that it joined by mistake, and stays open when that one closes', async () => {
    const { incident: open } = await raises('nils');
    await locates({ site: works });
    await locates({ newPlace: 'Shed' });
    expect(await raises('nils')).toMatchObject({ type: 'AlarmJoined', incident: open });
    await town.does('nils', CloseFalseAlarm, { incident: open, reason: 'Steam' });
    expect(town.tables(incidentsView).incident.get(incident)).toMatchObject({ state: 'open', partOf: null });
  });
});

test('a plan is made by keepers and stewards, with members as its contacts', async () => {
  const plans = (by: string, contact: string) =>
    town.does(by, SaveAlarmPlan, { site: works, contacts: people(contact) });
  expect(await refused(plans('mara', 'nils'))).toBe('MayNotPrepareAlarms');
  expect(await refused(plans('zara', 'works-agent'))).toBe('ContactNotAMember');
});
