// Taking a sale back, and correcting a load that was sold: the rules, and their pages without JavaScript.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { browserOf, type Browser } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, cancel, correct, correctIntake, faultInBooks, lineFields, OWN, sell, hiddenFields } from './selling.ts';

let town: TownWithYard;
let birch = '';
let beech = '';
let kim: Browser;
let lee: Browser;
/** Each dealer may have 250 kg of it. */
let cans = '';
/** Nobody may keep it for more than ten days. */
let food = '';

const DAY = 86_400_000;
const WHY = { reason: 'Wrong buyer' };

beforeAll(async () => {
  town = await openTownWithYard();
  [birch, beech] = [await town.party('external', 'Birch'), await town.party('external', 'Beech')];
  [cans, food] = [await town.material('Cans'), await town.material('Food')];
  const quotas = [birch, beech].map((party) => ({ party, quantity: kg(250), window: { days: 300 } }));
  await town.enacts('limits', [
    { kind: 'untouchable', id: 'cans', materials: [cans], parties: 'all-external', quotas },
    { kind: 'dwell', id: 'food', materials: [food], longest: { days: 10 } },
  ]);
  [kim, lee] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.lee.id)];
});
afterAll(() => town.close());

const read = (sale: string, who: Parameters<TownWithYard['reads']>[0] = town.mara) =>
  town.reads<SaleShown & { total: { amount: string }[] }>(who, sale);
const lotRow = (lot: string) => town.reads(town.kim, `/lots/${lot}`);
const textOf = async (path: string | null, who = kim) => (await who.open(path ?? '')).text;
async function load(amount: number, material?: string, more: object = {}) {
  const { community: owner, place } = town;
  const goods = { material: material ?? (await town.material()), quantity: kg(amount), provenance: 'Quay' };
  return town.makes(town.kim, 'POST /intakes', { ...goods, owner, custodian: owner, place, confirmed: true, ...more });
}

describe('a cancelled sale', () => {
  test('gives each line back at its place or to its heap, without the buyer’s difference, and stays as it stood in the past', async () => {
    const material = await town.material();
    const [whole, heap] = [await load(100, material), await load(50, material)];
    const before = await lotRow(whole);
    const sale = await sell(town, birch, { lot: whole, price: brl('2') }, { lot: heap, quantity: kg(20) });
    const part = (await read(sale)).lines[1]!.lot;
    await correct(town, sale, { lot: whole, arrived: kg(90) }, { lot: part, arrived: kg(21) });
    const then = await town.head();
    await town.passes({ days: 2 });
    await cancel(town, sale);

    const { since: _, ...asBefore } = before;
    expect(await lotRow(whole)).toMatchObject(asBefore);
    expect(await lotRow(part)).toMatchObject({ amount: '0', mergedInto: heap });
    expect(await lotRow(heap)).toMatchObject({ amount: '50', owner: town.community, place: town.place });
    expect(await read(sale)).toMatchObject({
      total: [],
      lines: [{ state: 'cancelled', amount: '0', value: null }, { state: 'cancelled' }],
      cancellation: { ...WHY, proposedBy: town.kim.id, confirmedBy: town.lee.id },
    });
    expect(await read(`${sale}?asOf=${then}`)).toMatchObject({ total: [{ amount: '180.00' }], cancellation: null });
    expect(await town.reads(town.kim, `/sales?material=${material}`)).toMatchObject({ rows: [] });
    const { rows } = await town.reads<{ rows: object[] }>(
      town.kim,
      `/ledger?material=${material}&owner=${town.community}`,
    );
    expect(rows).toMatchObject([{ intake: '150', held: '150', given: '0', received: '0', lost: '0', found: '0' }]);
  });

  test('frees its quota, and is judged like any sale when it is entered again', async () => {
    const lot = await load(200, cans);
    const sale = await sell(town, birch, { lot });
    const more = [{ lot: await load(100, cans) }];
    await town.refuses('DeniedByProtocol', town.kim, 'POST /sales', { to: birch, lines: more });
    await cancel(town, sale);
    expect(JSON.stringify(await town.reads(town.kim, `/defence/parties/${birch}`))).not.toContain('"200"');
    await sell(town, birch, ...more);
    await town.refuses('DeniedByProtocol', town.kim, 'POST /sales', { to: birch, lines: [{ lot }] });
  });

  test('to a party’s double frees the quota of the party that it was joined to', async () => {
    const material = await town.material();
    const double = await town.party('external', 'Beach');
    const quotas = [{ party: beech, quantity: kg(250), window: { days: 300 } }];
    await town.enacts(material, [{ kind: 'untouchable', id: 'few', materials: [material], parties: [beech], quotas }]);
    const lot = await load(200, material);
    const sale = await sell(town, double, { lot });
    for (const steward of [town.zara, town.oren])
      await town.does(steward, `POST /parties/${double}/joining`, { into: beech });
    await town.passes({});
    await town.refuses('DeniedByProtocol', town.kim, 'POST /sales', {
      to: beech,
      lines: [{ lot: await load(100, material) }],
    });
    await cancel(town, sale);
    await sell(town, beech, { lot });
  });

  test('does not restart the lot’s time limit', async () => {
    const lot = await load(10, food);
    await town.passes({ days: 8 });
    const sale = await sell(town, birch, { lot });
    await town.passes({ days: 3 });
    await cancel(town, sale);
    await town.passes({});
    expect(await lotRow(lot)).toMatchObject({ custodian: town.community, overdue: [{ clause: 'food' }] });
  });

  test('lets a count or a sale be dated to the days when the lot seemed to be gone', async () => {
    const lot = await load(10, undefined, { occurredAt: town.ago(5 * DAY) });
    const sale = `/sales/${await town.makes(town.kim, 'POST /sales', { to: birch, lines: [{ lot }], occurredAt: town.ago(2 * DAY) })}`;
    await cancel(town, sale);
    const counted = { place: town.place, lots: [{ lot, quantity: kg(10) }], occurredAt: town.ago(DAY) };
    const count = await town.makes(town.kim, 'POST /counts', counted);
    expect(await town.reads(town.kim, `/counts/${count}`)).toMatchObject({ lots: [{ outcome: 'agrees' }] });
    await town.does(town.kim, 'POST /sales', { to: beech, lines: [{ lot }], occurredAt: town.ago(4 * DAY) });
  });

  test.each([
    [
      'a load',
      104,
      (heap: string, material: string) => load(4, material, { into: heap, occurredAt: town.ago(2 * DAY) }),
    ],
    [
      'a sale',
      96,
      (lot: string) =>
        town.does(town.kim, 'POST /sales', {
          to: beech,
          lines: [{ lot, quantity: kg(4) }],
          occurredAt: town.ago(2 * DAY),
        }),
    ],
  ])(
    'lets %s that is entered late explain an earlier count, as if the heap had never left',
    async (_, counted, enterLate) => {
      const material = await town.material();
      const heap = await load(100, material, { occurredAt: town.ago(5 * DAY) });
      await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot: heap, quantity: kg(counted) }] });
      await cancel(town, await sell(town, birch, { lot: heap }));
      await enterLate(heap, material);
      expect(await lotRow(heap)).toMatchObject({ amount: String(counted) });
    },
  );

  test('shows its buyer that it was cancelled, but not why, nor where we keep the lot', async () => {
    const buyer = await town.party('external', 'Oak');
    const lot = await load(10);
    const sale = await sell(town, buyer, { lot });
    await cancel(town, sale);
    const olga = await town.representative(buyer, 'Olga');
    const { lines, cancellation } = await read(sale, olga);
    expect(cancellation).toMatchObject({ reason: null });
    expect(await town.reads(olga, `/transfers/${lines[0]!.key}`)).toMatchObject({ state: 'cancelled', accepted: null });
    for (const path of [`/movements?lot=${lot}`, `/lots/${lot}/epcis`, '/events']) {
      const text = await (await fetch(town.url + path, { headers: { authorization: `Bearer ${olga.token}` } })).text();
      expect(text).toContain(lot);
      expect(text).not.toContain('East yard');
    }
  });

  test('keeps its handover in the lot’s history and in EPCIS, with a correction', async () => {
    const lot = await load(10);
    const sale = await sell(town, birch, { lot });
    const { key } = (await read(sale)).lines[0]!;
    await cancel(town, sale);
    const { epcisBody } = await town.reads<{ epcisBody: { eventList: Record<string, unknown>[] } }>(
      town.kim,
      `/lots/${lot}/epcis`,
    );
    const [, handover, correction] = epcisBody.eventList;
    expect(handover).toMatchObject({ bizStep: 'accepting' });
    expect(correction).toMatchObject({ bizStep: 'other', 'biolithic:corrects': handover!['biolithic:position'] });
    expect(await textOf(`/lots/${lot}`)).toContain('The sale to Birch was cancelled. The lot never left.');
    expect(await textOf(`/record?about=${lot}`)).toMatch(/cancelled/);
    expect((await kim.open(`/transfers/${key}/arrival`)).location).toBe(sale);
  });

  test('is left out of a proposal’s preview', async () => {
    const material = await town.material();
    const [kept, mistake] = [{ lot: await load(10, material) }, { lot: await load(10, material) }];
    await sell(town, birch, kept);
    await cancel(town, await sell(town, birch, mistake));
    const proposal = await town.proposal(material, [
      { kind: 'untouchable', id: 'none', materials: [material], parties: 'all-external' },
    ]);
    const { cases } = await town.reads<{ cases: { lot: string }[] }>(town.kim, `/proposals/${proposal}/preview`);
    expect(new Set(cases.map(({ lot }) => lot))).toEqual(new Set([kept.lot]));
  });

  test('of a container gives its lots back unpacked', async () => {
    const lots = [await load(10), await load(20)];
    const container = await town.makes(town.kim, 'POST /containers', { name: 'Skip', place: town.place, lots });
    const offer = await town.makes(town.kim, `POST /containers/${container}/offers`, { to: birch, passes: OWN });
    await town.does(town.kim, `POST /containers/${container}/offers/${offer}/collection`);
    await cancel(town, `/sales/${offer}`);
    for (const lot of lots) expect(await lotRow(lot)).toMatchObject({ owner: town.community, container: null });
  });

  test('can be neither corrected nor cancelled again, and a weight that was waiting asks nobody to confirm it', async () => {
    const lot = await load(10);
    const sale = await sell(town, birch, { lot });
    const [arrival] = (await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`)).rows;
    const weighing = [`POST /lots/${lot}/corrections`, { entry: arrival!.entry, quantity: kg(9) }] as const;
    const waiting = await town.makes(town.kim, ...weighing);
    await cancel(town, sale);
    await town.refuses('SaleIsCancelled', town.kim, `POST ${sale}/cancellation`, WHY);
    await town.refuses('SaleIsCancelled', town.kim, `POST ${sale}/corrections`, { lines: [{ lot, price: brl('1') }] });
    await town.refuses('NoEntryToCorrect', town.kim, ...weighing);
    await town.refuses('CorrectionOvertaken', town.lee, `POST /corrections/${waiting}/confirmation`);
    const page = await lee.open(`/corrections/${waiting}`);
    expect(page.text).toContain('The sale was cancelled, so there is nothing to correct');
    expect(page.html).not.toContain('/confirmation');
    expect((await lee.open('/')).html).not.toContain(waiting);
    await town.does(town.lee, `POST /corrections/${waiting}/refusal`);
  });
});

describe('cancelling', () => {
  test('takes a keeper and a second person, and changes nothing until then', async () => {
    const sale = await sell(town, birch, { lot: await load(10), price: brl('2') });
    await town.refuses('OnlyKeepersCorrectSales', town.mara, `POST ${sale}/cancellation`, WHY);
    const id = await town.makes(town.kim, `POST ${sale}/cancellation`, WHY);
    await town.refuses('MayNotSecondCorrection', town.kim, `POST ${sale}/corrections/${id}/confirmation`);
    await town.refuses('SaleCorrectionWaits', town.lee, `POST ${sale}/cancellation`, WHY);
    expect(await read(sale)).toMatchObject({ total: [{ amount: '20.00' }], waiting: { cancellation: WHY } });
  });

  test('is refused while a line is on offer, and once the buyer has accepted in person', async () => {
    const sale = await sell(town, town.meridian, { lot: await load(10) });
    await town.refuses('NothingToCancel', town.kim, `POST ${sale}/cancellation`, WHY);
    await town.does(town.rana, `POST ${sale}/acceptance`);
    await town.refuses('BuyerAcceptedSale', town.kim, `POST ${sale}/cancellation`, WHY);
    expect(await textOf(sale)).not.toContain('Cancel this sale');
  });

  test.each([
    ['a part', { quantity: kg(1) }],
    ['all', {}],
  ])('is refused as a whole once %s of one line has come back, also if it was already waiting', async (_, amount) => {
    const [kept, lot] = [await load(10), await load(10)];
    const sale = await sell(town, birch, { lot: kept }, { lot });
    const id = await town.makes(town.kim, `POST ${sale}/cancellation`, WHY);
    await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: town.community, passes: OWN, ...amount });
    const { body } = await town.refuses('SoldLotHasChanged', town.lee, `POST ${sale}/corrections/${id}/confirmation`);
    expect([body['details'], await lotRow(kept)]).toMatchObject([{ lot }, { owner: birch }]);
    await town.does(town.lee, `POST ${sale}/corrections/${id}/refusal`);
  });

  test('is refused for a lot that the buyer held already', async () => {
    const lot = await load(10);
    await town.does(town.kim, `POST /lots/${lot}/handovers`, { to: birch, passes: 'custody' });
    await town.refuses('NotSoldFromStock', town.kim, `POST ${await sell(town, birch, { lot })}/cancellation`, WHY);
  });

  test('on the pages keeps a later count, strikes the sale through, and enters it again', async () => {
    const material = await town.material('Tins');
    const heap = await load(300, material, { occurredAt: town.ago(5 * DAY) });
    await sell(town, beech, { lot: await load(1, material), price: brl('1.5') });
    const occurredAt = town.ago(0);
    const lines = [{ lot: heap, quantity: kg(200), price: brl('1.25') }];
    const sale = `/sales/${await town.makes(town.kim, 'POST /sales', { to: birch, lines, occurredAt })}`;
    await town.passes({ days: 1 });
    await town.does(town.kim, 'POST /counts', { place: town.place, lots: [{ lot: heap, quantity: kg(101) }] });

    await kim.send(`${sale}/cancellation`, WHY);
    expect(await textOf('/', lee)).toContain('Kim asks you to confirm that a sale to Birch is cancelled');
    const asked = await lee.open(sale);
    expect(asked.text).toMatch(/Should this sale be cancelled\?.*Wrong buyer/);
    await lee.send(/action="([^"]*confirmation)"/.exec(asked.html)![1]!);

    const list = await kim.open(`/sales?material=${material}`);
    expect(list.text).toMatch(/fetched R\$1.50.*200 kg of tins · Cancelled by Kim: “Wrong buyer”/);
    expect(list.html).toContain('<del>Birch');
    expect(await textOf(`${sale}/note`)).toMatch(/^(?!.*signature).*Cancelled: this delivery note is void/);
    expect(await textOf(`/lots/${heap}/sale`)).toContain('Last time: R$1.50 per kg');

    const { html } = await kim.send('/sales/new', hiddenFields((await kim.open(sale)).html, '/sales/new'));
    const { day } = (await read(sale)).lines[0]!;
    const valueOf = (name: string) => new RegExp(`name="${name}"[^>]* value="([^"]*)"`).exec(html)![1]!;
    const typed = {
      to: beech,
      currency: 'BRL',
      when: valueOf('when'),
      ...lineFields(heap, { amount: valueOf(`lines.${heap}.amount`), price: valueOf(`lines.${heap}.price`) }),
    };
    expect(await read((await kim.send('/sales', typed)).location!)).toMatchObject({
      lines: [{ day, to: beech, value: { amount: '250.00' } }],
    });
    expect(await textOf(sale)).not.toContain('Enter it again');
  });
});

describe('when a sold load is corrected from 100 kg to 1,000 kg', () => {
  const AS_SOLD = { total: [{ amount: '200.00' }], lines: [{ sent: '1000', arrived: '100', isWeighed: true }] };

  async function sellToRana(arrived?: object) {
    const lot = await load(100);
    const sale = await sell(town, town.meridian, { lot, price: brl('2') });
    await town.does(town.rana, `POST ${sale}/acceptance`, { lines: [{ lot, arrived }] });
    return { lot, sale };
  }

  test('a weight that the buyer stated stays, although it equalled ours, and the difference is lost', async () => {
    const { lot, sale } = await sellToRana(kg(100));
    await correctIntake(town, lot, 1000);
    expect(await read(sale)).toMatchObject({
      ...AS_SOLD,
      changes: [{ formerSent: kg(100), sent: kg(1000), was: kg(100), arrived: kg(100), proposedBy: town.kim.id }],
    });
    const { material } = await lotRow(lot);
    expect((await town.reads(town.kim, `/ledger?material=${material}&owner=${town.community}`))['rows']).toMatchObject([
      { intake: '1000', given: '100', lost: '900' },
    ]);
    expect(await textOf(`${sale}/note`)).toMatch(/corrected on .*: sent 1,000.kg instead of 100.kg/);
  });

  test('so does an equal weight that a keeper entered for the buyer, which is entered only once', async () => {
    const lot = await load(100);
    const sale = await sell(town, birch, { lot, price: brl('2') });
    await correct(town, sale, { lot, arrived: kg(100) });
    await town.refuses('SaleSaysSoAlready', town.kim, `POST ${sale}/corrections`, {
      lines: [{ lot, arrived: kg(100) }],
    });
    await correctIntake(town, lot, 1000);
    expect(await read(sale)).toMatchObject(AS_SOLD);
    expect(await textOf(sale)).toMatch(/100 kg on the buyer’s scale, as was sent.*sent 1,000 kg instead of 100 kg/);
    await correct(town, sale, { lot, arrived: kg(1000) });
  });

  test('a sale that nobody else weighed follows, and lists the change with its values', async () => {
    const { lot, sale } = await sellToRana();
    await correctIntake(town, lot, 1000);
    expect(await read(sale, town.rana)).toMatchObject({
      total: [{ amount: '2000.00' }],
      changes: [{ formerValue: { amount: '200.00' }, value: { amount: '2000.00' }, confirmedBy: town.lee.id }],
    });
    expect(await textOf(sale)).toMatch(/because an earlier entry was corrected R\$2,000.00 instead of R\$200.00/);
  });

  test('a prefilled amount, or a remark on the load, is not a weight', async () => {
    const lot = await load(100);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: OWN });
    const rana = await browserOf(town.service, town.rana.id);
    await rana.send(`/transfers/${transfer}/arrival`, { arrived: '100', note: 'Wet' });
    await correctIntake(town, lot, 1000);
    expect((await read(`/sales/${transfer}`)).lines).toMatchObject([{ arrived: '1000', isWeighed: false }]);
  });

  const entryPathOf = async (lot: string) => {
    const { rows } = await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`);
    return `/lots/${lot}/entries/${rows.at(-1)!.entry}`;
  };

  test('the form and the confirmation show the sale’s value before and after', async () => {
    const { lot, sale } = await sellToRana();
    const entry = await entryPathOf(lot);
    expect(await textOf(entry)).toMatch(/This material was sold.*to Meridian.*The sale comes to R\$200.00/);
    const typed = { amount: '1000', unit: 'KGM' };
    const asked = await kim.send(`${entry}/amount`, typed);
    expect(asked.text).toContain('The sale then comes to R$2,000.00 instead of R$200.00');
    const { checked = '' } = hiddenFields(asked.html, `${entry}/amount`);
    expect((await kim.send(`${entry}/amount`, { ...typed, amount: '900', checked })).status).toBe(422);
    const { location } = await kim.send(`${entry}/amount`, { ...typed, checked });
    expect(await textOf(location, lee)).toMatch(/R\$2,000.00 instead of R\$200.00.*Is this correction right/);
    expect(await read(sale)).toMatchObject({ total: [{ amount: '200.00' }] });
  });

  test('they also say if the buyer’s weight stays', async () => {
    const { lot } = await sellToRana(kg(100));
    const { location } = await kim.send(`${await entryPathOf(lot)}/amount`, { amount: '1000', unit: 'KGM' });
    expect(await textOf(location, lee)).toMatch(/The buyer weighed 100 kg of glass, and that stays.*R\$200.00/);
  });

  test('the same holds for a run whose product was sold', async () => {
    const { loom: facility, community: owner } = town;
    const [mixed, pet] = [await town.material('Mixed'), await town.material('PET')];
    const lot = await town.lot(mixed, 2000, { owner, custodian: facility });
    const line = (amount: number) => ({ quantity: kg(amount) });
    const run = await town.makes(town.kim, 'POST /runs', {
      facility,
      inputs: [{ lot, ...line(100) }],
      outputs: [{ material: pet, ...line(100) }],
      losses: [],
    });
    const bale = (await town.reads<{ outputs: { lot: string }[] }>(town.kim, `/runs/${run}`)).outputs[0]!.lot;
    const sale = await sell(town, birch, { lot: bale, price: brl('2') });
    const action = `/runs/${run}/corrections`;
    expect(await textOf(`${action}/new`)).toContain('The sale comes to R$200.00');
    const amounts = [lot, bale].flatMap((id) => [
      [`lots.${id}.amount`, '1000'],
      [`lots.${id}.unit`, 'KGM'],
    ]);
    const typed = { reason: 'A zero was missing', ...Object.fromEntries(amounts) };
    const { checked = '' } = hiddenFields((await kim.send(action, typed)).html, action);
    const asked = await lee.open((await kim.send(action, { ...typed, checked })).location!);
    expect(asked.text).toContain('The sale then comes to R$2,000.00 instead of R$200.00');
    await lee.send(/action="([^"]*confirmation)"/.exec(asked.html)![1]!);
    expect((await read(sale)).changes).toMatchObject([
      { sent: kg(1000), proposedBy: town.kim.id, confirmedBy: town.lee.id },
    ]);
    await cancel(town, sale);
    await sell(town, birch, { lot: bale, quantity: kg(900) });
    const lower = Object.fromEntries(amounts.map(([name, value]) => [name, value!.replace('1000', '850')]));
    expect((await kim.send(action, { ...typed, ...lower })).text).toContain('record a find of 50 kg');
  });

  test('in the other direction, a heap that is nearly sold says what is missing, and what helps', async () => {
    const heap = await load(1000);
    await sell(town, birch, { lot: heap, quantity: kg(130) });
    const correcting = [`${await entryPathOf(heap)}/amount`, { amount: '100', unit: 'KGM' }] as const;
    const { text, html } = await kim.send(...correcting);
    expect(text).toMatch(/would be 30 kg short.*record a find of 30 kg.*Sold or given to Birch: 130 kg/);
    const [, find = ''] = /href="([^"]*found)\?amount=30"/.exec(html)!;
    expect((await kim.open(`${find}?amount=30`)).html).toContain('value="30"');
    await kim.send(find, { amount: '30', reason: 'It was on the truck' });
    expect((await kim.send(...correcting)).status).toBe(303);
  });
});

test('after all that, the books add up, and rebuilt views equal the live ones', async () => {
  expect(faultInBooks(town)).toBeUndefined();
  expect(town.service.service.obligations.status().aside).toEqual([]);
  expect(await differingViews(town.service.data)).toEqual([]);
});
