// Pages and files tell a buyer what is true of her own weights, requests and refusals.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Townsperson } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { linesOf, sheetsOf } from '../support/workbook.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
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
  const lines = path.includes('.csv')
    ? [await response.text()]
    : Object.values(await sheetsOf(response)).flatMap(linesOf);
  return lines.join('\n').replaceAll('\u00a0', ' ');
}

async function addBuyer(name: string) {
  const party = await town.party('external', name);
  return { party, bea: await town.representative(party, 'Bea') };
}

describe('a weight that keepers correct', () => {
  async function buy(name: string, arrived?: number) {
    const { party, bea } = await addBuyer(name);
    const lot = await town.lot(await town.material(), 500);
    const sale = `/sales/${await town.makes(town.kim, 'POST /sales', { to: party, lines: [{ lot }] })}`;
    await town.does(bea, `POST ${sale}/acceptance`, { lines: [{ lot, ...(arrived && { arrived: kg(arrived) }) }] });
    async function correct(change: object) {
      const id = await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, ...change }] });
      await town.does(town.lee, `POST ${sale}/corrections/${id}/confirmation`);
    }
    return { bea, lot, sale, correct };
  }

  test('is marked in the list of handovers, after the other columns and beside her own figure', async () => {
    const { bea, correct } = await buy('Alder', 470);
    const [before] = (await download(bea, '/transfers.csv')).split('\r\n');
    await correct({ arrived: kg(495), price: { amount: '2', currency: 'EUR', per: 'KGM' } });
    const [headings, row] = (await download(bea, '/transfers.csv')).split('\r\n');
    expect(headings).toBe(`${before},Originally accepted (kg),Corrections`);
    expect(row).toMatch(/,500,495,495,,470,.*Corrected: 495 kg instead of 470 kg\. Entered by a member/);
    for (const file of ['/transfers.csv', '/transfers.xlsx']) {
      const hers = await download(bea, file);
      expect(hers).toMatch(/Originally accepted \(kg\)[^]*470.*495 kg instead of 470 kg/);
      expect(hers).not.toMatch(/Kim|Lee|€/);
      expect(await download(town.zara, file)).toContain('Entered by Kim · Confirmed by Lee');
    }
  });

  test('is marked there for a lot that she only holds, too', async () => {
    const { party, bea } = await addBuyer('Birch');
    const lot = await town.lot(await town.material(), 400);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: party, passes: 'custody' });
    const arrival = { arrived: kg(370), refused: kg(20), reason: 'Wet' };
    await town.does(bea, `POST /lots/${lot}/offers/${transfer}/acceptance`, arrival);
    const { rows } = await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`);
    const change = { entry: rows[0]?.entry, quantity: kg(390) };
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, change);
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    expect(await download(bea, '/transfers.csv')).toMatch(/,390,370,20,350,.*390 kg instead of 370 kg/);
  });

  test.each([470, 500])('does not replace her %i kg on the sale or its note', async (hers) => {
    const { bea, sale, correct } = await buy(`Cedar ${hers}`, hers);
    await correct({ arrived: kg(490) });
    await correct({ arrived: kg(495) });
    for (const path of [sale, `${sale}/note`])
      expect(await textOf(bea, path)).toMatch(new RegExp(`Buyer’s scale Corrected to .* 500 kg ${hers} kg 495 kg`));
    expect(/Difference[^:]*: \d+ kg less/.exec(await textOf(bea, sale))?.[0]).toBe(
      hers === 470 ? 'Difference at the buyer’s scale: 30 kg less' : undefined,
    );
    await correct({ arrived: kg(hers) });
    expect(await textOf(bea, `${sale}/note`)).not.toContain('Corrected to');
  });

  test('leaves the difference at her scale as it was on the handover’s page', async () => {
    const { bea, sale, correct } = await buy('Damson', 470);
    const [handover = ''] = /\/transfers\/[^"]+\/arrival/.exec((await pageOf(bea, sale)).html) ?? [];
    expect(await textOf(bea, handover)).toContain('Difference at the buyer’s scale 30 kg');
    await correct({ arrived: kg(495) });
    expect(await textOf(bea, handover)).toMatch(/buyer’s scale 30 kg.*accepted amount to 495 kg.*accepted 470 kg/);
  });

  test('is not her scale’s either if she accepted without weighing', async () => {
    const { bea, sale, correct } = await buy('Dogwood');
    await correct({ arrived: kg(490) });
    await correct({ arrived: kg(495) });
    expect(await textOf(bea, `${sale}/note`)).toMatch(/^(?!.*Buyer’s scale).*Sent Corrected to .* 500 kg 495 kg/);
  });

  test('has a form that warns only keepers that a lower weight is booked as lost', async () => {
    const { bea, lot } = await buy('Elder', 470);
    const { rows } = await town.reads<{ rows: { entry: number }[] }>(bea, `/lots/${lot}/entries`);
    const form = `/lots/${lot}/entries/${rows[0]?.entry}`;
    expect(await textOf(bea, form)).toMatch(/^(?!.*booked as lost).*Correct the amount/);
    expect(await textOf(town.kim, form)).toContain('booked as lost');
  });

  test('is not marked in the list if only the load was corrected', async () => {
    const { bea, lot } = await buy('Ebony');
    const { rows } = await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`);
    const change = { entry: rows.at(-1)?.entry, quantity: kg(480) };
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, change);
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    expect(await download(bea, '/transfers.csv')).toMatch(/Accepted \(kg\)(?![^]*Originally)/);
  });
});

describe('the form for asking', () => {
  test('names only the rules that would refuse her', async () => {
    const { party, bea } = await addBuyer('Elm');
    const materials = [await town.material('Copper')];
    await town.enacts('not-elm', [{ kind: 'untouchable', id: 'c', materials, parties: [party] }]);
    await town.enacts('copper-stays', [{ kind: 'untouchable', id: 'c', materials, parties: 'all-external' }]);
    expect(await textOf(town.rana, '/requests/new')).toContain('Kept here by “copper-stays”: Copper.');
    expect(await textOf(bea, '/requests/new')).toContain('“not-elm”');
  });

  test('tells an outsider nothing of what is in stock', async () => {
    await town.lot(await town.material('Felt'), 5);
    await town.material('Jute');
    const lot = await town.lot(await town.material('Hemp'), 5);
    await town.does(town.kim, 'POST /sales', { to: await town.party('external', 'Fir'), lines: [{ lot }] });
    const [form, offered] = (await textOf(town.rana, '/requests/new')).split('What you can ask for');
    expect(offered).toMatch(/Felt.*Hemp.*Jute/);
    expect(form).not.toContain('out of stock');
  });
});

describe('a refusal', () => {
  async function beRefused(name: string) {
    const { party, bea } = await addBuyer(`${name} Ltd`);
    const material = await town.material(name);
    await town.enacts(`${material}-stays`, [{ kind: 'untouchable', id: 'c', materials: [material], parties: [party] }]);
    const ask = (what = material) =>
      town.tries(bea, 'POST /requests', { party, material: what, quantity: kg(5), purpose: 'Wire' });
    return { party, bea, material, ask };
  }

  async function winDispute(bea: Townsperson): Promise<string> {
    const [{ key: refusal }] = (await town.reads<{ rows: [{ key: string }] }>(bea, '/refused-requests')).rows;
    const path = `/cases/${await town.makes(bea, 'POST /cases', { refusal, statement: 'That is wrong.' })}`;
    await town.does(town.kim, `POST ${path}/statements`, { statement: 'It is right.' });
    await town.passes({});
    for (const judge of [town.zara, town.oren])
      await town.does(judge, `POST ${path}/opinions`, { finding: 'upheld', reasons: 'So.' });
    return `/refused-requests/${refusal}`;
  }

  test('is listed on her company’s page, among her other requests', async () => {
    const { party, bea, ask } = await beRefused('Tin');
    await ask(await town.material('Cork'));
    await town.passes({ minutes: 1 });
    await ask();
    for (const reader of [bea, town.zara])
      expect(await textOf(reader, `/parties/${party}`)).toMatch(/What it asked for .*5 kg of tin .*Refused .*cork/);
    expect((await pageOf(bea, `/parties/${party}`)).html).toContain(`href="/refused-requests?party=${party}"`);
    expect(await textOf(town.rana, `/parties/${party}`)).not.toContain('Refused');
  });

  test('that she disputed and won counts towards a lockout only where a clause has one, and only for its period', async () => {
    const [zinc, lead] = [await beRefused('Zinc'), await beRefused('Lead')];
    const closes = { attempts: 3, within: { days: 7 }, lasting: { days: 7 } };
    await town.enacts('watchful', [{ kind: 'barrier-response', id: 'shut', materials: [lead.material], closes }]);
    await zinc.ask();
    await lead.ask();
    for (const path of [await winDispute(zinc.bea), `/parties/${zinc.party}`])
      expect(await textOf(zinc.bea, path)).toMatch(/^(?!.*lockout).*upheld a complaint/);
    const won = await winDispute(lead.bea);
    expect(await textOf(lead.bea, won)).toContain('still counts towards a lockout');
    await town.passes({ days: 7 });
    expect(await textOf(lead.bea, won)).toMatch(/^(?!.*lockout).*upheld a complaint/);
  });
});

test('a dealer’s page counts what members reported, and no requests that it never made', async () => {
  const party = await town.party('external', 'Gorse');
  const page = () => textOf(town.mara, `/defence/parties/${party}`);
  await town.does(town.mara, 'POST /reported-attempts', { channel: 'gate', statement: 'Offered cash.', party });
  expect(await page()).toMatch(/^(?!.*has not asked).*Members have reported one attempt/);
  await town.does(town.kim, 'POST /sales', { to: party, lines: [{ lot: await town.lot(await town.material(), 7) }] });
  expect(await page()).toMatch(/^(?!.*(Asked|Refused| 0 0)).*Received 7 kg/);
});

test('a keeper corrects a load without opening More', async () => {
  const lot = await town.lot(await town.material(), 40);
  expect(await textOf(town.kim, `/lots/${lot}`)).toMatch(/Sell or give away Correct an entry Sort it .*More /);
});
