// Every text of custody gets a marked word. The buyer follows all that she can reach, and finds only her own.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { brl, OWN, sell } from '../custody/trade/selling.ts';
import { openReceivers, type Receivers } from '../personal/alerts/receivers.ts';
import { keyShownTo } from '../support/case-file.ts';
import type { Somebody } from '../support/person.ts';
import { browserOf, decodeEntities } from '../support/plain-browser.ts';
import { exportedTo } from '../support/published.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { until } from '../support/until.ts';
import { sheetsOf } from '../support/workbook.ts';

let town: TownWithYard;
/** What she was sent in answer to her own commands. */
const answers: string[] = [];
const ids = new Set<string>();
let cancelled: string, dispute: string, returned: string, returnedLot: string;
let receivers: Receivers;
/** The ids of our places tell her where we keep things, too. */
let places: readonly string[];

/** Ours begin with Zqours, and those addressed to her with Zqhers. */
const ours = (what: string) => `Zqours${what}`;
const hers = (what: string) => `Zqhers${what}`;

async function does(who: Somebody, request: string, body: object = {}) {
  const reply = await town.does(who, request, body);
  if (who === town.rana) answers.push(JSON.stringify(reply.body));
  return { id: reply.body['id'] as string, position: reply.body['position'] as number };
}

beforeAll(async () => {
  receivers = await openReceivers();
  const webhook = receivers.webhook(ours('webhook'));
  const publicity = { totals: true, names: false, pictures: false };
  town = await openTownWithYard({ argv: ['--webhooks', webhook.option], rules: { publicity } });
  const { zara, oren, kim, lee, rana, meridian, community } = town;
  const brass = await town.material('Brass');
  await town.enacts('in-pairs', [{ kind: 'two-person', id: 'pair', materials: [brass], second: 'keeper' }]);
  const material = await town.material('Copper');
  const { id: place } = await does(kim, 'POST /places', { name: ours('store'), party: community });
  const texts = { provenance: ours('source'), ticket: ours('ticket') };
  const takeIn = async (owner = community) =>
    (
      await does(kim, 'POST /intakes', {
        material,
        quantity: kg(300),
        owner,
        custodian: community,
        place,
        ...texts,
        confirmed: true,
      })
    ).id;
  const offers = async (who: Somebody, lot: string, to: string, passes: string) =>
    `/lots/${lot}/offers/${(await does(who, `POST /lots/${lot}/offers`, { to, passes })).id}`;
  const confirms = (id: string) => town.tries(lee, `POST /corrections/${id}/confirmation`);

  // She buys a lot and refuses some of it. Its weight and source are corrected afterwards.
  const bought = await takeIn();
  await does(rana, `POST ${await offers(kim, bought, meridian, OWN)}/acceptance`, {
    arrived: kg(250),
    refused: kg(20),
    reason: hers('wet'),
  });
  const { rows } = await town.reads<{ rows: { key: string }[] }>(kim, `/transfers?lot=${bought}`);
  await does(kim, `POST /lots/${bought}/offers/${rows[0]!.key}/explanation`, {
    agrees: false,
    explanation: hers('answer'),
  });
  const complaint = { lot: bought, transfer: rows[0]!.key, statement: hers('dispute') };
  dispute = `/cases/${(await does(rana, 'POST /cases', complaint)).id}`;
  const { id: second } = await does(kim, 'POST /lots', {
    material,
    quantity: kg(300),
    method: 'weighed',
    model: 'segregated',
    owner: community,
    custodian: community,
    location: ours('corner'),
    provenance: ours('source'),
    instrument: ours('scale'),
  });
  await does(rana, `POST ${await sell(town, meridian, { lot: second, price: brl('2') })}/acceptance`);
  await confirms(
    (await does(kim, `POST /lots/${second}/corrections`, { quantity: kg(290), reason: ours('correction') })).id,
  );
  await does(kim, `PUT /lots/${second}/source`, { provenance: ours('newsource') });

  // Her dispute is upheld, and a judge closes it.
  await does(kim, `POST ${dispute}/statements`, { statement: hers('defence') });
  await town.passes({});
  for (const judge of [zara, oren])
    await does(judge, `POST ${dispute}/opinions`, { finding: 'upheld', reasons: hers('reasons') });
  await does(zara, `POST ${dispute}/remedy/closure`, { note: ours('remedy') });

  // She hands one back. We store one of hers, and move it, split it and write some off.
  await does(kim, `POST ${await offers(rana, second, community, 'custody')}/acceptance`, { place });
  const { id: other } = await does(kim, 'POST /places', { name: ours('shed'), party: community });
  await does(kim, `POST /lots/${second}/moves`, { place: other });
  await does(kim, `POST /lots/${second}/splits`, { parts: [kg(10)] });
  await does(kim, `POST /lots/${second}/write-offs`, { cause: 'lost', quantity: kg(1), reason: ours('writeoff') });

  await does(kim, `POST /lots/${second}/finds`, { quantity: kg(1), reason: ours('find') });
  await does(kim, 'POST /counts', { place: other, lots: [{ lot: second, quantity: kg(279) }] });

  // She asks for a lot and borrows it. Our loom works up another that she owns.
  const lent = await takeIn();
  await does(rana, 'POST /requests', { party: meridian, lot: lent, purpose: hers('purpose') });
  const { id: loan } = await does(kim, `POST /lots/${lent}/offers`, {
    to: meridian,
    passes: 'custody',
    loan: { until: town.in({ days: 9 }).slice(0, 10) },
  });
  await does(rana, `POST /lots/${lent}/offers/${loan}/acceptance`);
  const { loom } = town;
  await does(kim, `PUT /facilities/${loom}`, { type: 'bioloom', state: 'in-use' });
  const input = await takeIn();
  await does(rana, `POST ${await offers(kim, input, meridian, OWN)}/acceptance`);
  await does(kim, `POST ${await offers(rana, input, loom, 'custody')}/acceptance`);
  const outputs = [{ material: await town.material('Wire'), quantity: kg(200) }];
  const { id: run } = await does(kim, 'POST /runs', { facility: loom, inputs: [{ lot: input }], outputs });
  await does(lee, `POST /runs/${run}/review`, { note: ours('review') });
  await does(kim, `POST /runs/${run}/cancellation`, { reason: ours('run') });

  // A lot and a container are on offer to her. She takes another container, and packs one of her own.
  const onOffer = await offers(kim, await takeIn(), meridian, 'custody');
  async function offerContainer(name: string) {
    const path = `/containers/${(await does(kim, 'POST /containers', { name, place, lots: [await takeIn()] })).id}`;
    return `${path}/offers/${(await does(kim, `POST ${path}/offers`, { to: meridian, passes: 'custody' })).id}`;
  }
  await offerContainer(ours('crate'));
  await does(rana, `POST ${await offerContainer(ours('pallet'))}/acceptance`);
  const { id: depot } = await does(rana, 'POST /places', { name: hers('depot'), party: meridian });
  await does(rana, 'POST /containers', { name: hers('box'), place: depot, lots: [bought] });

  // Another buyer gets some too.
  await sell(town, await town.party('external', ours('buyer')), { lot: await takeIn() });

  // A sale from before she had an account is cancelled.
  const helix = await town.party('external', 'Helix');
  cancelled = await sell(town, helix, { lot: await takeIn(), quantity: kg(5) });
  const { id } = await does(kim, `POST ${cancelled}/cancellation`, { reason: ours('cancel') });
  await does(lee, `POST ${cancelled}/corrections/${id}/confirmation`);

  // Another of that time comes back, and waits for a second keeper.
  const lot = await town.lot(brass, 20);
  const { id: sold } = await does(kim, `POST /lots/${lot}/handovers`, { to: helix, passes: OWN });
  await does(lee, `POST /lots/${lot}/offers/${sold}/confirmation`);
  returnedLot = lot;
  returned = (await does(kim, `POST /lots/${lot}/handovers`, { to: community, passes: OWN, place: other })).id;
  const terms = { scope: ['transfers'], until: town.in({ days: 30 }) };
  const { body: seat } = await zara.posts(`/parties/${helix}/invitations`, terms);
  await rana.accepts(seat.invitation, seat.code, 'Rana');

  // After a break-in, which our webhook hears of, a hold keeps her from taking what is on offer.
  const { id: incident } = await does(kim, 'POST /incidents', { site: place, kind: 'break-in' });
  await does(kim, `POST /incidents/${incident}/holds`, { hours: 72 });
  answers.push(JSON.stringify((await town.refuses('LotOnHold', rana, `POST ${onOffer}/acceptance`)).body));
  await town.passes({});
  await until(() => JSON.stringify(webhook.verified()).includes(ours('store')));
  places = [place, other];
  await town.passes({});
});
afterAll(async () => {
  await town.close();
  await receivers.close();
});

const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const get = (path: string) => fetch(town.url + path, { headers: { authorization: `Bearer ${town.rana.token}` } });

async function readAsProgram(path: string): Promise<string> {
  const response = await get(path);
  return path.includes('.xlsx') && response.ok ? JSON.stringify(await sheetsOf(response)) : response.text();
}

/** Each marked word, with the first place where she found it. */
const found = new Map<string, string>();
function note(where: string, text: string): void {
  const marked = text.replaceAll(UUID, (id) => (places.includes(id) ? `${ours('place')} ` : id));
  for (const [word] of marked.matchAll(/Zq(ours|hers)[a-z]+/g))
    found.set(`${word} ${where.replaceAll(UUID, 'ID').split('?')[0]}`, word);
}
const listLeaks = () => [...found.keys()].filter((one) => one.startsWith('Zqours'));

test('no answer to her commands, no feed, route, download or proof has a word of ours', async () => {
  for (const answer of answers) note('an answer', answer);
  const events = await readAsProgram('/events');
  for (const [id] of events.matchAll(UUID)) ids.add(id);
  const feed = (await get('/feed?after=0')).body!.pipeThrough(new TextDecoderStream());
  const last = `id: ${(JSON.parse(events.trim().split('\n').at(-1)!) as { position: number }).position}\n`;
  for await (const chunk of feed) if ((note('/feed', chunk), chunk.includes(last))) break;
  for (const line of events.trim().split('\n')) {
    const proof = await readAsProgram(`/record/proofs/${(JSON.parse(line) as { position: number }).position}`);
    note('a proof', proof + Buffer.from(/^extra (\S+)/m.exec(proof)?.[1] ?? '', 'base64').toString());
  }
  const { paths } = (await (await get('/openapi.json')).json()) as { paths: Record<string, { get?: object }> };
  const reads = Object.keys(paths).filter(
    (path) => paths[path]!.get && path !== '/feed' && path.split('{').length <= 2,
  );
  const isOfCustody =
    /^\/(lots|transfers|sales|containers|corrections|cases|parties|places|counts|heaps|runs|loans|requests|holds)\//;
  for (const path of reads) {
    const filled = path.includes('{')
      ? [...ids].flatMap((id) => (isOfCustody.test(path) ? path.replace(/\{\w+\}/, id) : []))
      : ['', '.csv', '.xlsx'].map((ending) => path + ending);
    for (const one of filled) note(one, await readAsProgram(one));
  }
  expect(listLeaks()).toEqual([]);
  expect([...new Set(found.values())].toSorted()).toEqual(
    ['answer', 'box', 'defence', 'depot', 'dispute', 'purpose', 'reasons', 'wet'].map(hers),
  );
}, 300_000);

test('nor does any page that she can reach, or any case file', async () => {
  const rana = await browserOf(town.service, town.rana.id);
  const starts = [...ids].flatMap((id) => [
    `/lots/${id}`,
    `/case-files/lot/${id}`,
    `/transfers/${id}/arrival`,
    `/runs/${id}`,
  ]);
  const paths = new Set([
    '/',
    '/my-page',
    '/record',
    '/movements',
    '/parties',
    '/containers',
    cancelled,
    dispute,
    ...starts,
  ]);
  const isWorthIt =
    /^\/(?!docs|assets|sign-|history|clock|feed|proposals|charter|stories|network)(?!.*(asOf|language|lang)=)/;
  for (const path of paths) {
    const { status, html } = await rana.open(path);
    note(path, html);
    if (status !== 200 || paths.size > 1_500) continue;
    for (const [, href = ''] of html.matchAll(/href="([^"#]+)/g))
      if (isWorthIt.test(href)) paths.add(decodeEntities(href));
  }
  expect(listLeaks()).toEqual([]);
  expect([...paths].filter((path) => path.startsWith('/case-files/handover/')).length).toBeGreaterThan(0);
}, 300_000);

test('a search confirms no guess', async () => {
  for (const word of ['store', 'shed', 'source', 'newsource', 'buyer'].map(ours)) {
    expect(await town.reads(town.rana, `/lots?search=${word}`)).toMatchObject({ rows: [] });
    expect((await (await browserOf(town.service, town.rana.id)).open(`/search?q=${word}`)).html).not.toMatch(
      /href="\/(lots|parties)\//,
    );
  }
  expect((await town.reads<{ rows: object[] }>(town.rana, '/lots?search=copper')).rows).not.toEqual([]);
});

test('members read what she does not', async () => {
  const read = async (path: string) => JSON.stringify(await town.reads(town.mara, path));
  expect(await read(dispute)).toContain(ours('remedy'));
  expect(await read('/containers')).toMatch(/Zqourspallet.*Zqourscrate/);
  const { events } = await exportedTo(town, town.mara, '&types=custody.custody-offered.v1');
  expect(events.at(-1)).toMatchObject({ data: { transfer: returned, entered: { place: places[1] } } });
});

test('she still learns who entered the return and that the dispute is closed, and can tell containers apart', async () => {
  const { events } = await exportedTo(town, town.rana, '&types=custody.custody-offered.v1');
  expect(events.at(-1)).toMatchObject({ data: { transfer: returned, entered: { by: town.kim.id } } });
  const rana = await browserOf(town.service, town.rana.id);
  expect((await rana.open(dispute)).text).toMatch(/closed the dispute on [^:]+\./);
  expect((await rana.open('/containers')).text).toMatch(/Container \w{4}\s\w{4} holds 1 lot/);
});

test('her case file of the confirmed return verifies without our store', async () => {
  await town.does(town.lee, `POST /lots/${returnedLot}/offers/${returned}/confirmation`);
  await town.passes({});
  const rana = await browserOf(town.service, town.rana.id);
  const { html } = await rana.open(`/case-files/handover/${returned}`);
  const { summary } = verifyCaseFile(Buffer.from(html), await keyShownTo(rana), catalogue);
  expect(summary.findings.handover).toMatchObject({ transfer: returned, state: 'accepted' });
  expect(html).not.toMatch(new RegExp(['Zqours', ...places].join('|')));
});

test('her case file of the cancelled sale verifies, and still says that it was cancelled', async () => {
  const rana = await browserOf(town.service, town.rana.id);
  const { lines } = await town.reads<{ lines: { key: string }[] }>(town.rana, cancelled);
  const { html } = await rana.open(`/case-files/handover/${lines[0]!.key}`);
  const { summary } = verifyCaseFile(Buffer.from(html), await keyShownTo(rana), catalogue);
  expect(summary.findings.handover).toMatchObject({ state: 'cancelled' });
  expect(html).not.toContain('Zqours');
});
