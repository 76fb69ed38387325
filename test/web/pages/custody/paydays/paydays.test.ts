// Paydays on the pages, without JavaScript.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { type Browser, browserOf, decodeEntities, type PageSeen } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { linesOf, sheetsOf } from '../../../../support/workbook.ts';
import { brl, cancel, correct, correctIntake, OWN, sell } from '../../../../custody/trade/selling.ts';

let town: TownWithYard;
let kim: Browser;
let dealer: string;
let copper: string;
let paper: string;

beforeEach(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  [dealer, kim] = [await town.party('external', 'Dealer'), await browserOf(town.service, town.kim.id)];
  [copper, paper] = [await town.material('Copper'), await town.material('Paper')];
});
afterEach(() => town.close());

function bring(material: string, amount: number, broughtBy?: { readonly id: string }, more = {}): Promise<string> {
  const { community: owner, place } = town;
  const load = { material, quantity: kg(amount), owner, custodian: owner, place, provenance: 'Street' };
  return town.makes(town.kim, 'POST /intakes', { ...load, confirmed: true, broughtBy: broughtBy?.id, ...more });
}

const sellAt = (lot: string, price: string) => sell(town, dealer, { lot, price: brl(price) });
const takeBack = (lot: string, more = {}) =>
  town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, place: town.place, ...more });
const lose = (lot: string, amount: number, cause = 'lost') =>
  town.makes(town.kim, `POST /lots/${lot}/write-offs`, { cause, quantity: kg(amount), reason: 'Not there' });

/** Sends the form as it is offered, but for the changes. */
function send({ html }: PageSeen, changes: Record<string, string> = {}, from = kim) {
  const form = /<form[^>]*class="payday-form".*?<\/form>/s.exec(html)![0];
  const fields = Array.from(form.matchAll(/<input[^>]*>/g), ([tag]) => tag)
    .filter((tag) => !tag.includes('"radio"') || tag.includes(' checked'))
    .map((tag) => [/name="([^"]+)"/.exec(tag)![1]!, decodeEntities(/value="([^"]*)"/.exec(tag)?.[1] ?? '')]);
  const currency = /<option(?=[^>]* selected)[^>]*value="(\w+)"/.exec(form)?.[1] ?? '';
  return from.send('/paydays', { ...Object.fromEntries(fields), currency, ...changes });
}

async function openNext(): Promise<PageSeen> {
  await town.reads(town.kim, '/paydays');
  const page = await kim.open('/paydays/next');
  return page.location ? kim.open('/paydays/next?method=sold') : page;
}

const workOut = async (page: PageSeen, changes: Record<string, string>) =>
  kim.open((await send(page, changes)).location!);

async function payday(changes?: Record<string, string>) {
  const offered = await openNext();
  const path = (await send(changes ? await workOut(offered, changes) : offered)).location!;
  expect(path).toMatch(/^\/paydays\/[0-9a-f-]{36}$/);
  return { path, page: (await kim.open(path)).text, statements: (await kim.open(`${path}/statements`)).text };
}

/** One member's part of the statements' text. */
const sheetOf = (statements: string, name: string): string =>
  statements
    .split(/ \S+ · Statement · /)
    .find((sheet) => new RegExp(`^Payday of \\d+ \\S+ \\d+ ${name} `).test(sheet))!;

const today = (): string =>
  new Date(town.in({})).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

const linksIn = ({ html }: PageSeen): string[] =>
  [...html.matchAll(/<p class="wait payday-notice">.*?<\/p>/gs)].flatMap(([notice]) =>
    Array.from(notice.matchAll(/href="([^"]+)"/g), ([, href]) => href!),
  );

async function sort(lot: string, outputs: Record<string, number>): Promise<string> {
  const offer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.loom, passes: 'custody' });
  await town.does(town.kim, `POST /lots/${lot}/offers/${offer}/acceptance`);
  await town.does(town.kim, `PUT /facilities/${town.loom}`, { type: 'other', state: 'in-use' });
  return town.makes(town.kim, 'POST /runs', {
    facility: town.loom,
    inputs: [{ lot }],
    outputs: Object.entries(outputs).map(([material, amount]) => ({ material, quantity: kg(amount) })),
  });
}

test('each material pays those who brought it, on the page, the statement, My page and the downloads', async () => {
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  await sellAt(await bring(copper, 100, town.mara), '7.50');
  const { path, page, statements } = await payday({ 'costs.BRL': 'R$ 80' });
  expect(page).toMatch(
    /R\$720.00 for 2 members.*Lee R\$45.00 Mara R\$675.00 New sales R\$800.00 Kept for costs -R\$80/,
  );
  const hers =
    /Mara Your loads fetched R\$750.00 Your part of the costs -R\$75.00 You get R\$675.00 .*Copper .*Sold for R\$750.00 −100 kg/;
  expect(statements).toMatch(hers);
  const mara = await browserOf(town.service, town.mara.id);
  const link = /href="([^"]*\/statements\?member=[^"]+)"/.exec((await mara.open('/my-page')).html)![1]!;
  const own = (await mara.open(link)).text;
  expect([own, own.includes('Lee')]).toEqual([expect.stringMatching(hers), false]);
  const sheets = await sheetsOf(await fetch(`${town.url + path}.xlsx`, { headers: { cookie: kim.cookie } }));
  expect(linesOf(sheets['Paydays'])).toContain('Mara | BRL | 750 | 75 | 0 | 0 | 0 | 675 | 0');
  expect((await kim.open(`${path}.csv`)).html).toContain('Mara,BRL,750.00,75.00,0,0,0,675.00,0');
});

test('unsold copper takes nothing from the paper, and is paid once it is sold', async () => {
  const lot = await bring(copper, 10, town.mara);
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  const first = await payday();
  expect(first.statements).toMatch(
    /Lee .*You get R\$50.00 .*Mara There is no pay this time.*Copper Waited last time 0 kg You brought \+10 kg Sold 0 kg Waits now 10 kg/,
  );
  await sellAt(lot, '38');
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  expect((await payday()).page).toContain('Lee R$50.00 Mara R$380.00');
  expect((await kim.open(`${first.path}/statements`)).text).toBe(first.statements);
  expect((await openNext()).text).toContain('There is nothing new to pay');
});

test('a second keeper cannot send the same payday, and nobody records amounts that she has not seen', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  const form = await openNext();
  const lee = await browserOf(town.service, town.lee.id);
  const his = await lee.open('/paydays/next?method=sold');
  expect((await workOut(form, { 'costs.BRL': '38' })).text).toMatch(/R\$342.00 for one.*worked out again/);
  await sellAt(await bring(paper, 10, town.lee), '5');
  expect((await kim.open((await send(form)).location!)).text).toContain('R$380.00 for one member');
  const refused = await send(his, {}, lee);
  expect([refused.status, refused.text]).toEqual([409, expect.stringMatching(/R\$50.00 for one.*was recorded or/)]);
  await town.refuses('MayNotRecordPayday', town.mara, 'POST /paydays', { until: await town.head() });
  await town.refuses('PaydayOutdated', town.kim, 'POST /paydays', { until: 1e9 });
});

test('cans that came back and were sold again are paid once', async () => {
  const lot = await bring(copper, 100, town.mara);
  await sellAt(lot, '7.50');
  await payday();
  await takeBack(lot);
  await sellAt(lot, '6');
  const { page, statements } = await payday();
  expect(page).toContain('Mara R$0.00 owes R$150.00');
  expect(statements).toContain(
    'fetched R$600.00 Correction for Copper -R$750.00 You get R$0.00 To be taken off your next pay -R$150.00',
  );
});

test('a load that was paid by the price list is not paid again when it is sold, but an older one is', async () => {
  const older = await bring(copper, 5, town.lee);
  await sellAt(await bring(paper, 10, town.lee), '1');
  await payday();
  const lot = await bring(copper, 10, town.mara);
  const asked = await workOut(await openNext(), { method: 'value', amount: '380', currency: 'BRL' });
  expect(asked.text).toContain('A material has no price');
  await send(await workOut(asked, { [`price.BRL.${copper}`]: '38' }));
  for (const one of [older, lot]) await sellAt(one, '38');
  expect((await payday()).page).toMatch(
    /R\$190.00 for one member.*Lee R\$190.00 .*Stays with the community -R\$380.00/,
  );
});

test('a price that was offered in one currency is not used in another', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  const inReais = await workOut(await openNext(), { method: 'value', amount: '100', currency: 'BRL' });
  expect(inReais.html).toMatch(new RegExp(`name="price.BRL.${copper}"[^>]*value="38"`));
  expect((await workOut(inReais, { currency: 'USD' })).text).toMatch(/A material has no price.*Copper, in USD/);
});

test('by weight or equally, a corrected load divides the amount again', async () => {
  const [lot] = [await bring(paper, 20, town.mara), await bring(paper, 10, town.lee)];
  await bring(paper, 500);
  await bring(paper, 7, town.lee, { owner: town.lee.id });
  const terms = { amount: '90', currency: 'BRL' };
  expect((await workOut(await openNext(), { ...terms, method: 'equally' })).text).toContain('Lee R$45.00 Mara R$45.00');
  expect((await payday({ ...terms, method: 'weight' })).statements).toContain(
    'Mara Your share of R$90.00, by weight R$60',
  );
  await correctIntake(town, lot, 10);
  const { statements } = await payday();
  const [his, hers] = [sheetOf(statements, 'Lee'), sheetOf(statements, 'Mara')];
  expect(his).toContain(`Correction of your share of ${today()} R$15.00 You get R$15.00`);
  expect(his).toContain('Counts now: 10 kg R$45.00 Counted before: 10 kg -R$30.00 Correction R$15.00');
  expect(his).toContain(`Paper A load of ${today()} was corrected.`);
  expect(hers).toContain('Earlier loads corrected −10 kg No longer counted as paid at once +10 kg');
});

test('a sale cannot take a load that came after it, nor does that load bear an earlier loss', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  const hers = await bring(paper, 100, town.mara);
  await lose(hers, 20);
  await town.passes({ hours: 6 });
  await bring(copper, 90, town.lee);
  for (const lot of [await bring(paper, 100, town.lee), hers]) await sellAt(lot, '1');
  const { page, statements } = await payday();
  expect(page).toContain('Lee R$100.00 Mara R$460.00');
  expect(statements).toContain('You brought +100 kg Sold for R$80.00 −80 kg Lost or given away −20 kg Waits now 0 kg');
});

test('costs neither shrink nor swell a correction, and the debt is carried', async () => {
  const lot = await bring(copper, 10, town.mara);
  await sellAt(lot, '38');
  await payday({ 'costs.BRL': '38' });
  await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: town.lee.id });
  await sellAt(await bring(paper, 100, town.zara), '0.50');
  const { page } = await payday({ 'costs.BRL': '25' });
  expect(page).toMatch(/Lee R\$342.00 Mara R\$0.00 owes R\$342.00 Zara R\$25.00 .*still owed by members R\$342.00/);
  await town.passes({ days: 1 });
  await sellAt(await bring(copper, 10, town.mara), '40');
  expect((await payday()).statements).toContain('R$400.00 Paid too much earlier -R$342.00 You get R$58.00');
});

test('a corrected price and a cancelled sale are named as such, and a late price is paid when it comes', async () => {
  const lots = [await bring(copper, 10, town.mara), await bring(paper, 10, town.lee)];
  const [first, second] = [await sellAt(lots[0]!, '38'), await sellAt(lots[1]!, '1')];
  const lot = await bring(await town.material('Tin'), 7, town.zara);
  const unpriced = await sell(town, dealer, { lot });
  expect((await payday()).page).toContain('Sold without a price so far: 7 kg');
  await correct(town, first, { lot: lots[0], price: brl('40') });
  await correct(town, unpriced, { lot, price: { ...brl('2'), currency: 'USD' } });
  await cancel(town, second);
  const { statements } = await payday();
  expect(sheetOf(statements, 'Lee')).toMatch(/Correction for Paper -R\$10.00.*Paper A sale of .* was cancelled\.$/);
  expect(sheetOf(statements, 'Mara')).toMatch(/for Copper R\$20.00.*Copper A price was entered or changed for a sale/);
  expect(sheetOf(statements, 'Zara')).toContain(
    'Sold, but not paid last time +7 kg You brought 0 kg Sold for US$14.00 −7 kg Waits now 0 kg',
  );
});

test('a town that has had sales is asked once what it has paid, and how', async () => {
  const lot = await bring(copper, 10, town.mara);
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  const paidUntil = town.in({}).slice(0, 10);
  await town.passes({ days: 2 });
  await sellAt(await bring(paper, 10, town.lee), '0.50');
  await sellAt(lot, '38');
  expect((await kim.open('/paydays/next')).location).toBe('/paydays/opening');
  expect((await kim.send('/paydays/opening', { paidUntil: '2999-01-01', method: 'weight' })).status).toBe(422);
  const { location } = await kim.send('/paydays/opening', { paidUntil, method: 'weight' });
  expect((await workOut(await kim.open(location!), { method: 'sold' })).text).toMatch(
    /Lee R\$5.00 New sales R\$385.00 Stays with the community -R\$380.00/,
  );
  await town.refuses('PaydaysHaveBegun', town.kim, 'POST /paydays/opening', { paidUntil, method: 'sold' });
});

test('what has changed since the day up to which sales were paid is settled', async () => {
  const [hers, his] = [await bring(copper, 10, town.mara), await bring(paper, 10, town.lee)];
  const unpriced = await sell(town, dealer, { lot: hers });
  await sellAt(his, '5');
  const paidUntil = town.in({}).slice(0, 10);
  await town.passes({ days: 3 });
  await correct(town, unpriced, { lot: hers, price: brl('38') });
  await takeBack(his);
  await sellAt(his, '5');
  await town.does(town.kim, 'POST /paydays/opening', { paidUntil, method: 'sold' });
  expect((await openNext()).text).toMatch(/Lee R\$0.00 after R\$50.00 paid too much earlier .* Mara R\$380.00/);
});

test('a load that gets its name after a payday without a price for it is paid when it is sold', async () => {
  const lot = await bring(copper, 10);
  await sellAt(await bring(paper, 10, town.lee), '1');
  await payday({ method: 'value', amount: '10', currency: 'BRL' });
  await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: town.mara.id });
  await sellAt(lot, '38');
  expect((await payday()).page).toContain('Mara R$380.00');
});

test('only the latest payday can be struck out, and what it covered is due again', async () => {
  await sellAt(await bring(copper, 10, town.mara), '38');
  const first = await payday();
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  const { path } = await payday({ 'costs.BRL': '50' });
  await town.refuses('PaydayNotLatest', town.kim, `POST ${first.path}/cancellation`);
  expect((await kim.send(`${path}/cancellation`)).location).toBe(path);
  expect((await kim.open(`${path}/statements`)).text).toContain('Kim struck out this payday');
  expect((await payday()).page).toContain('R$50.00 for one member');
});

test('a price for the whole line falls with a return, but not again once it was lowered for it', async () => {
  const lot = await bring(copper, 100, town.mara);
  const sale = await sell(town, dealer, { lot, price: brl('1000', 'line') });
  await takeBack(lot, { quantity: kg(20) });
  expect((await openNext()).text).toContain('Mara R$800.00');
  await correct(town, sale, { lot, price: brl('790', 'line') });
  expect((await openNext()).text).toContain('Mara R$790.00');
});

test('what is found again, or recovered after the rest was sold, is paid in full', async () => {
  const [lot, heap] = [await bring(copper, 100, town.mara), await bring(paper, 100, town.lee)];
  const taken = await lose(lot, 40, 'taken');
  await lose(heap, 40);
  await sellAt(lot, '10');
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST /lots/${taken}/recoveries`, { quantity: kg(40) });
  await town.does(town.kim, `POST /lots/${heap}/finds`, { quantity: kg(40), reason: 'Behind the press' });
  for (const one of [taken, heap]) await sellAt(one, '10');
  expect((await openNext()).text).toContain('Lee R$1,000.00 Mara R$1,000.00');
});

test('of a member’s own lot, what she gives counts, as corrected, and what she sells to us does not', async () => {
  const { mara, lee, community, does, makes } = town;
  const given = await bring(paper, 100, mara, { owner: mara.id });
  await lose(given, 20);
  await does(town.kim, `POST /lots/${given}/finds`, { quantity: kg(5), reason: 'Behind the press' });
  await does(mara, `POST /lots/${given}/relinquishment`);
  await correctIntake(town, given, 104);
  const bought = await town.ownLot(copper, lee, '10');
  const sale = await makes(lee, 'POST /sales', { to: community, lines: [{ lot: bought, price: brl('8') }] });
  await does(town.kim, `POST /sales/${sale}/acceptance`);
  for (const lot of [given, bought]) await sellAt(lot, '10');
  expect((await openNext()).text).toContain('Gets Mara R$890.00 New sales R$990.00 Stays with the community -R$100.00');
});

test('wrong amounts are explained, and one with two readings is asked about', async () => {
  await sellAt(await bring(paper, 10, town.mara), '1');
  const form = await openNext();
  expect((await send(form, { method: 'weight', amount: 'Rs.50', currency: 'NPR' })).text).toMatch(/you mean\? 50 0.5/);
  expect((await send(form, { 'costs.BRL': '€1' })).text).toContain('Costs to keep back, in BRL : “€” does not fit');
  expect((await workOut(form, { 'costs.BRL': '11' })).text).toContain('The costs are more than the new sales');
  expect((await workOut(form, { method: 'weight' })).text).toContain('needs an amount');
  const statuses = {
    '/next?costs=BRL': 400,
    '/next?costs=XXX:1': 400,
    '/next?method=x': 400,
    '/next?asOf=1': 200,
    '/next/statements?method=sold&costs=BRL:1.005': 422,
    '/next.xlsx': 200,
    '/x': 404,
    '?cursor=x': 400,
  };
  for (const [path, status] of Object.entries(statuses))
    expect([path, (await kim.open(`/paydays${path}`)).status]).toEqual([path, status]);
});

test('after a late load and a return, each statement adds up from the last, and guesses no cause', async () => {
  const [lateDay, occurredAt] = [today(), town.in({})];
  await town.passes({ days: 1 });
  const lots = [await bring(paper, 100, town.mara), await bring(paper, 200, town.lee)];
  await bring(paper, 100, town.zara);
  await sellAt(await bring(copper, 1, town.iva), '38');
  await town.passes({ days: 1 });
  const saleDay = today();
  for (const lot of lots) await sellAt(lot, '2');
  await payday({ 'costs.BRL': '63.80' });
  await town.passes({ days: 2 });
  await bring(paper, 60, town.oren, { occurredAt });
  await bring(copper, 1, town.iva);
  await takeBack(lots[0]!, { quantity: kg(50) });
  const { statements } = await payday();
  const [his, hers] = [sheetOf(statements, 'Oren'), sheetOf(statements, 'Mara')];
  expect(his).toContain('Correction for Paper R$108.00 You get R$108.00');
  expect(his).toContain('You brought of that, 60 kg entered late +60 kg Added to earlier sales −60 kg Waits now 0 kg');
  expect(his).toContain('Counts now: 60 kg R$120.00 Counted before: 0 kg R$0.00 Costs on the difference -R$12.00');
  expect(hers).toMatch(/Waited last time 25 kg .* Went back to waiting \+27 .5 kg Waits now 52 .5 kg/);
  expect(hers).toContain(
    'Counts now: 47.5 kg R$95.00 Counted before: 75 kg -R$150.00 Costs given back R$5.50 Correction -R$49.50',
  );
  const changes = `Paper A load of ${lateDay} was entered late. Goods came back from a sale of ${saleDay}.`;
  for (const sheet of [his, hers]) expect(sheet).toContain(changes);
  expect(hers).not.toMatch(/Oren|Lee|Zara/);
  expect(sheetOf(statements, 'Iva')).not.toMatch(/Paper|since the last payday/);
});

test('thirds of a sale are printed to the millionth, so that they add up', async () => {
  const lot = await bring(paper, 1000, town.mara);
  await bring(paper, 2000, town.lee);
  await sellAt(lot, '3');
  expect(sheetOf((await payday()).statements, 'Mara')).toContain(
    'You brought +1,000 kg Sold for R$1,000.00 −333 .333 333 kg Waits now 666 .666 667 kg',
  );
});

test('a member whose load was sorted reads what has changed about the material that it was made of', async () => {
  const mixed = await town.material('Mixed');
  const lot = await bring(mixed, 100, town.mara);
  const run = await sort(lot, { [paper]: 100 });
  const { outputs } = await town.reads<{ outputs: { lot: string }[] }>(town.kim, `/runs/${run}`);
  await sellAt(outputs[0]!.lot, '1');
  expect((await payday()).statements).toMatch(/Mixed .* Sorted or used −100 kg .* From sorting or processing \+100 kg/);
  await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: town.lee.id });
  expect(sheetOf((await payday()).statements, 'Mara')).toContain(
    `Mixed, made into Paper The name on a load of ${today()} was corrected.`,
  );
});

test('a sale whose correction waits is left for a later payday, and the pages and the workbook say so', async () => {
  const lot = await bring(copper, 10, town.mara);
  const sale = await sellAt(lot, '50');
  const correction = await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, price: brl('5') }] });
  const preview = await openNext();
  expect(preview.text).toMatch(
    /There is nothing new to pay.*One sale is left for a later payday, because a correction/,
  );
  expect(linksIn(preview)).toEqual([sale]);
  expect(preview.text).toContain('Mara Sold, but left for a later payday: 10 kg.');

  await sellAt(await bring(paper, 10, town.lee), '1');
  const { path, page, statements } = await payday();
  expect(page).toMatch(/R\$10.00 for one member.*One sale was left.*Sold, but left for a later payday: 10 kg/);
  expect(linksIn(await kim.open(path))).toEqual([sale]);
  expect(statements).toContain('Sold, not paid yet no price yet, or a correction waits −10 kg Waits now 0 kg');
  const sheets = await sheetsOf(await fetch(`${town.url + path}.xlsx`, { headers: { cookie: kim.cookie } }));
  expect(linesOf(sheets['Paydays']).join()).toMatch(/One sale was left for a later payday.*: Sale \w{4}/);

  await town.does(town.lee, `POST ${sale}/corrections/${correction}/confirmation`);
  const next = await openNext();
  expect([next.text, linksIn(next)]).toEqual([expect.stringContaining('Mara R$50.00'), []]);
});

test('the preview links to the counts, runs and corrections that wait for a second person', async () => {
  await sellAt(await bring(paper, 10, town.lee), '1');
  const [counted, ...weighed] = [await bring(copper, 900), await bring(copper, 900), await bring(copper, 900)];
  const lots = [{ lot: counted, quantity: kg(100) }];
  const count = await town.makes(town.kim, 'POST /counts', { place: town.place, lots });
  const run = await sort(await bring(copper, 100), { [paper]: 50 });
  const corrections = [];
  for (const lot of weighed)
    corrections.push(await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(90) }));
  const preview = await openNext();
  expect(preview.text).toContain('may still change the pay: a stock count , a run , 2 corrections');
  expect(linksIn(preview)).toEqual([`/counts/${count}`, `/runs/${run}`, `/corrections/${corrections[1]}`]);
  for (const link of linksIn(preview)) expect((await kim.open(link)).status).toBe(200);
  await town.does(town.lee, `POST /corrections/${corrections[1]}/confirmation`);
  expect(linksIn(await openNext()).at(-1)).toBe(`/corrections/${corrections[0]}`);
});
