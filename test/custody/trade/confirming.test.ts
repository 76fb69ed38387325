// A waiting sale is confirmed as a whole, and leaves as a whole.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { append } from '../../support/log-of.ts';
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

test('one confirmation completes every line, and a second one is refused', async () => {
  const { sale, states } = await waitingSale(['free', 'guarded', 'unlimited']);
  await confirm(sale);
  expect(await states()).toEqual(['accepted']);
  await town.refuses('NoSuchOffer', town.lee, `POST ${sale}/confirmation`);
  await town.refuses('NoSuchOffer', town.kim, `POST ${sale}/acceptance`);
});

test('a single line cannot be confirmed', async () => {
  const { offers, states } = await waitingSale(['free', 'guarded']);
  for (const offer of offers) await town.refuses('SaleLeavesAsAWhole', town.lee, `POST ${offer}/confirmation`);
  expect(await states()).toEqual(['offered']);
});

test('a sale of which an earlier version confirmed one line still completes', async () => {
  const { sale, lines, offers, states } = await waitingSale(['guarded', 'unlimited']);
  const { log } = town.service.service.stores;
  const stream = `lot-${lines[0]!.lot}`;
  const { material, from, owner, to, passes } = toRecordedEvent(catalogue, log.readStream(stream).at(-1)!)!
    .data as never;
  const data = {
    lot: lines[0]!.lot,
    transfer: offers[0]!.slice(-36),
    material,
    from,
    owner,
    to,
    passes,
    by: town.lee.id,
  };
  await append(log, stream, { type: 'TransferConfirmed', data });
  await confirm(sale);
  expect(await states()).toEqual(['accepted']);
});

test('each lot’s case file checks out, and tells only its own handover', async () => {
  const { sale, lines } = await waitingSale(['guarded', 'free']);
  await confirm(sale);
  const browser = new Browser(town.url, { authorization: `Bearer ${town.kim.token}` });
  for (const { lot } of lines) {
    const { html } = await browser.open(`/case-files/lot/${lot}`);
    const { findings } = verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue).summary;
    expect(findings.lot).toMatchObject({ agrees: true, held: { owner: dealer } });
    expect(html.match(/custody\.offer-accepted/g)).toHaveLength(1);
  }
});

test('a member’s own sale is collected line by line, once it is confirmed', async () => {
  const { sale, offers, states } = await waitingSale(['free', 'guarded'], town.mara);
  await town.refuses('SaleLeavesAsAWhole', town.kim, `POST ${offers[0]}/collection`);
  await confirm(sale);
  for (const offer of offers) await town.does(town.kim, `POST ${offer}/collection`);
  expect(await states()).toEqual(['accepted']);
});

test('during a hold, nothing leaves', async () => {
  const { sale, states } = await waitingSale(['guarded', 'free']);
  const incident = await town.makes(town.kim, 'POST /incidents', { site: town.place, kind: 'break-in' });
  const hold = await town.makes(town.kim, `POST /incidents/${incident}/holds`, { hours: 72 });
  await town.refuses('LotOnHold', town.lee, `POST ${sale}/confirmation`);
  expect(await states()).toEqual(['offered']);
  await town.does(town.zara, `POST /holds/${hold}/lifting`);
  await confirm(sale);
  expect(await states()).toEqual(['accepted']);
});
