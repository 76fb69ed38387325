// Entering, reading and removing CO₂e factors on the pages.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

const LIST = '/carbon-factors';
const source = 'A made-up table';
let town: TownWithYard;
let zara: Browser;
let mara: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
});
afterAll(() => town.close());

const formOf = (material: string) => `/materials/${material}/carbon-factor`;
const enter = (material: string, unit: string, amount: string) =>
  town.does(town.zara, `PUT ${formOf(material)}`, { unit, amount, source });

/** Opens a material's form, and returns its fields and a way to send it. */
async function openForm(material: string, query = '') {
  const fields = fieldsOn((await zara.open(formOf(material) + query)).html, formOf(material));
  return { fields, send: (typed: Record<string, string>) => zara.send(formOf(material), { ...fields, ...typed }) };
}

test('a steward goes from the list to the form and back, and members read the factor', async () => {
  const oil = await town.material('Oil');
  await town.lot(oil, 0, { quantity: { amount: '2', unit: 'MTQ' }, method: 'estimated' });
  const list = await zara.open(LIST);
  expect(list.text).toContain('Oil No factor per litre yet');
  expect(list.html).toContain(`href="${formOf(oil)}?unit=LTR"`);

  const { fields, send } = await openForm(oil);
  expect(fields).toMatchObject({ unit: 'LTR', amount: '', source: '' });
  expect((await send({ amount: '7,50', source: '<b>Made up</b>' })).location).toBe(LIST);

  for (const path of [LIST, `/materials/${oil}`]) {
    const { text, html } = await mara.open(path);
    expect(text).toContain('Avoids 7.5 kg CO₂e per litre. Source:');
    expect(html).toContain('&lt;b>Made up');
    expect(html).not.toContain(formOf(oil));
  }
  expect((await zara.open(`/materials/${oil}`)).html).toContain(`href="${formOf(oil)}?factor=new"`);
  expect((await mara.open('/record')).text).toMatch(/Zara set the CO₂e factor of Oil to 7.5 kg per litre/i);
});

test('the form opens with the present values for the unit in its address, and the past keeps the old ones', async () => {
  const crates = await town.material('Crates');
  await enter(crates, 'KGM', '7');
  const { position } = (await enter(crates, 'H87', '1234.000000009')).body;
  expect((await openForm(crates, '?unit=TNE')).fields).toMatchObject({ unit: 'KGM', amount: '7' });
  const { fields, send } = await openForm(crates, '?unit=H87');
  expect(fields).toMatchObject({ unit: 'H87', amount: '1234.000000009', source });

  await send({ amount: '0' });
  expect((await zara.open(LIST)).text).toMatch(/Crates Avoids 7 kg CO₂e per kilogram.* Avoids 0 kg CO₂e per piece/);
  const past = await zara.open(`${LIST}?asOf=${position}`);
  expect(past.text).toContain('Avoids 1,234.000000009 kg CO₂e per piece');
  expect(past.html).not.toContain(formOf(crates));
});

test('choosing another unit is no conflict, but a factor that was changed meanwhile is shown first', async () => {
  const glass = await town.material();
  await enter(glass, 'H87', '9');
  expect((await (await openForm(glass, '?unit=KGM')).send({ unit: 'H87', amount: '8', source })).status).toBe(303);

  const { send } = await openForm(glass, '?unit=H87');
  await enter(glass, 'H87', '6');
  const stopped = await send({ amount: '5' });
  expect(stopped.text).toMatch(/Saved in the meantime.* kg CO₂e per piece Kilograms of CO₂e avoided 6 /);
  expect((await zara.send(formOf(glass), fieldsOn(stopped.html, formOf(glass)))).status).toBe(303);
  expect((await zara.open(`/materials/${glass}`)).text).toContain('Avoids 5 kg CO₂e per piece');
});

test.each([
  [{ amount: '-7' }, 'This cannot be negative.'],
  [{ amount: 'seven' }, 'This is not in the right format.'],
  [{ source: ' ' }, 'Fill this in.'],
  [{ unit: 'TNE' }, 'Choose one of these.'],
])('a form with %j comes back with the fault', async (typed, fault) => {
  const { status, text } = await (await openForm(await town.material())).send({ amount: '7', source, ...typed });
  expect(status).toBe(400);
  expect(text).toContain(fault);
});

test('a steward removes a factor from its form', async () => {
  const tin = await town.material('Tin');
  await enter(tin, 'KGM', '7');
  const removal = `${formOf(tin)}/KGM/removal`;
  expect((await zara.open(formOf(tin))).html).toContain(`href="${removal}"`);
  expect((await zara.open(removal)).text).toContain('Tin Avoids 7 kg CO₂e per kilogram.');
  expect((await zara.send(removal)).location).toBe(LIST);
  expect((await zara.open(LIST)).text).toContain('Tin No factor per kilogram yet');
  expect((await zara.open(removal)).text).toContain('Somebody may have removed it already.');
  expect((await zara.open(`${formOf(tin)}/TNE/removal`)).status).toBe(404);
});

test('a new table holds from its first day, and removing it lets the earlier factor go on', async () => {
  const cork = await town.material('Cork');
  await enter(cork, 'KGM', '0.5');
  const adding = await openForm(cork, '?factor=new');
  expect(adding.fields).toMatchObject({ amount: '', from: '2147-01-01' });
  await adding.send({ amount: '0.2', source: 'The new table' });
  expect((await openForm(cork, '?factor=new')).fields).toMatchObject({ from: '2148-01-01' });
  for (const amount of ['0.6', '0.5']) await (await openForm(cork, '?factor=first')).send({ amount });
  expect((await mara.open(LIST)).text).toMatch(/Cork Avoids 0\.5 kg .*? From 1 January 2147: Avoids 0\.2 kg/);
  expect((await mara.open('/record')).text).toMatch(/factor of Cork to 0\.2 kg per kilogram, from 1 January 2147/i);
  expect((await mara.open(`${LIST}.csv`)).html).toContain(`The new table,${cork},2147-01-01`);
  expect((await openForm(cork)).fields).toMatchObject({ amount: '0.2', from: '2147-01-01' });
  expect((await zara.open(formOf(cork))).text).toMatch(/0\.5 kg .*? Remove all in this unit .*? Remove the factor/);

  const removal = `${formOf(cork)}/KGM/removal`;
  const { text, html } = await zara.open(`${removal}?from=2147-01-01`);
  expect(text).not.toContain('0.5');
  await zara.send(removal, fieldsOn(html, removal));
  expect((await mara.open(`/materials/${cork}`)).text).toMatch(/^(?!.*0\.2).*Avoids 0\.5 kg/);
  expect((await zara.open(`${removal}?from=soon`)).status).toBe(404);
});

test('only members see factors, and only stewards get the form', async () => {
  const felt = await town.material('Felt');
  await enter(felt, 'KGM', '7');
  for (const outsider of [new Browser(town.service.url), await browserOf(town.service, town.rana.id)]) {
    for (const path of [LIST, `/materials/${felt}`, formOf(felt), `${formOf(felt)}/KGM/removal`])
      expect((await outsider.open(path)).text).not.toContain('Avoids');
    expect((await outsider.send(formOf(felt))).html).not.toContain('7 kg');
  }
  await town.refuses('RoleRequired', town.rana, `GET ${LIST}`);
  expect((await mara.open(formOf(felt))).text).toContain('Only a steward can do this.');
});

test('a spreadsheet does not take a factor per litre for an amount of litres', async () => {
  const brine = await town.material('Brine');
  await enter(brine, 'LTR', '7.5');
  const [headings, ...lines] = (await mara.open(`${LIST}.csv`)).html.split('\r\n');
  expect(headings).toBe('Material,Kilograms of CO₂e avoided,Unit,Source,Material code,Applies from');
  expect(lines).toContain(`Brine,7.5,kg CO₂e per litre,${source},${brine},`);
  expect((await mara.open(`${LIST}.xlsx`)).status).toBe(200);
});

test('a community without materials is told so', async () => {
  const young = await openTown();
  const { text } = await (await browserOf(young.service, young.zara.id)).open(LIST).finally(() => young.close());
  expect(text).toContain('There are no materials yet.');
});

test('a long catalogue continues on a further page', async () => {
  for (let n = 10; n <= 60; n++) await town.material(`Zinc ${n}`);
  const { text, html } = await mara.open(LIST);
  expect(text).not.toContain('Zinc 60');
  expect(html).toContain(`href="${LIST}?cursor=50"`);
  expect((await mara.open(`${LIST}?cursor=50`)).text).toContain('Zinc 60');
});
