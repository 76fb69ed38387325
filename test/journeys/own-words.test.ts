// A community gets its own country's defaults, types amounts as it writes them, and finds its usual proposals.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { marksOfPrice, marksOfUnit, parseAmount } from '#web/kit/typed-amount.ts';
import { findEmergencyNumbers } from '#web/pages/defence/incidents/emergency-numbers.ts';
import { findLocalCurrency } from '#web/pages/custody/trade/currencies.ts';
import { privateBuyersOf } from '#community';
import type { Visit } from '#web/visit.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
beforeAll(async () => {
  town = await openTownWithYard({ rules: { reading: {}, voting: { minutes: 1 } } });
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

test.each([
  ['R$ 2,10', '2.10'],
  ['r$2,10', '2.10'],
  ['2,10 reais', '2.10'],
  ['BRL 1.250,5/kg', '1250.5'],
  ['R$ 2,10 o quilo', '2.10'],
  ['€ 2,10', undefined],
  ['R$ 2,10/t', undefined],
  ['R$ -2', undefined],
  ['R$', undefined],
])('the price “%s” in reais a kilogram is %s', (typed, amount) => {
  expect(parseAmount(typed, 'pt-BR', marksOfPrice('BRL', 'KGM', 'pt-BR'))).toBe(amount);
});

test.each([
  ['1.250,5 kg', 'KGM', '1250.5'],
  ['3 m3', 'MTQ', '3'],
  ['12 un.', 'H87', '12'],
  ['2 t', 'KGM', undefined],
  ['2 kg 500', 'KGM', undefined],
] as const)('the amount “%s” in %s is %s', (typed, unit, amount) => {
  expect(parseAmount(typed, 'pt-BR', marksOfUnit(unit))).toBe(amount);
});

test.each([
  ['America/Recife', 'en', null, 'BRL', '192', '193'],
  ['America/Recife', 'pt-BR', '192', 'BRL', '192', '193'],
  ['America/Recife', 'pt-BR', '3232-1000', 'BRL', '3232-1000', '193'],
  ['Europe/Lisbon', 'pt', '21 000 000', 'EUR', '21 000 000', '21 000 000'],
  ['UTC', 'pt-BR', null, 'BRL', '192', '193'],
  ['Europe/Lisbon', 'pt-BR', null, 'EUR', '112', '112'],
  ['Asia/Kolkata', 'en', null, 'INR', '112', '112'],
  ['America/Chicago', 'en', null, 'USD', '911', '911'],
  ['Europe/Berlin', 'de', null, 'EUR', '112', '112'],
  ['America/Toronto', 'en', null, 'CAD', '911', '911'],
  ['Europe/Warsaw', 'en', '999', 'PLN', '999', '112'],
  ['Europe/London', 'en', '999', 'GBP', '999', '999'],
  ['Europe/Vienna', 'de', '144', 'EUR', '144', '112'],
  ['Asia/Beirut', 'en', null, 'LBP', undefined, undefined],
  ['Asia/Tokyo', 'en', null, 'JPY', undefined, undefined],
  ['Asia/Tokyo', 'en', '119', 'JPY', '119', '119'],
  ['UTC', 'en', null, undefined, undefined, undefined],
])(
  'in %s and %s, with the number %s: %s, %s and for a fire %s',
  (timeZone, language, set, currency, ambulance, fire) => {
    const visit = { say: { timeZone }, community: { language } } as Visit;
    expect([findLocalCurrency(visit), findEmergencyNumbers(visit, set)]).toEqual([currency, { ambulance, fire }]);
  },
);

test('a sale’s form shows all its faults at once, and names another unit or currency', async () => {
  const [a, b] = [await town.lot(await town.material('Cans'), 90), await town.lot(await town.material('Paper'), 90)];
  await town.passes({});
  const line = (lot: string, amount: string, price: string) => ({
    [`lines.${lot}.chosen`]: 'on',
    [`lines.${lot}.amount`]: amount,
    [`lines.${lot}.price`]: price,
    [`lines.${lot}.per`]: 'KGM',
  });
  const send = (lines: object) => kim.send('/sales', { to: town.meridian, currency: 'EUR', ...lines });
  const { text } = await send({ ...line(a, '2 t', 'R$ 2'), ...line(b, '?', '€1') });
  expect(text).toMatch(
    /Cans : “t” does not fit here. Enter the number in kg.*Cans : “R\$” .* in EUR per kg.*Paper : Enter a number/,
  );
  expect((await send({ ...line(a, '20 kg', '€2.10'), ...line(b, '5kg', '1 euro') })).status).toBe(303);
});

test('one buyer is barred from a form of its own, is named in the refusal, and beside private buyers', async () => {
  const dealer = await town.party('external', 'Alder Metals');
  const lot = await town.lot(await town.material(), 90);
  await town.passes({});
  expect((await kim.open('/proposals/new?kind=barred-buyer')).html).toMatch(
    /name="clauses.0.materials._all"[^>]*checked/,
  );
  const { location } = await kim.send('/proposals', {
    kind: 'adopt-protocol',
    title: 'Not Alder',
    prose: 'He cheats.',
    'clauses.0.kind': 'barred-buyer',
    'clauses.0.party.id': dealer,
    'clauses.0.materials._all': 'true',
  });
  const { measure } = await town.reads<{ measure: object }>(town.kim, location!.replace(/\/preview.*/, ''));
  expect(measure).toMatchObject({
    clauses: [{ kind: 'untouchable', materials: 'all', parties: [dealer], exceptions: [] }],
  });
  const asPrivate = async () => (await kim.open(`/sales/new?to=${privateBuyersOf(town.community)}`)).text;
  expect(await asPrivate()).not.toContain('Make sure');

  const vote = await town.callsVote({ title: 'Not Alder', measure });
  await town.passes({});
  for (const voter of [...town.founders, town.kim, town.lee])
    await town.does(voter, `PUT /proposals/${vote}/ballot`, { choice: 'yes' });
  await town.passes({ minutes: 5 });
  expect((await kim.send('/sales', { to: dealer, [`lines.${lot}.chosen`]: 'on' })).text).toContain(
    'Alder Metals may not get this',
  );
  expect(await asPrivate()).toContain('Make sure that this is not for Alder Metals');
});

test('electing a council leads to the election, and from there to its powers', async () => {
  const steps = '/proposals/new?steps=council';
  expect((await kim.open('/proposals/new')).html).toContain(steps);
  const [, election = ''] = /href="([^"]*kind=election[^"]*)"/.exec((await kim.open(steps)).html) ?? [];
  const { html } = await kim.open(election.replaceAll('&amp;', '&'));
  expect(html).toMatch(/value="steward" selected/);
  const candidates = [...town.founders, town.mara].map(({ id }) => [`candidates.${id}`, 'true']);
  const fields = { kind: 'choose-one', election: 'true', role: 'steward', seats: '3', prose: 'It is time.' };
  const { location } = await kim.send('/proposals', { ...fields, ...Object.fromEntries(candidates) });
  const proposal = location!.replace(/\/preview.*/, '');
  await kim.send(`${proposal}/submission`);
  expect((await kim.open(proposal)).text).toContain('Those elected can decide nothing as a council');
  expect((await kim.open(steps)).text).toMatch(/See the proposal.*Propose its powers/);
});

test('the town hall’s sheet is for members', async () => {
  await town.refuses('MembersOnly', town.rana, 'GET /tonnage');
});
