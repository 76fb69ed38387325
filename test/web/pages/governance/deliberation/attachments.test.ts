// A proposal's files on its pages, without script: who can open them, and what the vote fixes.
import { createHash, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { attachmentIdOf } from '#governance/deliberation/attachment.ts';
import { verifyCaseFile } from '#history/case-files';
import { contentHash } from '#kernel';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../../../support/case-file.ts';
import { filmAt } from '../../../../support/film.ts';
import { POSITION } from '../../../../support/photo.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';
import { until } from '../../../../support/until.ts';
import { fieldsOn } from '../../../form-fields.ts';

let town: TestTown;
let atOren: Browser;
let atIva: Browser;
let visitor: Browser;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  atOren = await browserOf(town.service, town.oren.id);
  atIva = await browserOf(town.service, town.iva.id);
  visitor = new Browser(town.url);
});
afterAll(() => town.close());

const text = { title: 'A pallet truck', prose: 'The old one leaks.', measure: { kind: 'resolution' } };
const PRICE = 'One pallet truck: £850';
const HASH = createHash('sha256').update(PRICE).digest('hex');
const quote = new File([PRICE], 'Hartley’s quote.pdf');

/** Oren's admitted proposal, with the quote attached. */
async function proposalWithQuote() {
  const id = await town.makes(town.oren, 'POST /proposals', text);
  const at = `/proposals/${id}`;
  const attachment = attachmentIdOf(id, HASH);
  await town.does(town.oren, `POST ${at}/submission`);
  await town.does(town.zara, `POST ${at}/admission`);
  expect((await atOren.upload(`${at}/attachments`, quote)).location).toBe(at);
  return { id, at, attachment, files: `${at}/attachments`, download: `${at}/attachments/${attachment}` };
}

test('a member downloads a file under its name, which always ends as its type says', async () => {
  const { id, at, files, download } = await proposalWithQuote();
  const open = (path: string) => fetch(town.url + path, { headers: { cookie: atIva.cookie, accept: 'text/html' } });
  expect((await atIva.open(at)).text).toContain('Attached files Hartley’s quote.pdf 1 kB');
  const response = await open(download);
  expect([response.headers.get('content-type'), await response.text()]).toEqual(['application/pdf', PRICE]);
  expect(response.headers.get('content-disposition')).toMatch(/^attachment;.*''Hartley%E2%80%99s%20quote\.pdf$/);

  await atOren.upload(files, new File(['MZ'], 'offer.exe'));
  const program = await open(`${files}/${attachmentIdOf(id, createHash('sha256').update('MZ').digest('hex'))}`);
  expect(program.headers.get('content-disposition')).toMatch(/offer\.exe\.bin$/);
});

test('an idea offers its author a file, and shows it to the others', async () => {
  const at = `/proposals/${await town.makes(town.oren, 'POST /proposals', text)}`;
  expect((await atOren.open(at)).text).toContain('Attach a file');
  expect((await atIva.open(at)).text).not.toContain('Attach a file');
  await atOren.upload(`${at}/attachments`, quote);
  expect((await atIva.open(at)).text).toContain('Hartley’s quote.pdf');
});

test('a double tap attaches once, and a refusal says what is wrong', async () => {
  const { at, files } = await proposalWithQuote();
  const plan = new File(['Aisle 2'], 'plan.odt');
  const form = { 'idempotency-key': randomUUID() };
  const taps = await Promise.all([atOren.upload(files, plan, form), atOren.upload(files, plan, form)]);
  expect(taps.map(({ location }) => location)).toEqual([at, at]);
  for (const [who, file, said] of [
    [atOren, quote, 'This file is already attached'],
    [atOren, new File([], 'empty.pdf'), 'The file is empty'],
    [atOren, new File([], ''), 'The file is empty'],
    [atIva, plan, 'Only the proposer can do this'],
  ] as const)
    expect((await who.upload(files, file)).text).toContain(said);
  expect(await town.reads(town.iva, at)).toMatchObject({ textRevision: 3 });
});

test('the text form keeps a file, and the history still has it after it is removed, if a report cites it', async () => {
  const { id, at, download } = await proposalWithQuote();
  const form = fieldsOn((await atOren.open(`${at}/revisions`)).html, `${at}/revisions`);
  await atOren.send(`${at}/revisions`, { ...form, prose: 'The old one leaks oil.' });
  expect((await atIva.open(at)).text).toMatch(/leaks oil.*Hartley/);

  const facility = await town.party('facility', 'Works');
  await town.does(town.iva, 'POST /sabotage', { facility, statement: 'The price is forged.', evidence: [HASH] });
  const [before, day] = [await town.head(), town.in({}).slice(0, 10)];
  await town.passes({ days: 1 });
  await atOren.send(`${download}/removal`);
  expect((await atIva.open(at)).text).not.toContain('Hartley');
  expect((await atIva.open(`${at}?asOf=${before}`)).text).toContain('Hartley');
  expect((await atIva.open(download)).html).toBe(PRICE);
  expect((await atIva.open(`/record/compare?about=${id}&from=${day}`)).text).toMatch(
    /Attached files Hartley’s quote.pdf \(.+?\) – .*Oren removed a file from/,
  );
});

test('a removed file is gone for other members, also from the past, and leaves the disk with its uploader’s erasure', async () => {
  const kai = await town.member('Kai');
  const atKai = await browserOf(town.service, kai.id);
  const id = await town.makes(kai, 'POST /proposals', text);
  const at = `/proposals/${id}`;
  const scan = new File(['Identity card ZX-0000'], 'ZX-0000.pdf');
  const hash = createHash('sha256').update('Identity card ZX-0000').digest('hex');
  const download = `${at}/attachments/${attachmentIdOf(id, hash)}`;
  await atKai.upload(`${at}/attachments`, scan);
  const [before, day] = [await town.head(), town.in({}).slice(0, 10)];
  await town.passes({ days: 1 });
  const past = [at, `${at}/attachments`, `${at}/attachments.json`, download, `/evidence/${hash}`].map(
    (path) => `${path}?asOf=${before}`,
  );
  const reads = [...past, download, `/evidence/${hash}`, `/record/compare?about=${id}&from=${day}`];
  async function listShownTo(reader: Browser): Promise<string[]> {
    const pages = await Promise.all(reads.map((path) => reader.open(path)));
    return reads.filter((_, index) => pages[index]?.html.includes('ZX-0000'));
  }
  await atKai.send(`${download}/removal`);
  expect([await listShownTo(atKai), await listShownTo(atIva)]).toEqual([reads, []]);
  for (const path of [download, `/evidence/${hash}/picture`])
    expect((await atIva.open(path)).text).toContain('This file was removed');

  const own = await town.makes(town.iva, 'POST /proposals', text);
  await town.does(town.iva, `POST /proposals/${own}/attachments`, { hash, name: 'Look.pdf' });
  expect((await atIva.open(`/proposals/${own}/attachments/${attachmentIdOf(own, hash)}`)).status).toBe(410);

  const stored = join(town.service.data, 'evidence', hash.slice(0, 2), hash);
  expect(existsSync(stored)).toBe(true);
  await town.does(await town.operator(), 'POST /erasures', { person: kai.id });
  await until(() => !existsSync(stored));
  expect((await atIva.open(download)).text).toContain('This file was deleted');
  const again = await atOren.upload((await proposalWithQuote()).files, scan);
  expect([again.text.includes('cannot be added again'), existsSync(stored)]).toEqual([true, false]);
});

test('a member gets a film without its position, and is told of one that cannot lose it', async () => {
  const { id, at, files } = await proposalWithQuote();
  const film = Buffer.from(filmAt(POSITION, 'THE-FRAME'));
  await atOren.upload(files, new File([film], 'leak.mp4'));
  const { html } = await atIva.open(`${files}/${attachmentIdOf(id, createHash('sha256').update(film).digest('hex'))}`);
  expect([html.includes('THE-FRAME'), html.includes(POSITION)]).toEqual([true, false]);
  await atOren.upload(files, new File(['RIFF....AVI '], 'leak.avi'));
  expect((await atIva.open(at)).text).toMatch(/leak\.mp4 1 kB leak\.avi 1 kB · It may reveal where it was made/);
});

test('a photo that cannot be cleaned is withheld, and a voter finds several files folded', async () => {
  const { id, at, files } = await proposalWithQuote();
  await atOren.upload(files, new File(['No picture'], 'truck.jpg'));
  const original = `${files}/${attachmentIdOf(id, createHash('sha256').update('No picture').digest('hex'))}`;
  expect((await atIva.open(at)).html).toContain(`<a href="${original}">Download`);
  expect((await atIva.open(original)).status).toBe(422);
  await town.does(town.zara, `POST ${at}/freeze`, { textRevision: 3 });
  await town.passes({ days: 3 });
  expect((await atIva.open(at)).html).toContain('<summary>2 attached files</summary>');
});

test('a read key does not learn the name of a file', async () => {
  const { at, files, download } = await proposalWithQuote();
  const { secret } = (await town.does(town.zara, 'POST /access-keys', { kind: 'read', name: 'Grafana' })).body;
  const read = (path: string) => fetch(town.url + path, { headers: { authorization: `Bearer ${secret as string}` } });
  expect((await read('/balances')).status).toBe(200);
  for (const path of [at, `${at}/revisions`, files, download, '/events']) {
    const response = await read(path);
    expect(`${path} ${response.headers.get('content-disposition')} ${await response.text()}`).not.toContain('Hartley');
  }
});

test('erasing the person who attached a file removes its name, also from the past', async () => {
  const edda = await town.member('Edda');
  const at = `/proposals/${await town.makes(edda, 'POST /proposals', text)}`;
  await (await browserOf(town.service, edda.id)).upload(`${at}/attachments`, quote);
  const reads = [at, `${at}?asOf=${await town.head()}`, `${at}/attachments.json`];
  const namesIt = () => Promise.all(reads.map(async (path) => (await atIva.open(path)).html.includes('Hartley')));
  expect(await namesIt()).toEqual([true, true, true]);
  await town.does(edda, `POST /persons/${edda.id}/erasure-request`);
  await town.does(town.zara, `POST /persons/${edda.id}/erasure`);
  expect(await namesIt()).toEqual([false, false, false]);
  expect((await atIva.open(at)).text).toContain('Attached files A file');
});

test('the freeze fixes the files, and outsiders can check the vote without learning what they are', async () => {
  const { id, at, attachment, files, download } = await proposalWithQuote();
  const { events } = (await town.does(town.zara, `POST ${at}/freeze`, { textRevision: 2 })).body;
  expect(events).toMatchObject([{ data: { textHash: contentHash({ ...text, attachments: [attachment] }) } }]);
  expect((await atOren.send(`${download}/removal`)).status).toBe(409);
  expect((await atOren.upload(files, new File(['Too late'], 'late.pdf'))).status).toBe(409);
  expect((await atIva.open(`/evidence/${createHash('sha256').update('Too late').digest('hex')}`)).status).toBe(404);
  await town.passes({ days: 3 });
  for (const founder of town.founders) await town.does(founder, `PUT ${at}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });

  const buyer = await town.representative(await town.party('external', 'Ebbing Yard'), 'Merle');
  for (const outsider of [visitor, await browserOf(town.service, buyer.id)]) {
    expect((await outsider.open(at)).text).toContain('A file is attached, which only members can open.');
    const reads = [at, `${at}.json`, `${at}/revisions.json`, `${at}/diff.json?from=1&to=2`, `${at}/preview`];
    for (const path of [...reads, '/events', `/record/compare?about=${id}`, `/case-files/vote/${id}`]) {
      const { status, html } = await outsider.open(path);
      expect([path, status, html.includes('Hartley'), html.includes(HASH)]).toEqual([path, 200, false, false]);
    }
    for (const path of [files, `${files}.json`, download, `/evidence/${HASH}`])
      expect((await outsider.open(path)).html).not.toMatch(/Hartley|£850/);
  }

  const quoted = { kind: 'vote', subject: id, position: await town.head() };
  const story = await town.makes(town.zara, 'POST /stories', { title: 'Our truck', text: 'See [1].', quote: quoted });
  await town.does(town.zara, `POST /stories/${story}/publication`, { byline: 'Zara' });
  for (const path of [`/stories/${story}`, `/stories/${story}.json`]) {
    const { html } = await visitor.open(path);
    expect([path, html.includes('A pallet truck'), html.includes('Hartley')]).toEqual([path, true, false]);
  }
  const byTitle = await visitor.open('/search?q=pallet');
  const byName = await visitor.open('/search?q=Hartley');
  expect([byTitle.html.includes(at), byTitle.html.includes('Hartley')]).toEqual([true, false]);
  expect(byName.html).not.toContain(at);

  const key = await keyShownTo(atIva);
  for (const reader of [visitor, atIva]) {
    const { html } = await reader.open(`/case-files/vote/${id}`);
    expect([html.includes('Hartley'), html.includes(`<code>${HASH}</code>`)]).toEqual([false, reader === atIva]);
    expect(verifyCaseFile(Buffer.from(html), key, catalogue).summary).toMatchObject({
      findings: { votes: [{ agrees: true }] },
    });
  }
});

test('a proposer is asked whether a file replaces one of the same name, and members can tell the two apart', async () => {
  const { at, files, download } = await proposalWithQuote();
  const { location } = await atOren.upload(files, new File(['One pallet truck: £790'], quote.name));
  const question = await atOren.open(location ?? '');
  expect(question.text).toContain('Does it replace the earlier Hartley’s quote.pdf (1)?');
  expect((await atIva.open(at)).text).toMatch(/quote\.pdf \(1\) 1 kB · attached \d.* Hartley’s quote\.pdf \(2\) 1 kB/);

  await atOren.send(`${download}/removal`, fieldsOn(question.html, `${download}/removal`));
  const { text: left, html } = await atIva.open(at);
  expect(left).toContain('Attached files Hartley’s quote.pdf 1 kB');
  expect(html).not.toContain(download);
});
