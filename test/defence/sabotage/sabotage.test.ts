// A member reports sabotage with evidence. The report is confirmed once enough other members corroborate it.
import { beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { charter, FOUNDING_RULES, membership, party, PUBLIC, type CharterEvent } from '#community';
import { FileEvidence } from '#community/evidence/evidence.commands.ts';
import { incidentsView } from '#defence/incidents';
import { CloseFalseAlarm, CloseIncident, LocateIncident, RaiseAlarm } from '#defence/incidents/incident.commands.ts';
import { reportsToCorroborate, defenceLogView, findSabotageReport, listSabotageReports } from '#defence/defence-log';
import { corroborationDecider, type SabotageEvent } from '#defence/sabotage';
import { reportCorrectionDecider } from '#defence/sabotage/correction.decider.ts';
import { reportSabotageDecider } from '#defence/sabotage/report.decider.ts';
import {
  AddSabotageEvidence,
  CorroborateSabotage,
  DeclineToCorroborate,
  ReportSabotage,
} from '#defence/sabotage/sabotage.commands.ts';
import { after, Rejection, type Viewer } from '#kernel';
import { InMemoryTown, idOf, MIDSUMMER, refusal } from '../../custody/in-memory-town.ts';
import { folded, given } from '../../support/given.ts';

const HASH = 'a'.repeat(64);
const SAID = 'The valve was sawn through.';
let town: InMemoryTown;
let works: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['zara', 'oren', 'iva', 'mo']) await town.member(name);
  await town.member('anke', 'auditor');
  works = await town.party('works', 'facility');
  await town.party('mill', 'facility');
  await town.party('meridian', 'external');
  await town.does('zara', FileEvidence, { hash: HASH, size: 10, mediaType: 'image/png' });
});

const report = (rest: Partial<ReportSabotage> = {}, by = 'zara') =>
  town.makes(by, ReportSabotage, { facility: works, statement: SAID, evidence: [HASH], ...rest });
const corroborate = (sabotage: string, by: string, statement?: string) =>
  town.does(by, CorroborateSabotage, { sabotage, ...(statement === undefined ? {} : { statement }) });
const tables = () => town.tables(defenceLogView);
const row = (sabotage: string) => tables().sabotage.get(sabotage);

describe('a report', () => {
  test('names a facility, filed evidence and a time, and waits for as many corroborations as the rules require', async () => {
    const sabotage = await report({ occurredAt: '2147-06-21T13:30:00+02:00' });
    expect(row(sabotage)).toMatchObject({
      facility: works,
      reporter: idOf('zara'),
      evidence: [HASH],
      occurredAt: '2147-06-21T11:30:00.000Z',
      needed: 2,
      corroborations: 0,
      state: 'reported',
      reportedAt: MIDSUMMER,
      confirmedAt: null,
    });
  });

  test('is made by members in good standing, not by applicants, representatives or strangers', async () => {
    for (const outsider of ['works-agent', 'meridian-agent', 'nobody'])
      expect((await refusal(report({}, outsider))).name).toBe('MayNotReport');
    expect(town.events('SabotageReported')).toEqual([]);
  });

  test('is about a facility that the community has registered', async () => {
    for (const facility of [idOf('meridian'), idOf('zara'), idOf('no facility')])
      expect((await refusal(report({ facility }))).name).toBe('NotAFacility');
  });

  test('can instead name any place, or a new one that any member may add, but only one', async () => {
    const reportAt = (where: Partial<ReportSabotage>) =>
      town.makes('oren', ReportSabotage, { ...where, statement: SAID, evidence: [] });
    const first = row(await reportAt({ newPlace: ' Compost bays ' }));
    expect(first).toMatchObject({ facility: null, location: 'Compost bays' });
    const site = first?.place ?? '';
    expect(row(await reportAt({ site }))).toMatchObject({ place: site, location: 'Compost bays' });
    expect(town.tables(incidentsView).incident.count({ scene: site })).toBe(1);
    expect(row(await reportAt({ site: works }))).toMatchObject({ facility: works, place: null });
    expect((await refusal(reportAt({ site: idOf('meridian') }))).name).toBe('NoSuchSite');
    for (const where of [{}, { site, facility: works }, { site, newPlace: 'Shed' }])
      expect((await refusal(reportAt(where))).name).toBe('NeedsOnePlace');
  });

  describe('that names a new place', () => {
    const reportAt = (newPlace: string, by = 'oren') => town.makes(by, ReportSabotage, { newPlace, statement: SAID });
    const open = () => [...town.tables(incidentsView).incident.scan({ state: 'open' })];

    test('joins the incident that is open under that name, however it is written', async () => {
      const first = row(await reportAt('North gate'));
      expect(row(await reportAt(' north  Gate', 'iva'))).toMatchObject({ place: first?.place, location: 'North gate' });
      expect(open()).toHaveLength(1);
      await reportAt('South gate');
      expect(open()).toHaveLength(2);
    });

    test('joins the incident at a facility of that name', async () => {
      await report();
      expect(row(await reportAt(open()[0]?.location ?? ''))).toMatchObject({ facility: works });
      expect(open()).toHaveLength(1);
    });

    test('does not add the place again once that incident is closed', async () => {
      const first = row(await reportAt('North gate'));
      await town.does('oren', CloseFalseAlarm, { incident: open()[0]?.key ?? '', reason: 'It was the wind.' });
      expect(row(await reportAt('North gate'))?.place).toBe(first?.place);
    });

    test('is joined by an alarm that is located under the same name', async () => {
      await reportAt('North gate');
      await town.does('iva', RaiseAlarm, { kind: 'hurt' });
      const [whole, part] = open().map(({ key }) => key);
      await town.does('iva', LocateIncident, { incident: part ?? '', newPlace: 'North gate' });
      expect(town.tables(incidentsView).incident.get(part ?? '')).toMatchObject({ partOf: whole });
    });
  });

  test('must cite evidence that is on file, and any missing file is named', async () => {
    const missing = 'b'.repeat(64);
    expect(await refusal(report({ evidence: [HASH, missing] }))).toMatchObject({
      name: 'EvidenceNotFiled',
      details: { missing: [missing] },
    });
    await town.does('oren', FileEvidence, { hash: missing, size: 1, mediaType: 'text/plain' });
    expect(row(await report({ evidence: [HASH, missing] }))).toMatchObject({ evidence: [HASH, missing] });
    expect(row(await report({ evidence: [] }))).toMatchObject({ evidence: [] });
  });

  test('needs no evidence', async () => {
    expect(row(await town.makes('oren', ReportSabotage, { site: works, statement: SAID }))).toMatchObject({
      evidence: [],
    });
  });

  test('cannot be dated in the future', async () => {
    expect((await refusal(report({ occurredAt: after(MIDSUMMER, { seconds: 1 }) }))).name).toBe('NotYetHappened');
    await report({ occurredAt: MIDSUMMER });
  });

  test('encrypts the statement under its author’s key', async () => {
    const sabotage = await report();
    await corroborate(sabotage, 'oren', 'I heard the saw.');
    const log = JSON.stringify(town.log.readAll(0));
    for (const said of [SAID, 'I heard the saw.']) expect(log).not.toContain(said);
    expect(row(sabotage)?.statement).toMatch(new RegExp(`^sealed\\.1\\.${idOf('zara')}\\.`));
    expect(tables().corroboration.get(`${sabotage}/${idOf('oren')}`)?.statement).toMatch(
      new RegExp(`^sealed\\.1\\.${idOf('oren')}\\.`),
    );
  });
});

describe('corroboration', () => {
  test('by enough members confirms the report, exactly when the last one is added', async () => {
    const sabotage = await report();
    await corroborate(sabotage, 'oren');
    expect(row(sabotage)).toMatchObject({ corroborations: 1, state: 'reported' });
    town.clock.advanceTo(after(MIDSUMMER, { hours: 1 }));
    const { events } = await corroborate(sabotage, 'iva');
    expect(events.map(({ type }) => type)).toEqual(['SabotageCorroborated', 'SabotageConfirmed']);
    expect(row(sabotage)).toMatchObject({
      corroborations: 2,
      state: 'confirmed',
      confirmedAt: after(MIDSUMMER, { hours: 1 }),
    });
  });

  test('cannot come from the reporter, or twice from one member, even under another idempotency key', async () => {
    const sabotage = await report();
    expect((await refusal(corroborate(sabotage, 'zara'))).name).toBe('OwnReport');
    await corroborate(sabotage, 'oren');
    expect((await refusal(corroborate(sabotage, 'oren', 'Again.'))).name).toBe('CorroboratedAlready');
    expect(row(sabotage)).toMatchObject({ corroborations: 1, state: 'reported' });
  });

  test('cannot come from a non-member, including the facility’s representative', async () => {
    const sabotage = await report();
    for (const outsider of ['works-agent', 'meridian-agent', 'nobody'])
      expect((await refusal(corroborate(sabotage, outsider))).name).toBe('MayNotReport');
  });

  test('needs an existing report that is still unconfirmed', async () => {
    expect((await refusal(corroborate(idOf('no report'), 'oren'))).name).toBe('NoSuchReport');
    const sabotage = await report();
    for (const by of ['oren', 'iva']) await corroborate(sabotage, by);
    expect((await refusal(corroborate(sabotage, 'mo'))).name).toBe('SabotageConfirmedAlready');
    expect((await refusal(corroborate(sabotage, 'oren'))).name).toBe('CorroboratedAlready');
    expect((await refusal(corroborate(sabotage, 'zara'))).name).toBe('OwnReport');
  });

  test('by more than enough members at the same moment confirms the report once', async () => {
    const sabotage = await report();
    const answers = await Promise.allSettled(
      ['oren', 'iva', 'mo', 'kaito', 'anke'].map((by) => corroborate(sabotage, by)),
    );
    expect(
      answers.map((one) => (one.status === 'fulfilled' ? 'done' : (one.reason as Rejection).name)).toSorted(),
    ).toEqual(['SabotageConfirmedAlready', 'SabotageConfirmedAlready', 'SabotageConfirmedAlready', 'done', 'done']);
    expect(town.events('SabotageConfirmed')).toMatchObject([{ data: { sabotage, k: 2 } }]);
  });

  test('in any order confirms a report with exactly the required number of distinct members, never the reporter', async () => {
    const people = ['zara', 'oren', 'iva', 'mo', 'tess'];
    const standing = folded(membership, {
      type: 'MemberAdmitted',
      data: { person: 'x', roles: ['member'], as: 'admitted' },
    });
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 5 }),
        fc.array(fc.constantFrom(...people), { maxLength: 12 }),
        (needed, tries) => {
          let past: readonly SabotageEvent[] = [
            {
              type: 'SabotageReported',
              data: { sabotage: 's', facility: 'f', reporter: 'zara', statement: 'sealed', evidence: [], needed },
            },
          ];
          for (const actor of tries) {
            const { decision } = given(corroborationDecider, past, { membership: standing }).when(
              'CorroborateSabotage',
              { sabotage: 's' },
              { actor },
            );
            if (decision.accepted) past = [...past, ...decision.events];
          }
          const by = past.flatMap((event) => (event.type === 'SabotageCorroborated' ? [event.data.by] : []));
          const others = new Set(tries.filter((name) => name !== 'zara'));
          expect(by).toEqual([...others].slice(0, needed));
          expect(past.filter(({ type }) => type === 'SabotageConfirmed')).toHaveLength(others.size >= needed ? 1 : 0);
        },
      ),
    );
  });

  test('needs as many members as the rules required when the report was made', () => {
    const standing = folded(membership, {
      type: 'MemberAdmitted',
      data: { person: 'x', roles: ['member'], as: 'admitted' },
    });
    const facility = folded(party, { type: 'PartyRegistered', data: { party: 'f', kind: 'facility', name: 'Works' } });
    for (const corroborations of [1, 3]) {
      const founded: CharterEvent = {
        type: 'CommunityFounded',
        data: {
          community: 'c',
          name: 'Mycelia',
          timeZone: 'UTC',
          language: 'en',
          charterText: '',
          firstFounder: 'x',
          firstFounderName: 'sealed',
          founderInvitations: [],
          rules: { ...FOUNDING_RULES, corroborations },
        },
      };
      const { decision } = given(reportSabotageDecider, {
        membership: standing,
        charter: folded(charter, founded),
        facility,
        evidence: [],
        scene: { site: { facility: 'f' }, contacts: [], open: { status: 'absent' }, registration: [] },
      }).when('ReportSabotage', { facility: 'f', statement: 'sealed', evidence: [] });
      expect(decision).toMatchObject({
        accepted: true,
        events: [{ type: 'SabotageReported', data: { needed: corroborations } }, { type: 'IncidentOpened' }],
      });
    }
  });
});

describe('reports are shown', () => {
  let mine: string;
  beforeEach(async () => {
    mine = await report();
    await report({ facility: idOf('mill'), statement: 'The mill’s door was forced.' }, 'oren');
    await corroborate(mine, 'iva', 'I saw it too.');
  });
  const said = (viewer: Viewer) =>
    listSabotageReports(tables(), viewer, town.secrets).rows.map(({ statement }) => statement);

  test('to members and auditors with their statements, newest first', () => {
    for (const name of ['mo', 'kaito', 'anke'])
      expect(said(town.viewer(name))).toEqual(['The mill’s door was forced.', SAID]);
  });

  test('to a facility’s representative, for that facility only', () => {
    expect(said(town.viewer('works-agent'))).toEqual([SAID]);
    expect(
      listSabotageReports(tables(), town.viewer('works-agent'), town.secrets, { facility: idOf('mill') }).rows,
    ).toEqual([]);
  });

  test('to nobody else, not even by its id', () => {
    for (const viewer of [PUBLIC, town.viewer('meridian-agent'), town.viewer('nobody')]) {
      expect(said(viewer)).toEqual([]);
      expect(findSabotageReport(tables(), viewer, town.secrets, mine)).toBeUndefined();
    }
    expect(findSabotageReport(tables(), town.viewer('mill-agent'), town.secrets, mine)).toBeUndefined();
  });

  test('with their corroborators in order, and with a blank statement where the key was destroyed', async () => {
    await corroborate(mine, 'mo');
    const shown = findSabotageReport(tables(), town.viewer('kaito'), town.secrets, mine);
    expect(shown?.corroborators.rows.map(({ by, statement }) => [by, statement])).toEqual([
      [idOf('iva'), 'I saw it too.'],
      [idOf('mo'), null],
    ]);
    const forgotten = {
      open: (sealed: string) => (sealed.includes(idOf('iva')) ? undefined : town.secrets.open(sealed)),
    };
    expect(findSabotageReport(tables(), town.viewer('kaito'), forgotten, mine)).toMatchObject({
      statement: SAID,
      corroborators: { rows: [{ statement: null }, { statement: null }] },
    });
  });

  test('as pending to members who can still corroborate them', async () => {
    const waitsFor = (name: string) =>
      reportsToCorroborate(tables(), town.viewer(name), 10).map(({ reporter }) => reporter);
    expect(waitsFor('mo')).toEqual([idOf('zara'), idOf('oren')]);
    expect(waitsFor('zara')).toEqual([idOf('oren')]);
    expect(waitsFor('iva')).toEqual([idOf('oren')]);
    expect(waitsFor('works-agent')).toEqual([]);
    expect(reportsToCorroborate(tables(), town.viewer('mo'), 1)).toHaveLength(1);
    await corroborate(mine, 'mo');
    expect(waitsFor('kaito')).toEqual([idOf('oren')]);
  });
});

describe('a report stops asking for corroboration', () => {
  const asks = (name: string) => reportsToCorroborate(tables(), town.viewer(name), 10).length;

  test('from a member who saw nothing, who can still corroborate it later', async () => {
    const sabotage = await report();
    const declines = (by: string) => town.does(by, DeclineToCorroborate, { sabotage });
    await declines('mo');
    expect([asks('mo'), asks('iva')]).toEqual([0, 1]);
    expect((await refusal(declines('mo'))).name).toBe('DeclinedAlready');
    expect((await refusal(declines('zara'))).name).toBe('OwnReport');
    await corroborate(sabotage, 'mo');
    expect(row(sabotage)).toMatchObject({ corroborations: 1 });
  });

  test('from everybody once its incident closes, and records the outcome', async () => {
    const openIncident = () => [...town.tables(incidentsView).incident.scan({ state: 'open' })][0]?.key ?? '';
    const reports = [await report(), await report({}, 'oren')];
    await town.does('kaito', CloseIncident, { incident: openIncident(), cause: 'Unknown' });
    reports.push(await report());
    expect(asks('mo')).toBe(1);
    await town.does('kaito', CloseFalseAlarm, { incident: openIncident(), reason: 'Rust' });
    expect(asks('mo')).toBe(0);
    expect(reports.map((id) => row(id)?.outcome)).toEqual(['closed', 'closed', 'false-alarm']);
  });
});

describe('evidence that comes later', () => {
  const LATER = 'c'.repeat(64);
  const add = (sabotage: string, by: string, evidence = [LATER]) =>
    town.does(by, AddSabotageEvidence, { sabotage, evidence });
  const file = (hash: string) => town.does('zara', FileEvidence, { hash, size: 1, mediaType: 'text/plain' });

  test('is added once, by the reporter or a witness, and must be on file', async () => {
    const sabotage = await report();
    expect((await refusal(add(sabotage, 'zara'))).name).toBe('EvidenceNotFiled');
    await file(LATER);
    expect((await refusal(add(sabotage, 'oren'))).name).toBe('NotAWitness');
    await corroborate(sabotage, 'oren');
    await add(sabotage, 'oren', [HASH, LATER]);
    expect(row(sabotage)).toMatchObject({ evidence: [HASH, LATER] });
    expect((await refusal(add(sabotage, 'zara'))).name).toBe('EvidenceAttachedAlready');
  });

  test('cannot take a report beyond fifty files', async () => {
    const fifty = Array.from({ length: 50 }, (_, n) => String(n).padStart(64, '0'));
    for (const hash of fifty) await file(hash);
    expect((await refusal(add(await report(), 'zara', fifty))).name).toBe('TooMuchEvidence');
  });
});

test('the author of a report from before 2.0 can keep its old date, but not enter another', () => {
  const [actor, occurredAt] = [idOf('zara'), '2020-01-04T03:00:30.000Z'];
  const data = { sabotage: HASH, reporter: actor, statement: SAID, evidence: [], needed: 2, occurredAt };
  const correct = (to: string) =>
    given(reportCorrectionDecider, [{ type: 'SabotageReported', data }] as never).when(
      'CorrectSabotageReport',
      { sabotage: HASH, statement: SAID, occurredAt: to },
      { actor, membership: { ...membership.initial, status: 'member' } } as never,
    );
  expect(correct('2020-01-04T03:00:00Z').decision.accepted).toBe(true);
  correct('2021-01-04T03:00:00Z').thenRefused('HappenedLongAgo');
});
