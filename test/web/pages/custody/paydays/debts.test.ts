// Settling debts on the pages, without JavaScript.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { type Browser, browserOf, decodeEntities, type PageSeen } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { linesOf, sheetsOf } from '../../../../support/workbook.ts';
import { brl, correct, sell } from '../../../../custody/trade/selling.ts';

let town: TownWithYard;
let kim: Browser;
let lee: Browser;
let lot: string;
let sale: string;

const record = async () => `/paydays/${await town.makes(town.kim, 'POST /paydays', { until: await town.head() })}`;

// Mara has been paid R$100 for 10 kg.
beforeEach(async () => {
  town = await openTownWithYard({ timeZone: 'UTC' });
  [kim, lee] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.lee.id)];
  const { community: owner, place, mara } = town;
  const load = { material: await town.material(), quantity: kg(10), owner, custodian: owner, place };
  lot = await town.makes(town.kim, 'POST /intakes', { ...load, broughtBy: mara.id });
  sale = await sell(town, await town.party('external', 'Dealer'), { lot, price: brl('10') });
  await record();
});
afterEach(() => town.close());

const linkTo = (start: string, { html }: PageSeen) =>
  decodeEntities(new RegExp(`href="(${start}[^"]*)"`).exec(html)![1]!);
const openForm = async () => kim.open(linkTo('/debt-settlements/new', await kim.open('/paydays/next')));

/** Sends the form as it is offered, but for the changes. */
function send({ html }: PageSeen, changes: Record<string, string>) {
  const form = /<form[^>]*class="settling-form".*?<\/form>/s.exec(html)![0];
  const fields = Array.from(form.matchAll(/<input(?![^>]*"radio")[^>]*>/g), ([tag]) => [
    /name="([^"]+)"/.exec(tag)![1]!,
    /value="([^"]*)"/.exec(tag)?.[1] ?? '',
  ]);
  const against = /<option(?=[^>]* selected)[^>]*value="([^"]+)"/.exec(form)?.[1] ?? '';
  return kim.send('/debt-settlements', { ...Object.fromEntries(fields), against, reason: 'A mistake', ...changes });
}

async function confirm(): Promise<string> {
  const path = linkTo('/debt-settlements/', await lee.open('/'));
  expect((await lee.send(`${path}/confirmation`)).location).toBe('/paydays/next');
  return path;
}

test('a second entry’s debt is set against the first, from the preview to the statement and the downloads', async () => {
  const first = await town.member('Rosa');
  await town.does(town.kim, `PUT /lots/${lot}/bringer`, { member: first.id });
  expect((await kim.open('/paydays/next')).text).toContain('owes R$100.00 Settle R$100.00');
  const form = await openForm();
  expect(form.text).toMatch(/Mara was paid R\$100.00 too much.*Another keeper or steward must confirm it/);
  await send(form, { way: 'set-against', against: `${first.id} BRL`, reason: '<b>Entered twice</b>' });
  const waiting = (await kim.open('/paydays/next')).text;
  expect(waiting).toMatch(/R\$100.00 that Mara owes is set against R\$100.00 that Rosa gets. Lee can confirm it/);
  expect(waiting).not.toMatch(/Record the payday|Settle R/);
  expect((await lee.open('/')).text).toContain('Confirm how the debt of Mara is settled');
  const settlement = await confirm();
  expect((await lee.open('/')).text).not.toContain('Confirm how');
  expect((await kim.open(settlement)).html).toContain('&lt;b>Entered twice');
  const path = await record();
  expect((await kim.open(path)).text).toMatch(/Debt set against other pay R\$100.00 .*that Rosa gets. Settled/);
  const hers = (await kim.open(`${path}/statements?member=${first.id}`)).text;
  expect(hers).toMatch(/in another entry or currency [-−]R\$100.00 You get R\$0.00/);
  expect(hers).not.toContain('Mara');
  const sheets = await sheetsOf(await fetch(`${town.url + path}.xlsx`, { headers: { cookie: kim.cookie } }));
  expect(linesOf(sheets['Paydays'])).toContain('Rosa | BRL | 0 | 0 | 0 | 100 | 0 | 0 | 100 | 0 | 0');
  expect((await kim.open(`${path}.csv`)).html).toContain(`,0.00,0,${first.id},0,0,0,100.00`);
  expect((await kim.open('/record')).text).toContain('Lee confirmed the settlement of a debt');
  expect((await kim.open(`${path}/cancellation`)).text).toContain('Its settlements of debts will no longer count');
  await kim.send(`${path}/cancellation`);
  expect((await kim.open(settlement)).text).toContain('No longer counts Its payday was struck out');
});

test('after a wrong currency, the form offers both amounts', async () => {
  await correct(town, sale, { lot, price: { ...brl('10'), currency: 'USD' } });
  await send(await openForm(), { way: 'set-against' });
  await confirm();
  const { text } = await kim.open('/paydays/next');
  expect(text).toContain('R$100.00 that Mara owes is set against US$100.00 that Mara gets. Confirmed');
  expect(text).toContain('Record the payday');
});

test('the second person can decline, and other members only read', async () => {
  await correct(town, sale, { lot, price: brl('4') });
  const form = await openForm();
  expect(form.text).not.toContain('Set it against');
  await send(form, { way: 'let-go', amount: '20' });
  const path = linkTo('/debt-settlements/', await lee.open('/'));
  const mara = await browserOf(town.service, town.mara.id);
  expect((await mara.open('/paydays/next')).html).not.toContain('/debt-settlements/new');
  expect((await mara.open(path)).text).toMatch(/Mara need not pay back R\$20.00.*Lee can confirm it.$/);
  expect((await mara.open(`/debt-settlements/new?member=${town.mara.id}&currency=BRL`)).status).toBe(403);
  expect((await kim.open(path)).text).toMatch(/can confirm it. Withdraw$/);
  expect((await lee.open(path)).text).toMatch(/Confirm Decline$/);
  await lee.send(`${path}/withdrawal`);
  expect((await lee.send(`${path}/confirmation`)).text).toMatch(/Withdrawn by Lee.*This settlement was withdrawn/);
  expect((await kim.open('/paydays/next')).text).toContain('owes R$60.00 Settle R$60.00');
});

test('a settlement that has become too large says how much of it counts', async () => {
  await correct(town, sale, { lot, price: brl('4') });
  await send(await openForm(), { way: 'let-go' });
  await confirm();
  await correct(town, sale, { lot, price: brl('9') });
  expect((await kim.open('/paydays/next')).text).toContain('need not pay back R$60.00. Only R$10.00 of it counts');
});

test('a repayment that fell with its payday is shown on the preview until it is entered again', async () => {
  await correct(town, sale, { lot, price: brl('4') });
  await send(await openForm(), { way: 'paid-back' });
  await confirm();
  await town.does(town.kim, `POST ${await record()}/cancellation`);
  const reminder = /Mara paid back R\$60.00. Its payday was struck out. If it still holds, enter it again/;
  expect((await kim.open('/paydays/next')).text).toMatch(reminder);
  await send(await openForm(), { way: 'paid-back' });
  expect((await kim.open('/paydays/next')).text).not.toMatch(reminder);
});

test('the preview says if the correction of a sale that is paid already waits', async () => {
  await town.does(town.kim, `POST ${sale}/cancellation`, { reason: 'Wrong buyer' });
  const preview = await kim.open('/paydays/next');
  expect(preview.text).toContain('may still change the pay: a sale’s correction');
  expect(linkTo('/sales/', preview)).toBe(sale);
});

test('a wrong entry is explained, and what was typed is kept', async () => {
  await correct(town, sale, { lot, price: { ...brl('10'), currency: 'USD' } });
  const form = await openForm();
  const tooMuch = await send(form, { way: 'paid-back', amount: '101', reason: 'In cash' });
  expect([tooMuch.status, tooMuch.text]).toEqual([
    422,
    expect.stringMatching(/does not owe that much.*The most is R\$100.00/),
  ]);
  expect(tooMuch.html).toContain('value="In cash"');
  const empty = await send(form, { way: 'set-against', amount: 'x', taken: '', reason: '' });
  expect(empty.text).toMatch(/Amount of the debt, in BRL :.*Amount to take off that pay :.*Reason :/);
  for (const changes of [{ against: 'x y' }, { against: 'x USD' }, { way: 'x' }])
    expect((await send(form, { way: 'set-against', ...changes })).status).toBe(400);
  expect((await kim.open('/debt-settlements/new?member=x&currency=BRL')).text).toContain('no debt left to settle');
  expect((await kim.open('/debt-settlements/new')).location).toBe('/paydays/next');
  expect((await kim.open('/debt-settlements/x')).status).toBe(404);
});
