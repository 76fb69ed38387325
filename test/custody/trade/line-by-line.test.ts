// Programs confirm a waiting sale line by line: those for 1.1 stop there, and those for 1.2 then accept it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../support/case-file.ts';
import { Browser } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let dealer: string;
const materials = { free: '', guarded: '', unlimited: '' };
type Kind = keyof typeof materials;

beforeAll(async () => {
  town = await openTownWithYard();
  dealer = await town.party('external', 'Dealer');
  for (const kind of ['free', 'guarded', 'unlimited'] as const) materials[kind] = await town.material();
  const quotas = [{ party: dealer, quantity: kg(1_000), window: { days: 300 } }];
  await town.enacts('gold', [
    { id: 'two', kind: 'two-person', second: 'keeper', materials: [materials.guarded, materials.unlimited] },
    { id: 'quota', kind: 'untouchable', parties: 'all-external', quotas, materials: [materials.guarded] },
  ]);
});
afterAll(() => town.close());

async function waitingSale(kinds: readonly Kind[], seller = town.kim) {
  const lotOf = (material: string) =>
    seller === town.kim ? town.lot(material, 10, { location: 'East yard' }) : town.ownLot(material, seller);
  const lines = await Promise.all(kinds.map(async (kind) => ({ lot: await lotOf(materials[kind]) })));
  const sale = `/sales/${await town.makes(seller, 'POST /sales', { to: dealer, lines })}`;
  const offers = await Promise.all(
    lines.map(async ({ lot }) => `/lots/${lot}/offers/${(await town.reads(seller, `/lots/${lot}`))['transfer']}`),
  );
  const states = async () => [...new Set((await town.reads<SaleShown>(seller, sale)).lines.map(({ state }) => state))];
  return { sale, lines, offers, states };
}
const confirm = (path: string | undefined, who = town.lee) => town.does(who, `POST ${path}/confirmation`);

test.each<[Kind, Kind, Kind]>([
  ['free', 'guarded', 'guarded'],
  ['guarded', 'free', 'guarded'],
  ['guarded', 'guarded', 'free'],
  ['guarded', 'free', 'free'],
])('lines that are %s, %s and %s leave together with the last confirmation that they need', async (...kinds) => {
  const { offers, states } = await waitingSale(kinds);
  for (const [index, offer] of offers.entries()) {
    await confirm(offer);
    expect(await states()).toEqual([index < kinds.lastIndexOf('guarded') ? 'offered' : 'accepted']);
  }
});

test('50 confirmations that are sent at once complete the sale too', async () => {
  const { offers, states } = await waitingSale(['guarded', 'free', ...Array<Kind>(48).fill('unlimited')]);
  await Promise.all(offers.toReversed().map((offer) => confirm(offer)));
  expect(await states()).toEqual(['accepted']);
});

test('so does confirming the rest through the sale', async () => {
  const { sale, offers, states } = await waitingSale(['free', 'guarded']);
  await confirm(offers[0]);
  await confirm(sale);
  expect(await states()).toEqual(['accepted']);
  await town.does(town.kim, `POST ${sale}/acceptance`);
});

test('the steps that earlier versions needed afterwards succeed, and record nothing', async () => {
  const { sale, lines, offers } = await waitingSale(['guarded', 'free']);
  const { body } = await confirm(offers[0]);
  const later = [
    await confirm(sale),
    await town.does(town.kim, `POST ${offers[1]}/collection`),
    await town.does(town.kim, `POST ${sale}/acceptance`),
    await town.does(town.kim, `POST ${sale}/acceptance`, { lines: lines.slice(1) }),
  ];
  for (const reply of later) expect(reply.body).toEqual(body);
});

test('they are refused to people without the role, with other weights, and after a cancellation', async () => {
  const { kim, lee, mara, rana, refuses } = town;
  const { sale, lines, offers } = await waitingSale(['guarded', 'free']);
  await confirm(offers[0]);
  await refuses('MayNotConfirm', rana, `POST ${offers[1]}/confirmation`);
  await refuses('OwnOffer', kim, `POST ${offers[1]}/confirmation`);
  for (const other of [mara, rana]) await refuses('NoSuchOffer', other, `POST ${sale}/acceptance`);
  await refuses('NoSuchOffer', kim, `POST ${sale}/acceptance`, { lines: [{ ...lines[0], arrived: kg(9) }] });
  await refuses('NoSuchOffer', kim, `POST ${sale}/withdrawal`);
  const cancellation = await town.makes(kim, `POST ${sale}/cancellation`, { reason: 'Entered twice' });
  await confirm(`${sale}/corrections/${cancellation}`);
  await refuses('NoSuchOffer', kim, `POST ${sale}/acceptance`);
  await refuses('NoSuchOffer', lee, `POST ${offers[1]}/confirmation`);
});

test('each lot’s case file checks out, and tells only its own handover', async () => {
  const { lines, offers } = await waitingSale(['guarded', 'free']);
  await confirm(offers[0]);
  const browser = new Browser(town.url, { authorization: `Bearer ${town.kim.token}` });
  for (const { lot } of lines) {
    const { html } = await browser.open(`/case-files/lot/${lot}`);
    const { findings } = verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue).summary;
    expect(findings.lot).toMatchObject({ agrees: true, held: { owner: dealer } });
    expect(html.match(/custody\.offer-accepted/g)).toHaveLength(1);
  }
});

test('a member’s own sale is collected line by line, each once it is confirmed', async () => {
  const { offers, states } = await waitingSale(['free', 'guarded'], town.mara);
  await town.refuses('SaleLeavesAsAWhole', town.kim, `POST ${offers[0]}/collection`);
  for (const offer of offers) await confirm(offer);
  for (const offer of offers) await town.does(town.kim, `POST ${offer}/collection`);
  expect(await states()).toEqual(['accepted']);
});

test('during a hold, the confirmation counts but nothing leaves', async () => {
  const { sale, offers, states } = await waitingSale(['guarded', 'free']);
  const incident = await town.makes(town.kim, 'POST /incidents', { site: town.place, kind: 'break-in' });
  const hold = await town.makes(town.kim, `POST /incidents/${incident}/holds`, { hours: 72 });
  await confirm(offers[0]);
  expect(await states()).toEqual(['offered']);
  await town.refuses('LotOnHold', town.kim, `POST ${sale}/acceptance`);
  await town.does(town.zara, `POST /holds/${hold}/lifting`);
  await town.does(town.kim, `POST ${sale}/acceptance`);
  expect(await states()).toEqual(['accepted']);
});
