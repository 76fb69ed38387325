// Who held a lot, when, and under which rule: in the API, on the pages and in a case file.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { kg } from '../../support/town-builders.ts';
import { keepsAtHome, openDealingTown, type DealingTown, type NamedSpan } from './town.ts';

let town: DealingTown;
beforeAll(async () => {
  town = await openDealingTown();
});
afterAll(() => town.close());

const dayOf = (time: string) => time.slice(0, 10);
/** Such as "4 March". */
const inWords = (time: string) =>
  new Date(time).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
const holdersOf = (spans: readonly NamedSpan[]) => spans.map(({ custodian }) => custodian);

/** A heap of 400 kg of a material of its own, which has lain here for two days. */
async function openHeap() {
  const material = await town.material('Lead');
  const takenInAt = town.in({});
  const heap = await town.lot(material, 400);
  await town.passes({ days: 2 });
  return { material, heap, takenInAt, protocol: `${material}-stays` };
}

/** Puts a protocol in force, and returns when that was. */
async function enact(protocol: string, clauses: readonly object[]): Promise<string> {
  await town.adopts(protocol, clauses);
  const enactedAt = town.in({});
  await town.passes({ days: 2 });
  return enactedAt;
}

describe('a sale that was forbidden on its day, and entered after the repeal', () => {
  let sold: Record<'heap' | 'part' | 'protocol' | 'takenInAt' | 'enactedAt' | 'soldAt' | 'enteredAt', string>;
  beforeAll(async () => {
    const { material, heap, protocol, takenInAt } = await openHeap();
    const enactedAt = await enact(protocol, keepsAtHome(material));
    const soldAt = town.in({});
    await town.repeals(protocol);
    const { part } = await town.sell(heap, 57, soldAt);
    sold = { heap, part, protocol, takenInAt, enactedAt, soldAt, enteredAt: town.in({}) };
  });

  test('is a breach of the version that was in force then, and the chain goes back through the heap', async () => {
    const { heap, part, protocol, takenInAt, enactedAt, soldAt, enteredAt } = sold;
    const rule = { kind: 'protocol', rule: protocol, title: protocol, since: enactedAt, until: enteredAt };
    expect(await town.chainOf(part)).toMatchObject([
      { lot: heap, how: 'taken-in', custodian: town.community, from: takenInAt, to: soldAt, handover: null },
      {
        lot: part,
        how: 'handed-over',
        names: { custodian: 'Dealer', owner: 'Dealer' },
        from: soldAt,
        to: null,
        enteredAt,
        handover: { statedAt: soldAt, finding: 'breach', inForce: [rule], because: [rule] },
      },
    ]);
    expect(await town.reads(town.mara, `/lots/${part}`)).toMatchObject({ heldFrom: soldAt, limitsFrom: enteredAt });
  });

  test('a day is answered as we know it now, and with asOf as it was known then', async () => {
    const { part, heap, enactedAt, soldAt } = sold;
    const { community, dealer } = town;
    const dayAfter = dayOf(new Date(Date.parse(soldAt) + 86_400_000).toISOString());
    expect(holdersOf(await town.chainOf(part, `?on=${dayOf(enactedAt)}`))).toEqual([community]);
    expect(holdersOf(await town.chainOf(part, `?on=${dayOf(soldAt)}`))).toEqual([community, dealer]);
    expect(holdersOf(await town.chainOf(part, `?on=${dayAfter}`))).toEqual([dealer]);
    expect(await town.chainOf(part, `?on=${dayAfter}&asOf=${dayAfter}`)).toMatchObject([
      { lot: heap, custodian: community, to: null },
    ]);
    expect(await town.chainOf(part, '?on=2001-01-01')).toEqual([]);
  });

  test('a day that is no day or has not come is refused, and so are outsiders', async () => {
    const path = `GET /lots/${sold.part}/custody`;
    await town.refuses('InvalidDay', town.mara, `${path}?on=yesterday`);
    await town.refuses('MalformedRequest', town.mara, `${path}?on=${dayOf(town.in({ days: 2 }))}`);
    await town.refuses('MembersOnly', town.rana, path);
    await town.refuses('NotFound', town.mara, `GET /lots/${town.dealer}/custody`);
  });

  test('the lot’s page and a dispute’s page show both days and the rule outside any fold', async () => {
    const { part, protocol, enactedAt, soldAt, enteredAt } = sold;
    const transfer = (await town.chainOf(part))[1]!.handover!.transfer;
    const dispute = await town.disputes(town.oren, { lot: part, transfer });
    const told = new RegExp(
      `From ${inWords(soldAt)}[^.]*, entered on ${inWords(enteredAt)}[^.]*\\. ` +
        `This went against “${protocol}” \\(in force from ${inWords(enactedAt)}`,
    );
    for (const path of [`/lots/${part}`, `/cases/${dispute}`]) expect(await town.textOf(path)).toMatch(told);
    expect(await town.textOf(`/cases/${dispute}`)).toContain('This is the disputed handover.');
  });

  test('the chain’s spreadsheet has the finding and the rule', async () => {
    const headers = { authorization: `Bearer ${town.mara.token}` };
    const csv = await (await fetch(`${town.url}/lots/${sold.part}/custody.csv`, { headers })).text();
    expect(csv).toContain(`,Breach,${sold.protocol},${sold.protocol}`);
    expect(csv).not.toContain('{');
  });
});

test('a sale from before the rule’s first version is no breach, and its case file has the rule and all three days', async () => {
  const { material, heap, protocol } = await openHeap();
  const soldAt = town.in({});
  await town.passes({ days: 2 });
  const enactedAt = await enact(protocol, keepsAtHome(material));
  await enact(protocol, [...keepsAtHome(material), { ...keepsAtHome(town.glass)[0], id: 'glass' }]);
  const part = await town.report(heap, 57, soldAt);
  const enteredAt = town.in({});
  const { handover } = (await town.chainOf(part))[1]!;
  expect(handover).toMatchObject({
    finding: 'before-the-rule',
    inForce: [],
    because: [{ rule: protocol, since: enactedAt }],
  });

  const dispute = await town.disputes(town.oren, { lot: part, transfer: handover!.transfer });
  const { told } = await town.file(town.oren, `case/${dispute}`);
  expect(told).toMatch(
    new RegExp(
      `It happened on \\w+ ${inWords(soldAt)}.*, and was entered on \\w+ ${inWords(enteredAt)}.* ` +
        `This came before “${protocol}” \\(in force from ${inWords(enactedAt)} \\d{4}, \\d\\d:\\d\\d\\), so it is no breach\\. Nobody from outside may take lead`,
    ),
  );
  expect((await town.file(town.oren, `case/${dispute}?with=names`)).text).toMatch(
    /Kim[^a-z]+offered the material.{1,8}recorded the handover/,
  );
  await town.repeals(protocol);
});

test('an allowed sale names the rules that let it pass, also in its case file', async () => {
  const { material, heap, protocol } = await openHeap();
  await enact(protocol, [{ ...keepsAtHome(material)[0], parties: [town.meridian] }]);
  const { part } = await town.sell(heap, 10);
  const { handover } = (await town.chainOf(part))[1]!;
  expect(handover).toMatchObject({ finding: 'allowed', inForce: [{ rule: protocol }], because: [] });
  const dispute = await town.disputes(town.oren, { lot: part, transfer: handover!.transfer });
  expect((await town.file(town.oren, `case/${dispute}`)).told).toContain(`This was allowed under “${protocol}”`);
});

test('a buyer’s backdated acceptance was never checked against a rule that has been repealed since', async () => {
  const { material, heap, protocol } = await openHeap();
  await enact(protocol, keepsAtHome(material));
  const occurredAt = town.in({});
  await town.repeals(protocol);
  const offer = { to: town.meridian, passes: 'ownership-and-custody', occurredAt };
  const transfer = await town.makes(town.kim, `POST /lots/${heap}/offers`, offer);
  await town.does(town.rana, `POST /lots/${heap}/offers/${transfer}/acceptance`, { occurredAt });
  expect((await town.chainOf(heap))[1]).toMatchObject({
    from: occurredAt,
    handover: { finding: 'not-judged', because: [{ rule: protocol }] },
  });
  expect(await town.textOf(`/lots/${heap}`, town.rana)).not.toContain('never checked');
});

test('a rule against outsiders casts no doubt on a member’s backdated acceptance', async () => {
  const { material, heap, protocol } = await openHeap();
  await enact(protocol, keepsAtHome(material));
  const occurredAt = town.in({});
  await town.repeals(protocol);
  const transfer = await town.makes(town.kim, `POST /lots/${heap}/offers`, {
    to: town.mara.id,
    passes: 'custody',
    occurredAt,
  });
  await town.does(town.mara, `POST /lots/${heap}/offers/${transfer}/acceptance`, { occurredAt });
  expect((await town.chainOf(heap))[1]?.handover).toMatchObject({ finding: 'allowed', inForce: [{ rule: protocol }] });
});

test('a late sale from behind a barrier that has ended is a breach of it', async () => {
  const { material, heap } = await openHeap();
  const scope = { materials: [material], parties: 'all-external' };
  await town.decide('Blockade', { kind: 'raise-barrier', scope, reasons: 'Lorries', until: town.in({ days: 2 }) });
  await town.passes({ hours: 5 });
  const soldAt = town.in({});
  await town.passes({ days: 3 });
  const { handover } = (await town.chainOf((await town.sell(heap, 5, soldAt)).part))[1]!;
  const barrier = { kind: 'barrier', title: 'Blockade' };
  expect(handover).toMatchObject({ finding: 'breach', inForce: [barrier], because: handover!.inForce });
});

test('an outsider who disputes a handover is not shown who holds the lot since', async () => {
  const { lot, transfer } = await town.sale();
  const dispute = await town.disputes(town.rana, { lot, transfer });
  expect(await town.textOf(`/cases/${dispute}`)).toContain('Who has held it');
  const theirs = await town.textOf(`/cases/${dispute}`, town.rana);
  expect([theirs.includes('It was short.'), theirs.includes('Who has held it')]).toEqual([true, false]);
});

test('a cancelled sale leaves no span, and the lot is held from its backdated intake again', async () => {
  const occurredAt = town.in({ days: -3 });
  const load = { material: await town.material(), quantity: kg(40), provenance: 'Quay', place: town.place };
  const enteredAt = town.in({});
  const ours = { owner: town.community, custodian: town.community };
  const lot = await town.makes(town.kim, 'POST /intakes', { ...load, ...ours, occurredAt });
  await town.passes({ days: 1 });
  await town.cancel((await town.sell(lot, 40)).sale);
  expect(await town.chainOf(lot)).toMatchObject([{ how: 'taken-in', from: occurredAt, to: null, enteredAt }]);
  expect(await town.reads(town.mara, `/lots/${lot}`)).toMatchObject({ heldFrom: occurredAt, limitsFrom: enteredAt });
});

test('what happens to a heap after a split is not in the part’s chain, and a merged lot’s chain ends', async () => {
  const { heap } = await openHeap();
  const split = () => town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(10)] });
  const [part, other] = [await split(), await split()];
  await town.does(town.kim, 'POST /sales', {
    to: town.dealer,
    lines: [{ lot: heap }],
    occurredAt: town.in({ days: -1 }),
  });
  expect(holdersOf(await town.chainOf(heap))).toEqual([town.community, town.dealer]);
  await town.does(town.kim, `POST /lots/${part}/merges`, { lots: [other] });
  expect(await town.chainOf(part)).toMatchObject([{ lot: heap, custodian: town.community, to: null }]);
  expect(await town.chainOf(other)).toMatchObject([{ lot: heap, to: town.in({}) }]);
});

test('a dealer’s page dates a sale by when it happened', async () => {
  const { heap } = await openHeap();
  const [soldAt, buyer] = [town.in({}), await town.party('external', 'Smelter')];
  await town.passes({ days: 6 });
  await town.does(town.kim, 'POST /sales', { to: buyer, occurredAt: soldAt, lines: [{ lot: heap }] });
  expect(await town.textOf(`/defence/parties/${buyer}`)).toMatch(new RegExp(`400 kg.{0,40}\\b${inWords(soldAt)}`));
});

test('a sale that is entered after a refusal follows it only if it happened after it', async () => {
  const { kim, rana, meridian } = town;
  const { material, heap, protocol } = await openHeap();
  const own = await town.lot(material, 50, { owner: kim.id, custodian: kim.id });
  await enact(protocol, keepsAtHome(material));
  const before = town.in({ days: -1 });
  await town.refuses('DeniedByProtocol', rana, 'POST /requests', { party: meridian, lot: heap, purpose: 'Shot' });
  await town.repeals(protocol);
  async function isNoticedAfterSale(when: object): Promise<boolean> {
    const offer = { to: meridian, passes: 'ownership-and-custody', quantity: kg(5), ...when };
    const transfer = await town.makes(kim, `POST /lots/${own}/offers`, offer);
    const { lot } = await town.reads<{ lot: string }>(kim, `/transfers/${transfer}`);
    await town.does(rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, when);
    return JSON.stringify(await town.reads(town.mara, `/defence/parties/${meridian}`)).includes('through-a-member');
  }
  expect(await isNoticedAfterSale({ occurredAt: before })).toBe(false);
  expect(await isNoticedAfterSale({})).toBe(true);
});
