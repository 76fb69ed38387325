// Facilities turn lots into products, restrictions follow the material, and districts get their shares.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { RunShown } from '#custody/runs';
import type { YieldShare } from '#custody/runs/yields/yields.queries.ts';
import { browserOf } from '../support/plain-browser.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

/** The refusal's name, or the type of the first event. */
async function outcome(request: string, body?: object, who: Somebody = town.kim) {
  const { status, body: answer } = await town.tries(who, request, body);
  return status < 300 ? (answer['events'] as { type: string }[])[0]?.type : answer['name'];
}

const amountIn = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['amount'];
const shown = (run: string) => town.reads<RunShown>(town.mara, `/runs/${run}`);
const offer = (lot: string, to: string, more = {}) =>
  [`POST /lots/${lot}/offers`, { to, passes: 'ownership-and-custody', ...more }] as const;
const keptHere = (material: string, more = {}) => ({
  kind: 'untouchable',
  id: material,
  materials: [material],
  parties: 'all-external',
  ...more,
});

/** A facility of its own with 1,000 kg of pellets. Its usual run turns 100 kg into 80 kg of silk and 20 kg of water. */
async function workshop(ofLot = {}) {
  const { zara, kim } = town;
  const facility = await town.party('facility', 'Workshop');
  const { body: seat } = await zara.posts(`/parties/${facility}/invitations`, {
    scope: ['transfers'],
    until: town.in({ days: 300 }),
  });
  await kim.accepts(seat.invitation, seat.code, 'Kim');
  await town.passes({});
  const pellets = await town.material('Pellets');
  const silk = await town.material('Silk');
  const lot = await town.lot(pellets, 1000, { custodian: facility, ...ofLot });
  const making = (made: number, lost: number) => ({
    outputs: [{ material: silk, quantity: kg(made) }],
    losses: [{ name: 'Water', mass: kg(lost) }],
  });
  const usual = { facility, inputs: [{ lot, quantity: kg(100) }], ...making(80, 20) };
  return {
    facility,
    pellets,
    silk,
    lot,
    making,
    describes: (more: object, who?: Somebody) =>
      outcome(`PUT /facilities/${facility}`, { type: 'bioloom', state: 'in-use', ...more }, who),
    tries: (more = {}, who?: Somebody) => outcome('POST /runs', { ...usual, ...more }, who),
    async runs(more = {}) {
      const run = await shown(await town.makes(kim, 'POST /runs', { ...usual, ...more }));
      return { ...run, product: run.outputs[0]?.lot ?? '' };
    },
  };
}

describe('a facility', () => {
  test('runs only while in use, only on accepted materials within its capacity, and cannot be reopened', async () => {
    const { describes, tries, silk } = await workshop();
    expect(await describes({}, town.mara)).toBe('MayNotManageFacility');
    for (const [description, expected] of [
      [{ state: 'planned' }, 'FacilityNotInUse'],
      [{ takes: [silk] }, 'FacilityDoesNotTake'],
      [{ capacity: kg(99) }, 'MoreThanFits'],
      [{ state: 'resting' }, 'FacilityNotInUse'],
      [{ capacity: kg(100) }, 'RunRecorded'],
      [{ state: 'closed' }, 'FacilityNotInUse'],
    ] as const) {
      await describes(description);
      expect(await tries()).toBe(expected);
    }
    expect(await describes({})).toBe('FacilityStateOutOfOrder');
  });

  test('is linked from the pages of a representative who is not a member, who can record an earlier run', async () => {
    const { facility, lot, silk } = await workshop();
    const { id } = await town.representative(facility, 'Otto');
    const day = town.in({ days: 1 }).slice(0, 10);
    await town.passes({ days: 3 });
    const otto = await browserOf(town.service, id);
    for (const path of ['/', '/lots'])
      expect((await otto.open(path)).html).toContain(`href="/facilities/${facility}/runs/new"`);
    const typed = {
      [`inputs.${lot}.amount`]: '10',
      'outputs.0.material': silk,
      'outputs.0.amount': '10',
      when: `${day}T12:00`,
    };
    const { location } = await otto.send(`/facilities/${facility}/runs`, typed);
    expect((await town.reads<RunShown>(town.kim, location ?? '')).at).toContain(day);
  });

  test('receives only the materials it accepts, and nothing while it is paused', async () => {
    const { describes, facility, pellets, silk } = await workshop();
    await describes({ takes: [pellets] });
    expect(await outcome(...offer(await town.lot(silk, 1), facility))).toBe('FacilityDoesNotTake');
    const lot = await town.lot(pellets, 1);
    const transfer = await town.makes(town.kim, ...offer(lot, facility));
    await describes({ state: 'resting' });
    expect(await outcome(`POST /lots/${lot}/offers/${transfer}/acceptance`, {})).toBe('FacilityNotInUse');
    await expect(town.lot(pellets, 1, { custodian: facility })).rejects.toThrow('FacilityNotInUse');
  });
});

describe('a run', () => {
  test('is refused as a whole unless it balances and all its lots are at the facility', async () => {
    const { tries, making, lot, pellets, silk, facility } = await workshop();
    const beside = async (more: object) => ({ inputs: [{ lot }, { lot: await town.lot(pellets, 5, more) }] });
    expect(await tries({}, town.mara)).toBe('MayNotRun');
    expect(await tries(making(81, 20))).toBe('MoreOutThanIn');
    expect(await tries({ inputs: [] })).toBe('RunIsIncomplete');
    expect(await tries({ inputs: [{ lot }, { lot }] })).toBe('MalformedRequest');
    expect(await tries({ inputs: [{ lot, quantity: kg(1), mass: kg(100) }] })).toBe('MassContradictsQuantity');
    expect(await tries({ outputs: [{ material: silk, quantity: { amount: '4', unit: 'H87' } }] })).toBe('MassNeeded');
    expect(await tries(await beside({}))).toBe('NotAtFacility');
    expect(await tries(await beside({ custodian: facility, owner: town.mara.id }))).toBe('InputsOfSeveralOwners');
    expect(await amountIn(lot)).toBe('1000');
  });

  test('takes 200 lots at once, and is hidden from outsiders', async () => {
    const { runs, making, pellets, facility } = await workshop();
    const inputs = [];
    while (inputs.length < 200) inputs.push({ lot: await town.lot(pellets, 1, { custodian: facility }) });
    const { run, state, product } = await runs({ inputs, ...making(150, 50) });
    expect([state, await amountIn(product), await amountIn(inputs[199]?.lot ?? '')]).toEqual(['balanced', '150', '0']);
    expect((await town.tries(town.rana, `GET /runs/${run}`)).status).toBe(404);
  });

  test('outside its recipe’s tolerance waits for a second person', async () => {
    const { runs, making, pellets, facility } = await workshop();
    const model = { name: 'Silk', tolerance: 3, inputs: [{ material: pellets, quantity: kg(10) }], ...making(8, 2) };
    const recipe = await town.makes(town.kim, `POST /facilities/${facility}/recipes`, model);
    expect((await runs({ recipe, ...making(77, 23) })).state).toBe('balanced');
    const { run, state } = await runs({ recipe, ...making(76, 24) });
    expect(state).toBe('unusual');
    expect(await outcome(`POST /runs/${run}/review`, { note: 'Wet.' })).toBe('NotASecondForRun');
    await town.does(town.lee, `POST /runs/${run}/review`, { note: 'Wet.' });
    expect((await shown(run)).state).toBe('reviewed');
  });

  test('is corrected by one keeper for a small mistake, and later struck out with a second keeper', async () => {
    const { runs, making, lot } = await workshop();
    const { run, product } = await runs({ inputs: [{ lot }], ...making(800, 200) });
    const slip = { lots: [{ lot: product, quantity: kg(790) }], reason: 'Tare.' };
    expect(await outcome(`POST /runs/${run}/corrections`, slip)).toBe('RunCorrected');
    expect(await outcome(`POST /runs/${run}/corrections`, slip)).toBe('RunUnchanged');
    await town.does(town.kim, `POST /lots/${product}/finds`, { quantity: kg(1), reason: 'On the spindle.' });
    const striking = await town.makes(town.kim, `POST /runs/${run}/cancellation`, { reason: 'Entered twice.' });
    expect(await outcome(`POST /runs/${run}/corrections/${striking}/confirmation`)).toBe('NotASecondForRun');
    expect(await amountIn(lot)).toBe('0');
    await town.does(town.lee, `POST /runs/${run}/corrections/${striking}/confirmation`);
    expect([await amountIn(lot), await amountIn(product), (await shown(run)).state]).toEqual([
      '1000',
      '1',
      'struck-out',
    ]);
  });

  test('that is corrected after a count explains the count’s difference, and the lots keep their counted amounts', async () => {
    const { kim, lee, place, does, makes, reads } = town;
    const { runs, making, lot, pellets } = await workshop();
    const { run } = await runs();
    await does(kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(890) }] });
    const slip = { lots: [{ lot, quantity: kg(110) }], losses: making(80, 30).losses, reason: 'One more sack.' };
    await does(
      lee,
      `POST /runs/${run}/corrections/${await makes(kim, `POST /runs/${run}/corrections`, slip)}/confirmation`,
    );
    expect(await reads(kim, `/ledger?material=${pellets}`)).toMatchObject({
      rows: [{ held: '890', used: '110', lost: '0' }],
    });
  });

  test('is corrected in the heap that its product went into, and the trace follows', async () => {
    const { kim, lee, does, makes, reads } = town;
    const { runs } = await workshop();
    const [{ product: heap }, { run, product }] = [await runs(), await runs()];
    await does(kim, `POST /lots/${heap}/merges`, { lots: [product] });
    for (const made of [70, 78]) {
      const correction = await makes(kim, `POST /runs/${run}/corrections`, {
        lots: [{ lot: product, quantity: kg(made) }],
        reason: 'Tare.',
      });
      await does(lee, `POST /runs/${run}/corrections/${correction}/confirmation`);
      expect(await amountIn(heap)).toBe(String(80 + made));
    }
    expect(await reads(kim, `/lots/${product}/trace`)).toMatchObject({
      down: { ends: [{ kind: 'held', lot: heap, share: kg(78) }] },
    });
  });

  test('is corrected after its products were handed over: the holder is told, and the quota follows', async () => {
    const { kim, lee, rana, meridian, does, makes, reads } = town;
    const { runs, silk } = await workshop();
    await town.enacts(silk, [
      keptHere(silk, { quotas: [{ party: meridian, quantity: kg(85), window: { days: 30 } }] }),
    ]);
    const { run, product, outputs } = await runs({
      outputs: [40, 40].map((made) => ({ material: silk, quantity: kg(made) })),
    });
    for (const { lot } of outputs)
      await does(rana, `POST /lots/${lot}/offers/${await makes(kim, ...offer(lot, meridian))}/acceptance`, {});
    const path = `POST /runs/${run}/corrections`;
    const slip = (...made: number[]) => ({
      lots: made.map((one, n) => ({ lot: outputs[n]?.lot, quantity: kg(one) })),
      losses: [],
      reason: 'Tare.',
    });
    expect([await outcome(path, slip(46)), await outcome(path, slip(44, 44))]).toEqual([
      'DeniedByProtocol',
      'RaiseOneLotAtATime',
    ]);
    await does(lee, `${path}/${await makes(kim, path, slip(43))}/confirmation`);
    expect(await amountIn(product)).toBe('43');
    expect((await reads(kim, '/quotas'))['rows']).toContainEqual(expect.objectContaining({ taken: kg(83) }));
    const { rows } = await reads<{ rows: { key: string }[] }>(rana, `/corrections?lot=${product}`);
    expect(rows).toMatchObject([{ cause: 'made', was: kg(40), quantity: kg(43), told: [meridian] }]);
    await does(rana, `POST /corrections/${rows[0]?.key}/acknowledgement`);
  });

  test('cannot be struck out once its product is used, and the refusal names the blocking lot', async () => {
    const { run, product } = await (await workshop()).runs();
    await town.does(town.kim, `POST /lots/${product}/write-offs`, { cause: 'used', quantity: kg(1) });
    const { body } = await town.tries(town.kim, `POST /runs/${run}/cancellation`, { reason: 'Entered twice.' });
    expect(body).toMatchObject({ name: 'RunIsBuiltOn', details: { obstacles: [{ lot: product, act: 'used' }] } });
  });
});

describe('restrictions on an input', () => {
  test('apply to products of products, end their open offers, and are not lifted by a quota on the input', async () => {
    const { runs, pellets, silk, lot } = await workshop();
    const cloth = { outputs: [{ material: await town.material('Cloth'), quantity: kg(60) }] };
    const { product } = await runs({ inputs: [{ lot: (await runs()).product }], ...cloth });
    await town.does(town.kim, ...offer(product, town.meridian));
    const quotas = [{ party: town.meridian, quantity: kg(5000), window: { days: 30 } }];
    await town.enacts(pellets, [keptHere(pellets, { quotas }), keptHere(silk, { quotas, freesProducts: true })]);
    expect(await town.reads(town.kim, `/lots/${product}`)).toMatchObject({ transfer: null });
    expect(await outcome(...offer(product, town.meridian))).toBe('DeniedByProtocol');
    expect(await outcome(...offer((await runs()).product, town.meridian))).toBe('DeniedByProtocol');
    expect(await outcome(...offer(lot, town.meridian))).toBe('CustodyOffered');
  });

  test('do not apply to a product that the clause exempts, although a barrier still does', async () => {
    const { runs, pellets } = await workshop();
    await town.enacts(pellets, [keptHere(pellets, { freesProducts: true })]);
    expect(await outcome(...offer((await runs()).product, town.meridian))).toBe('CustodyOffered');
    const scope = { materials: [pellets], parties: 'all-external' };
    await town.decides({
      kind: 'raise-barrier',
      scope,
      reasons: 'Shortage.',
      until: town.in({ days: 30 }),
    });
    expect(await outcome(...offer((await runs()).product, town.meridian))).toBe('DeniedByBarrier');
  });

  test('require a second person for the product too, and keep it from a party that was shut out', async () => {
    const { runs, pellets, lot } = await workshop();
    const { kim, lee, mara, rana, meridian } = town;
    await town.enacts(pellets, [
      keptHere(pellets, { freesProducts: true }),
      { kind: 'two-person', id: 'pair', materials: [pellets], second: 'keeper' },
      {
        kind: 'barrier-response',
        id: 'shut',
        materials: [pellets],
        closes: { attempts: 1, within: { days: 1 }, lasting: { days: 1 } },
      },
    ]);
    await town.tries(rana, 'POST /requests', { party: meridian, lot, purpose: 'Resale' });
    const { product } = await runs();
    expect(await outcome(...offer(product, meridian))).toBe('DeniedByProtocol');
    const transfer = await town.makes(kim, ...offer(product, mara.id));
    expect(await outcome(`POST /lots/${product}/offers/${transfer}/acceptance`, {}, mara)).toBe('DeniedByProtocol');
    expect(await town.reads(lee, `/lots/${product}`)).toMatchObject({ may: { confirm: { may: true } } });
  });

  test('keep an outsider from owning a protected product, by a run or by its correction', async () => {
    const { runs, tries, silk } = await workshop({ owner: town.meridian });
    const { run, product } = await runs();
    await town.enacts(silk, [keptHere(silk)]);
    expect(await tries()).toBe('DeniedByProtocol');
    const more = { lots: [{ lot: product, quantity: kg(100) }], losses: [], reason: 'Nothing was lost.' };
    expect(await outcome(`POST /runs/${run}/corrections`, more)).toBe('DeniedByProtocol');
  });
});

test('a share follows runs and corrections, and shows what is claimed, delivered or returned', async () => {
  const { kim, mara, rana, does, makes, reads } = town;
  const { runs, making, silk } = await workshop();
  const shares = [{ to: 'clinic', share: { n: 1, d: 2 } }];
  await town.enacts(silk, [{ kind: 'allocation', id: 'silk', materials: [silk], days: 30, shares }]);
  const { run, product } = await runs();
  await does(kim, `POST /runs/${run}/corrections`, { lots: [{ lot: product, quantity: kg(78) }], reason: 'Tare.' });
  // Processing the silk again adds nothing to the shares.
  await runs({ inputs: [{ lot: product, quantity: kg(10) }], ...making(10, 0) });
  for (const [amount, answer] of [[20, 'acceptance'], [7, 'refusal'], [5]] as const) {
    const transfer = await makes(kim, ...offer(product, mara.id, { purpose: 'clinic', quantity: kg(amount) }));
    const { lot } = await reads<{ lot: string }>(kim, `/transfers/${transfer}`);
    if (answer) await does(mara, `POST /lots/${lot}/offers/${transfer}/${answer}`, {});
  }
  expect((await reads<{ rows: YieldShare[] }>(mara, '/yields')).rows).toMatchObject([
    { due: kg(39), delivered: kg(20), claimed: kg(5), left: kg(14) },
  ]);
  expect((await reads(mara, '/yields/clinic'))['rows']).toMatchObject([
    { state: 'claimed', quantity: kg(5) },
    { state: 'back', quantity: kg(7) },
    { state: 'delivered', quantity: kg(20) },
  ]);
  expect(await outcome(...offer(product, mara.id, { purpose: 'clinic', quantity: kg(20) }))).toBe('DeniedByProtocol');
  for (const path of ['/yields', '/yields/clinic']) expect((await reads(rana, path))['rows']).toEqual([]);
});
