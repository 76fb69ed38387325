// Sharing by what was sold, on the pages and without JavaScript.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { stepAround } from '#kernel';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { linesOf, sheetsOf } from '../../../../support/workbook.ts';
import { brl, correct, correctIntake, OWN, sell } from '../../../../custody/trade/selling.ts';

let town: TownWithYard;
let dealer: string;
let copper: string;
let paper: string;
beforeEach(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  dealer = await town.party('external', 'Dealer');
  [copper, paper] = [await town.material('Copper'), await town.material('Paper')];
});
afterEach(() => town.close());

const thisMonth = () => stepAround(town.in({}).slice(0, 10), 'month');
const open = async (path: string) => (await browserOf(town.service, town.kim.id)).open(path);

/** Goes on to the 2nd. */
async function nextMonth(): Promise<void> {
  const days = (Date.parse(thisMonth().to) - Date.parse(town.in({}).slice(0, 10))) / 86_400_000;
  await town.passes({ days: days + 2 });
}

function bring(material: string, amount: number, broughtBy?: { readonly id: string }, more = {}): Promise<string> {
  const { community: owner, place } = town;
  const load = {
    material,
    quantity: kg(amount),
    owner,
    custodian: owner,
    place,
    provenance: 'Street',
    confirmed: true,
  };
  return town.makes(town.kim, 'POST /intakes', { ...load, broughtBy: broughtBy?.id, ...more });
}

const sellAt = (lot: string, price: string) => sell(town, dealer, { lot, price: brl(price) });
const takeBack = (lot: string, more = {}) =>
  town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, place: town.place, ...more });

/** Sends the form as it is offered. */
async function payday(changes: Record<string, string> = {}, path = '/brought/sharing') {
  const form = await open(path);
  const html = /<form class="sharing-form".*?<\/form>/s.exec(form.html)![0];
  const fields = Array.from(html.matchAll(/<input[^>]*>/g), ([tag]) => tag)
    .filter((tag) => !tag.includes('"radio"') || tag.includes(' checked'))
    .map((tag) => [/name="([^"]+)"/.exec(tag)![1]!, /value="([^"]*)"/.exec(tag)?.[1] ?? '']);
  const query = new URLSearchParams({ ...Object.fromEntries(fields), currency: 'BRL', ...changes });
  const location = (await open(`/brought/sharing?${query}`)).location!;
  const headers = { authorization: `Bearer ${town.kim.token}` };
  const sheets = await sheetsOf(await fetch(town.url + location.replace('/brought', '/brought.xlsx'), { headers }));
  return {
    form,
    shares: (await open(location)).text,
    statements: (await open(location.replace('/brought', '/brought/statements'))).text,
    workbook: linesOf(sheets['Shares']).join('\n'),
  };
}

function expectEverywhere({ form, ...rest }: Awaited<ReturnType<typeof payday>>, warning: string): void {
  for (const text of [form.text, ...Object.values(rest)]) expect(text).toContain(warning);
}

test('copper is paid for in the month in which it is sold, also to somebody who brought nothing then', async () => {
  const lot = await bring(copper, 10, town.mara);
  await sellAt(await bring(paper, 100, town.lee), '0.50');
  expectEverywhere(await payday(), 'This period is not over');
  await nextMonth();
  const first = await payday();
  expect(first.shares).toMatch(/Lee 100 kg R\$50.00 Mara 0 kg R\$0.00/);
  expect(first.statements).toMatch(
    /Mara Share for what was sold in \w+ \d+ R\$0.00 .*Still waits Copper R\$0.00 10 kg/,
  );
  expect(first.shares).not.toMatch(/not over|before this period/);
  expectEverywhere(first, 'Start the next period on 1 ');

  await sellAt(lot, '38');
  await nextMonth();
  const second = await payday();
  expect(second.form.text).toContain('R$380.00 is due to members');
  expect(second.statements).toMatch(/Mara Share .* R\$380.00 .*Copper 10 kg R\$380.00/);
  expect(second.workbook).toContain('Mara | 10 | BRL | 380');
  expectEverywhere(second, 'R$380.00 is for loads from before this period. If you shared by another method');
});

test('returns, missing prices, other currencies and unnamed loads are each said, and are not offered', async () => {
  const returned = await bring(copper, 100, town.mara);
  await sellAt(returned, '7.50');
  await takeBack(returned);
  await town.passes({ days: 1 });
  await sellAt(returned, '6');
  await sellAt(await bring(paper, 100), '0.50');
  await town.passes({ days: 1 });
  await sell(town, dealer, { lot: await bring(paper, 7, town.lee) });
  await sell(town, dealer, { lot: await bring(paper, 9, town.lee), price: { ...brl('1'), currency: 'USD' } });
  const all = await payday({}, '/brought/sharing?currency=BRL');
  expect(all.shares).toMatch(/R\$600.00 for what was sold.*Mara 100 kg R\$600.00/);
  expectEverywhere(all, 'never sold. That takes off R$750.00');
  expectEverywhere(all, 'Not offered for sharing: R$50.00');
  expectEverywhere(all, 'No price was recorded for 7 kg');
  expectEverywhere(all, 'Sales also fetched US$9.00');
});

test('a price that is lowered later is taken off the next share, and costs scale that too', async () => {
  const lot = await bring(copper, 10, town.mara);
  const sale = await sellAt(lot, '38');
  await nextMonth();
  await correct(town, sale, { lot, price: brl('36') });
  const { from, to } = thisMonth();
  const alone = await payday({ amount: '1' }, `/brought/sharing?from=${from}&to=${to}`);
  expectEverywhere(alone, 'Include this period in the next');
  expectEverywhere(alone, 'Mara was paid R$20.00 too much earlier');

  await sellAt(await bring(paper, 240, town.lee), '0.50');
  await nextMonth();
  const { shares, statements, workbook } = await payday({ amount: '50' });
  expect(shares).toMatch(
    /gets 50% .*Lee 240 kg R\$60.00 Mara 0 kg -R\$10.00 Paid too much earlier.*Total 240 kg R\$50.00/,
  );
  for (const text of [statements, workbook]) expect(text).toContain('take it off the next payment');
});

test('a month that was typed in the next one says so, and offers the period up to that day', async () => {
  const occurredAt = town.in({ hours: 1 });
  await bring(copper, 1, town.lee);
  await nextMonth();
  const lot = await bring(paper, 100, town.mara, { occurredAt });
  await town.does(town.kim, 'POST /sales', { to: dealer, occurredAt, lines: [{ lot, price: brl('0.50') }] });
  const { html, text } = await open('/brought/sharing');
  expect(text).toMatch(/Nothing is due .*entered later, up to 2 /);
  const link = /href="([^"]+)">Share out up to/.exec(html)![1]!.replaceAll('&amp;', '&');
  expect((await payday({}, link)).shares).toContain('Mara 100 kg R$50.00');
});

test('a price for the whole line falls with a return, but not again once it was lowered for it', async () => {
  const lot = await bring(copper, 100, town.mara);
  const sale = await sell(town, dealer, { lot, price: brl('1000', 'line') });
  await takeBack(lot, { quantity: kg(20) });
  expect((await payday()).shares).toContain('Mara 80 kg R$800.00');
  await correct(town, sale, { lot, price: brl('790', 'line') });
  expect((await payday()).shares).toContain('Mara 80 kg R$790.00');
});

test('the loads of the next sale bear a loss together, and a statement shows it', async () => {
  const [hers, his] = [await bring(paper, 100, town.mara), await bring(paper, 100, town.lee)];
  await town.does(town.kim, `POST /lots/${hers}/write-offs`, { cause: 'lost', quantity: kg(100), reason: 'Fire' });
  await sellAt(his, '1');
  const { shares, statements } = await payday();
  expect(shares).toContain('Lee 50 kg R$50.00 Mara 50 kg R$50.00');
  expect(statements).toContain('Sold Lost or given away Fetched Paper 50 kg 50 kg R$50.00');
});

test('the form asks what an amount or a price with two readings means', async () => {
  await bring(paper, 10, town.mara);
  const typed = `/brought/sharing?currency=NPR&method=value&amount=Rs.50&price.${paper}=1.250`;
  const { html, text } = await open(typed);
  expect(text).toMatch(/Which do you mean\? 50 0.5 .*Which do you mean\? 1.25 .* 1250/);
  const answers = Array.from(html.matchAll(/name="([^"]+)"[^>]* value="(50|1250)"/g), ([, name, value]) => [
    name!,
    value!,
  ]);
  const { location } = await open(`${typed}&${new URLSearchParams(answers)}`);
  expect(decodeURIComponent(location!)).toMatch(/share=50&.*:1250$/);
});

test('goods that are stolen are paid for in full, even if they are recovered after the rest was sold', async () => {
  const lot = await bring(paper, 100, town.mara);
  const theft = { cause: 'taken', quantity: kg(40), reason: 'The fence was cut' };
  const taken = await town.makes(town.kim, `POST /lots/${lot}/write-offs`, theft);
  await sellAt(lot, '10');
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST /lots/${taken}/recoveries`, { quantity: kg(40) });
  await sellAt(taken, '10');
  expect((await payday()).shares).toContain('Mara 100 kg R$1,000.00');
});

test('of a member’s own lot, what she gives counts, as corrected, and what she sells to us does not', async () => {
  const { kim, mara, lee, community, does, makes } = town;
  const given = await bring(paper, 100, mara, { owner: mara.id });
  await does(kim, `POST /lots/${given}/write-offs`, { cause: 'lost', quantity: kg(20), reason: 'Rain' });
  await does(kim, `POST /lots/${given}/finds`, { quantity: kg(5), reason: 'Behind the press' });
  await does(mara, `POST /lots/${given}/relinquishment`);
  await correctIntake(town, given, 104);
  const bought = await town.ownLot(copper, lee, '10');
  const sale = await makes(lee, 'POST /sales', { to: community, lines: [{ lot: bought, price: brl('8') }] });
  await does(kim, `POST /sales/${sale}/acceptance`);
  await town.passes({ days: 1 });
  await bring(paper, 50, lee);
  for (const lot of [given, bought]) await sellAt(lot, '10');
  const { shares } = await payday();
  expect(shares).toMatch(/Not offered for sharing: R\$100.00.*Lee 0 kg R\$0.00 Mara 89 kg R\$890.00/);
});

test('what is found again makes a loss good', async () => {
  const lot = await bring(paper, 100, town.mara);
  await town.does(town.kim, `POST /lots/${lot}/write-offs`, { cause: 'lost', quantity: kg(40), reason: 'Not there' });
  await town.passes({ days: 1 });
  await town.does(town.kim, `POST /lots/${lot}/finds`, { quantity: kg(40), reason: 'Behind the press' });
  await sellAt(lot, '10');
  expect((await payday()).shares).toContain('Mara 100 kg R$1,000.00');
});

test('the weights of the shares add up to what was sold', async () => {
  const lot = await bring(paper, 100, town.mara);
  for (const member of [town.lee, town.kim]) await bring(paper, 100, member);
  await sellAt(lot, '3');
  expect((await payday()).shares).toContain('Mara 33.333 kg R$100.00 Total 100 kg R$300.00');
});
