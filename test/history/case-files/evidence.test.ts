// The evidence in a case file with names.
import { hash as hashOf, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { MAX_FILE_BYTES } from '#history/case-files';
import { attachmentIdOf } from '#governance/deliberation/attachment.ts';
import { filmAt } from '../../support/film.ts';
import type { Somebody } from '../../support/person.ts';
import { jpegSegment, POSITION, withPosition } from '../../support/photo.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { openDisputingTown, type DisputingTown } from './disputed-sales.ts';

let town: DisputingTown;
beforeAll(async () => {
  town = await openDisputingTown({ canvass: { days: 1 }, contest: { ordinary: { days: 2 } } });
});
afterAll(() => town.close());

const MIB = 1024 * 1024;

const photoOf = (size = 20): Buffer =>
  withPosition(
    Buffer.concat([
      Buffer.from('ffd8', 'hex'),
      jpegSegment(0xda, 'head'),
      Buffer.from(randomBytes(size / 2).toString('hex')),
      Buffer.from('ffd9', 'hex'),
    ]),
  );

const upload = async (content: string | Buffer, type: string) =>
  ((await town.kim.brings(content, type)).body as { hash: string }).hash;

const enclosedIn = (html: string) =>
  [...html.matchAll(/="data:([^;]+);base64,/g)].map(({ 0: start, 1: type, index }) => ({
    type,
    bytes: Buffer.from(html.slice(index + start.length, html.indexOf('"', index + start.length)), 'base64'),
  }));

async function disputeWith(...evidence: string[]) {
  const id = await town.disputes(town.kim, { ...(await town.sale()), evidence });
  return { id, named: (who: Somebody = town.kim) => town.file(who, `case/${id}?with=names`) };
}

test('a photo goes without its position, and the file signs its hash beside the original’s', async () => {
  const hash = await upload(photoOf(), 'image/jpeg');
  const { html, summary, report } = await (await disputeWith(hash)).named(town.rana);
  const [photo] = enclosedIn(html);
  expect(photo?.type).toBe('image/jpeg');
  expect(photo?.bytes.includes(POSITION)).toBe(false);
  expect(summary.disclosed?.evidence).toMatchObject([{ hash, cleaned: hashOf('sha256', photo?.bytes ?? '') }]);
  expect(report.word).toContainEqual(expect.stringContaining('each photo is the attached original'));
});

test('a document goes unchanged, and a web page cannot run when it is opened', async () => {
  const ticket = '%PDF Ticket 4411';
  const page = '<script>alert(1)</script>';
  const { named } = await disputeWith(await upload(ticket, 'application/pdf'), await upload(page, 'text/html'));
  const { html, report } = await named();
  expect(enclosedIn(html)).toEqual([
    { type: 'application/pdf', bytes: Buffer.from(ticket) },
    { type: 'application/octet-stream', bytes: Buffer.from(page) },
  ]);
  expect(report.checked).toContain('The 2 enclosed documents are exactly what was attached at the time.');
});

test('a copy without names never has evidence', async () => {
  const sale = await town.sale();
  const id = await town.disputes(town.kim, { ...sale, evidence: [await upload(photoOf(), 'image/jpeg')] });
  for (const path of [`case/${id}`, `lot/${sale.lot}`, `handover/${sale.transfer}`])
    expect((await town.file(town.kim, path)).html).not.toContain('base64,');
});

test('a photo of the load is enclosed for a member, and an outside party is told that it is left out', async () => {
  const lot = await town.lot(town.glass, 10);
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  const back = await town.makes(town.rana, `POST /lots/${lot}/offers`, { to: town.community, passes: 'custody' });
  await town.does(town.kim, `POST /lots/${lot}/offers/${back}/acceptance`, {
    evidence: [await upload(photoOf(), 'image/jpeg')],
  });
  const path = `case/${await town.disputes(town.kim, { lot, transfer: back })}?with=names`;
  expect(enclosedIn((await town.file(town.kim, path)).html)).toHaveLength(1);
  const { html, report } = await town.file(town.rana, path);
  expect(enclosedIn(html)).toEqual([]);
  expect(report.notShown).toContainEqual(expect.stringMatching(/^Evidence 1 is left out, .* may not open it/));
});

test('a file that may hold a position is left out unless it can be cleaned, and so is a file that is damaged on the disk', async () => {
  const heic = await upload(`ftypheic${POSITION}`, 'image/heic');
  const damaged = await upload('Tally', 'text/plain');
  writeFileSync(join(town.service.data, 'evidence', damaged.slice(0, 2), damaged), 'Talky');
  const untyped = await upload(`II*${POSITION}`, 'application/octet-stream');
  const misnamed = await upload(filmAt(POSITION, 'frame'), 'application/pdf');
  const { html, text } = await (await disputeWith(heic, damaged, untyped, misnamed)).named();
  expect(enclosedIn(html)).toEqual([]);
  expect(text).toMatch(
    /Evidence 1 is left out, .* GPS position .* Evidence 2 is left out, .* missing or damaged.* Evidence 3 is left out, .* GPS position.* Evidence 4 is left out, .* GPS position/,
  );
});

test('a file takes as many photos as /verify can check, and says which did not fit', async () => {
  const hashes = [];
  for (const size of [13, 12, 11]) hashes.push(await upload(photoOf(size * MIB), 'image/jpeg'));
  const { html, summary } = await (await disputeWith(...hashes)).named();
  expect(summary.disclosed?.evidence?.map(({ leftOut }) => leftOut)).toEqual(['tooLarge', undefined, undefined]);
  expect(Buffer.byteLength(html)).toBeLessThanOrEqual(MAX_FILE_BYTES);
  const { status, text } = await new Browser(town.url).upload('/verify', new File([html], 'file.html'));
  expect([status, text]).toEqual([200, expect.stringMatching(/genuine.*The 2 photos are.*Evidence 1 is left out/)]);
});

test('the page that offers the file says that the evidence goes with it', async () => {
  const { id } = await disputeWith(await upload(photoOf(), 'image/jpeg'));
  const kim = await browserOf(town.service, town.kim.id);
  expect((await kim.open(`/case-files/case/${id}/about`)).text).toMatch(
    /Photos go without their GPS position.*cannot be recalled.*Download with names, statements and evidence/,
  );
});

test('what people write is never taken for an enclosed file', async () => {
  const statement = '<img src="data:image/png;base64,AAAA"> ="data:';
  const id = await town.disputes(town.kim, { ...(await town.sale()), statement });
  expect((await town.file(town.kim, `case/${id}?with=names`)).told).toContain(statement);
});

test('a disputed vote has its attachments and its scanned papers, but no attachment that was removed', async () => {
  const { zara, oren, iva, kim, lee, mara, does } = town;
  const id = await town.makes(oren, 'POST /proposals', {
    title: 'A truck',
    prose: 'Ours leaks.',
    measure: { kind: 'resolution' },
  });
  const at = `/proposals/${id}`;
  const quote = await upload('The quote', 'text/plain');
  const slip = await upload('My payslip', 'text/plain');
  for (const hash of [quote, slip]) await does(oren, `POST ${at}/attachments`, { hash, name: 'Quote.txt' });
  await does(oren, `DELETE ${at}/attachments/${attachmentIdOf(id, slip)}`);
  await does(oren, `POST ${at}/submission`);
  for (const step of ['admission', 'freeze']) await does(zara, `POST ${at}/${step}`, { textRevision: 4 });
  await town.opensHall(id, kim, lee);
  await town.passes({ days: 3 });
  for (const voter of [zara, oren, iva]) await does(voter, `PUT ${at}/ballot`, { choice: 'yes' });
  for (const officer of [kim, lee]) await does(officer, `PUT ${at}/stations/hall/voters/${mara.id}`, {});
  await town.passes({ days: 7 });
  const batch = { papers: [{ choice: 'no', papers: 1 }], scan: await upload('One paper', 'text/plain') };
  for (const officer of [kim, lee]) await does(officer, `PUT ${at}/stations/hall/batches/one`, batch);
  await town.passes({ days: 1 });
  await does(mara, `POST ${at}/disputes`, {
    irregularity: 'miscount',
    affected: 1,
    remedy: 'recount',
    reasons: 'I said yes.',
  });

  const { html } = await town.file(mara, `vote/${id}?with=names`);
  expect(enclosedIn(html).map(({ bytes }) => String(bytes))).toEqual(['The quote', 'One paper']);
});
