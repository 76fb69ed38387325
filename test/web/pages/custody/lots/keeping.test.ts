// A keeper's first day, using only pages, without JavaScript.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { sellOnPage, soldOnPage } from '../../../../support/sale-form.ts';

journey();

let town: TownWithYard;
let kim: Browser;
let lee: Browser;
let mara: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  const browser = ({ id }: { readonly id: string }) => browserOf(town.service, id);
  [kim, lee, mara] = [await browser(town.kim), await browser(town.lee), await browser(town.mara)];
});
afterAll(() => town.close());

const optionIn = (html: string, label: string): string =>
  new RegExp(`<option value="([^"]+)"[^>]*>${label}<`).exec(html)?.[1] ?? `no option ${label}`;
const actionIn = (html: string, end: string): string =>
  new RegExp(`action="([^"]+/${end})"`).exec(html)?.[1] ?? `no form ${end}`;
const lotOf = async (material: string) => `/lots/${await town.lot(material, 100)}`;

test('the first load of a community asks for no waste code, but the catalogue does', async () => {
  const { html } = await kim.open('/yard/take-in');
  expect(html).toContain('name="newMaterial"');
  expect(html).not.toContain('name="wasteCode"');
  expect((await kim.open('/materials/new')).html).toContain('name="wasteCode"');
});

describe('a loan', () => {
  const inDays = (days: number) => town.in({ days }).slice(0, 10);
  const ladders = async () => {
    const terms = { quantity: { amount: '10', unit: 'H87' }, method: 'counted' };
    return `/lots/${await town.lot(await town.material('Ladders'), 10, terms)}`;
  };

  test('to a member is accepted with one tap, and given back with another', async () => {
    const lot = await ladders();
    expect((await kim.open(lot)).html).toContain(`<a class="btn line" href="${lot}/loan">Lend</a>`);
    expect((await mara.open(lot)).html).not.toContain(`${lot}/loan`);
    expect(/<input[^>]*name="amount"[^>]*>/.exec((await kim.open(`${lot}/loan`)).html)?.[0]).toContain('required');
    const lent = (await kim.send(`${lot}/loan`, { to: town.mara.id, amount: '2', until: inDays(30) })).location ?? '';
    expect((await kim.open('/loans')).text).toMatch(/2 × ladders Offered to Mara as a loan until .*, and not yet/);
    await mara.send(actionIn((await mara.open(lent)).html, 'acceptance'), { location: 'With the borrower' });
    expect((await mara.open('/loans')).text).toMatch(/You have borrowed 2 × ladders Lent to you until/);
    expect((await kim.open('/lots')).text).toMatch(/2 × ladders Held by Mara.*? On loan/);
    expect((await mara.open('/')).text).not.toContain('Give back');
    const rana = await browserOf(town.service, town.rana.id);
    expect((await rana.open('/loans')).text).toContain('Nothing is on loan.');

    expect((await mara.open(lent)).text).toContain('I have given it back');
    await mara.send(`${lent}/offers`, { to: town.community, passes: 'custody' });
    expect((await mara.open(lent)).text).toContain('Its return has yet to be confirmed. I still have it');
    expect((await kim.open('/')).text).toContain('Mara has given back 2 × ladders');
    expect((await kim.open(lent)).text).toMatch(/^(?!.*Record the return).*Mara gave it back on/);
    expect(await kim.send(actionIn((await kim.open(lent)).html, 'acceptance'))).toMatchObject({ location: lot });
    expect((await kim.open('/loans')).text).toContain('Nothing is on loan.');
  });

  test('that the borrower never accepts ends with one tap, and leaves the stock as it was', async () => {
    const lot = await ladders();
    const lent = (await kim.send(`${lot}/loan`, { to: town.mara.id, amount: '2' })).location ?? '';
    const { text, html } = await lee.open(lent);
    expect(text).toContain('It is back, or never left');
    expect(await lee.send(actionIn(html, 'withdrawal'))).toMatchObject({ location: lot });
    expect((await kim.open(lot)).text).toMatch(/10 × ladders(?!.*several loads).*never confirmed by Mara/);
  });

  test('to a new outside party needs a valid date before the party is registered, and can be returned in parts', async () => {
    const lot = await ladders();
    const terms = { to: ':new', newParty: 'Roofers', amount: '3' };
    const dayless = await kim.send(`${lot}/loan`, terms);
    expect(dayless.text).toContain('needs a return date');
    expect(dayless.html).toContain('value="Roofers"');
    expect((await kim.send(`${lot}/loan`, { ...terms, until: '2147-02-30' })).text).toContain('Choose a day.');
    expect((await kim.open('/parties')).text).not.toContain('Roofers');

    const lent = (await kim.send(`${lot}/loan`, { ...terms, until: inDays(30) })).location ?? '';
    const { text, html } = await kim.open(lent);
    expect(text).toMatch(/Lent to Roofers until.*Record the return/);
    expect(html).not.toContain(`"${lent}/return"`);
    expect(html).toContain(`${lent}/change/lost`);
    expect(await kim.send(`${lent}/loan/return`, { amount: '4' })).toMatchObject({
      status: 422,
      html: expect.stringContaining('value="4"'),
    });
    const back = await kim.send(`${lent}/loan/return`, { amount: '1' });
    expect(back.location).toBe(lot);
    expect((await kim.open(lot)).text).toMatch(
      /8 × ladders.*came back from Roofers on .* Entered by Kim, not confirmed by Roofers/,
    );
    const handover = /href="(\/transfers\/[0-9a-f-]{36}[^"]*)"/.exec((await kim.open('/transfers')).html)?.[1] ?? '';
    expect((await kim.open(handover)).text).toMatch(/1 × ladders came back from Roofers/);
    expect((await kim.open('/loans')).text).toContain('2 × ladders Lent to Roofers');
    await kim.send(`${lent}/loan/return`, { amount: '', place: '' });
    expect((await lee.send(`${lent}/loan/return`)).text).toContain('This lot is not on loan. It may be back already.');
  });
});

describe('a lot', () => {
  test('of bicycles is counted, and is no heap', async () => {
    const bicycle = await town.material('Bicycle');
    const lot = await town.lot(bicycle, 4, { quantity: { amount: '4', unit: 'H87' }, method: 'counted' });
    for (const path of [`/lots/${lot}`, '/lots', '/record', `/dashboard?material=${bicycle}`])
      expect((await kim.open(path)).text).toMatch(/^(?!.*pieces of).*4 × bicycle/);
    const { text } = await kim.open(`/yard/take-in?material=${bicycle}&into=${lot}&unit=H87`);
    expect(text).toMatch(/^(?!.*heap).*Which lot\? A new lot .*4 × bicycle/);
  });

  test('of 120.5 kg says so in its headline and on its labels', async () => {
    const pewter = await town.material('Pewter');
    const lot = await town.lot(pewter, 1, { quantity: { amount: '120.5', unit: 'KGM' } });
    expect((await kim.open(`/lots/${lot}`)).text).toMatch(
      /^(?!.*121 kg).*120\.5 kg of pewter, held.*Pewter 120\.5 kg Lot/,
    );
    expect((await kim.open(`/labels?material=${pewter}`)).text).toContain('Pewter 120.5 kg');
  });

  test('that is sold straight from a heap was ours until that day, not for 0 minutes', async () => {
    const lot = await lotOf(await town.material());
    const sold = await soldOnPage(kim, lot, { to: ':new', newParty: 'Glaziers', amount: '40' });
    expect((await kim.open(sold)).text).toMatch(/^(?!.*0 minutes).*All of us until \d+ \w+/);
  });
});

describe('a sale', () => {
  test('to a new buyer takes one form, and the material can come back to a new place', async () => {
    const lot = await lotOf(await town.material());
    expect((await kim.open(lot)).html).toContain(`<a class="btn" href="${lot}/sale">Sell or give away</a>`);
    expect((await mara.open(lot)).html).not.toContain(`${lot}/sale`);
    const sold = await soldOnPage(kim, lot, { to: ':new', newParty: 'Glassworks', amount: '40' });
    const { text } = await kim.open(sold);
    expect(text).toContain('40 kg of glass, held and owned by Glassworks');
    expect(text).toContain('Entered by Kim, not confirmed by Glassworks.');
    expect((await mara.open('/transfers')).text).toMatch(
      /40 kg of glass From all of us to Glassworks, .* Sold or given/,
    );

    const back = { place: ':new', newPlace: 'Back shed', passes: 'ownership-and-custody' };
    expect(await kim.send(`${sold}/return`, back)).toMatchObject({ location: sold });
    expect((await kim.open(sold)).text).toMatch(/held and owned by all of us.*Place: Back shed/);
  });

  test('to private buyers always uses the same shared party', async () => {
    const lot = await lotOf(await town.material());
    for (const keeper of [kim, lee]) {
      const to = optionIn((await keeper.open(`${lot}/sale`)).html, 'Private buyers');
      expect((await sellOnPage(keeper, lot, { to, amount: '1' })).status).toBe(303);
    }
    expect((await kim.open(`${lot}/sale`)).html.match(/>Private buyers</g)).toHaveLength(1);
  });

  test('to a party with a representative becomes an offer, which stays on record if it is declined', async () => {
    const lot = await lotOf(await town.material());
    await sellOnPage(kim, lot, { to: town.meridian });
    const rana = await browserOf(town.service, town.rana.id);
    expect((await rana.open('/transfers')).text).toMatch(/One offer is waiting.*Waiting for you An offer to Meridian/);
    expect((await mara.open('/transfers')).text).toMatch(/On offer 100 kg of glass From all of us to Meridian/);
    await rana.send(actionIn((await rana.open(lot)).html, 'refusal'));
    expect((await kim.open(lot)).text).toContain('Meridian declined an offer.');
    for (const reader of [mara, rana])
      expect((await reader.open('/transfers')).text).toMatch(/No offer is waiting.*to Meridian, [^,]* Declined/);
  });

  test('with a wrong name or amount is refused, and the form keeps what was typed', async () => {
    const lot = await lotOf(await town.material());
    const nameless = await sellOnPage(kim, lot, { to: ':new', amount: '40' });
    expect(nameless.text).toContain('Name of the business or organisation : Fill this in.');
    expect(nameless.html).toContain('value="40"');
    const unreadable = await sellOnPage(kim, lot, { to: ':new', newParty: 'Bottle Co', amount: 'lots' });
    expect(unreadable).toMatchObject({ status: 400, html: expect.stringContaining('value="Bottle Co"') });
  });

  test('that a protocol forbids is refused with the vote that decided it', async () => {
    const copper = await town.material('Copper');
    const lot = await lotOf(copper);
    await town.enacts('copper-stays', [
      { kind: 'untouchable', id: 'stays', materials: [copper], parties: 'all-external', exceptions: [] },
    ]);
    kim = await browserOf(town.service, town.kim.id);
    const { status, text, html } = await sellOnPage(kim, lot, { to: ':new', newParty: 'Scrap Ltd' });
    expect(status).toBe(422);
    expect(text).toMatch(/It stays here.*Adopted by the members,/);
    expect(html).toMatch(/href="\/proposals\/[\w-]+">Adopted by the members/);
    expect((await kim.open(lot)).text).toContain('held and owned by all of us');
    mara = await browserOf(town.service, town.mara.id);
    expect((await mara.open('/transfers')).text).toMatch(/Blocked offers.*to Scrap Ltd, .* Blocked by copper-stays/);
    const rana = await browserOf(town.service, town.rana.id);
    const own = await rana.open('/transfers');
    expect(own.text).not.toContain('Scrap Ltd');
    expect(own.text).toContain('The spreadsheet under More has them all');
    expect(own.html).toContain('href="/transfers.xlsx"');
  });

  test('of a single piece asks for no amount', async () => {
    const terms = { quantity: { amount: '1', unit: 'H87' }, method: 'counted' };
    const lot = `/lots/${await town.lot(await town.material('Anvil'), 1, terms)}`;
    expect((await kim.open(`${lot}/sale`)).text).toMatch(/Anvil, 1 piece((?!Amount).)* Price/);
    expect(await soldOnPage(kim, lot, { to: ':new', newParty: 'Smithy' })).toBe(lot);
  });

  test('that is entered late gets the date on which it happened', async () => {
    const lot = await lotOf(await town.material());
    const when = town.in({ days: 1 }).slice(0, 16);
    await town.passes({ days: 5, hours: 12 });
    [kim, lee, mara] = [
      await browserOf(town.service, town.kim.id),
      await browserOf(town.service, town.lee.id),
      await browserOf(town.service, town.mara.id),
    ];
    const sold = await soldOnPage(kim, lot, { to: ':new', newParty: 'Mosaicist', when });
    expect((await kim.open(sold)).text).toContain('Mosaicist 4 days so far');
  });

  test('that was only offered can be completed by a keeper', async () => {
    const to = await town.makes(town.kim, 'POST /parties', { kind: 'external', name: 'Potter' });
    const lot = await lotOf(await town.material());
    await kim.send(`${lot}/offers`, { to, passes: 'custody' });
    await kim.send(actionIn((await kim.open(lot)).html, 'collection'));
    expect((await kim.open(lot)).text).toContain('Entered by Kim, not confirmed by Potter.');
    await sellOnPage(kim, lot, { to });
    expect((await kim.open(lot)).text).toContain('held and owned by Potter');
  });
});

const load = { amount: '50', unit: 'KGM', source: '', newSource: 'Quay', into: '' };
const placeNamed = async (name: string) =>
  (await town.reads<{ rows: { key: string; name: string; party: string }[] }>(town.kim, '/places')).rows.filter(
    (place) => place.name === name,
  );

describe('adding something that a form needs', () => {
  test('a material is added with its first load, once, and a wrong waste code keeps what was typed', async () => {
    const typed = { ...load, owner: town.community, place: town.place, material: ':new', newMaterial: 'Lead pipe' };
    const wrong = await kim.send('/intakes', { ...typed, wasteCode: '17' });
    expect(wrong).toMatchObject({ status: 400, html: expect.stringContaining('value="Lead pipe"') });
    for (const newMaterial of ['Lead pipe', 'lead PIPE']) {
      const { location } = await kim.send('/intakes', { ...typed, newMaterial, wasteCode: '17 04 03' });
      expect((await kim.open(location ?? '')).text).toContain('50 kg of lead pipe');
    }
    expect(await town.reads(town.kim, '/materials/lead-pipe')).toMatchObject({ wasteCode: '170403' });
  });

  test('a place is added while moving or packing a lot', async () => {
    const lot = await lotOf(await town.material());
    await kim.send(`${lot}/change/move`, { place: ':new', newPlace: 'Cellar' });
    expect((await kim.open(lot)).text).toContain('Place: Cellar ·');
    const packed = { name: 'Crate', 'lots[]': lot.slice('/lots/'.length), place: ':new', newPlace: 'Loft' };
    const { location } = await kim.send('/containers', packed);
    await kim.send(`${location}/moves`, { place: ':new', newPlace: 'cellar' });
    expect((await kim.open(lot)).text).toContain('Place: Cellar ·');
    expect(await placeNamed('Loft')).toMatchObject([{ party: town.community }]);
  });

  test('adding a material on its own page leads back to where the person came from', async () => {
    expect((await kim.send('/materials', { name: 'Tin' })).location).toBe('/materials');
    expect((await kim.send('/materials', { name: 'Zinc', to: '/yard' })).location).toBe('/yard');
    expect((await kim.send('/materials', { name: 'Brass', to: '//elsewhere.example' })).location).toBe('/');
  });
});

test('a yard added with a steward’s first load belongs to the community, not to her', async () => {
  const zara = await browserOf(town.service, town.zara.id);
  const typed = { ...load, material: await town.material(), owner: town.community, custodian: town.zara.id };
  expect((await zara.send('/intakes', { ...typed, place: '', newPlace: 'The yard' })).status).toBe(303);
  expect(await placeNamed('The yard')).toMatchObject([{ party: town.community }]);
});

test('a keeper takes in a load at a facility that nobody represents, and records a run that makes a new product', async () => {
  const kiln = await town.party('facility', 'Kiln');
  const place = optionIn((await lee.open('/yard/take-in')).html, 'Kiln');
  const typed = { ...load, material: await town.material(), owner: town.community, custodian: '', place };
  const lot = (await lee.send('/intakes', typed)).location ?? '';
  expect((await lee.open(lot)).text).toMatch(/held by Kiln.*Record a run/);
  const run = {
    [`inputs.${lot.slice('/lots/'.length)}.amount`]: '50',
    'outputs.0.material': ':new',
    'outputs.0.name': 'Tiles',
    'outputs.0.amount': '50',
  };
  expect((await mara.send(`/facilities/${kiln}/runs`, run)).status).toBe(403);
  const { location } = await lee.send(`/facilities/${kiln}/runs`, run);
  expect((await lee.open(location ?? '')).text).toContain('50 kg of tiles');
  expect((await lee.send(`/facilities/${kiln}/description`, { type: 'district', state: 'in-use' })).status).toBe(403);
});

test('an offer to a facility that nobody represents is a task for the keepers, who can accept it', async () => {
  const zara = await browserOf(town.service, town.zara.id);
  const lot = `/lots/${await town.lot(await town.material('Clay'), 7, { custodian: town.zara.id })}`;
  await zara.send(`${lot}/handover`, {
    to: await town.party('facility', 'Tile press'),
    unit: 'KGM',
    passes: 'custody',
  });
  expect((await lee.open('/')).html).toContain(`href="${lot}"`);
  const arrival = /href="(\/transfers\/[^"]+\/arrival)"/.exec((await lee.open(lot)).html)?.[1] ?? '';
  expect((await lee.open(arrival)).html).not.toContain('on-behalf-of');
  await lee.send(arrival, { arrived: '7' });
  expect((await lee.open(lot)).text).toContain('held by Tile press');
});

test('under a two-person clause, another keeper confirms a sale on its page, and its return on the lot’s', async () => {
  const gold = await town.material('Gold');
  await town.enacts('in-pairs', [{ kind: 'two-person', id: 'two', materials: [gold], second: 'keeper' }]);
  const lot = await lotOf(gold);
  await sellOnPage(kim, lot, { to: ':new', newParty: 'Goldsmith' });
  expect((await kim.open(lot)).text).toContain('takes effect once a second person confirms it');
  const [sale] = /\/sales\/[\w-]{36}/.exec((await lee.open(lot)).html)!;
  await lee.send(actionIn((await lee.open(sale)).html, 'confirmation'));
  expect((await kim.open(lot)).text).toContain('held and owned by Goldsmith');
  await kim.send(`${lot}/return`, { place: town.place, passes: 'ownership-and-custody' });
  await lee.send(actionIn((await lee.open(lot)).html, 'confirmation'));
  expect((await kim.open(lot)).text).toMatch(/held and owned by all of us.*Place: East yard/);
});

describe('a correction', () => {
  test('of a place’s name shows on the lots there, and on loads added later', async () => {
    const typed = { ...load, material: await town.material(), owner: town.community, place: '' };
    const heap = (await kim.send('/intakes', { ...typed, newPlace: 'Nroth bay' })).location ?? '';
    const place = `/places/${(await placeNamed('Nroth bay'))[0]?.key}`;
    expect((await mara.open(`${place}/name`)).text).toContain('Ask a keeper or a steward.');
    expect((await kim.send(`${place}/name`, { name: 'east YARD' })).status).toBe(409);
    await kim.send(`${place}/name`, { name: 'North bay' });
    await kim.send('/intakes', { ...typed, into: heap.slice('/lots/'.length) });
    const part = (await kim.send(`${heap}/change/split`, { amount: '1' })).location ?? '';
    for (const lot of [heap, part]) expect((await kim.open(lot)).text).toContain('Place: North bay ·');
  });

  test('of a load’s source reaches its parts, its trace and the totals', async () => {
    const material = await town.material();
    const lot = await lotOf(material);
    await town.does(town.kim, `POST ${lot}/corrections`, { quantity: kg(90) });
    const part = (await kim.send(`${lot}/change/split`, { amount: '1' })).location ?? '';
    expect((await kim.send(`${part}/source`, { provenance: 'The market' })).status).toBe(422);
    expect((await mara.send(`${lot}/source`, { provenance: 'The market' })).status).toBe(403);
    await kim.send(`${lot}/source`, { provenance: 'The market' });
    for (const page of [lot, part, `${part}/trace`]) {
      const { text } = await kim.open(page);
      expect([text.includes('The market'), text.includes('Door to door')]).toEqual([true, false]);
    }
    const { sources } = await town.reads<{ sources: { material: string }[] }>(town.kim, '/flows');
    expect(sources.filter((one) => one.material === material)).toEqual([
      { material, source: 'The market', quantity: kg(90) },
    ]);
  });

  test('of a material’s name shows the former one, and waits for a second steward once a protocol names it', async () => {
    const code = await town.material('Slik');
    const material = `/materials/${code}`;
    await kim.send(`${material}/name`, { name: 'Silk' });
    expect((await mara.open(material)).text).toMatch(/Silk.*Formerly “Slik”/);

    await town.enacts('silk-stays', [
      { kind: 'untouchable', id: 'stays', materials: [code], parties: 'all-external', exceptions: [] },
    ]);
    const zara = await browserOf(town.service, town.zara.id);
    const oren = await browserOf(town.service, town.oren.id);
    expect((await kim.send(`${material}/name`, { name: 'Sand' })).status).toBe(403);
    await zara.send(`${material}/name`, { name: 'Sand' });
    await oren.send(`${material}/name`, { name: 'Silk' });
    expect((await oren.open(material)).text).not.toContain('Sand');
    await zara.send(`${material}/name`, { name: 'Raw silk' });
    expect((await zara.send(`${material}/name`, { name: 'Raw silk' })).status).toBeGreaterThanOrEqual(400);
    expect((await oren.open('/')).text).toContain('wants to rename “Silk” to “Raw silk”');
    await oren.send(`${material}/name`, { name: 'Raw silk' });
    expect((await mara.open(material)).text).toMatch(/Raw silk.*Formerly “Slik” and “Silk”/);
  });
});

test('a report is filed from its task or its lot, and by a keeper for a buyer without an account', async () => {
  const material = await town.material();
  await town.enacts('tell-us', [
    { kind: 'reporting', id: 'monthly', report: 'what became of it', materials: [material], every: { days: 30 } },
  ]);
  const sold = await lotOf(material);
  await sellOnPage(kim, sold, { to: ':new', newParty: 'Foundry' });
  const held = `/lots/${await town.lot(material, 5, { custodian: town.mara.id })}`;
  await town.passes({});
  const formOn = async (reader: Browser, page: string) =>
    /href="(\/reports\/due\/[^"]+)"/.exec((await reader.open(page)).html)?.[1];

  const hers = await formOn(mara, held);
  const theirs = await formOn(kim, sold);
  expect([await formOn(mara, '/'), await formOn(kim, '/'), await formOn(mara, sold)]).toEqual([
    hers,
    theirs,
    undefined,
  ]);
  expect((await kim.send(hers ?? '', { statement: 'All there.' })).status).toBe(403);
  await mara.send(hers ?? '', { statement: 'It is in my shed.' });
  await kim.send(theirs ?? '', { statement: 'They melted half.' });
  expect((await lee.open('/reports')).text).toMatch(
    /Foundry: .* Filed by Kim .* They melted half\..* It is in my shed\./,
  );
});
