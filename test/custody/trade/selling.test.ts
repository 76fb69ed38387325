// The rules of a sale, over HTTP.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { SaleShown } from '#custody/trade/sales.queries.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { brl, correct, OWN, sell } from './selling.ts';

let town: TownWithYard;
let dealer = '';
let glass = '';

/** Each vote takes days, so one town's tokens would not last for all tests. */
function inNewTown() {
  beforeAll(async () => {
    town = await openTownWithYard();
    [dealer, glass] = [await town.party('external', 'Dealer'), await town.material()];
  });
  afterAll(() => town.close());
}

const read = (sale: string) => town.reads<SaleShown & { total: { amount: string }[] }>(town.mara, sale);
const statesOf = async (sale: string) => (await read(sale)).lines.map(({ state }) => state).join();
const totalOf = async (sale: string) => (await read(sale)).total.map(({ amount }) => amount).join();
const line = async (amount = 10, material = glass) => ({ lot: await town.lot(material, amount), price: brl('2') });
const several = (count: number, amount?: number, material?: string) =>
  Promise.all(Array.from({ length: count }, () => line(amount, material)));
const refusal = async (name: string, to: string, ...lines: object[]) =>
  (await town.refuses(name, town.kim, 'POST /sales', { to, lines })).body;

async function materialUnder(...clauses: object[]) {
  const material = await town.material();
  await town.enacts(
    material,
    clauses.map((clause, n) => ({ id: `rule-${n}`, materials: [material], ...clause })),
  );
  return material;
}
const quota = (party: string, most: number) => ({
  kind: 'untouchable',
  parties: 'all-external',
  quotas: [{ party, quantity: kg(most), window: { days: 300 } }],
});
const share = (to: string) => ({ kind: 'allocation', days: 30, shares: [{ to, share: { n: 1, d: 2 } }] });

describe('a sale', () => {
  inNewTown();

  test('of 50 parts makes a buyer without an account their owner, once however often it is sent', async () => {
    const lines = (await several(50)).map((one) => ({ ...one, quantity: kg(4) }));
    const key = randomUUID();
    const send = async () => (await town.kim.posts('/sales', { to: dealer, lines }, { key })).body.id;
    const [id, again] = await Promise.all([send(), send()]);
    expect([again, await totalOf(`/sales/${id}`)]).toEqual([id, '400.00']);
    expect(await town.reads(town.kim, `/lots/${lines[49]!.lot}`)).toMatchObject({ amount: '6', owner: town.community });
    expect(await town.reads(town.kim, `/lots/${(await read(`/sales/${id}`)).lines[49]!.lot}`)).toMatchObject({
      amount: '4',
      owner: dealer,
    });
  });

  test('with one forbidden line moves nothing, names that line, and is on record', async () => {
    const free = await line();
    const kept = await line(10, await materialUnder({ kind: 'untouchable', parties: 'all-external' }));
    expect(await refusal('DeniedByProtocol', dealer, free, kept)).toMatchObject({ details: { lot: kept.lot } });
    expect(await town.reads(town.kim, `/lots/${free.lot}`)).toMatchObject({ owner: town.community, transfer: null });
    expect((await town.reads(town.kim, '/denied-offers'))['rows']).toContainEqual(
      expect.objectContaining({ lot: kept.lot }),
    );
  });

  test.each([
    ['NotEnoughInLot', { quantity: kg(11) }],
    ['NothingThere', { quantity: kg(0) }],
    ['UnitsDoNotAgree', { quantity: { amount: '1', unit: 'LTR' } }],
    ['PriceDoesNotFit', { price: brl('2', 'H87') }],
    ['CurrencyNeeded', { price: { amount: '2', per: 'KGM' } }],
    ['CurrencyNeeded', { price: { ...brl('2'), currency: 'ABC' } }],
    ['NoSuchLot', { lot: randomUUID() }],
  ])('is refused as %s, with the line', async (name, wrong) => {
    const second = { ...(await line()), ...wrong };
    expect(await refusal(name, dealer, await line(), second)).toMatchObject({ details: { lot: second.lot } });
  });

  test('takes each lot once, and only from somebody who may sell it', async () => {
    const one = await line();
    await refusal('LotOnTwoLines', dealer, one, one);
    await town.refuses('NotTheCustodian', town.mara, 'POST /sales', { to: dealer, lines: [one] });
  });

  test('to a buyer with an account has no value until it is accepted, line by line', async () => {
    const first = await line();
    const second = await line();
    const sale = await sell(town, town.meridian, first, second);
    expect([await statesOf(sale), await totalOf(sale)]).toEqual(['offered,offered', '']);
    await town.refuses('LineNotSold', town.kim, `POST ${sale}/corrections`, { lines: [{ ...first, price: brl('3') }] });
    await town.refuses('NotTheRecipient', town.kim, `POST ${sale}/acceptance`);
    await town.does(town.rana, `POST ${sale}/acceptance`, { lines: [{ lot: first.lot, arrived: kg(9) }] });
    await town.does(town.rana, `POST ${sale}/refusal`);
    expect([await statesOf(sale), await totalOf(sale)]).toEqual(['accepted,declined', '18.00']);
    await town.refuses('OnlyMembersSetPrices', town.rana, 'POST /sales', { to: dealer, lines: [first] });
  });

  test('waits as a whole if one line needs a second person, and one confirmation completes it', async () => {
    const gold = await materialUnder({ kind: 'two-person', second: 'keeper' }, quota(dealer, 20));
    const sale = await sell(town, dealer, await line(), ...(await several(2, 10, gold)));
    await town.refuses('OwnOffer', town.kim, `POST ${sale}/confirmation`);
    await town.refuses('DeniedByProtocol', town.kim, `POST ${sale}/acceptance`);
    await town.does(town.mara, `POST ${sale}/confirmation`);
    expect(await statesOf(sale)).toBe('offered,offered,offered');
    await town.does(town.lee, `POST ${sale}/confirmation`);
    expect(await totalOf(sale)).toBe('60.00');
    await refusal('DeniedByProtocol', dealer, await line(1, gold));
  });

  describe('that waits lets no line leave before the others', () => {
    let gold = '';
    beforeAll(async () => {
      gold = await materialUnder({ kind: 'two-person', second: 'keeper' });
    });
    const offerOf = async ({ lot }: { lot: string }) =>
      `/lots/${lot}/offers/${(await town.reads(town.kim, `/lots/${lot}`))['transfer']}`;

    test('if a keeper recorded it', async () => {
      const { kim, lee, mara } = town;
      const [free, guarded] = [await line(), await line(10, gold)];
      const sale = await sell(town, dealer, free, guarded);
      const { body } = await town.refuses('DeniedByProtocol', kim, `POST ${sale}/acceptance`, {
        lines: [{ lot: free.lot }],
      });
      expect(body).toMatchObject({ details: { lot: guarded.lot } });
      await town.refuses('SaleLeavesAsAWhole', kim, `POST ${await offerOf(free)}/collection`);
      await town.refuses('SaleLeavesAsAWhole', mara, `POST ${await offerOf(free)}/confirmation`);
      expect(await statesOf(sale)).toBe('offered,offered');
      await town.does(lee, `POST ${sale}/confirmation`);
      expect(await statesOf(sale)).toBe('accepted,accepted');
    });

    test('if its buyer answers in person, who may choose lines once it is confirmed', async () => {
      const { lee, rana } = town;
      const free = await line();
      const sale = await sell(town, town.meridian, free, await line(10, gold));
      await town.refuses('DeniedByProtocol', rana, `POST ${sale}/acceptance`, { lines: [{ lot: free.lot }] });
      await town.refuses('SaleLeavesAsAWhole', rana, `POST ${await offerOf(free)}/acceptance`);
      await town.does(lee, `POST ${sale}/confirmation`);
      await town.does(rana, `POST ${await offerOf(free)}/acceptance`);
      expect(await statesOf(sale)).toBe('accepted,offered');
    });
  });
});

describe('lines are checked together', () => {
  inNewTown();

  test.each([
    ['a quota', () => [dealer, quota(dealer, 15)] as const],
    ['a share', () => [dealer, share(dealer)] as const],
    ['a ration', () => [town.mara.id, { kind: 'ration', quantity: kg(15), window: { days: 300 } }] as const],
  ])('against %s, and a refusal reserves nothing', async (_, terms) => {
    const [to, clause] = terms();
    const [first, second, third] = await several(3, 10, await materialUnder(clause));
    await town.passes({});
    expect(await refusal('DeniedByProtocol', to, first!, second!)).toMatchObject({ details: { lot: second!.lot } });
    const sale = await sell(town, to, first!, { ...second, quantity: kg(5) });
    if (to !== dealer) await town.does(town.mara, `POST ${sale}/acceptance`);
    await town.passes({ minutes: 5 });
    await refusal('DeniedByProtocol', to, { ...third, quantity: kg(1) });
  });

  test('five may each draw on two limits, but not six', async () => {
    const lines = (await several(6, 10, await materialUnder(quota(dealer, 50), share('market')))).map((one) => ({
      ...one,
      quantity: kg(1),
      purpose: 'market',
    }));
    await town.passes({});
    await refusal('TooManyLimitedLines', dealer, ...lines);
    expect(await totalOf(await sell(town, dealer, ...lines.slice(1)))).toBe('10.00');
  });

  test('two keepers who sell at once cannot exceed a quota', async () => {
    const lines = await several(4, 10, await materialUnder(quota(dealer, 30)));
    const replies = await Promise.all(
      [town.kim, town.lee].map((keeper, n) =>
        town.tries(keeper, 'POST /sales', { to: dealer, lines: lines.slice(2 * n, 2 * n + 2) }),
      ),
    );
    expect(replies.filter(({ status }) => status >= 500)).toEqual([]);
    // Each may have reserved a part, and so stopped the other for a minute.
    await town.passes({ minutes: 2 });
    for (const n of [0, 2])
      replies.push(await town.tries(town.kim, 'POST /sales', { to: dealer, lines: lines.slice(n, n + 2) }));
    expect(replies.filter(({ status }) => status === 200)).toHaveLength(1);
  });

  test.each([undefined, 'market'])('a higher weight must fit its share, with the purpose %s', async (purpose) => {
    const { lot } = (await several(3, 10, await materialUnder(share(purpose ?? dealer))))[0]!;
    await town.passes({});
    const sale = await sell(town, dealer, { lot, purpose });
    await town.refuses('DeniedByProtocol', town.kim, `POST ${sale}/corrections`, { lines: [{ lot, arrived: kg(16) }] });
    await correct(town, sale, { lot, arrived: kg(15) });
  });

  test('weights on one quota are raised one at a time', async () => {
    const lines = await several(2, 10, await materialUnder(quota(dealer, 23)));
    const sale = await sell(town, dealer, ...lines);
    const [first, second] = lines.map(({ lot }) => ({ lot, arrived: kg(12) }));
    await town.refuses('RaiseOneLotAtATime', town.kim, `POST ${sale}/corrections`, { lines: [first, second] });
    await correct(town, sale, first!);
    await town.refuses('DeniedByProtocol', town.kim, `POST ${sale}/corrections`, { lines: [second] });
  });
});

describe('the buyer’s weights and later prices', () => {
  inNewTown();

  test('wait for one second person, and keep their history', async () => {
    const { kim, lee, mara, refuses } = town;
    const first = await line();
    const second = { ...(await line()), price: brl('50', 'line') };
    const sale = await sell(town, dealer, first, second);
    const asked = [
      `POST ${sale}/corrections`,
      {
        lines: [
          { lot: first.lot, price: brl('3') },
          { lot: second.lot, arrived: kg(9) },
        ],
      },
    ] as const;
    await refuses('OnlyKeepersCorrectSales', mara, ...asked);
    const confirm = `${asked[0]}/${await town.makes(kim, ...asked)}/confirmation`;
    await refuses('SaleCorrectionWaits', lee, ...asked);
    for (const other of [kim, mara]) await refuses('MayNotSecondCorrection', other, confirm);
    await refuses('CorrectionSettled', lee, `${asked[0]}/${randomUUID()}/confirmation`);
    expect(await totalOf(sale)).toBe('70.00');
    await town.does(lee, confirm);
    expect(await read(sale)).toMatchObject({
      total: [{ amount: '80.00' }],
      changes: [
        { formerPrice: brl('2'), price: brl('3'), proposedBy: kim.id, confirmedBy: lee.id },
        { was: kg(10), arrived: kg(9) },
      ],
    });
    await refuses('SaleSaysSoAlready', kim, ...asked);
  });

  test('are not confirmed over a weight that has been corrected since', async () => {
    const { lot } = await line();
    const sale = await sell(town, dealer, { lot });
    const id = await town.makes(town.kim, `POST ${sale}/corrections`, { lines: [{ lot, arrived: kg(9) }] });
    const other = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(12) });
    await town.does(town.lee, `POST /corrections/${other}/confirmation`);
    await town.refuses('CorrectionOvertaken', town.lee, `POST ${sale}/corrections/${id}/confirmation`);
  });

  test('are entered one at a time for lots that the buyer has merged', async () => {
    const first = await line();
    const second = await line();
    const sale = await sell(town, town.meridian, first, second);
    await town.does(town.rana, `POST ${sale}/acceptance`);
    await town.does(town.rana, `POST /lots/${first.lot}/merges`, { lots: [second.lot] });
    const lines = [first, second].map(({ lot }) => ({ lot, arrived: kg(9) }));
    await town.refuses('LinesShareAHeap', town.kim, `POST ${sale}/corrections`, { lines });
    for (const one of lines) await correct(town, sale, one);
    expect(await totalOf(sale)).toBe('36.00');
  });

  test('of a sale back to us change what came back of the first', async () => {
    const { lot } = await line();
    const sale = await sell(town, town.meridian, { lot });
    await town.does(town.rana, `POST ${sale}/acceptance`);
    const back = `/sales/${await town.makes(town.rana, 'POST /sales', { to: town.community, lines: [{ lot }] })}`;
    await town.does(town.kim, `POST ${back}/acceptance`);
    await correct(town, back, { lot, arrived: kg(7) });
    expect((await read(sale)).lines).toMatchObject([{ amount: '10', returned: '7' }]);
  });

  test('work on a plain handover, but not on its return', async () => {
    const one = await line();
    const hand = async (to: string) =>
      `/sales/${await town.makes(town.kim, `POST /lots/${one.lot}/handovers`, { to, passes: OWN })}`;
    const sale = await hand(dealer);
    const back = await hand(town.community);
    await correct(town, sale, one);
    expect(await read(sale)).toMatchObject({ lines: [{ returned: '10', value: { amount: '20.00' } }] });
    await town.refuses('NoSuchSaleLine', town.kim, `POST ${back}/corrections`, { lines: [one] });
  });
});
