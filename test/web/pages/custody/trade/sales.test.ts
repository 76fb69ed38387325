// Selling on the pages, without JavaScript.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { strFromU8, unzipSync } from 'fflate';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { linesOf, sheetsOf } from '../../../../support/workbook.ts';
import { brl, correct, lineFields, OWN, sell } from '../../../../custody/trade/selling.ts';

let town: TownWithYard;
let dealer = '';
let glass = '';
let kim: Browser;
let lee: Browser;
let beforeAnySale: string[];

beforeAll(async () => {
  town = await openTownWithYard();
  [dealer, glass] = [await town.party('external', 'Dealer'), await town.material()];
  [kim, lee] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.lee.id)];
  await town.lot(glass, 1);
  beforeAnySale = await Promise.all(
    ['/', '/dashboard', '/lots', '/transfers'].map(async (path) => (await kim.open(path)).html),
  );
});
afterAll(() => town.close());

const textOf = async (path: string | null, who = kim) => (await who.open(path ?? '')).text;
const hidden = (html: string, name: string) => new RegExp(`name="${name}" value="([^"]*)"`).exec(html)?.[1] ?? '';
const send = (fields: Record<string, string>, who = kim) =>
  who.send('/sales', { to: dealer, currency: 'BRL', ...fields });

test('a community that has sold nothing has no tab or line for sales, and one without prices no line', async () => {
  for (const html of beforeAnySale) expect(html).not.toMatch(/href="\/sales["?]/);
  const material = await town.material();
  await sell(town, dealer, { lot: await town.lot(material, 5) });
  expect(await textOf(`/dashboard?material=${material}`)).not.toContain('Sales, as entered');
  expect(await textOf(`/sales?material=${material}`)).toContain('Material Amount Without a price Glass 5 kg 5 kg');
});

describe('the form', () => {
  test.each([
    [{ price: '2.5.0' }, {}, 'Glass : Enter a number with up to four decimals'],
    [{ price: '2.12345' }, {}, 'up to four decimals'],
    [{ price: '2' }, { currency: '' }, 'Currency :'],
    [{ amount: '11' }, {}, 'Nothing went through, because of Glass'],
  ])('refuses %j %j, and keeps what was typed', async (fields, more, message) => {
    const { text, html } = await send({ ...lineFields(await town.lot(glass, 10), fields), ...more });
    expect(text).toContain(message);
    expect(html).toContain(`value="${Object.values(fields)[0]}"`);
  });

  test('asks before it records 0.65 a tonne, after a sale at 650', async () => {
    const typed = { price: '0.65', per: 'TNE' };
    const lot = await town.lot(await town.material(), 2001);
    await sell(town, dealer, { lot, quantity: kg(1), price: brl('650', 'TNE') });
    const { text, html } = await send(lineFields(lot, typed));
    expect(text).toContain('Price: R$0.65 per t, which makes R$1.30.');
    expect((await send({ ...lineFields(lot, typed), checked: hidden(html, 'checked') })).status).toBe(303);
  });

  test('suggests the last price of a material, but never a gift', async () => {
    const lot = await town.lot(await town.material(), 10);
    for (const price of [brl('415', 'TNE'), brl('0')]) await sell(town, dealer, { lot, quantity: kg(1), price });
    const [, first] = (await kim.open(`/lots/${lot}/sale`)).html.split('class="sale-line"');
    expect(first).toMatch(/value="415".*value="TNE" checked.*Last time/);
  });

  test('finds an older lot, and keeps the lines so far', async () => {
    const old = await town.lot(await town.material('Slate'), 10);
    const [lot] = await Promise.all(Array.from({ length: 21 }, () => town.lot(glass, 1)));
    expect((await kim.open('/sales/new')).html).not.toContain(old);
    const { html } = await kim.send('/sales/new', {
      to: ':new',
      newParty: 'Roofer',
      search: 'slate',
      ...lineFields(lot!, { price: '7.5' }),
    });
    expect(html).toMatch(new RegExp(`value="Roofer".*${lot}.chosen" checked.*value="7.5".*${old}`, 's'));
  });
});

describe('a sale’s page', () => {
  test('is the one task of the second person, and shows the prices', async () => {
    const gold = await town.material('Gold');
    await town.enacts(gold, [{ kind: 'two-person', id: 'two', materials: [gold], second: 'keeper' }]);
    const lots = [await town.lot(gold, 1), await town.lot(gold, 2)];
    const sale = await sell(town, dealer, ...lots.map((lot) => ({ lot, price: brl('9') })));
    const { tasks } = await town.reads<{ tasks: { title: string }[] }>(town.lee, '/my-page');
    expect(tasks.filter(({ title }) => title.includes('gold'))).toMatchObject([{ href: sale }]);
    expect((await lee.open(`/lots/${lots[0]}`)).html).not.toContain('/confirmation');
    expect(await textOf(sale, lee)).toMatch(/for R\$27.00.*R\$9.00 per kg.*Confirm the sale/);
    expect(await textOf((await lee.send(`${sale}/confirmation`)).location)).toContain('Sold to Dealer for R$27.00');
  });

  test('does not undo a price that changed while its form was open, and can take a price away', async () => {
    const lot = await town.lot(glass, 10);
    const sale = await sell(town, dealer, { lot, price: brl('2') });
    const shown = hidden((await kim.open(sale)).html, `lines.${lot}.shown`);
    await correct(town, sale, { lot, price: brl('3') });
    const enter = (fields: object) =>
      kim.send(`${sale}/corrections`, { currency: 'BRL', ...lineFields(lot, { shown, ...fields }) });
    await enter({ amount: '9', price: '2' });
    const { text, html } = await lee.open(sale);
    expect(text).toContain('Glass: 9 kg instead of 10 kg The sale then comes to R$27.00.');
    await lee.send(/action="([^"]*refusal)"/.exec(html)![1]!);
    await enter({ price: '' });
    expect(await textOf(sale)).toContain('no price instead of R$3.00 per kg');
  });

  test('lets the second person decline a correction, which then shows among their acts', async () => {
    const lot = await town.lot(glass, 10);
    const sale = await sell(town, dealer, { lot });
    const correction = await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, arrived: kg(9) }] });
    await lee.send(`${sale}/corrections/${correction}/refusal`);
    expect(await textOf('/my-page/acts', lee)).toContain('Declined or withdrew a sale’s correction');
    expect(await textOf(sale)).toContain('Lee declined the weights or prices that Kim had entered');
  });

  test('shows a weight on the buyer’s scale only for the lines that were weighed', async () => {
    const [weighed, other] = [
      { lot: await town.lot(glass, 10) },
      { lot: await town.lot(await town.material('Lead'), 7) },
    ];
    const sale = await sell(town, dealer, weighed, other);
    await correct(town, sale, { ...weighed, arrived: kg(10) });
    expect(await textOf(`${sale}/note`)).toContain('Glass 10 kg 10 kg Lead 7 kg Handed over');
  });

  test('is where an invited buyer lands, who can then accept a part of the next sale', async () => {
    const to = await town.party('external', 'Mill');
    const zara = await browserOf(town.service, town.zara.id);
    const buyer = new Browser(town.url);
    const sale = await sell(town, to, { lot: await town.lot(glass, 10), price: brl('2') });
    const form = /action="(\/parties[^"]*)".*?<\/form>/s.exec((await zara.open(sale)).html)!;
    const fields = [...form[0].matchAll(/name="([^"]+)" value="([^"]*)"/g)].map(([, name, value]): [string, string] => [
      name!,
      value!,
    ]);
    const [, path, code] = /(\/join\/[\w-]+)#([\w-]+)/.exec(
      (await zara.open((await zara.send(form[1]!, fields)).location!)).html,
    )!;
    expect((await buyer.send(path!, { code: code!, name: 'Milo' })).location).toBe(sale);
    expect(await textOf(sale, buyer)).toContain('Sold to Mill for R$20.00');
    const lot = await town.lot(glass, 5);
    const other = await town.lot(glass, 6);
    const next = await sell(town, to, { lot, price: brl('2') }, { lot: other });
    expect((await buyer.open('/')).html).toContain(next);
    expect((await buyer.send(`${next}/acceptance`, { [`lines.${lot}.amount`]: '' })).text).toContain(
      'No lot was chosen',
    );
    await buyer.send(`${next}/acceptance`, lineFields(lot));
    expect(await textOf(next)).toMatch(/Sold to Mill for R\$10.00.*Glass \S+\s\S+ Waiting/);
    expect(await textOf(next, buyer)).toContain('Decline the rest');
  });

  test('follows from a container that a new buyer takes', async () => {
    const lots = [await town.lot(glass, 5), await town.lot(glass, 6)];
    const path = `/containers/${await town.makes(town.kim, 'POST /containers', { name: 'Pallet', place: town.place, lots })}`;
    const { location } = await kim.send(`${path}/offers`, { to: ':new', newParty: 'Carter', passes: OWN });
    expect(await textOf(path)).toContain('Pallet is empty');
    await correct(town, location!, ...lots.map((lot) => ({ lot, price: brl('2'), arrived: kg(4) })));
    expect(await textOf(location)).toContain('Sold to Carter for R$16.00');
    expect(new Set((await textOf(`${location}/note`)).match(/Glass \(\w{4}\s\w{4}\)/g)).size).toBe(2);
    await town.does(town.kim, `POST /lots/${lots[0]}/handovers`, { to: town.community, passes: OWN });
    await town.does(town.kim, `POST ${path}/packings`, { lots: [lots[0]] });
  });

  test('says what weighed less and what more, and refuses more than twice what was sent', async () => {
    const lot = await town.lot(glass, 10);
    const other = await town.lot(glass, 10);
    const sale = await sell(town, dealer, { lot }, { lot: other });
    await correct(town, sale, { lot, arrived: kg(1) }, { lot: other, arrived: kg(8) });
    await correct(town, sale, { lot, arrived: kg(20) });
    await town.refuses('FarMoreThanSent', town.kim, `POST ${sale}/corrections`, { lines: [{ lot, arrived: kg(21) }] });
    expect(await textOf(sale)).toContain('2 kg less and 10 kg more');
  });

  test('keeps the date of its note when the buyer accepts it later', async () => {
    const sale = await sell(town, town.meridian, { lot: await town.lot(glass, 5) });
    const [date] = /Date .* Reference/.exec(await textOf(`${sale}/note`))!;
    await town.passes({ days: 2 });
    await town.does(town.rana, `POST ${sale}/acceptance`);
    expect(await textOf(`${sale}/note`)).toContain(date);
  });

  test('of a member’s own lot suggests neither its price nor its currency to keepers', async () => {
    const lot = await town.lot(glass, 5);
    await town.does(town.mara, `POST ${await sell(town, town.mara.id, { lot, price: brl('7.77') })}/acceptance`);
    await town.does(town.mara, 'POST /sales', {
      to: dealer,
      lines: [{ lot, price: { ...brl('1'), currency: 'USD' } }],
    });
    expect((await kim.open(`/lots/${await town.lot(glass, 5)}/sale`)).html).toContain('7.77|KGM|BRL');
  });
});

describe('a finished sale that weighed less', () => {
  let material = '';
  let lot = '';
  let sale = '';
  beforeAll(async () => {
    lot = await town.lot((material = await town.material('=Tin')), 10);
    sale = await sell(town, dealer, { lot, price: brl('2') });
    await correct(town, sale, { lot, arrived: kg(9) });
  });

  test('is called a sale, and nobody without an account is said to have been told', async () => {
    const { rows } = await town.reads<{ rows: { key: string }[] }>(town.kim, `/corrections?lot=${lot}`);
    const handover = /\/transfers\/[\w-]+\/arrival/.exec((await kim.open(sale)).html)![0];
    for (const path of [sale, handover, `/corrections/${rows[0]!.key}`, `/lots/${lot}`, `/record?about=${lot}`])
      expect(await textOf(path)).toMatch(/^(?!.*(offered|arrival|Notified)).*\bsale\b/i);
  });

  test.each(['/dashboard?', '/ledger?', '/movements?measure=lostOrStolen&'])(
    'is not called lost on %s',
    async (path) => {
      expect(await textOf(`${path}material=${material}`)).toMatch(/^(?!.*Lost).*Difference at the buyer’s scale/);
    },
  );

  test('is explained under the dashboard’s figures if something else was lost too', async () => {
    const zinc = await town.material('Zinc');
    const sold = await town.lot(zinc, 10);
    await correct(town, await sell(town, dealer, { lot: sold }), { lot: sold, arrived: kg(9) });
    const loss = { quantity: kg(2), cause: 'lost', reason: 'Blown away.' };
    await town.does(town.kim, `POST /lots/${await town.lot(zinc, 5)}/write-offs`, loss);
    expect(await textOf(`/dashboard?material=${zinc}`)).toMatch(
      /Lost or stolen 3 kg .*How this is counted.*Buyers’ scales showed 1\skg less than was sent\./,
    );
  });

  test('has the same figures on the dashboard and in the downloads', async () => {
    expect(await textOf(`/dashboard?material=${material}`)).toContain('Sales, as entered R$18.00');
    expect(await textOf(`/sales?material=${material}&by=buyer`)).toMatch(
      /Dealer R\$18.00 .* 9 kg R\$2.00 per kg R\$18.00/,
    );
    expect((await kim.open(`/sales.csv?material=${material}`)).html).toMatch(
      /Dealer,No,'=Tin,.*,10,9,2,per kg,BRL,18.00/i,
    );
    const file = await fetch(`${town.url}/sales.xlsx?material=${material}`, { headers: { cookie: kim.cookie } });
    const parts = unzipSync(new Uint8Array(await file.arrayBuffer()));
    for (const n of [1, 2, 3])
      expect(strFromU8(parts[`xl/worksheets/sheet${n}.xml`]!)).toMatch(/<v>9<.*<v>2<.*<v>18(.00)?</);
  });
});

test('workbooks name the difference at the buyer’s scale, and total in the page’s order; CSV stays as it is', async () => {
  const [zinc, brass] = [await town.material('Zinc'), await town.material('Brass')];
  const [lot, other] = [await town.lot(zinc, 100), await town.lot(brass, 10)];
  await town.lot(zinc, 7);
  const buyer = await town.party('external', 'Foundry');
  await correct(town, await sell(town, buyer, { lot, price: brl('2') }, { lot: other, price: brl('0.55') }), {
    lot,
    arrived: kg(98),
  });
  const download = async (path: string) => sheetsOf(await fetch(town.url + path, { headers: { cookie: kim.cookie } }));
  const sales = await download(`/sales.xlsx?buyer=${buyer}`);
  expect(linesOf(sales['Sales'])).toEqual([
    expect.stringContaining('Sent (kg) | Difference at the buyer’s scale (kg) | Amount (kg)'),
    expect.stringMatching(/Zinc .* 100 \| 2 \| 98/),
    expect.stringContaining('Brass'),
    '',
    'Total | 110 | 2 | 108 | BRL | 201.5',
    '',
    expect.stringMatching(/up to \d+ March 2147\. Foundry$/),
  ]);
  expect(sales['By material']?.slice(1, 5).map(([name]) => name)).toEqual(['Brass', 'Zinc', null, 'Total']);
  for (const list of ['dashboard', 'movements', 'ledger'])
    expect(JSON.stringify(Object.values(await download(`/${list}.xlsx?material=${zinc}`))[0])).toMatch(
      /ifference at the buyer’s scale|hort on buyers’ scales/,
    );
  expect(linesOf((await download(`/lots.xlsx?material=${zinc}`))['Stock'])).toContain('Total | 7');
  expect((await kim.open(`/sales.csv?buyer=${buyer}`)).html.trim().split('\r\n')).toEqual([
    'Date,Reference,Seller,Buyer,To a member,Material,Waste code,Lot,Sent (kg),Amount (kg),Price,The price is,Currency,Value,Came back (kg),Kept (kg),Value of what was kept',
    expect.stringContaining('Brass'),
    expect.stringContaining('Zinc'),
  ]);
});

test('a withdrawn currency is not offered, but a sale in it can still be corrected', async () => {
  const lot = await town.lot(await town.material(), 10);
  const sale = await sell(town, dealer, { lot, price: { ...brl('2'), currency: 'HRK' } });
  expect((await kim.open('/sales/new')).html).not.toMatch(/HRK|BGN/);
  const { html } = await kim.open(sale);
  expect(html).toMatch(/value="HRK" selected|selected value="HRK"/);
  expect(html).not.toContain('BGN');
  const sent = await kim.send(`${sale}/corrections`, { currency: 'HRK', ...lineFields(lot, { price: '3' }) });
  expect(sent.status).toBe(303);
});
