// What a buyer with an account is told, shown and spared.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Townsperson } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { linesOf, sheetsOf } from '../support/workbook.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard({ rules: { reading: {}, voting: { minutes: 1 } } });
});
afterAll(() => town.close());

async function pageOf(who: Townsperson, path: string) {
  await town.passes({});
  const page = await (await browserOf(town.service, who.id)).open(path);
  return { ...page, text: page.text.replaceAll('\u00a0', ' ') };
}
const textOf = async (who: Townsperson, path: string) => (await pageOf(who, path)).text;

async function download(who: Townsperson, path: string): Promise<string> {
  await town.passes({});
  const response = await fetch(town.url + path, { headers: { authorization: `Bearer ${who.token}` } });
  return Object.values(await sheetsOf(response))
    .flatMap(linesOf)
    .join('\n');
}

async function passes(measure: object): Promise<void> {
  const vote = await town.callsVote({ title: 'Copper stays', measure });
  await town.passes({});
  for (const voter of [...town.founders, town.kim, town.lee, town.mara])
    await town.does(voter, `PUT /proposals/${vote}/ballot`, { choice: 'yes' });
  await town.passes({ minutes: 5 });
}

const euros = (amount: string) => ({ amount, currency: 'EUR', per: 'KGM' });

async function buy(arrived = 370) {
  const lot = await town.lot(await town.material(), 400);
  const id = await town.makes(town.kim, 'POST /sales', { to: town.meridian, lines: [{ lot, price: euros('1.52') }] });
  const sale = `/sales/${id}`;
  await town.does(town.rana, `POST ${sale}/acceptance`, { lines: [{ lot, arrived: kg(arrived) }] });
  const [{ key: transfer }] = (await town.reads<{ lines: [{ key: string }] }>(town.kim, sale)).lines;
  const propose = (change: object, who = town.kim) =>
    town.makes(who, `POST ${sale}/corrections`, { lines: [{ lot, ...change }] });
  const correct = async (change: object) =>
    town.does(town.lee, `POST ${sale}/corrections/${await propose(change)}/confirmation`);
  return { lot, sale, transfer, propose, correct };
}

async function rule(subject: object, finding: string): Promise<string> {
  const path = `/cases/${await town.makes(town.rana, 'POST /cases', { ...subject, statement: 'That is wrong.' })}`;
  await town.does(town.kim, `POST ${path}/statements`, { statement: 'It is right.' });
  await town.passes({});
  for (const judge of [town.zara, town.oren])
    await town.does(judge, `POST ${path}/opinions`, { finding, reasons: 'So.' });
  return path;
}

const ask = (material: string, amount: number) =>
  town.makes(town.rana, 'POST /requests', { party: town.meridian, material, quantity: kg(amount), purpose: 'Frames' });
const stateOf = async (request: string) => (await town.reads(town.rana, `/requests/${request}`))['state'];

test('an earlier price is on the note only where prices are', async () => {
  const { sale, correct } = await buy();
  await correct({ price: euros('2.10') });
  expect(await textOf(town.rana, '/')).toContain('A price was changed after you accepted');
  expect(await textOf(town.rana, `${sale}/note?prices=yes`)).toContain('€2.10 per kg instead of €1.52 per kg');
  expect(await textOf(town.rana, `${sale}/note`)).not.toMatch(/€|corrected/);
});

test.each([
  ['weight', { arrived: kg(400) }],
  ['price', { price: euros('3') }],
])('a %s that changes after a ruling can be disputed anew, once', async (_, change) => {
  const { lot, sale, transfer, correct } = await buy();
  const again = () => town.refuses('CaseRuledAlready', town.rana, 'POST /cases', { lot, transfer, statement: 'No.' });
  await rule({ lot, transfer }, 'rejected');
  await again();
  expect(await textOf(town.rana, sale)).not.toContain('Dispute this handover');
  await correct(change);
  expect(await textOf(town.rana, sale)).toContain('Dispute this handover');
  await rule({ lot, transfer }, 'rejected');
  await again();
});

test('a lent lot’s history keeps the weight that its receiver gave, and so does the list of entries', async () => {
  const { kim, lee, rana, does, makes } = town;
  const lot = await town.lot(await town.material(), 400);
  const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
  await does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(370) });
  const { rows } = await town.reads<{ rows: { entry: number }[] }>(kim, `/lots/${lot}/entries`);
  const correction = await makes(kim, `POST /lots/${lot}/corrections`, { entry: rows[0]?.entry, quantity: kg(400) });
  await does(lee, `POST /corrections/${correction}/confirmation`);
  expect(await textOf(kim, `/transfers/${transfer}/arrival`)).toMatch(
    /Meridian accepted 370 kg.*Corrected: 400 kg instead of 370 kg\. Entered by Kim · Confirmed by Lee/,
  );
  expect(await textOf(kim, `/lots/${lot}/entries`)).toContain('Entered by Rana as 370 kg, and changed since');
  expect(await textOf(rana, `/corrections/${correction}`)).toContain('Dispute this handover');
});

test('a keeper’s correction of her weight is marked as one in the entries that she reads', async () => {
  const { lot, correct } = await buy();
  await correct({ arrived: kg(390) });
  const marked = 'Amount on arrival corrected';
  expect(await textOf(town.rana, `/lots/${lot}`)).toContain(marked);
  expect(await download(town.rana, `/movements.xlsx?lot=${lot}`)).toContain(marked);
});

test('a member’s statement gives the earlier amount of a corrected load', async () => {
  const { kim, mara, community, place } = town;
  const load = { material: await town.material(), quantity: kg(40), owner: community, custodian: community, place };
  const lot = await town.makes(kim, 'POST /intakes', { ...load, broughtBy: mara.id });
  await town.does(kim, `POST /lots/${lot}/corrections`, { quantity: kg(39) });
  expect(await textOf(kim, '/brought/statements')).toMatch(/39 kg.*first entered as 40 kg/);
  expect(await textOf(kim, '/brought/loads')).toContain('Entered by Kim as 40 kg');
});

test('the API fills a request only if a line names it, and only once', async () => {
  const material = await town.material();
  const request = await ask(material, 100);
  const lots = [];
  for (const amount of [10, 60, 40]) lots.push(await town.lot(material, amount));
  const sell = (...lines: object[]) => town.tries(town.kim, 'POST /sales', { to: town.meridian, lines });
  await sell({ lot: lots[0] });
  expect(await stateOf(request)).toBe('open');
  expect((await sell({ lot: lots[1], request }, { lot: lots[2], request })).body['name']).toBe('RequestBeingAnswered');
  const { body } = await sell({ lot: lots[1], request, moreToCome: true }, { lot: lots[2], request });
  await town.does(town.rana, `POST /sales/${String(body['id'])}/acceptance`);
  expect(await stateOf(request)).toBe('met');
});

test('the form keeps a request open until its amount is sold, and ignores it for another buyer', async () => {
  const material = await town.material();
  const [request, lot] = [await ask(material, 100), await town.lot(material, 500)];
  const kim = await browserOf(town.service, town.kim.id);
  async function sell(to: string, amount: string) {
    const [, rest = ''] =
      new RegExp(`name="fills.${request}" value="(\\d+)"`).exec((await pageOf(town.kim, '/sales/new')).html) ?? [];
    await kim.send('/sales', {
      to,
      [`fills.${request}`]: rest,
      [`lines.${lot}.chosen`]: 'on',
      [`lines.${lot}.amount`]: amount,
    });
  }
  await sell(await town.party('external', 'Dealer'), '100');
  await sell(town.meridian, '60');
  expect(await textOf(town.kim, `/requests/${request}`)).toContain('Still to send: 40 kg');
  await sell(town.meridian, '40');
  expect(await stateOf(request)).toBe('offered');
});

test('she is warned of a kept material, and a ruling shows wherever her attempt does', async () => {
  const { rana, zara, meridian } = town;
  const copper = await town.material('Copper');
  const clauses = [{ kind: 'untouchable', id: 'c1', materials: [copper], parties: 'all-external' }];
  await passes({ kind: 'adopt-protocol', protocol: 'copper-stays', clauses });
  expect(await textOf(rana, '/requests/new')).toMatch(
    /Kept here by “Copper stays”: Copper\..*goes on record.*Copper \(kept here\).*What you can ask for Glass(?!.*Copper)/,
  );
  await town.tries(rana, 'POST /requests', { party: meridian, material: copper, quantity: kg(5), purpose: 'Wire' });
  const [{ key: refusal }] = (await town.reads<{ rows: [{ key: string }] }>(rana, '/refused-requests')).rows;
  const path = await rule({ refusal }, 'upheld');
  for (const page of ['/defence', '/refused-requests', `/parties/${meridian}`, '/dashboard', '/requests'])
    expect([page, await textOf(zara, page)]).toEqual([page, expect.stringMatching(/upheld/)]);
  expect(await textOf(rana, '/')).toContain('Complaint upheld');
  expect(await textOf(rana, `/parties/${meridian}`)).toContain('upheld a complaint about one siphon attempt');
  expect(await textOf(rana, `/refused-requests/${refusal}`)).toContain('It stays on record');
  expect(await download(zara, '/refused-requests.xlsx')).toContain('Complaint upheld');
  expect(await download(zara, '/dashboard.xlsx')).toContain('Complaint upheld');
  expect(await town.reads(zara, `/refused-requests/${refusal}`)).toMatchObject({ upheldIn: path.slice(7) });
  expect(await town.reads(zara, '/dashboard')).toMatchObject({
    keptFromOutsiders: { siphonAttempts: 1, parties: [{ upheld: 1 }] },
  });
  expect(await textOf(zara, '/cases')).not.toContain('still to do');
});

test('a ruling’s loser cannot block it, and stewards see it once it has waited a month', async () => {
  const { kim, lee, zara, oren, iva } = town;
  const { lot, sale, transfer, propose, correct } = await buy();
  await correct({ arrived: kg(400) });
  const path = await rule({ lot, transfer }, 'upheld');
  expect(await textOf(zara, path)).not.toContain('Corrected:');
  const own = await propose({ price: euros('9') });
  await town.refuses('MayNotSecondCorrection', lee, `POST ${sale}/corrections/${own}/confirmation`);
  const ruled = await propose({ arrived: kg(370) }, zara);
  await town.refuses('SaleCorrectionWaits', kim, `POST ${sale}/corrections`, { lines: [{ lot, price: euros('9') }] });
  expect(await textOf(iva, '/cases')).toContain('Upheld, still to do');
  await town.passes({ days: 31 });
  expect(await textOf(iva, '/')).toContain('has waited for over a month');
  await town.does(oren, `POST ${sale}/corrections/${ruled}/confirmation`);
  await town.does(zara, `POST ${path}/remedy/closure`, { note: 'Done.' });
  expect(await textOf(iva, '/cases')).toMatch(/^(?!.*still to do).*Upheld, carried out/);
});

test('a buyer lists only its own purchases', async () => {
  const other = await town.party('external', 'Other');
  await town.does(town.kim, 'POST /sales', { to: other, lines: [{ lot: await town.lot(await town.material(), 7) }] });
  await buy();
  for (const query of ['', `?buyer=${other}`]) await town.refuses('MembersOnly', town.rana, `GET /sales${query}`);
  const { rows } = await town.reads<{ rows: { to: string }[] }>(town.rana, `/sales?buyer=${town.meridian}`);
  expect(new Set(rows.map(({ to }) => to))).toEqual(new Set([town.meridian]));
  expect(await download(town.rana, `/sales.xlsx?buyer=${town.meridian}`)).not.toMatch(/Other|Kim|Lee/);
  expect(await textOf(town.rana, `/parties/${other}`)).not.toContain('Purchases');
});

test('a steward can let her back in, and she is told when her access has ended', async () => {
  const party = await town.party('external', 'Helix');
  const bea = await town.representative(party, 'Bea');
  const id = await town.makes(town.kim, 'POST /sales', {
    to: party,
    lines: [{ lot: await town.lot(await town.material(), 7) }],
  });
  expect((await pageOf(town.zara, `/parties/${party}`)).html).toContain(`href="/persons/${bea.id}/relinking"`);
  expect(await textOf(town.zara, `/persons/${bea.id}/relinking`)).toContain('Helix');
  await town.does(town.zara, `DELETE /parties/${party}/representatives/${bea.id}`);
  expect(await textOf(bea, `/sales/${id}`)).toContain('Your access has ended You no longer act for Helix');
  expect(await textOf(bea, '/')).toContain('You no longer act for Helix');
});

test('a former auditor is told that her term is over', async () => {
  const ada = await town.representative(await town.party('external', 'Audit & Co'), 'Ada');
  await passes({ kind: 'grant-role', role: 'auditor', person: ada.id, until: town.in({ days: 20 }) });
  const { sale } = await buy();
  expect((await pageOf(ada, sale)).status).toBe(200);
  await town.passes({ days: 21 });
  expect(await textOf(ada, sale)).toContain('Your term as auditor is over');
});
