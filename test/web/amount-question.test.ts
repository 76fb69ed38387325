// Every form with an amount or a price asks what `1.250` means, and goes on with the answer.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { lineFields, OWN, sell } from '../custody/trade/selling.ts';
import { Browser, browserOf, type PageSeen } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let rana: Browser;
let zara: Browser;
let dealer = '';

beforeAll(async () => {
  town = await openTownWithYard();
  [kim, rana] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.rana.id)];
  zara = await browserOf(town.service, town.zara.id);
  dealer = await town.party('external', 'Dealer');
});
afterAll(() => town.close());

type Fields = Record<string, string>;

interface FilledForm {
  readonly path: string;
  /** The field for the amount. */
  readonly field?: string;
  readonly fields?: Fields;
  readonly sender?: Browser;
}

const answersOn = ({ html }: PageSeen) =>
  Array.from(html.matchAll(/name="(amount-means-[^"]+)" value="([^"]+)"\/?>([^<]+)/g), ([, name, value, label]) => ({
    label,
    field: { [name!]: value! },
  }));

const choose = (asked: PageSeen, label: string): Fields => answersOn(asked).find((one) => one.label === label)!.field;

/** Everything that the log gains while a form is sent. */
async function recordedBy(send: () => Promise<PageSeen>): Promise<string> {
  const before = await town.head();
  const { status, text } = await send();
  if (status !== 303) throw new Error(`${status}: ${text}`);
  return JSON.stringify(town.service.service.stores.log.readAll(before, 100)).replaceAll('\\', '');
}

const newLot = async (amount = 2000, more: object = {}) => town.lot(await town.material(), amount, more);

async function offerToMeridian(amount: number | string) {
  const lot = await town.lot(await town.material(), amount);
  return `/transfers/${await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: OWN })}/arrival`;
}

async function newFacility(): Promise<string> {
  const facility = await town.party('facility', `Mill ${await town.head()}`);
  await zara.send(`/facilities/${facility}/description`, { type: 'other', state: 'in-use' });
  return facility;
}

/** A run that makes 1,250 kg of one material out of as much of another. */
async function fillRun(field: (lot: string) => string, fields: Fields = {}) {
  const [facility, lot] = [await newFacility(), await newLot(1250)];
  await kim.send(`/facilities/${facility}/supplies`, { lot });
  const output = { 'outputs.0.material': await town.material(), 'outputs.0.amount': '1250' };
  const all = { [`inputs.${lot}.amount`]: '1250', ...output, ...fields };
  return { path: `/facilities/${facility}/runs`, field: field(lot), fields: all };
}

async function fillSorting(field: string) {
  const [facility, lot] = [await newFacility(), await newLot()];
  const fields = { facility, 'outputs.0.material': await town.material(), 'outputs.0.amount': '1250' };
  return { path: `/lots/${lot}/sorting`, field, fields };
}

async function fillSale(field: string, path = '/sales', fields: Fields = {}) {
  const lot = await newLot();
  return {
    path,
    field: `lines.${lot}.${field}`,
    fields: { to: dealer, currency: 'BRL', ...lineFields(lot), ...fields },
  };
}

const fillChange = (change: string) => async () => ({
  path: `/lots/${await newLot()}/change/${change}`,
  fields: { reason: 'Weighed again' },
});

const fillClause = (kind: string) => async () => ({
  path: '/proposals',
  field: 'clauses.0.quantity.amount',
  fields: {
    kind: 'adopt-protocol',
    title: `A ${kind}`,
    prose: 'So that it lasts.',
    'clauses.0.kind': kind,
    'clauses.0.materials._material.name': `Sand for a ${kind}`,
    'clauses.0.quantity.unit': 'KGM',
    'clauses.0.window.amount': '30',
    'clauses.0.window.unit': 'days',
    'clauses.0.party.id': town.meridian,
  },
});

const FORMS: Record<string, () => Promise<FilledForm>> = {
  'a sale’s amount': () => fillSale('amount'),
  'a sale’s price': () => fillSale('price'),
  async 'a buyer’s acceptance'() {
    const lot = await newLot(1260);
    const path = `${await sell(town, town.meridian, { lot })}/acceptance`;
    return { path, field: `lines.${lot}.amount`, fields: { [`lines.${lot}.chosen`]: 'on' }, sender: rana };
  },
  async 'a buyer’s weights'() {
    const lot = await newLot(1260);
    const path = `${await sell(town, dealer, { lot })}/corrections`;
    return { path, field: `lines.${lot}.amount`, fields: { currency: 'BRL' } };
  },
  'a write-off': fillChange('lost'),
  'a find': fillChange('found'),
  'a split': fillChange('split'),
  'a theft': async () => ({ path: `/thefts/new/${await newLot()}`, fields: { reason: 'The sacks are gone.' } }),
  async 'a correction'() {
    const lot = await newLot();
    const { rows } = await town.reads<{ rows: { entry: string }[] }>(town.kim, `/lots/${lot}/entries`);
    return { path: `/lots/${lot}/entries/${rows[0]!.entry}/amount`, fields: { unit: 'KGM', reason: 'Misread' } };
  },
  'an offer': async () => ({
    path: `/lots/${await newLot()}/handover`,
    fields: { to: town.meridian, passes: OWN, unit: 'KGM' },
  }),
  'an arrival': async () => ({
    path: await offerToMeridian(1260),
    field: 'arrived',
    fields: { location: 'Dock' },
    sender: rana,
  }),
  'a refused part': async () => ({
    path: await offerToMeridian(2000),
    field: 'refused',
    fields: { arrived: '2000', note: 'Wet', location: 'Dock' },
    sender: rana,
  }),
  'a loan': async () => ({
    path: `/lots/${await newLot()}/loan`,
    fields: { to: dealer, until: town.in({ days: 30 }).slice(0, 10) },
  }),
  async 'a return'() {
    const lot = await newLot();
    await sell(town, dealer, { lot });
    return { path: `/lots/${lot}/return`, fields: { place: town.place, passes: OWN } };
  },
  async 'a count'() {
    const place = await town.makes(town.kim, 'POST /places', { name: 'Shed', party: town.community });
    const lot = await newLot(1260);
    await kim.send(`/lots/${lot}/change/move`, { place });
    const field = `amounts.${lot}`;
    await town.passes({ minutes: 1 });
    return { path: '/counts', field, fields: { place, occurredAt: town.in({ seconds: 0 }), 'sheet:number': '1' } };
  },
  'a run’s input': () => fillRun((lot) => `inputs.${lot}.amount`),
  'a run’s product': () => fillRun(() => 'outputs.0.amount'),
  'a run’s loss': () => fillRun(() => 'losses.0.amount', { 'outputs.0.amount': '', 'losses.0.name': 'Steam' }),
  'a sorted heap': () => fillSorting('amount'),
  'a sorted grade': () => fillSorting('outputs.0.amount'),
  'a supply': async () => ({ path: `/facilities/${await newFacility()}/supplies`, fields: { lot: await newLot() } }),
  'a capacity': async () => ({
    path: `/facilities/${await newFacility()}/description`,
    field: 'capacity',
    fields: { type: 'other', state: 'in-use' },
    sender: zara,
  }),
  'a tare': async () => ({ path: '/tares', field: 'mass', fields: { name: 'Lorry' } }),
  'a request': async () => ({
    path: '/requests',
    fields: { party: town.meridian, material: await town.material(), unit: 'KGM', purpose: 'To ship.' },
    sender: rana,
  }),
  'a carbon factor': async () => ({
    path: `/materials/${await town.material()}/carbon-factor`,
    fields: { unit: 'KGM', source: 'A study' },
    sender: zara,
  }),
  'a ration': fillClause('ration'),
  'a quota': fillClause('quota'),
};

test.each(Object.entries(FORMS))('the form for %s asks what “1.250” means, and records the answer', async (_, fill) => {
  const { path, field = 'amount', fields, sender = kim } = await fill();
  const typed = { ...fields, [field]: '1.250' };
  const asked = await sender.send(path, typed);
  expect(asked.text).toContain('“1.250” can be read in two ways.');
  expect(answersOn(asked).map(({ label }) => label)).toEqual(['1.25 (between 1 and 2)', '1250']);
  expect(await recordedBy(() => sender.send(path, { ...typed, ...choose(asked, '1250') }))).toMatch(/"-?1250"/);
});

describe('the question', () => {
  const sellFor = async (typed: Fields, currency = 'NPR') => {
    const fields = { to: dealer, currency, ...lineFields(await newLot(), typed) };
    return (answers: Fields = {}, sender = kim) => sender.send('/sales', { ...fields, ...answers });
  };

  test('is asked about “Rs.50”', async () => {
    const send = await sellFor({ price: 'Rs.50' });
    const asked = await send();
    expect(answersOn(asked).map(({ label }) => label)).toEqual(['50', '0.5 (between 0 and 1)']);
    expect(await recordedBy(() => send(choose(asked, '50')))).toContain('"amount":"50"');
  });

  test.each([
    [{ price: 'Rs. 50' }, 'NPR', '50'],
    [{ price: '$.50' }, 'USD', '0.5'],
    [{ price: '1.250', per: 'line' }, 'EUR', '1250'],
  ])('is not asked about %j in %s, which is %s', async (typed, currency, amount) => {
    expect(await recordedBy(await sellFor(typed, currency))).toContain(`"amount":"${amount}"`);
  });

  test('is not asked about pieces', async () => {
    const lot = await newLot(0, { quantity: { amount: '2000', unit: 'H87' }, method: 'counted' });
    expect(await recordedBy(() => kim.send(`/lots/${lot}/change/split`, { amount: '1.000' }))).toContain('"1000"');
  });

  test('is in the reader’s language, and takes three decimals for an answer', async () => {
    const german = Object.assign(new Browser(town.url, { 'accept-language': 'de' }), { cookie: kim.cookie });
    const send = await sellFor({ price: '1.255' });
    const answer = choose(await send({}, german), '1,255 (zwischen 1 und 2)');
    expect(await recordedBy(() => send(answer, german))).toContain('"amount":"1.255"');
  });

  test('is asked about all fields at once, and an answer stays in its field', async () => {
    const send = await sellFor({ amount: '1,250', price: '1,250' });
    const asked = await send();
    expect(answersOn(asked)).toHaveLength(4);
    const again = await send(choose(asked, '1250'));
    expect(again.html).toMatch(/\.amount"[^>]*value="1250"/);
    expect(answersOn(again)).toHaveLength(2);
  });

  test('ignores the answer if the amount has been typed anew', async () => {
    const path = `/lots/${await newLot()}/change/split`;
    const answer = choose(await kim.send(path, { amount: '1.250' }), '1250');
    expect(await recordedBy(() => kim.send(path, { amount: '125', ...answer }))).toContain('"125"');
  });

  test.each([
    ['1250', '1250'],
    ['1.255', '1.2550'],
  ])('is not asked about %s kg that the form filled in, as “%s”', async (amount, shown) => {
    const lot = await newLot();
    const path = `/lots/${lot}/change/split`;
    expect((await kim.open(`${path}?amount=${amount}`)).html).toContain(`value="${shown}"`);
    expect(await recordedBy(() => kim.send(path, { amount: shown }))).toContain(`"${amount}"`);
  });

  test('is not asked by a preview, which takes the usual reading or else the answer', async () => {
    const path = await offerToMeridian(1260);
    expect((await rana.open(`${path}?arrived=1,250`)).text).toContain('Accept 1,250 kg');
    const answer = choose(await rana.send(path, { arrived: '1,250' }), '1.25 (between 1 and 2)');
    const query = new URLSearchParams({ arrived: '1,250', ...answer });
    expect((await rana.open(`${path}?${query}`)).text).toContain('Accept 1.25 kg');
  });
});
