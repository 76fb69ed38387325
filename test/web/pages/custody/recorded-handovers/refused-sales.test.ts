// What a keeper is told before a forbidden sale, and what such a sale leaves behind.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { lineFields } from '../../../../custody/trade/selling.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';

const WARNING = 'This will be refused, and recorded as a blocked offer.';

let town: TownWithYard;
let kim: Browser;
let mara: Browser;
let rana: Browser;
let copper: string;
let tin: string;
let smithy: string;

beforeAll(async () => {
  town = await openTownWithYard();
  const browser = ({ id }: { readonly id: string }) => browserOf(town.service, id);
  [kim, mara, rana] = [await browser(town.kim), await browser(town.mara), await browser(town.rana)];
  [copper, tin, smithy] = [
    await town.material('Copper'),
    await town.material('Tin'),
    await town.party('external', 'Smithy'),
  ];
  await town.enacts('metals-stay', [
    { kind: 'untouchable', id: 'copper', parties: 'all-external', materials: [copper] },
    {
      kind: 'untouchable',
      id: 'tin',
      parties: 'all-external',
      materials: [tin],
      quotas: [{ party: smithy, quantity: kg(10), window: { days: 30 } }],
    },
  ]);
});
afterAll(() => town.close());

const lotOf = async (material: string) => `/lots/${await town.lot(material, 100)}`;

describe('before a handover is sent', () => {
  const SOLD = 'ownership-and-custody';
  const ask = async (path: string, fields: Record<string, string>, who = kim) =>
    (await who.open(`${path}?${new URLSearchParams({ passes: SOLD, ...fields }).toString()}`)).text;

  test.each(['sale', 'handover'])(
    'the %s form names the protocol, for a known or a new buyer, and records nothing',
    async (form) => {
      const path = `${await lotOf(copper)}/${form}`;
      await kim.open(path);
      await town.passes({});
      const before = town.service.service.stores.log.head().position;
      for (const fields of [{ to: smithy }, { to: town.meridian }, { to: ':new', newParty: 'Scrap Ltd' }])
        expect(await ask(path, fields)).toContain(`${WARNING} Protocol: `);
      expect(town.service.service.stores.log.head().position).toBe(before);
    },
  );

  test('there is no warning until somebody is chosen, or if the rules allow it', async () => {
    expect((await kim.open(`${await lotOf(copper)}/sale`)).text).not.toContain(WARNING);
    expect(await ask(`${await lotOf(copper)}/handover`, { to: town.mara.id, passes: 'custody' })).not.toContain(
      WARNING,
    );
    expect(await ask(`${await lotOf(await town.material())}/sale`, { to: ':new' })).not.toContain(WARNING);
  });

  test('a buyer with a quota gets the warning only for too large an amount, also when typed by name', async () => {
    const path = `${await lotOf(tin)}/sale`;
    const line = (amount: string) => ({ to: smithy, ...lineFields(path.split('/')[2]!, { amount }) });
    expect(await ask(path, { to: smithy })).toContain(WARNING);
    expect(await ask(path, line('11'))).toContain(WARNING);
    expect(await ask(path, line('10'))).not.toContain(WARNING);
    expect(await ask(path, { ...line('10'), to: ':new', newParty: 'smithy' })).not.toContain(WARNING);
    expect(await ask('/sales/new', line('11'))).toContain(WARNING);
    expect(await ask('/sales/new', line('10'))).not.toContain(WARNING);
  });

  test('a sale that only waits for a second person gets no warning', async () => {
    const gold = await town.material('Gold');
    await town.enacts('in-pairs', [{ kind: 'two-person', id: 'two', materials: [gold], second: 'keeper' }]);
    expect(await ask(`${await lotOf(gold)}/sale`, { to: smithy })).not.toContain(WARNING);
  });

  test('an outsider who holds a lot is told nothing new', async () => {
    const lead = await town.material('Lead');
    const lot = await lotOf(lead);
    const offer = await town.makes(town.kim, `POST ${lot}/offers`, { to: town.meridian, passes: SOLD });
    await town.does(town.rana, `POST ${lot}/offers/${offer}/acceptance`, { location: 'Depot' });
    await town.enacts('lead-stays', [{ kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [lead] }]);
    const text = await ask(`${lot}/handover`, { to: smithy }, rana);
    expect(text).toContain('To whom?');
    expect(text).not.toContain(WARNING);
  });

  test('half-typed and foreign values never break the form', async () => {
    const path = `${await lotOf(copper)}/sale`;
    const odd = [
      { amount: '1,' },
      { amount: '0' },
      { amount: '9'.repeat(40) },
      { amount: '1.5', unit: 'H87' },
      { purpose: '<x>' },
    ];
    const recipients = [{ to: 'nobody' }, { to: town.place }, { to: town.community }];
    for (const to of [smithy, ':new'])
      for (const fields of [...odd, ...recipients])
        expect(await ask(path, { to, ...fields })).toContain('Who gets it?');
  });
});

describe('a forbidden sale that is sent anyway', () => {
  test('is on the lot’s page for members, and not for outsiders', async () => {
    const lot = await lotOf(copper);
    expect((await sellOnPage(kim, lot, { to: smithy, amount: '30' })).status).toBe(422);
    expect((await mara.open(lot)).text).toMatch(
      /Blocked offers .*30 kg of copper From all of us to Smithy.*Blocked by/,
    );
    expect((await mara.open(await lotOf(copper))).text).not.toContain('Blocked offers');
    expect((await rana.open(lot)).text).not.toContain('Smithy');
    // The council registered this buyer, so it stays a known one.
    expect((await kim.open(`${lot}/sale`)).html).toContain('>Smithy<');
  });

  test('does not make its new buyer a known one, until they buy something that they may have', async () => {
    const lot = await lotOf(copper);
    const glass = await lotOf(await town.material());
    const formsWithBuyer = async () => {
      const pages = await Promise.all([`${glass}/sale`, `${glass}/handover`, '/yard'].map((path) => kim.open(path)));
      return pages.filter(({ html }) => html.includes('Night Haulage')).length;
    };
    expect((await sellOnPage(kim, lot, { to: ':new', newParty: 'Night Haulage' })).status).toBe(422);
    expect(await formsWithBuyer()).toBe(0);
    expect((await mara.open('/denied-offers')).text).toContain('Night Haulage');
    expect((await sellOnPage(kim, glass, { to: ':new', newParty: 'night haulage', amount: '1' })).status).toBe(303);
    expect(await formsWithBuyer()).toBe(3);
  });
});
