// Sharing a protocol with other towns, and adopting one: from a model, a file or an address.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { SharedProtocol } from '#chronicle/adoption';
import { Contract } from '../../../../support/contract.ts';
import { journey } from '../../../../support/journey.ts';
import type { ApiDescription } from '../../../../support/openapi.ts';
import { Browser, browserOf, type PageSeen } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
let [zara, mara, visitor] = [] as unknown as [Browser, Browser, Browser];

beforeAll(async () => {
  town = await openTownWithYard({ rules: { publicity: { totals: false, names: false, pictures: false } } });
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
  visitor = new Browser(town.service.url);
});
afterAll(() => town.close());

const sends = (who: Browser, page: Pick<PageSeen, 'html'>, action: string, changed: Record<string, string> = {}) =>
  who.send(action, { ...fieldsOn(page.html, action), ...changed });

async function uploads(
  who: Browser,
  content: string | Buffer<ArrayBuffer>,
): Promise<Pick<PageSeen, 'status' | 'html'>> {
  const body = new FormData();
  body.append('idempotency-key', randomUUID());
  body.append('file', new Blob([content]), 'copper.protocol.json');
  const headers = { accept: 'text/html', 'accept-language': 'en', 'sec-fetch-site': 'same-origin', cookie: who.cookie };
  const response = await fetch(`${town.service.url}/adoption`, { method: 'POST', body, headers });
  return { status: response.status, html: await response.text() };
}

const draftAt = ({ location }: PageSeen): string => (location ?? '').replace(/\/preview$/, '');
const fileOf = (protocol: string) => town.reads<SharedProtocol>(town.mara, `/protocols/${protocol}/file`);

describe('a community without a protocol', () => {
  test.each(['/proposals/new', '/proposals/new?rule=untouchable'])(
    'is offered the model protocols at %s',
    async (path) => {
      expect((await zara.open(path)).text).toMatch(/Waste Sovereignty.*Two Pairs of Eyes.*No Hoarding/);
    },
  );

  test.each(['waste-sovereignty', 'two-pairs-of-eyes', 'no-hoarding'])(
    'drafts %s with one button and an empty catalogue',
    async (model) => {
      const saved = await sends(mara, await mara.open(`/adoption/models/${model}`), '/adoption/draft');
      expect((await mara.open(saved.location ?? '')).text).toMatch(/any material.*one of Biolithic’s model protocols/);
    },
  );

  test('lets a visitor read a model, and says who can propose it', async () => {
    const { text } = await visitor.open('/adoption/models/waste-sovereignty');
    expect(text).toMatch(/Nobody from outside may take any material.*Only members can make proposals/);
  });
});

describe('a protocol for other towns', () => {
  let glass = '';
  let before = 0;

  beforeAll(async () => {
    glass = await town.material('Glass');
    const smelter = await town.party('external', 'Northern Smelter');
    await town.enacts('glass-stays', [
      { kind: 'untouchable', id: 'kept', materials: [glass], parties: 'all-external', exceptions: [smelter] },
      { kind: 'dwell', id: 'moving', materials: [glass], longest: { days: 300 }, exceptions: [town.loom] },
    ]);
    const request = { party: town.meridian, lot: await town.lot(glass, 10), purpose: 'Bottles' };
    await town.tries(town.rana, 'POST /requests', request);
    for (const what of ['custody', 'ownership-and-custody'])
      await town.tries(town.kim, `POST /lots/${request.lot}/offers`, { to: town.meridian, passes: what });
    before = await town.passes({});
  });

  test('shows its text and vote, but no names or totals until the community has voted to publish them', async () => {
    expect((await visitor.open('/protocols/glass-stays')).html).toContain('href="/protocols/glass-stays/share"');
    const { text } = await visitor.open('/protocols/glass-stays/share');
    expect(text).toContain('Nobody from outside may take glass, to own or to hold, except Outside party 1.');
    expect(text).toContain('does not publish totals');
    const { parties, record } = await fileOf('glass-stays');
    expect(parties.map(({ kind, name }) => [kind, name])).toEqual([
      ['external', undefined],
      ['facility', undefined],
    ]);
    expect(record).toMatchObject({ vote: { yes: 3, no: 0, abstain: 0 }, effect: null, origin: null });
  });

  test('shows outside names and its effect after that vote, and never a facility', async () => {
    const { charterRevision } = await town.reads(town.mara, '/community');
    const measure = { kind: 'change-rules', rules: { publicity: { totals: true, names: true, pictures: false } } };
    const text = { title: 'Publish', prose: 'Show what we do.', measure, writtenAgainst: charterRevision };
    await passes(`/proposals/${await town.makes(town.mara, 'POST /proposals', text)}`, 30);
    const page = await visitor.open('/protocols/glass-stays/share');
    expect(page.text).toMatch(/except Northern Smelter.*Facility 1.*refused 1 siphon attempt by 1 party/);
    const file = await visitor.open('/protocols/glass-stays/file');
    expect(JSON.parse(file.html)).toMatchObject({ record: { effect: { refused: 1, parties: 1, deniedOffers: 2 } } });
    for (const secret of ['Loom', town.loom, 'East yard']) expect(page.html + file.html).not.toContain(secret);
    expect((await visitor.open(`/protocols/glass-stays/share?asOf=${before}`)).text).toContain('Outside party 1');
  });

  test('has a file that answers as the API reference says', async () => {
    const contract = new Contract((await (await fetch(`${town.service.url}/openapi.json`)).json()) as ApiDescription);
    const stop = contract.listenIn();
    await fileOf('glass-stays').finally(stop);
    expect([...contract.faults]).toEqual([]);
  });

  test('is adopted by the address of its page, under a code that replaces none of ours', async () => {
    const address = `${town.service.url}/protocols/glass-stays`;
    const matching = await mara.send('/adoption', { address });
    expect(fieldsOn(matching.html, '/adoption/matching')).toMatchObject({ 'material-0': glass, 'party-1': '' });
    const unanswered = await sends(mara, matching, '/adoption/matching');
    expect([unanswered.status, unanswered.html]).toEqual([400, expect.stringContaining('href="#party-1">Facility 1')]);
    const form = await sends(mara, unanswered, '/adoption/matching', { 'party-1': town.loom });
    const saved = await sends(mara, form, '/adoption/draft', { title: 'Glass stays' });
    const [{ measure }, { clauses }] = [
      await town.reads(town.mara, draftAt(saved)),
      await town.reads(town.mara, '/protocols/glass-stays'),
    ];
    expect(measure).toMatchObject({
      protocol: expect.stringMatching(/^glass-stays-\w{4}$/),
      clauses,
      origin: { protocol: 'glass-stays', address: `${address}/share` },
    });
  });

  test.each([
    ['/', 'not the address of a protocol'],
    ['/protocols/no-such-rule', 'not the address of a protocol'],
    ['/protocols/glass stays', 'not a web address'],
  ])('is not found at %s, and the address stays in its field', async (path, why) => {
    const address = town.service.url + path;
    const { status, text, html } = await mara.send('/adoption', { address });
    expect([status, text, fieldsOn(html, '/adoption')['address']]).toEqual([
      422,
      expect.stringContaining(why),
      address,
    ]);
  });

  test('is fetched for members only', async () => {
    const rana = await browserOf(town.service, town.rana.id);
    expect((await rana.send('/adoption', { address: `${town.service.url}/protocols/glass-stays` })).status).toBe(403);
  });
});

/** Takes Mara's draft through an ordinary vote. */
async function passes(proposal: string, votingDays = 7): Promise<void> {
  const { zara: steward, oren, iva } = town;
  await town.does(town.mara, `POST ${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await steward.posts(`${proposal}/${step}`);
  await town.passes({ days: 3 });
  for (const one of [steward, oren, iva, town.kim, town.lee]) await one.puts(`${proposal}/ballot`, { choice: 'yes' });
  await town.passes({ days: votingDays });
  expect(await town.reads(town.mara, proposal)).toMatchObject({ state: 'enacted' });
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
}

describe('another town’s file', () => {
  const depot = '00000000-0000-4000-8000-000000000001';
  const address = 'https://foz.example/protocols/cobre/share';
  const file = {
    format: 'biolithic-protocol/1',
    source: { community: 'Foz <b>do</b> Rio', protocol: 'cobre', textHash: 'a'.repeat(64), address },
    title: 'O cobre fica cá',
    prose: 'É nosso. <script>alert(1)</script>',
    clauses: [
      { kind: 'untouchable', id: 'fica', materials: ['cobre'], parties: 'all-external' },
      { kind: 'allocation', id: 'partes', materials: 'all', days: 30, shares: [{ to: depot, share: { n: 1, d: 2 } }] },
    ],
    materials: [{ material: 'cobre', name: 'Cobre', wasteCode: '170401' }],
    parties: [{ party: depot, kind: 'facility' }],
    record: { addedInALaterVersion: true },
  };
  const json = JSON.stringify(file);

  test('adds its material to our catalogue, names the clause that is left out, and is shown as plain text', async () => {
    const matching = await uploads(zara, json);
    const answers = { ...fieldsOn(matching.html, '/adoption/matching'), 'material-0': ':add', 'party-0': ':none' };
    await zara.send('/adoption/matching', answers);
    const form = await zara.send('/adoption/matching', answers);
    expect(form.text).toMatch(/Not carried over This whole clause is left out.*The original says:.*Facility 1/);
    expect(form.text).not.toContain('expiry date');
    expect(matching.html + form.html).not.toMatch(/<script>alert|<b>do/);
    expect(await town.reads(town.mara, '/materials/cobre')).toMatchObject({ name: 'Cobre', wasteCode: '170401' });

    const refused = await sends(zara, form, '/adoption/draft', { title: '', prose: 'Ours now.' });
    expect([refused.status, refused.text]).toEqual([400, expect.stringMatching(/Not carried over.*Ours now\./)]);
    expect((await sends(zara, refused, '/adoption/draft', { title: 'Copper' })).status).toBe(303);
  });

  test('shows whom it would have refused, and keeps its origin through the vote and an amendment', async () => {
    const request = { party: town.meridian, lot: await town.lot('cobre', 10), purpose: 'Wire' };
    await town.does(town.rana, 'POST /requests', request);
    const form = await sends(mara, await uploads(mara, json), '/adoption/matching', { 'party-0': ':none' });
    const saved = await sends(mara, form, '/adoption/draft', { title: 'Copper stays' });
    expect((await mara.open(saved.location ?? '')).text).toMatch(/Based on a protocol from Foz.*Meridian/);
    await passes(draftAt(saved));

    const changing = await mara.open('/protocols/copper-stays/change');
    await passes(draftAt(await sends(mara, changing, '/protocols/copper-stays/change', { prose: 'Amended.' })));
    expect(await fileOf('copper-stays')).toMatchObject({ prose: 'Amended.', record: { origin: file.source } });
    for (const path of [draftAt(saved), '/protocols/copper-stays', '/protocols/copper-stays/share']) {
      const { text, html } = await visitor.open(path);
      expect(text).toContain('Based on a protocol from Foz <b>do</b> Rio. Read the original at foz.example');
      expect(html).toContain(`href="${address}"`);
    }
  });

  test('is read as the first version wrote it, and says that its expiry date is not carried over', async () => {
    const matching = await uploads(
      mara,
      readFileSync('test/chronicle/adoption/samples/glass-stays.protocol.json', 'utf8'),
    );
    const form = await sends(mara, matching, '/adoption/matching', { 'party-0': ':none' });
    expect(form.text).toMatch(/Not carried over.*The original has an expiry date/);
  });

  test('is read with a byte order mark, but refused in another charset', async () => {
    expect((await uploads(mara, Buffer.from(`\uFEFF${json}`))).html).toContain('O cobre fica cá');
    expect((await uploads(mara, Buffer.from(json, 'latin1'))).status).toBe(422);
  });

  test('finds our party although the file encodes its accents differently', async () => {
    const ours = await town.party('carrier', 'Fundição do Rio');
    const parties = [{ party: depot, kind: 'carrier', name: 'Fundição\u00A0do Rio'.normalize('NFD') }];
    const { html } = await uploads(mara, JSON.stringify({ ...file, parties }));
    expect(fieldsOn(html, '/adoption/matching')['party-0']).toBe(ours);
  });

  test.each([
    ['is empty', ''],
    ['is cut short', json.slice(0, -20)],
    ['is a list', `[${json}]`],
    ['is too large', json + ' '.repeat(600_000)],
  ])('is refused when it %s', async (_, content) => {
    const { status, html } = await uploads(mara, content);
    expect([status, html]).toEqual([422, expect.stringContaining('not a protocol file, or it is incomplete')]);
  });

  test.each([
    ['has a later format', json.replace('protocol/1', 'protocol/2')],
    ['has a clause that we cannot enforce', json.replace('"id":"fica"', '"id":"fica","onlyOnSundays":true')],
    ['does not describe one of its parties', JSON.stringify({ ...file, parties: [] })],
    ['links to a script', json.replace(address, 'javascript:alert(1)')],
  ])('is refused as newer or edited when it %s', async (_, content) => {
    const { status, html } = await uploads(mara, content);
    expect([status, html]).toEqual([
      422,
      expect.stringContaining('a newer version of Biolithic, or its file was edited'),
    ]);
  });
});
