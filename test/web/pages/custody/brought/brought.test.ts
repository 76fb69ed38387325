// Who brought what, on the pages and without JavaScript.
import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Somebody } from '../../../../support/person.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let material: string;
beforeEach(async () => {
  town = await openTownWithYard();
  [kim, material] = [await as(town.kim), await town.material('Glass')];
});
afterEach(() => town.close());

const SALE = { passes: 'ownership-and-custody' };
const as = ({ id }: Somebody) => browserOf(town.service, id);
const textOf = async (path: string) => (await kim.open(path)).text;
const loadOf = (amount: number, more: object) => ({
  material,
  quantity: kg(amount),
  owner: town.community,
  custodian: town.community,
  place: town.place,
  ...more,
});
const takeIn = (amount: number, more: object) => town.makes(town.kim, 'POST /intakes', loadOf(amount, more));
const weigh = (amount: string, broughtBy: string) =>
  kim.send('/intakes', {
    amount,
    broughtBy,
    material,
    into: ':usual',
    source: ':unchosen',
    place: town.place,
    owner: town.community,
  });

test('a community that names nobody gets no tab and no card', async () => {
  const lot = await takeIn(10, { provenance: 'Quay' });
  const mentions = () =>
    Promise.all(
      ['/lots', '/my-page', `/lots/${lot}`].map(async (path) => (await kim.open(path)).html.includes('"/brought')),
    );
  expect(await mentions()).toEqual([false, false, false]);
  await kim.send(`/lots/${lot}/bringer`, { member: town.kim.id });
  expect(await mentions()).toEqual([true, true, true]);
  expect(await textOf('/my-page')).toContain('What you brought March 2147: 10 kg');
});

test('the plain form needs a member or a source, and puts members’ loads on one heap of the community’s', async () => {
  const { mara, lee, community } = town;
  await town.material('Cans');
  await takeIn(5, { broughtBy: mara.id, owner: mara.id });
  expect((await weigh('10', '')).status).toBe(400);
  await weigh('10', lee.id);
  const { html, text } = await kim.open((await weigh('2.5', mara.id)).location ?? '');
  expect(text).toContain('Brought by Mara 2.5 kg of glass');
  expect((await town.reads(mara, '/lots'))['rows']).toMatchObject([
    { amount: '5' },
    { amount: '12.5', owner: community, custodian: community, provenance: '' },
  ]);
  const next = await kim.open(/href="([^"]+)">Take in the next load/.exec(html)?.[1] ?? '');
  expect(next.html).toContain(`value="${mara.id}" checked`);
  expect(next.html).toMatch(/selected value=":usual"|value=":usual" selected/);
  expect(next.text).toContain('No member Mara Lee Iva');
});

test('each figure opens its loads, and the download has the same figures', async () => {
  await takeIn(10, { provenance: 'São João' });
  await takeIn(5, { provenance: 'sao  joao' });
  await takeIn(7.25, { broughtBy: town.mara.id });
  await kim.send(`/lots/${await takeIn(1, { broughtBy: town.lee.id })}/bringer`, { member: '' });
  const { html, text } = await kim.open('/brought');
  expect(text).toContain(
    'Mara 7.25 kg 7.25 kg Other sources No source given 1 kg 1 kg São João 15 kg 15 kg Total 23.25 kg',
  );
  const figures = [...html.matchAll(/href="(\/brought\/loads[^"]+)">([\d.]+)/g)];
  expect(figures).toHaveLength(8);
  for (const [, href = '', figure] of figures) {
    const listed = [...(await textOf(href.replaceAll('&amp;', '&'))).matchAll(/([\d.]+) kg of glass/g)];
    expect(listed.reduce((sum, [, amount]) => sum + Number(amount), 0)).toBe(Number(figure));
  }
  expect((await kim.open('/brought.csv')).html).toContain(`Mara,,Glass,7.25,1,${town.mara.id}`);
  for (const path of ['/brought.xlsx', '/brought/loads.xlsx']) expect((await kim.open(path)).html).toMatch(/^PK/);
});

test('a correction keeps its history, and the past keeps the old name', async () => {
  const lot = await takeIn(10, { broughtBy: town.mara.id });
  const before = await town.head();
  expect((await (await as(town.mara)).open(`/lots/${lot}/bringer`)).status).toBe(403);
  expect(await textOf(`/lots/${lot}/bringer`)).toContain('Which member brought this load?');
  await kim.send(`/lots/${lot}/bringer`, { member: town.lee.id });
  await kim.send(`/lots/${lot}/source`, { provenance: 'Quay' });
  expect(await textOf(`/lots/${lot}`)).toMatch(/Brought by Lee .* Changed by Kim.* Before: Mara/);
  expect(await textOf('/record')).toMatch(
    /Kim entered “Quay” as the source.* Kim recorded that Lee brought lot .*, not Mara/,
  );
  expect(await textOf('/brought')).toContain('Glass Lee 10 kg');
  expect(await textOf(`/brought?asOf=${before}`)).toContain('Glass Mara 10 kg');
});

test('a statement sets apart what the member owns, until she gives it up', async () => {
  const { mara } = town;
  await takeIn(10, { broughtBy: mara.id });
  const hers = { broughtBy: mara.id, owner: mara.id };
  const into = await takeIn(3, hers);
  await takeIn(4, { ...hers, into });
  expect(await textOf('/brought/statements')).toMatch(/Total 10 kg .* Still owned by Mara Glass 7 kg/);
  await town.does(mara, `POST /lots/${into}/relinquishment`);
  expect(await textOf('/brought/statements')).toContain('Total 17 kg');
});

test('of a member’s own heap, only the part that she gave to the community counts', async () => {
  const { kim, mara, rana, meridian, community, makes, does } = town;
  const hers = { broughtBy: mara.id, owner: mara.id, custodian: mara.id, occurredAt: '2146-05-05T10:00:00Z' };
  const heap = await takeIn(70, hers);
  await does(mara, `POST /lots/${heap}/merges`, { lots: [await takeIn(30, hers)] });
  for (const [to, receiver, amount] of [
    [meridian, rana, 60],
    [community, kim, 25],
  ] as const) {
    const transfer = await makes(mara, `POST /lots/${heap}/offers`, { to, quantity: kg(amount), ...SALE });
    const { lot } = await town.reads(mara, `/transfers/${transfer}`);
    await does(receiver, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  }
  expect(await textOf('/brought/statements?from=2146-05-01&to=2146-05-31')).toMatch(/Total 25 kg .*Total 75 kg/);
});

test('loads follow a member who has a namesake, is renamed, leaves and is erased', async () => {
  const [{ mara, does }, other] = [town, await town.member('Rosalind')];
  await does(other, `PUT /persons/${other.id}/name`, { name: 'Mara' });
  for (const { id } of [mara, other]) await takeIn(10, { broughtBy: id });
  for (const path of ['/brought', '/brought/statements', '/yard/take-in'])
    expect(await textOf(path)).toContain(`Mara (${other.id.slice(0, 4)})`);
  await does(other, `PUT /persons/${other.id}/name`, { name: 'Rosalind' });
  await does(other, 'POST /membership/resignation');
  expect((await kim.open('/yard')).html).not.toContain(other.id);
  await takeIn(5, { broughtBy: other.id, occurredAt: town.ago(60_000) });
  expect(await textOf('/brought')).toMatch(/Mara 10 kg 10 kg Rosalind \(no longer a member\) 15 kg/);
  await does(await town.operator(), 'POST /erasures', { person: other.id });
  await town.passes({});
  expect(await textOf('/brought')).toMatch(/^(?!.*Rosalind).* 15 kg/);
});

test('neither the buyer, a visitor, a key nor a case file learns who brought a load', async () => {
  const { mara, rana, zara, meridian, makes, does } = town;
  const lot = await takeIn(10, { broughtBy: mara.id });
  for (const body of [{}, { member: mara.id }]) await does(town.kim, `PUT /lots/${lot}/bringer`, body);
  const transfer = await makes(town.kim, `POST /lots/${lot}/offers`, { to: meridian, ...SALE });
  await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  const secret = new RegExp(`\\bMara\\b|${mara.id}`);
  const withToken = (token: unknown) =>
    new Browser(town.service.url, { accept: '*/*', authorization: `Bearer ${String(token)}` });
  const keyOf = async (kind: string) =>
    withToken((await does(zara, 'POST /access-keys', { kind, name: kind })).body['secret']);
  const outsiders = [
    await as(rana),
    withToken(rana.token),
    new Browser(town.service.url),
    await keyOf('read'),
    await keyOf('screen'),
  ];
  const paths = [
    '/brought',
    '/brought.csv',
    '/brought/loads',
    '/brought/statements',
    `/lots/${lot}`,
    `/lots/${lot}/bringer`,
    `/record?about=${lot}`,
    '/events',
    '/yard',
  ];
  for (const path of paths) {
    expect((await kim.open(path)).html).toMatch(secret);
    for (const outsider of outsiders) expect((await outsider.open(path)).html).not.toMatch(secret);
  }
  for (const path of [
    `/case-files/lot/${lot}`,
    `/case-files/handover/${transfer}`,
    `/lots/${lot}/epcis.json`,
    `/labels?owner=${meridian}`,
  ]) {
    const { status, html } = await kim.open(path);
    expect([path, status, secret.test(html)]).toEqual([path, 200, false]);
  }
});

test('only a member can be named, and only by a member', async () => {
  const { rana, meridian, loom, refuses } = town;
  for (const broughtBy of [rana.id, meridian, randomUUID(), (await town.applicant('Nils')).id])
    await refuses('BringerNotAMember', town.kim, 'POST /intakes', loadOf(1, { broughtBy }));
  const place = await town.makes(town.kim, 'POST /places', { name: 'Hall', party: loom });
  await refuses(
    'MembersOnly',
    await town.representative(loom, 'Wilma'),
    'POST /intakes',
    loadOf(1, { broughtBy: town.mara.id, owner: loom, custodian: loom, place }),
  );
  await refuses('MalformedRequest', town.kim, 'POST /intakes', loadOf(1, {}));
});

test('wrong addresses are explained, and open periods work', async () => {
  await takeIn(1, { broughtBy: town.mara.id });
  const statuses = {
    '?from=soon': 400,
    '/statements?from=2147-03-02&to=2147-03-01': 400,
    '/loads?cursor=x': 400,
    '/loads?unit=x': 400,
    '/loads?member=x&material=%00': 404,
    '/statements?member=x&cursor=-1': 200,
    '/statements?from=2147-01-01': 200,
    '/statements?to=9999-12-31': 200,
    '?asOf=1': 200,
  };
  for (const [path, status] of Object.entries(statuses))
    expect([path, (await kim.open(`/brought${path}`)).status]).toEqual([path, status]);
});
