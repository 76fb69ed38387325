// No form makes a second entry of a party, material or place, so no rule is escaped by one.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { answerOn, answersOfferedOn } from '../../../../support/name-question.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { lineFields } from '../../../../custody/trade/selling.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';

let town: TownWithYard;
let kim: Browser;
let zara: Browser;
let expelled = '';
let expulsion = '';
let limited = '';
let birch = '';
let cans = '';
let cardboard = '';

beforeAll(async () => {
  town = await openTownWithYard();
  // The twins that a program has registered come first, and no vote names them.
  await town.party('external', 'Sucatas Limao');
  await town.material('papelao');
  expelled = await town.party('external', 'Ferro Velho');
  await town.does(town.kim, `PUT /parties/${expelled}/name`, { name: 'Sucatas Limão' });
  limited = await town.party('external', 'Sucatas Oliveira');
  birch = await town.party('external', 'Birch Metals');
  cans = await town.material('Cans');
  cardboard = await town.material('Cartão');
  await town.does(town.kim, `PUT /materials/${cardboard}/name`, { name: 'Papelão' });
  expulsion = (await town.decides({ kind: 'expel-party', party: expelled })).page.key;
  const quotas = [{ party: limited, quantity: kg(50), window: { days: 300 } }];
  await town.enacts('limits', [
    { kind: 'untouchable', id: 'quota', parties: [limited], materials: [cans], quotas },
    { kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [cardboard] },
  ]);
  kim = await browserOf(town.service, town.kim.id);
  zara = await browserOf(town.service, town.zara.id);
});
afterAll(() => town.close());

const rowsOf = async (list: string) =>
  (await town.reads<{ rows: Record<string, string>[] }>(town.kim, `${list}?limit=200`)).rows;
const count = async (list: string) => (await rowsOf(list)).length;
const ownerOf = async (lot: string) => (await town.reads(town.kim, `/lots/${lot}`))['owner'];
const sellTo = (newParty: string, lot: string, more: Record<string, string> = {}) =>
  kim.send('/sales', { to: ':new', newParty, ...lineFields(lot, {}), ...more });

describe('an expelled dealer', () => {
  test('stays in the lists of buyers and recipients, marked, with a link to the vote', async () => {
    const lot = await town.lot(cans, 1);
    for (const form of ['/sales/new', `/lots/${lot}/handover`, `/lots/${lot}/loan`]) {
      const { text, html } = await kim.open(form);
      expect(text).toContain('Sucatas Limão (expelled)');
      expect(html).toContain(`href="/proposals/${expulsion}"`);
    }
  });

  test.each(['Sucatas Limão', 'SUCATAS LIMÃO', 'sucatas limao', 'Sucatas-Limao.', 'Ferro Velho'])(
    'gets nothing as “%s”, and the refusal names the vote',
    async (name) => {
      const lot = await town.lot(cans, 1);
      const parties = await count('/parties');
      const typed = { to: ':new', newParty: name };
      for (const refused of [
        await sellTo(name, lot),
        await sellOnPage(kim, lot, typed),
        await kim.send(`/lots/${lot}/handover`, { ...typed, passes: 'custody', unit: 'KGM' }),
        await kim.send(`/lots/${lot}/loan`, { ...typed, until: town.in({ days: 9 }).slice(0, 10) }),
      ]) {
        expect(refused.text).toMatch(/Sucatas Limão was expelled Vote: As told .* Adopted by the members,/);
        expect(refused.html).toContain(`href="/proposals/${expulsion}/recount"`);
      }
      expect([await ownerOf(lot), await count('/parties')]).toEqual([town.community, parties]);
    },
  );

  test('is refused to a program with the id of the vote', async () => {
    const lines = [{ lot: await town.lot(cans, 1) }];
    const { body } = await town.refuses('CannotHold', town.kim, 'POST /sales', { to: expelled, lines });
    expect(body['details']).toMatchObject({ party: expelled, proposal: expulsion });
  });

  test('is registered anew by a vote only with a warning to its voters', async () => {
    const measure = { kind: 'register-party', partyKind: 'external', name: 'sucatas limao' };
    const draft = await town.makes(town.zara, 'POST /proposals', { title: 'Again', prose: 'Why not.', measure });
    await town.does(town.zara, `POST /proposals/${draft}/submission`);
    expect((await kim.open(`/proposals/${draft}`)).text).toContain(
      'We have expelled Sucatas Limão. This makes a second',
    );
  });
});

describe('a near name', () => {
  test('is asked about before anything is saved, and the answer can be the buyer that we have', async () => {
    const lot = await town.lot(cans, 1);
    const asked = await sellTo('Brich Metals', lot);
    expect([asked.status, asked.text]).toEqual([
      409,
      expect.stringContaining('Is “Brich Metals” the same as Birch Metals?'),
    ]);
    expect(answersOfferedOn(asked)).toEqual([birch, ':new']);
    await sellTo('Brich Metals', lot, answerOn(asked, birch));
    expect(await ownerOf(lot)).toBe(birch);
  });

  test('can be somebody else, but the answer holds only for the name that was asked about', async () => {
    const lot = await town.lot(cans, 1);
    const answer = answerOn(await sellTo('Birch Metals North', lot), ':new');
    expect((await sellTo('Birch Metal', lot, answer)).status).toBe(409);
    await sellTo('Birch Metals North', lot, answer);
    expect(await town.reads(town.kim, `/parties/${await ownerOf(lot)}`)).toMatchObject({ name: 'Birch Metals North' });
  });

  test.each([
    ['Sucata Oliveira', 'A protocol or a barrier names it.'],
    ['Fero Velho Ltda', 'Expelled by a vote.'],
  ])('such as “%s”, which a vote may bind, is somebody else only if a steward says so', async (name, why) => {
    const lot = await town.lot(cans, 1);
    const asked = await sellTo(name, lot);
    expect(asked.text).toContain(why);
    expect(answersOfferedOn(asked)).not.toContain(':new');
    const another = answerOn(asked, ':new');
    expect((await sellTo(name, lot, another)).status).toBe(409);
    expect((await kim.send('/parties', { kind: 'external', name, ...another })).status).toBe(409);
    expect((await zara.send('/parties', { kind: 'external', name, ...another })).status).toBe(303);
    expect((await sellTo(name, lot)).status).toBe(303);
  });
});

test('a new buyer is not taken for our facility', async () => {
  const lot = await town.lot(cans, 1);
  expect((await sellTo('loom', lot)).text).toContain('We already have Loom');
});

test('a dealer’s quota holds however his name is typed', async () => {
  expect((await sellTo('sucatas oliveira', await town.lot(cans, 30))).status).toBe(303);
  expect((await sellTo('SUCATAS OLIVEIRA', await town.lot(cans, 30))).text).toContain('Protocol: limits');
});

describe('a form that only adds or renames', () => {
  test.each([
    ['/parties', () => ({ kind: 'carrier', name: 'birch metals' }), 'Birch Metals'],
    ['/parties/new-facility', () => ({ 'hidden.kind:string': 'facility', name: 'LOOM' }), 'Loom'],
    ['/materials', () => ({ name: 'Papelao' }), 'Papelão'],
    ['/places', () => ({ name: 'east-yard', party: town.community }), 'East yard'],
  ])('at %s says that the name is there', async (path, fields, name) => {
    const refused = await zara.send(path, fields());
    expect([refused.status, refused.text]).toEqual([409, expect.stringContaining(`We already have ${name}`)]);
  });

  test('lets two parties each have a place of one name', async () => {
    expect((await zara.send('/places', { name: 'East yard', party: town.loom })).status).toBe(303);
  });

  test('does not take a double tap for a second entry', async () => {
    for (const [path, fields] of Object.entries({
      '/parties': { kind: 'external', name: 'Quayside Paper' },
      '/materials': { name: 'Slate' },
      '/places': { name: 'Loft', party: town.community },
    })) {
      const form = { ...fields, 'idempotency-key': randomUUID() };
      const first = await kim.send(path, form);
      expect(await kim.send(path, form)).toMatchObject({ status: 303, location: first.location });
    }
  });

  test('refuses another’s name, asks about a near one, and lets the own spelling be corrected', async () => {
    const rename = `/parties/${await town.party('external', 'Holly Textiles')}/name`;
    expect((await kim.send(rename, { name: 'sucatas limao' })).text).toContain('We already have Sucatas Limão');
    expect((await kim.send(rename, { name: 'HOLLY textiles' })).status).toBe(303);
    const asked = await kim.send(rename, { name: 'Meridien' });
    expect(answersOfferedOn(asked)).toEqual([':new']);
    expect((await kim.send(rename, { name: 'Meridien', ...answerOn(asked, ':new') })).status).toBe(303);

    const steel = `/materials/${await town.material('Steel')}/name`;
    expect((await kim.send(steel, { name: 'Cartao' })).text).toMatch(/the same as Papelão\?.*a steward has to add it/);
    const shed = await town.makes(town.kim, 'POST /places', { name: 'Shed', party: town.community });
    expect((await kim.send(`/places/${shed}/name`, { name: 'East-yard' })).text).toContain('We already have East yard');
  });
});

describe('the yard', () => {
  async function enter(entry: object) {
    const { body } = await town.does(
      town.kim,
      'POST /yard/entries',
      { keeper: town.kim.id, material: 'new', quantity: kg(1), ...entry },
      { headers: { accept: 'application/json, text/html' } },
    );
    return body;
  }
  const intake = (name: string, more: object = {}) => {
    const holders = { owner: town.community, custodian: town.community };
    const body = { quantity: kg(1), provenance: 'Street', place: town.place, ...holders };
    return enter({ kind: 'intake', newMaterial: { name }, body, ...more });
  };
  const handover = async (newParty: string, more: object = {}) => {
    const body = { to: ':new', passes: 'ownership-and-custody' };
    return enter({ kind: 'offer', material: cans, lot: await town.lot(cans, 1), newParty, body, ...more });
  };

  test.each(['Papelao', 'cartao'])('takes “%s” in as the material that the protocol covers', async (name) => {
    expect(await intake(name)).toMatchObject({ state: 'recorded', material: cardboard });
  });

  test('reports a load that left offline for the expelled dealer, with the vote', async () => {
    expect(await handover('ferro velho', { hasMoved: true })).toMatchObject({ state: 'open-matter' });
    expect(await town.reads(town.zara, `/breaches?about=${expelled}`)).toMatchObject({
      rows: [{ state: 'waiting', lines: [{ broke: [{ proposal: expulsion }] }] }],
    });
  });

  test('asks about a near name online, even if the load has left', async () => {
    const online = { isOnline: true, hasMoved: true };
    expect(await handover('Birch Metalls', online)).toMatchObject({
      state: 'refused',
      doubt: { answers: expect.arrayContaining([{ value: birch, label: 'Yes, I mean Birch Metals' }]) },
    });
    expect(await handover('Birch Metalls', { ...online, meant: birch })).toMatchObject({ went: { to: birch } });
    expect(await intake('Papelaos', online)).toMatchObject({ doubt: { advice: expect.stringContaining('steward') } });
  });

  test('keeps a refused load as an open matter of the material that its name means', async () => {
    const body = {
      quantity: kg(1),
      provenance: 'Street',
      place: randomUUID(),
      owner: town.community,
      custodian: town.community,
    };
    expect(await intake('Cartão', { body, hasMoved: true })).toMatchObject({ state: 'open-matter' });
    expect(await rowsOf('/open-matters')).toContainEqual(expect.objectContaining({ material: cardboard }));
  });

  test('asks about an offline name that is near an expelled party’s, and takes the answer', async () => {
    expect(await handover('Ferro Velo')).toMatchObject({ doubt: { answers: { 0: { value: expelled } } } });
    expect(await handover('Ferro Velo', { meant: expelled })).toMatchObject({ state: 'refused', mayReport: true });
  });

  test('keeps such a load as an open matter with the typed name, if it has left', async () => {
    expect(await handover('Ferro Velo', { hasMoved: true })).toMatchObject({ state: 'open-matter' });
    expect((await kim.open('/open-matters')).text).toContain('“Ferro Velo”');
    expect(await rowsOf('/parties')).not.toContainEqual(expect.objectContaining({ name: 'Ferro Velo' }));
  });

  test('asks nothing else about an entry that was made offline', async () => {
    expect(await handover('Meridiann')).toMatchObject({ state: 'recorded' });
  });

  test('asks without JavaScript too, and finds a place by its former name', async () => {
    const bay = await town.makes(town.kim, 'POST /places', { name: 'Galpão', party: town.community });
    await town.does(town.kim, `PUT /places/${bay}/name`, { name: 'Bay 1' });
    const fields = {
      amount: '2',
      material: ':new',
      newMaterial: 'Papellão',
      newSource: 'Street',
      newPlace: 'galpao',
      owner: town.community,
      custodian: town.community,
    };
    const asked = await kim.send('/intakes', fields);
    const { location } = await kim.send('/intakes', { ...fields, ...answerOn(asked, cardboard) });
    expect(await town.reads(town.kim, location!)).toMatchObject({ material: cardboard, place: bay });
  });
});

test('a proposal’s form ticks the party and the material that a typed name means', async () => {
  const fields = {
    kind: 'adopt-protocol',
    title: 'More limits',
    prose: 'We need them.',
    'clauses.0.kind': 'untouchable',
    'clauses.0.materials._material.name': 'cartao',
    'clauses.0.parties._external.name': 'Birch Mettals',
  };
  const before = [await count('/parties'), await count('/materials')];
  const asked = await zara.send('/proposals', fields);
  const { location } = await zara.send('/proposals', { ...fields, ...answerOn(asked, birch) });
  expect(await town.reads(town.zara, location!.replace('/preview', ''))).toMatchObject({
    measure: { clauses: [{ materials: [cardboard], parties: [birch] }] },
  });
  expect([await count('/parties'), await count('/materials')]).toEqual(before);
});

test('a ticket file’s new materials are compared with the catalogue, and with each other', async () => {
  const day = town.ago(86_400_000).slice(0, 10);
  const written = ['Vidro', 'Vidros', 'Cardboard'];
  const csv = ['Ticket,Date,Material,Net (kg),Source', ...written.map((one, n) => `${n + 1},${day},${one},10,Street`)];
  const names = { Vidro: 'Vidro', Vidros: 'Vidros', Cardboard: 'cartao' };
  const check = async (more: Record<string, string> = {}) => {
    const body = new FormData();
    for (const [name, value] of Object.entries({ 'idempotency-key': randomUUID(), place: town.place, ...more }))
      body.set(name, value);
    for (const [one, name] of Object.entries(names)) {
      body.append('material[]', `${one}=-new`);
      body.set(`added.x${Buffer.from(one).toString('hex')}.name`, name);
    }
    body.set('file', new File([csv.join('\n')], 'tickets.csv'));
    const headers = { accept: 'text/html', cookie: kim.cookie, 'sec-fetch-site': 'same-origin' };
    return { html: await (await fetch(`${town.url}/ticket-files/check`, { method: 'POST', headers, body })).text() };
  };
  const before = await count('/materials');
  const asked = await check();
  expect(answersOfferedOn(asked)).toEqual(['vidro', ':new']);
  const { html } = await check(answerOn(asked, 'vidro'));
  for (const answer of ['Vidros=vidro', `Cardboard=${cardboard}`]) expect(html).toContain(`value="${answer}"`);
  expect(await count('/materials')).toBe(before + 1);
});

test('a delivery note keeps the names of its day, with today’s beside them', async () => {
  const mill = await town.party('external', 'Cedar Mill');
  const tin = await town.material('Tin');
  const sale = await town.makes(town.kim, 'POST /sales', { to: mill, lines: [{ lot: await town.lot(tin, 400) }] });
  const note = async () => (await kim.open(`/sales/${sale}/note`)).text;
  expect(await note()).toMatch(/Seller Rivermouth Buyer Cedar Mill Date .* Tin 400 kg/);
  await town.does(town.kim, `PUT /parties/${mill}/name`, { name: 'Dogwood Holdings' });
  await town.does(town.kim, `PUT /materials/${tin}/name`, { name: 'Tinplate' });
  await town.decides({ kind: 'rename-community', name: 'Rivermouth Commons' });
  expect(await note()).toMatch(
    /Seller Rivermouth \(now Rivermouth Commons\) Buyer Cedar Mill \(now Dogwood Holdings\) Date .* Tin \(now Tinplate\) 400 kg/,
  );
});
