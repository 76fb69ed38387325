// What each feature that touches a lot or a person does with a lot that is lent.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import { readSheet } from 'read-excel-file/node';
import type { Townsperson } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { positionOf } from '../../../../support/requests.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => void (town = await openTownWithYard()));
afterAll(() => town.close());

const inDays = (days: number) => town.in({ days }).slice(0, 10);
/** The day as a form takes it, with a time. */
const noonIn = (days: number) => `${inDays(days)}T12:00`;
/** For example, `9 March`. */
const spelled = (day: string) =>
  new Date(day.slice(0, 10)).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

/** Every test has an Ines of its own, so the pages give each a mark, which is left out here. */
async function open(who: Townsperson, path: string) {
  await town.passes({});
  const seen = await (await browserOf(town.service, who.id)).open(path);
  return { ...seen, text: seen.text.replace(/Ines \(\w+\)/g, 'Ines') };
}
const page = async (who: Townsperson, path: string) => (await open(who, path)).text;
const send = async (who: Townsperson, path: string, fields: Record<string, string> = {}) =>
  (await browserOf(town.service, who.id)).send(path, fields);

/** Presses the button of a form that has only hidden fields. */
async function accept(who: Townsperson, path: string) {
  const [, action = '', form = ''] =
    /action="([^"]+\/acceptance)"(.*?)<\/form>/s.exec((await open(who, path)).html) ?? [];
  const fields = [...form.matchAll(/name="([^"]+)" value="([^"]*)"/g)].map(([, name = '', value = '']) => [
    name,
    value,
  ]);
  return send(who, action, Object.fromEntries(fields));
}

/** 10 kg of rope in a shed of its own, and a new member. */
async function stock() {
  const material = await town.material('Rope');
  const iva = await town.member('Ines');
  const name = `Shed ${material}`;
  const place = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  const store = await town.lot(material, 10, { location: name });
  await town.does(town.kim, `POST /lots/${store}/moves`, { place });
  return { material, borrower: iva, place, store };
}

/** Kim lends 2 kg of it, for a week by default. */
async function lend(loan: { until?: string } = { until: inDays(7) }) {
  const { store, borrower, ...rest } = await stock();
  const terms = { to: borrower.id, passes: 'custody', quantity: kg(2), loan };
  const transfer = await town.makes(town.kim, `POST /lots/${store}/offers`, terms);
  const { lot } = await town.reads<{ lot: string }>(borrower, `/transfers/${transfer}`);
  await accept(borrower, `/lots/${lot}`);
  return { ...rest, store, borrower, lot, transfer, due: loan.until ?? '' };
}

const amountOf = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['amount'];
const count = (place: string, lot: string, amount: number, who = town.kim) =>
  town.tries(who, 'POST /counts', { place, lots: [{ lot, quantity: kg(amount) }] });

describe('the day of a loan', () => {
  test('is changed on the lot’s page, which then says who did it, as the record does', async () => {
    const { lot, borrower, due } = await lend();
    const path = `/lots/${lot}/loan/extension`;
    const until = inDays(20);
    expect((await open(town.lee, `/lots/${lot}`)).html).toContain(`action="${path}"`);
    expect(await send(town.lee, path, { until })).toMatchObject({ location: `/lots/${lot}` });
    await town.passes({ days: 9 });
    const text = await page(borrower, `/lots/${lot}`);
    expect(text).toMatch(new RegExp(`Lent to you until [^.]*${spelled(until)}\\. The day was changed on .* by Lee\\.`));
    expect(text).not.toMatch(/overdue|Change the day/i);
    expect(await page(town.kim, `/record?about=${lot}`)).toMatch(
      new RegExp(`Lee changed the day for Ines .*, from [^.]*${spelled(due)} to [^.]*${spelled(until)}\\.`),
    );
  });

  test('is not changed by a wrong day, or by the borrower', async () => {
    const { lot, borrower, due } = await lend();
    const path = `/lots/${lot}/loan/extension`;
    expect((await send(town.kim, path, { until: '2147-02-30' })).text).toContain('Choose a day.');
    expect((await send(town.kim, path, { until: due })).text).toContain('It is already due back on that day');
    expect((await send(borrower, path, { until: inDays(20) })).text).toContain('your own loan');
  });
});

describe('a late entry', () => {
  test('of a return shows how long the borrower really had it, and that it came back in time', async () => {
    const { borrower, store } = await stock();
    await send(town.kim, `/lots/${store}/loan`, { to: borrower.id, amount: '10', until: inDays(7) });
    await accept(borrower, `/lots/${store}`);
    const when = `${inDays(5)}T23:00`;
    await town.passes({ days: 10 });
    await send(town.kim, `/lots/${store}/loan/return`, { when });
    expect(await page(town.kim, `/lots/${store}`)).toMatch(/Ines 5 days.*and came back in time\./);
  });

  test('of a loan is accepted as of its own day, which may be overdue by now', async () => {
    const { borrower, store } = await stock();
    const when = noonIn(1);
    const until = inDays(3);
    await town.passes({ days: 6 });
    await send(town.kim, `/lots/${store}/loan`, { to: borrower.id, amount: '10', until, when });
    await accept(borrower, `/lots/${store}`);
    const { rows } = await town.reads<{ rows: { day: string }[] }>(town.kim, `/movements?lot=${store}`);
    expect(rows[0]).toMatchObject({ kind: 'handed-over', day: when.slice(0, 10) });
    expect(await page(borrower, `/lots/${store}`)).toContain('It is overdue');
  });

  test('is what a keeper makes by confirming a return days after the borrower reported it', async () => {
    const { lot, store, borrower } = await lend();
    const back = inDays(0);
    await send(borrower, `/lots/${lot}/offers`, { to: town.community, passes: 'custody' });
    await town.passes({ days: 10 });
    await accept(town.kim, `/lots/${lot}`);
    expect(await page(town.kim, `/lots/${store}`)).toMatch(
      new RegExp(`came back from Ines on ${spelled(back)}\\. .* came back in time`),
    );
  });

  test('with a day in the future registers no new borrower', async () => {
    const { store } = await stock();
    const terms = { to: ':new', newParty: 'Thatchers', amount: '1', until: inDays(9), when: noonIn(2) };
    expect((await send(town.kim, `/lots/${store}/loan`, terms)).text).toContain('in the future');
    expect(await page(town.kim, '/parties')).not.toContain('Thatchers');
  });
});

describe('a count', () => {
  test('does not expect what is lent, and does not count it twice if it was back before its return was entered', async () => {
    const { lot, store, place } = await lend();
    expect((await open(town.kim, `/counts/new?place=${place}`)).html).not.toContain(lot);
    const when = noonIn(1);
    await town.passes({ days: 3 });
    await count(place, store, 10);
    expect(await amountOf(store)).toBe('10');
    expect(await send(town.kim, `/lots/${lot}/loan/return`, { when })).toMatchObject({ location: `/lots/${store}` });
    expect(await amountOf(store)).toBe('10');
  });

  test('that missed a part is put right by entering its loan late', async () => {
    const { store, place, borrower } = await stock();
    const when = noonIn(1);
    await town.passes({ days: 3 });
    await count(place, store, 8);
    await send(town.kim, `/lots/${store}/loan`, { to: borrower.id, amount: '2', when });
    expect(await amountOf(store)).toBe('8');
  });

  test('by the borrower cannot make a loan disappear', async () => {
    const { lot, borrower } = await lend();
    const place = await town.makes(borrower, 'POST /places', { name: 'Garage', party: borrower.id });
    await town.does(borrower, `POST /lots/${lot}/moves`, { place });
    expect((await count(place, lot, 0, borrower)).body).toMatchObject({ name: 'OnlyOwnerWritesOffLoan' });
    expect((await count(place, lot, 2, borrower)).status).toBeLessThan(300);
  });
});

describe('a person’s loans', () => {
  test('are on their page and on My page, even without a day', async () => {
    const { borrower, lot } = await lend({});
    const { text, html } = await open(town.kim, `/members/${borrower.id}`);
    expect(text).toContain('Borrowed 2 kg of rope Lent to Ines.');
    expect(html).toContain(`href="/lots/${lot}"`);
    expect(await page(borrower, '/my-page')).toContain('You have borrowed 2 kg of rope Lent to you.');
  });

  test('are on an outside party’s page, but not for other outsiders', async () => {
    const [{ store }, to] = [await stock(), await town.party('external', 'Roofers')];
    await town.does(town.kim, `POST /lots/${store}/handovers`, { to, passes: 'custody', loan: { until: inDays(7) } });
    expect(await page(town.kim, `/parties/${to}`)).toContain('Borrowed 10 kg of rope Lent to Roofers until');
    expect(await page(town.rana, `/parties/${to}`)).not.toContain('rope');
  });

  test('are shown before they leave, and stay theirs to give back', async () => {
    const { borrower, lot, store } = await lend();
    const warning = /Leaving does not end a loan.* 2 kg of rope/;
    expect(await page(borrower, '/membership/resignation')).toMatch(warning);
    expect(await page(town.zara, `/members/${borrower.id}/striking`)).toMatch(warning);
    await town.does(borrower, 'POST /membership/resignation');
    expect(await page(borrower, '/my-page')).toContain('You have borrowed 2 kg of rope');
    await send(town.kim, `/lots/${lot}/loan/return`);
    expect(await page(town.kim, `/lots/${store}`)).toMatch(/10 kg of rope.*2 kg of rope came back from Ines/);
  });

  test('stay theirs while the community holds them in trust', async () => {
    const { borrower, lot } = await lend();
    const path = `/members/${borrower.id}/suspension`;
    const charge = { ground: 'taking-of-material', reasons: 'Seen at the gate.', until: town.in({ days: 5 }) };
    const motion = positionOf(await town.does(town.zara, `POST ${path}`, charge));
    await town.does(town.oren, `POST ${path}/confirmation`, { motion });
    expect(await town.reads(town.kim, `/lots/${lot}`)).toMatchObject({ inTrustFor: borrower.id });
    expect(await page(town.kim, `/members/${borrower.id}`)).toContain('Borrowed 2 kg of rope');
    const transfer = await town.makes(town.kim, `POST /loans/${lot}/return`);
    expect(await page(town.kim, `/transfers/${transfer}/arrival`)).toMatch(/2 kg of rope came back from Ines\./);
  });

  test('go back to the community if the lender has left, and keep their owner', async () => {
    const { material, borrower, place } = await stock();
    const lender = await town.member('Leo');
    const lot = await town.ownLot(material, lender);
    await send(lender, `/lots/${lot}/loan`, { to: borrower.id, amount: '100' });
    await accept(borrower, `/lots/${lot}`);
    expect(await page(lender, '/membership/resignation')).toMatch(/Lent out Leaving does not end a loan/);
    await town.does(lender, 'POST /membership/resignation');
    expect(await page(borrower, `/lots/${lot}`)).toContain('Leo has left, so a keeper takes it back for them.');
    expect(await page(town.kim, `/lots/${lot}/loan/return`)).not.toContain('Where it was before');
    await send(town.kim, `/lots/${lot}/loan/return`, { place });
    expect(await town.reads(town.kim, `/lots/${lot}`)).toMatchObject({
      owner: lender.id,
      custodian: town.community,
      place,
    });
    expect(await page(borrower, '/my-page')).not.toContain('You have borrowed');
  });

  test('are shown before an erasure, and can be settled without the name afterwards', async () => {
    const { borrower, lot, store } = await lend();
    const path = `/persons/${borrower.id}/erasure`;
    await town.does(borrower, `POST ${path}-request`);
    expect(await page(town.zara, path)).toMatch(/Settle these loans first.* 2 kg of rope Lent to Ines/);
    await town.does(town.zara, `POST ${path}`);
    expect(await page(town.kim, `/lots/${lot}`)).toMatch(/^(?!.*Ines).*Lent to .*Record the return/);
    await send(town.kim, `/lots/${lot}/loan/return`);
    expect(await amountOf(store)).toBe('10');
  });
});

describe('a hold', () => {
  const holdAt = async (site: string) => {
    const incident = await town.makes(town.kim, 'POST /incidents', { site, kind: 'break-in' });
    await town.does(town.kim, `POST /incidents/${incident}/holds`, { hours: 72 });
  };

  test('on the shed does not stop a return, which stays apart from what is held', async () => {
    const { lot, store, place } = await lend();
    await holdAt(place);
    await send(town.kim, `/lots/${lot}/loan/return`);
    expect([await amountOf(store), await amountOf(lot)]).toEqual(['8', '2']);
    await town.refuses('LotOnHold', town.kim, `POST /lots/${lot}/offers`, { to: town.loom, passes: 'custody' });
  });

  test('on the lent lot stops its return, so its day can still be changed', async () => {
    const { lot, borrower } = await lend();
    const place = await town.makes(town.kim, 'POST /places', { name: 'Workshop', party: town.community });
    await town.does(borrower, `POST /lots/${lot}/moves`, { place });
    await holdAt(place);
    expect(await page(town.kim, `/lots/${lot}`)).toMatch(/^(?!.*Record the return).*Change the day/);
    expect((await send(town.kim, `/lots/${lot}/loan/extension`, { until: inDays(20) })).status).toBe(303);
  });
});

test('search says who has a lent lot, and that it is overdue', async () => {
  const { lot, due } = await lend();
  await town.passes({ days: 9 });
  expect(await page(town.kim, `/search?q=${lot.slice(0, 8)}`)).toMatch(
    new RegExp(`Lent to Ines until [^·]*${spelled(due)} · Overdue`),
  );
});

test('a handover’s page and its dispute say that it was a loan', async () => {
  const { lot, transfer, borrower, due } = await lend();
  const terms = new RegExp(`This is a loan\\. At the time, it was due back on [^.]*${spelled(due)}\\.`);
  expect(await page(borrower, `/transfers/${transfer}/arrival`)).toMatch(terms);
  expect(await page(town.kim, '/transfers')).toMatch(/2 kg of rope From all of us to Ines, [^,]* Loan/);
  const dispute = await town.makes(borrower, 'POST /cases', { lot, transfer, statement: 'It was frayed.' });
  const text = await page(borrower, `/cases/${dispute}`);
  expect(text).toContain('Loan of 2 kg of rope to Ines');
  expect(text).toMatch(terms);
});

test('a borrower who has left is a party to a dispute about the lot', async () => {
  const { lot, borrower } = await lend();
  await town.does(borrower, 'POST /membership/resignation');
  await town.passes({});
  const dispute = await town.makes(town.kim, 'POST /cases', { lot, statement: 'It never came back.' });
  await town.does(borrower, `POST /cases/${dispute}/statements`, { statement: 'It is in the shed.' });
  expect(await page(borrower, `/cases/${dispute}`)).toContain('Lent to you by Rivermouth until');
});

describe('a spreadsheet', () => {
  async function download(path: string) {
    await town.passes({});
    return fetch(town.service.url + path, { headers: { authorization: `Bearer ${town.kim.token}` } });
  }
  const csv = async (path: string): Promise<unknown[]> =>
    parse(await (await download(path)).text(), { bom: true, columns: true });
  async function workbook(path: string) {
    const [headings = [], ...rows] = await readSheet(Buffer.from(await (await download(path)).arrayBuffer()));
    return rows.map((row) => Object.fromEntries(headings.map((heading, i) => [String(heading), row[i]])));
  }

  test('of loans or of stock names the borrower, the last day and the state', async () => {
    const { material, lot, due } = await lend();
    await town.passes({ days: 9 });
    const said = {
      Lot: `${lot.slice(0, 4)} ${lot.slice(4, 8)}`,
      Material: 'Rope',
      Borrower: expect.stringMatching(/^Ines/),
      Loan: 'Overdue',
    };
    for (const [list, query] of [
      ['/loans', ''],
      ['/lots', `?material=${material}`],
    ]) {
      expect(await workbook(`${list}.xlsx${query}`)).toContainEqual(
        expect.objectContaining({ ...said, 'Due back': new Date(due) }),
      );
      expect(await csv(`${list}.csv${query}`)).toContainEqual(expect.objectContaining({ ...said, 'Due back': due }));
    }
  });

  test('of handovers or of movements tells a loan and its return from other handovers', async () => {
    const { lot, due } = await lend();
    await town.does(town.kim, `POST /loans/${lot}/return`);
    for (const list of ['/transfers', '/movements'])
      for (const Loan of ['Loan', 'Loan returned']) {
        expect(await workbook(`${list}.xlsx?lot=${lot}`)).toContainEqual(expect.objectContaining({ Loan }));
        expect(await csv(`${list}.csv?lot=${lot}`)).toContainEqual(expect.objectContaining({ Loan, 'Due back': due }));
      }
  });
});

test('on the dashboard, what is lent is still in stock with its holder, and has not gone out', async () => {
  const { material, store } = await lend();
  const terms = { to: await town.party('external', 'Riggers'), passes: 'custody', quantity: kg(3) };
  await town.does(town.kim, `POST /lots/${store}/handovers`, { ...terms, loan: { until: inDays(7) } });
  const { custody } = await town.reads<{ custody: { materials: { material: string }[] } }>(town.kim, '/dashboard');
  expect(custody.materials.find((one) => one.material === material)).toMatchObject({
    inStock: '10',
    wentOut: '0',
    holders: { community: '5', members: '2', outsiders: '3' },
  });
});
