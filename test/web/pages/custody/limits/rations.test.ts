// A ration from the form to the refusal, and what a lot's page tells a member about taking it.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { told, type Person } from '../../../../support/person.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';

const OWN = 'ownership-and-custody';
const pieces = (amount: number) => ({ amount: String(amount), unit: 'H87' });

let town: TownWithYard;
let kim: Browser;
let mara: Browser;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  [kim, mara] = [await browserOf(town.service, town.kim.id), await browserOf(town.service, town.mara.id)];
});
afterAll(() => town.close());

const rationOf = (material: string, quantity: object = kg(5)) => ({
  kind: 'ration',
  id: 'each',
  materials: [material],
  quantity,
  window: { days: 30 },
});
async function rationed(quantity?: object): Promise<string> {
  const material = await town.material('Firewood');
  await town.enacts(material, [rationOf(material, quantity)]);
  return material;
}
async function gives(lot: string, terms: object = {}): Promise<void> {
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.mara.id, passes: OWN, ...terms });
  await town.does(town.mara, `POST /lots/${lot}/offers/${transfer}/acceptance`, {});
}
async function givesBack(lot: string, terms: object = {}): Promise<void> {
  const transfer = await town.makes(town.mara, `POST /lots/${lot}/offers`, {
    to: town.community,
    passes: OWN,
    ...terms,
  });
  const offered = await town.reads<{ lot: string }>(town.kim, `/transfers/${transfer}`);
  await town.does(town.kim, `POST /lots/${offered.lot}/offers/${transfer}/acceptance`, {});
}
async function corrects(lot: string, body: object): Promise<void> {
  await town.does(
    town.lee,
    `POST /corrections/${await town.makes(town.kim, `POST /lots/${lot}/corrections`, body)}/confirmation`,
  );
}
const sees = async (who: Browser, lot: string) => (await who.open(`/lots/${lot}`)).text;

describe('a lot’s page', () => {
  test('tells a member whom to ask for what no protocol limits, and does not tell a keeper', async () => {
    const lot = await town.lot(await town.material(), 20);
    expect(await sees(mara, lot)).toContain(
      'May I take it? Yes, if a keeper agrees. Ask Kim or Lee to hand it over to you.',
    );
    expect(await sees(kim, lot)).not.toContain('May I take it?');
  });

  test('says so if the lot is somebody else’s, on offer, or lent out', async () => {
    const glass = await town.material();
    expect(await sees(mara, await town.lot(glass, 1, { owner: town.lee.id }))).toContain('Ask its owner, Lee.');
    expect(await sees(mara, await town.lot(glass, 1, { custodian: town.lee.id }))).toContain('Not now: Lee has it.');
    const lot = await town.lot(glass, 1);
    await town.does(town.kim, `POST /lots/${lot}/offers`, { to: town.lee.id, passes: OWN });
    expect(await sees(mara, lot)).toContain('Not now: it is on offer to somebody else.');
  });

  test('says nothing about a lot that an outside party owns', async () => {
    const lot = await town.lot(await town.material(), 1, { owner: town.meridian });
    expect(await sees(mara, lot)).not.toContain('May I take it?');
  });

  test('says so if the lot is kept in trust for a suspended member', async () => {
    const sam = await town.member('Sam');
    const lot = await town.lot(await town.material(), 1, { custodian: sam.id });
    await town.does(town.zara, `POST /members/${sam.id}/suspension`, {
      ground: 'threat-or-violence',
      reasons: 'A quarrel.',
      until: town.in({ days: 5 }),
    });
    const { motions } = await town.reads<{ motions: { motion: number }[] }>(town.oren, `/members/${sam.id}/suspension`);
    await town.does(town.oren, `POST /members/${sam.id}/suspension/confirmation`, { motion: motions[0]?.motion });
    await town.passes({});
    expect(await sees(mara, lot)).toContain('May I take it? It is being kept for Sam');
  });

  test('names the protocol that forbids it, but takes no second signature for a ban', async () => {
    const acid = await town.material();
    const silk = await town.material();
    const tin = await town.material();
    await town.enacts('care', [
      { kind: 'certified-keeper', id: 'acid', materials: [acid], roles: ['keeper'] },
      {
        kind: 'allocation',
        id: 'silk',
        materials: [silk],
        days: 9,
        shares: [{ to: 'repairs', share: { n: 1, d: 2 } }],
      },
      { kind: 'two-person', id: 'tin', materials: [tin], second: 'member' },
    ]);
    expect(await sees(mara, await town.lot(acid, 1))).toContain('No. “care” does not allow it.');
    expect(await sees(mara, await town.lot(silk, 1))).toContain(
      'Only for a purpose that has a share under “care”. Ask Kim',
    );
    expect(await sees(mara, await town.lot(tin, 1))).toContain('Yes, if a keeper agrees.');
  });

  test('offers a mediator only once the lot has changed hands', async () => {
    const lot = await town.lot(await town.material(), 20);
    expect(await sees(mara, lot)).not.toContain('Take it to a mediator');
    await gives(lot);
    expect(await sees(mara, lot)).toContain('Take it to a mediator');
  });
});

describe('given a ration', () => {
  test('a member sees what they have left, keepers see everybody’s, and other members do not', async () => {
    const wood = await rationed();
    const heap = await town.lot(wood, 100);
    expect(await sees(mara, heap)).toContain(
      'Yes, up to 5 kg, if a keeper agrees. You have 5 kg of your ration left. Ask',
    );
    await gives(await town.lot(wood, 3.5));
    expect(await sees(mara, heap)).toMatch(/Yes, up to 1.5 kg, .* From [^.]+: up to 5 kg\./);
    for (const form of ['handover', 'sale'])
      expect((await kim.open(`/lots/${heap}/${form}`)).text).toContain('Mara (1.5 kg left)');
    expect(await sees(await browserOf(town.service, town.oren.id), heap)).not.toContain('1.5 kg');
  });

  test('the records of a reservation and of a refusal tell other members nothing of what is left', async () => {
    const wood = await town.material('Kindling');
    const shares = [{ to: 'repairs', share: { n: 1, d: 2 } }];
    await town.enacts(wood, [rationOf(wood)]);
    const before = await town.head();
    await gives(await town.lot(wood, 3.875));
    // The second clause puts the refusal on record.
    await town.enacts('shared', [{ kind: 'allocation', id: 'half', materials: [wood], days: 9, shares }]);
    const terms = { to: town.mara.id, passes: OWN };
    await town.refuses('DeniedByProtocol', town.kim, `POST /lots/${await town.lot(wood, 4)}/offers`, terms);
    const reads = async (who: Person, path: string) => (await who.reads(path, await town.head())).text;
    const events = `/events?after=${before}&limit=200`;
    for (const path of ['/denied-offers', events]) {
      expect(await reads(town.oren, path)).toContain('each member may take at most');
      expect(await reads(town.oren, path)).not.toMatch(/1\.125|ration-reserved|RationReserved/);
    }
    for (const who of [town.kim, town.mara]) expect(await reads(who, events)).toMatch(/ration-reserved|RationReserved/);
    const record = await (await browserOf(town.service, town.oren.id)).open('/record');
    expect(record.text).toMatch(/kindling/i);
    expect(record.html).not.toContain('1.125');
  });

  test('of nothing, or in another measure, a member is told that they may not take the lot', async () => {
    expect(await sees(mara, await town.lot(await rationed(kg(0)), 1))).toMatch(
      /May I take it\? No\. “.+” does not allow it/,
    );
    expect(await sees(mara, await town.lot(await rationed(pieces(2)), 1))).toContain(
      'no ration is measured like this lot',
    );
  });

  test('a member without a sign-in, who could not accept, is not a recipient, and the form says why', async () => {
    const added = await town.makes(town.zara, 'POST /register/persons', { name: 'Rosa' });
    for (const steward of [town.oren, town.iva])
      await town.does(steward, `POST /register/imports/${added}/confirmation`);
    await town.passes({ days: 31 });
    expect((await kim.open('/members')).text).toContain('Rosa');
    const lot = await town.lot(await rationed(), 100);
    for (const form of ['handover', 'sale', 'loan']) {
      const { text, html } = await kim.open(`/lots/${lot}/${form}`);
      expect(html).not.toMatch(/<option[^<]*Rosa/);
      expect(text).toMatch(/Mara.*They need one to accept a loan, a ration.*Rosa/);
    }
  });

  test('a keeper who offers too much is told when more may be taken, and the member sees that it is used up', async () => {
    const wood = await rationed();
    const heap = await town.lot(wood, 100);
    await gives(await town.lot(wood, 5));
    const { text } = await kim.send(`/lots/${heap}/handover`, {
      unit: 'KGM',
      to: town.mara.id,
      amount: '1',
      passes: OWN,
    });
    expect(text).toContain('The ration does not allow this');
    expect(text).toMatch(/Mara has used up their ration\. From [^.]+: up to 5 kg\./);
    expect(await sees(mara, heap)).toContain('May I take it? Not now. You have used up your ration. From');
  });

  test('a keeper gives some to a member with “Sell or give away”, and it counts once it is accepted', async () => {
    const wood = await rationed();
    const heap = await town.lot(wood, 100);
    const { location } = await sellOnPage(kim, heap, { to: town.mara.id, amount: '2' });
    expect(await sees(mara, heap)).toContain('You have 5 kg');
    await town.does(town.mara, `POST ${location}/acceptance`, {});
    expect(await sees(mara, heap)).toContain('You have 3 kg');
  });

  test('a borrower is told whether they may keep the lot', async () => {
    const lot = await town.lot(await rationed(), 4);
    await gives(lot, { passes: 'custody', loan: {} });
    expect(await sees(mara, lot)).toContain('May I keep it? Yes, if a keeper agrees.');
  });

  test('a container cannot carry a lot past it', async () => {
    const lots = [await town.lot(await rationed(), 4)];
    const box = await town.makes(town.kim, 'POST /containers', { name: 'Box', place: town.place, lots });
    await town.refuses('LotMustTravelAlone', town.kim, `POST /containers/${box}/offers`, {
      to: town.mara.id,
      passes: OWN,
    });
  });

  test('a corrected amount changes what is left, and cannot go beyond it', async () => {
    const crates = await rationed(pieces(5));
    const lot = await town.lot(crates, 0, { quantity: pieces(3), method: 'counted' });
    await gives(lot);
    await town.refuses('DeniedByProtocol', town.kim, `POST /lots/${lot}/corrections`, { quantity: pieces(6) });
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: pieces(4) });
    await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
    const more = await town.lot(crates, 0, { quantity: pieces(2), method: 'counted' });
    expect(await sees(mara, more)).toContain('You have 1 piece');
    await town.refuses('DeniedByProtocol', town.kim, `POST /lots/${more}/offers`, { to: town.mara.id, passes: OWN });
  });

  test('a part that is given back is free again, and correcting a lot that is back costs nothing', async () => {
    const wood = await rationed();
    const lot = await town.lot(wood, 4);
    const heap = await town.lot(wood, 90);
    await gives(lot);
    await givesBack(lot, { quantity: kg(1) });
    expect(await sees(mara, heap)).toContain('You have 2 kg');
    await givesBack(lot);
    await corrects(lot, { quantity: kg(5) });
    expect(await sees(mara, heap)).toContain('up to 5 kg');
  });

  test('a return frees no more than was offered, however its arrival is entered or corrected', async () => {
    const wood = await rationed();
    const whole = await town.lot(wood, 4);
    const heap = await town.lot(wood, 90);
    await gives(whole);
    const transfer = await town.makes(town.mara, `POST /lots/${whole}/offers`, {
      to: town.community,
      passes: OWN,
      quantity: kg(2),
    });
    const { lot } = await town.reads<{ lot: string }>(town.kim, `/transfers/${transfer}`);
    const { body } = await town.does(town.kim, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(4) });
    expect(await sees(mara, heap)).toContain('You have 3 kg');
    for (const [arrived, left] of [
      [3, 3],
      [1, 2],
      [4, 3],
    ] as const) {
      await corrects(lot, { entry: Number(body['position']) - 1, quantity: kg(arrived) });
      expect(await sees(mara, heap)).toContain(`You have ${left} kg`);
    }
  });

  test.each([
    ['disagree', false, undefined, 1],
    ['agree', true, undefined, 4],
    ['correct it to 2 kg', false, 2, 3],
    ['agree, and then correct it to 2 kg', true, 2, 3],
  ])('if 1 of 4 kg is said to have arrived and keepers %s, their word counts', async (_, agrees, corrected, left) => {
    const wood = await rationed();
    const lot = await town.lot(wood, 4);
    const heap = await town.lot(wood, 90);
    const offer = `/lots/${lot}/offers/${await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.mara.id, passes: OWN })}`;
    const { body } = await town.does(town.mara, `POST ${offer}/acceptance`, { arrived: kg(1) });
    await town.does(town.kim, `POST ${offer}/explanation`, { agrees, explanation: 'We looked.' });
    if (corrected) await corrects(lot, { entry: Number(body['position']) - 1, quantity: kg(corrected) });
    expect(await sees(mara, heap)).toContain(`You have ${left} kg`);
  });

  test('it can be shared as a file and adopted from one, and is named on the protocol’s page', async () => {
    const wood = await rationed();
    const { body } = await town.oren.reads(`/protocols/${wood}/file`, await town.head());
    const ours = await town.material();
    const matched = await town.oren.posts('/adoption/matches', { file: body, materials: [{ theirs: wood, ours }] });
    expect(matched.body.draft.measure.clauses).toEqual([rationOf(ours)]);
    expect((await mara.open(`/protocols/${wood}`)).text).toContain(
      'Within 30 days, each member may take at most 5 kg of firewood to keep.',
    );
  });
});

describe('proposing a ration', () => {
  const drafts = (clause: object) =>
    town.oren.posts('/proposals', {
      title: 'Fair shares',
      prose: 'Enough for all.',
      measure: { kind: 'adopt-protocol', protocol: 'fair-shares', clauses: [clause] },
    });

  test('the form takes a material that is new, and pieces only whole', async () => {
    expect((await kim.open('/proposals/new')).html).toContain('href="/proposals/new?kind=ration"');
    const fields = {
      kind: 'adopt-protocol',
      'clauses.0.kind': 'ration',
      'clauses.0.window.amount': '30',
      'clauses.0.window.unit': 'days',
      title: 'Pallets for all',
      prose: 'So that they last.',
      'clauses.0.materials._material.name': 'Pallets',
      'clauses.0.quantity.unit': 'H87',
    };
    const wrong = await kim.send('/proposals', { ...fields, 'clauses.0.quantity.amount': '2.5' });
    expect(wrong.status).toBe(400);
    const { location } = await kim.send('/proposals', { ...fields, 'clauses.0.quantity.amount': '2' });
    expect((await kim.open(location ?? '')).text).toContain(
      'Within 30 days, each member may take at most 2 pieces of pallets to keep.',
    );
  });

  test.each([[{ quantity: { amount: 5, unit: 'H87' } }], [{ window: { days: 367 } }]])(
    'the API refuses %j',
    async (wrong) => {
      expect(told(await drafts({ ...rationOf(await town.material()), ...wrong }))).toBe('400 MalformedRequest');
    },
  );

  test('its preview shows the gifts that would have gone beyond it, and no loans or returns', async () => {
    const wood = await town.material();
    const returned = await town.lot(wood, 5);
    await gives(returned);
    await givesBack(returned);
    for (const amount of [3, 3, 2]) await gives(await town.lot(wood, amount));
    await gives(await town.lot(wood, 9), { passes: 'custody', loan: {} });
    const drafted = await drafts(rationOf(wood));
    const { body } = await town.oren.reads(`/proposals/${drafted.body.id}/preview`, drafted);
    expect(body.refused).toMatchObject({ offer: 1, acceptance: 1 });
  });
});
