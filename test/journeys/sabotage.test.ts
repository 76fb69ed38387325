// A witness uploads evidence and reports sabotage, and others corroborate it. Nobody can confirm their own report.
import { createHash } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request, { type Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const NOTE = 'The lock was cut at four in the morning.';
const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

let town: TestTown;
let mara: Person;
let nils: Person;
let press: string;
let warden: Person;
let report: Response;

const reports = (who: Person, more: object = {}) =>
  who.posts('/sabotage', { facility: press, statement: 'Somebody cut the lock.', evidence: [hashOf(NOTE)], ...more });
const corroborates = (who: Person, body: object = {}) => who.posts(`/sabotage/${report.body.id}/corroborations`, body);

beforeAll(async () => {
  town = await openTown({ argv: ['--evidence-limit', '1KiB'] });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  press = await town.party('facility', 'The press');
  warden = await town.representative(press, 'Wanda');
});
afterAll(() => town.close());

describe('given a member who has witnessed sabotage', () => {
  test('when the file is empty, too large, or sent as a form, then it is refused', async () => {
    expect(told(await mara.brings('', 'text/plain'))).toBe('422 EvidenceEmpty');
    expect(told(await mara.brings('x'.repeat(1025), 'text/plain'))).toBe('413 TooLarge');
    expect(told(await mara.brings('seen=true', 'application/x-www-form-urlencoded'))).toBe('415 MediaTypeNotTaken');
    expect(told(await mara.brings('{"seen":true}', 'application/json'))).toBe('415 UnsupportedMediaType');
    expect(told(await warden.brings(NOTE, 'text/plain'))).toBe('403 MayNotFileEvidence');
  });

  test('when Mara files her note, then it is stored once under its content hash, whoever files it again', async () => {
    const filed = await mara.brings(NOTE, 'text/plain');
    expect(filed.body).toEqual({
      hash: hashOf(NOTE),
      size: NOTE.length,
      mediaType: 'text/plain',
      position: expect.any(Number),
    });
    expect((await nils.brings(NOTE, 'application/pdf')).body).toEqual(filed.body);
  });

  test('then members can fetch it, as a download, and others cannot', async () => {
    const head = await town.head();
    const fetched = await nils.reads(`/evidence/${hashOf(NOTE)}`, head);
    expect([fetched.text, fetched.headers['content-disposition']]).toEqual([
      NOTE,
      `attachment; filename="${hashOf(NOTE)}.txt"`,
    ]);
    expect(told(await warden.reads(`/evidence/${hashOf(NOTE)}`, head))).toBe('404 NotFound');
  });
});

describe('given evidence on file', () => {
  test('when the report names an unknown facility, unfiled evidence or a future time, then it is refused', async () => {
    expect(told(await reports(mara, { facility: town.community }))).toBe('422 NotAFacility');
    expect(told(await reports(mara, { facility: await town.party('external', 'Meridian') }))).toBe('422 NotAFacility');
    expect(told(await reports(mara, { evidence: [hashOf('never filed')] }))).toBe('422 EvidenceNotFiled');
    expect(told(await reports(mara, { occurredAt: town.in({ minutes: 1 }) }))).toBe('422 NotYetHappened');
    expect(told(await reports(mara, { occurredAt: '9999-12-31T23:59:59-23:59' }))).toBe('400 MalformedRequest');
    expect(told(await reports(mara, { statement: '' }))).toBe('400 MalformedRequest');
    expect(told(await reports(warden))).toBe('403 MayNotReport');
  });

  test('when Mara reports, then her statement is encrypted in the log, and readable by members and the facility’s representative', async () => {
    report = await reports(mara, { occurredAt: town.ago(3_600_000) });
    expect(told(report)).toBe('200 SabotageReported, IncidentOpened');
    expect(JSON.stringify(report.body.events)).not.toContain('cut the lock');
    for (const who of [nils, warden]) {
      const { body } = await who.reads(`/sabotage/${report.body.id}`, report);
      expect(body).toMatchObject({
        statement: 'Somebody cut the lock.',
        state: 'reported',
        corroborations: 0,
        needed: 2,
      });
    }
    expect((await nils.reads('/events?types=defence.sabotage-reported.v1', report)).text).toContain('sealed.1.');
    expect(told(await town.anybody.reads(`/sabotage/${report.body.id}`))).toBe('401 TokenRequired');
  });

  test('then it is a task for everybody who could corroborate it, but not for Mara', async () => {
    const waiting = async (who: Person): Promise<string[]> =>
      ((await who.reads('/my-page', report)).body.waiting.sabotage as { sabotage: string }[]).map(
        ({ sabotage }) => sabotage,
      );
    expect(await waiting(nils)).toEqual([report.body.id]);
    expect(await waiting(mara)).toEqual([]);
    expect(await waiting(warden)).toEqual([]);
  });
});

describe('given a report', () => {
  test('when Mara corroborates it herself, or Nils does so twice, then neither counts', async () => {
    expect(told(await corroborates(mara))).toBe('403 OwnReport');
    expect(told(await corroborates(warden))).toBe('403 MayNotReport');
    const first = await corroborates(nils, { statement: 'I heard the saw.' });
    expect(told(first)).toBe('200 SabotageCorroborated');
    expect(told(await corroborates(nils))).toBe('409 CorroboratedAlready');
    expect(told(await nils.posts(`/sabotage/${nils.id}/corroborations`))).toBe('404 NoSuchReport');
    expect((await mara.reads(`/sabotage/${report.body.id}`, first)).body).toMatchObject({
      state: 'reported',
      corroborations: 1,
      corroborators: { rows: [{ by: nils.id, statement: 'I heard the saw.' }] },
    });
  });

  test('when a second member corroborates it, then it is confirmed, and takes no more corroborations', async () => {
    const second = await corroborates(town.iva);
    expect(told(second)).toBe('200 SabotageCorroborated, SabotageConfirmed');
    const confirmed = (await mara.reads('/sabotage?state=confirmed', second)).body.rows;
    expect(confirmed).toEqual([expect.objectContaining({ key: report.body.id, corroborations: 2 })]);
    expect(told(await corroborates(town.zara))).toBe('409 SabotageConfirmedAlready');
  });
});

describe('given two members at the same moment', () => {
  test('when both corroborate at once, then both count, and the report is confirmed once', async () => {
    report = await reports(nils);
    const answers = await Promise.all([corroborates(mara), corroborates(town.oren)]);
    expect(answers.map(told).toSorted()).toEqual([
      '200 SabotageCorroborated',
      '200 SabotageCorroborated, SabotageConfirmed',
    ]);
    expect((await mara.reads(`/sabotage/${report.body.id}`, ...answers)).body).toMatchObject({
      state: 'confirmed',
      corroborations: 2,
    });
  });

  test('when the connection breaks in the middle of a file, then nothing is recorded', async () => {
    const head = {
      Authorization: `Bearer ${mara.token}`,
      'Idempotency-Key': 'cut',
      'Content-Type': 'text/plain',
      'Content-Length': '500',
    };
    const sending = request(mara.url).post('/evidence').set(head);
    sending.write('half of a');
    setTimeout(() => void sending.abort(), 50);
    await expect(sending).rejects.toThrow();
    expect(
      (await mara.reads('/events?types=defence.evidence-filed.v1', await town.head())).text.trim().split('\n'),
    ).toHaveLength(1);
  });
});
