// The network over HTTP: the map, a barrier chosen on it, and the check at a gate.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { ANY_OUTSIDER } from '#custody';
import type { GateCheck } from '#defence/network';
import { journey } from '../../../../support/journey.ts';
import { browserOf, Browser } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
let kim: Browser, mara: Browser, lee: Browser;
let shed: string, quay: string, deepwell: string;

beforeAll(async () => {
  town = await openTownWithYard();
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara, lee] = [await signIn(town.kim), await signIn(town.mara), await signIn(town.lee)];
  for (const name of ['Glass', 'Copper', 'Timber', 'Silk', 'Slate'])
    await town.does(town.kim, 'POST /materials', { material: name.toLowerCase(), name, productClass: 'reclaimed' });
  [shed, quay] = [await addPlace('Shed <b>'), await addPlace('Quay')];
  deepwell = await town.party('external', 'Deepwell');
});
afterAll(() => town.close());

const addPlace = (name: string, party = town.community) => town.makes(town.kim, 'POST /places', { name, party });
const move = (lot: string, place: string) => town.does(town.kim, `POST /lots/${lot}/moves`, { place });
const head = () => town.service.service.stores.log.head().position;
const pictureIn = (html: string) => /<svg class="net-map.*?<\/svg>/s.exec(html)?.[0];

/** The address of the first link with this text or label. */
function linkIn(html: string, name: string): string {
  const link = [...html.matchAll(/<a ((?:"[^"]*"|[^">])*)>([^<]*)/g)].find(
    ([, tag, text]) => text === name || tag?.includes(`"${name}"`),
  );
  const href = /href="([^"#]*)/.exec(link?.[1] ?? '')?.[1];
  if (href === undefined) throw new Error(`there is no link "${name}"`);
  return href.replaceAll('&amp;', '&');
}

async function placeNamed(name: string) {
  const { rows } = await town.reads<{ rows: { name: string }[] }>(town.mara, '/network');
  return rows.find((row) => row.name === name);
}

const atTheGate = async (label: string, to = '', asOf = '') =>
  (await mara.open(`/network/gate?${new URLSearchParams({ label, to, ...(asOf && { asOf }) }).toString()}`)).text;

describe('the map', () => {
  test('is for members', async () => {
    const visitor = new Browser(town.service.url);
    const outsider = await browserOf(town.service, town.rana.id);
    for (const path of ['/network', '/network/gate?label=x']) {
      expect([(await visitor.open(path)).status, (await outsider.open(path)).status]).toEqual([303, 403]);
      expect((await town.tries(town.rana, `GET ${path}`)).status).toBe(403);
    }
  });

  test('explains how to get started while there are no places or no loads', async () => {
    const { rows } = await town.reads<{ rows: [{ since: number }] }>(town.mara, '/places');
    const founded = rows[0].since - 1;
    expect((await mara.open(`/network?asOf=${founded}`)).text).toContain('There are no places on the map yet');
    expect((await mara.open('/network')).text).toContain('A thread grows here whenever a lot is moved');
  });

  test('draws a thread for each load, and the same picture for the same data', async () => {
    const lot = await town.lot('glass', 100);
    for (const place of [shed, town.place, shed]) await move(lot, place);
    const { html, text } = await mara.open('/network');
    expect(text).toContain('3 loads have moved between our places. No barrier is in force.');
    expect(text).toMatch(/Shed <b> .*Stores glass\. Loads to and from East yard \(3\)\./);
    expect(/class="thread" d="([^"]*)"/.exec(html)?.[1]?.match(/M/g)).toHaveLength(3);
    expect(pictureIn((await kim.open('/network')).html)).toBe(pictureIn(html));
  });

  test('follows a lot that is split, merged, used up or sold', async () => {
    const bay = await addPlace('Bay');
    const heap = await town.lot('slate', 10, { location: 'Bay' });
    const load = await town.lot('slate', 5, { location: 'Bay' });
    await town.does(town.kim, `POST /lots/${heap}/merges`, { lots: [load] });
    const part = await town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(4)] });
    expect(await placeNamed('Bay')).toMatchObject({ key: bay, loads: 0, stored: [{ material: 'slate', lots: 2 }] });
    await town.does(town.kim, `POST /lots/${part}/write-offs`, { cause: 'used', reason: 'Roof' });
    const transfer = await town.makes(town.kim, `POST /lots/${heap}/offers`, { to: town.meridian, passes: 'custody' });
    const place = await addPlace('Smelter', town.meridian);
    await town.does(town.rana, `POST /lots/${heap}/offers/${transfer}/acceptance`, { place });
    expect(await placeNamed('Bay')).toMatchObject({ loads: 0, stored: [] });
    expect(await placeNamed('Smelter')).toBeUndefined();
    expect((await town.tries(town.kim, `PUT /places/${place}/gate`, { gate: true })).status).toBe(422);
  });

  test('has the gates that keepers mark, and tells other members who can', async () => {
    const marking = (gate: string) => ({ place: quay, 'gate:boolean': gate });
    expect((await mara.open('/network')).text).toContain('Keepers and stewards can mark a place as a gate.');
    expect((await mara.send('/network/gates', marking('true'))).text).toContain('Only keepers and stewards');
    await kim.send('/network/gates', marking('true'));
    expect(await placeNamed('Quay')).toMatchObject({ gate: true });
    expect((await mara.open('/network')).html).toContain('aria-label="Choose Quay (gate)"');
    await kim.send('/network/gates', marking('false'));
    expect(await placeNamed('Quay')).toMatchObject({ gate: false });
    expect((await mara.open(`/record?about=${quay}`)).text).toMatch(/Kim marked Quay as a gate/);
  });
});

describe('choosing places', () => {
  test('leads to a proposal while there is no guardian', async () => {
    const chosen = await mara.open(linkIn((await mara.open('/network')).html, 'Choose Shed &lt;b>'));
    expect(chosen.text).toContain('Stored at Shed <b>: glass. A barrier covers these materials everywhere');
    expect(chosen.text).toContain('The community has no guardian');
    const { html } = await mara.open(linkIn(chosen.html, 'Propose a barrier'));
    expect(fieldsOn(html, '/proposals')).toMatchObject({ kind: 'raise-barrier', 'scope.materials.glass': 'true' });
  });

  test('never offers a barrier over everything for an empty place', async () => {
    const { text } = await mara.open(`/network?places=${quay},nonsense`);
    expect(text).toContain('Nothing is stored at Quay.');
    expect(text).not.toContain('Propose a barrier');
  });

  test('fills in a guardian’s order, and the map then shows what it protects', async () => {
    await town.decides({ kind: 'grant-role', person: town.lee.id, role: 'guardian' });
    await Promise.all([town.lot('glass', 1), town.lot('timber', 1)]);
    const path = `/network?places=${shed}`;
    expect((await mara.open(path)).text).toContain('A guardian can order a barrier at once. Ask Lee.');
    const { html } = await lee.open(linkIn((await lee.open(path)).html, 'Order a barrier'));
    const order = { ...fieldsOn(html, '/barriers/new'), title: 'Glass stays', reasons: 'Barges.' };
    expect((await lee.send('/barriers/new', order)).status).toBe(303);
    const { text } = await mara.open('/network');
    expect(text).toMatch(/Glass stays In force until .* It applies to glass /);
    expect(text).toMatch(/East yard partly protected .* Shed <b> protected/);
  });
});

describe('at a gate', () => {
  test('a barrier stops a lot from when it is raised, and the check records nothing', async () => {
    const lot = await town.lot('copper', 5);
    const before = head();
    const scope = { materials: ['copper'], parties: 'all-external', exceptions: [deepwell] };
    await town.does(town.lee, 'POST /barriers', {
      title: 'No copper',
      scope,
      reasons: 'Raids.',
      until: town.in({ days: 2 }),
    });
    const position = await town.passes({});
    for (const to of ['', town.meridian])
      expect(await atTheGate(lot, to)).toMatch(/leave\? No Lot .*“No copper”.*“Raids\.”/);
    expect(await atTheGate(lot, deepwell)).toMatch(/leave\? Not yet Lot .* Nobody has handed it over/);
    expect(await atTheGate(lot, '', String(before))).toContain('leave? Not yet');
    expect(head()).toBe(position);
  });

  test('a label can be scanned or typed, and a wrong one comes back as it was typed', async () => {
    const lot = await town.lot('timber', 7);
    for (const label of [`https://town.example/lots/${lot}`, `${lot.slice(0, 4)} ${lot.slice(4, 8)}`.toUpperCase()])
      expect(await atTheGate(label)).toMatch(/leave\? Not yet Lot .* 7.kg of timber/);
    const { status, html, text } = await mara.open('/network/gate?label=0000+zz');
    expect([status, text.includes('No lot or container has this label'), html.includes('value="0000 zz"')]).toEqual([
      404,
      true,
      true,
    ]);
  });

  test('page and API say Yes only after the handover', async () => {
    const alone = await town.lot('timber', 4);
    const packed = await town.lot('timber', 6);
    const crate = await town.makes(town.kim, 'POST /containers', {
      name: 'Crate 2',
      place: town.place,
      lots: [packed],
    });
    for (const label of [alone, crate]) {
      expect(await atTheGate(label)).toMatch(/leave\? Not yet .* Nobody has handed it over/);
      expect(await town.reads(town.mara, `/network/gate?label=${label}`)).toMatchObject({ answer: 'not-yet' });
    }
    const terms = { to: town.meridian, passes: 'custody' };
    await town.does(town.kim, `POST /lots/${alone}/handovers`, { ...terms, to: deepwell });
    const transfer = await town.makes(town.kim, `POST /containers/${crate}/offers`, terms);
    await town.does(town.rana, `POST /containers/${crate}/offers/${transfer}/acceptance`);
    for (const label of [alone, crate]) {
      expect(await atTheGate(label)).toMatch(/leave\? Yes .* has been handed over/);
      expect(await town.reads(town.mara, `/network/gate?label=${label}`)).toMatchObject({ answer: 'yes' });
    }
  });

  test('the page names the member who has borrowed a lot', async () => {
    const lot = await town.lot('timber', 2);
    const offer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
      to: town.mara.id,
      passes: 'custody',
      loan: {},
    });
    expect(await atTheGate(lot)).not.toContain('on loan');
    await town.does(town.mara, `POST /lots/${lot}/offers/${offer}/acceptance`);
    expect(await atTheGate(lot)).toContain('Mara, a member, has it on loan.');
  });

  test('a hold stops a lot', async () => {
    const site = await addPlace('Cellar');
    const lot = await town.lot('timber', 3, { location: 'Cellar' });
    const incident = await town.makes(town.kim, 'POST /incidents', { site, kind: 'break-in' });
    await town.does(town.kim, `POST /incidents/${incident}/holds`, { hours: 72 });
    expect(await atTheGate(lot)).toMatch(/leave\? No Lot .* Kim .* on hold/);
  });

  test('one lot stops its container', async () => {
    const lots = [await town.lot('timber', 2), await town.lot('glass', 3)];
    await town.does(town.kim, 'POST /containers', { name: 'Pallet 7', place: town.place, lots });
    const text = await atTheGate('pallet 7');
    expect(text).toMatch(/leave\? No Pallet 7 Lot .* of glass The barrier “Glass stays”/);
    expect(text).not.toContain('of timber');
  });

  test('a load that was handed over may go, until a barrier calls it back', async () => {
    const lot = await town.lot('slate', 9);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
    expect(await atTheGate(lot)).toMatch(/leave\? Not yet .* on offer to Meridian/);
    expect(await atTheGate(lot, deepwell)).toContain('leave? No');
    await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    expect(await atTheGate(lot)).toMatch(/leave\? Yes .* handed over to Meridian/);
    const scope = { materials: ['slate'], parties: 'all-external' };
    await town.does(town.lee, 'POST /barriers', {
      title: 'No slate',
      scope,
      reasons: 'Raids.',
      until: town.in({ days: 2 }),
    });
    expect(await atTheGate(lot)).toMatch(/leave\? No .*“No slate”/);
  });

  test('a lot that was sold, or that is stored for its owner, leaves with nobody else', async () => {
    const sold = await town.lot('timber', 9);
    const stored = await town.lot('timber', 9, { owner: deepwell });
    await town.does(town.kim, `POST /lots/${sold}/handovers`, { to: deepwell, passes: 'ownership-and-custody' });
    expect(await atTheGate(sold, deepwell)).toContain('leave? Yes');
    expect(await atTheGate(stored, deepwell)).toContain('leave? Not yet');
    for (const lot of [sold, stored]) {
      for (const to of [town.meridian, ANY_OUTSIDER])
        expect(await atTheGate(lot, to)).toMatch(/leave\? No .* It is for Deepwell/);
    }
    expect(await atTheGate(stored)).toContain('leave? Wait');
    await town.does(town.kim, `POST /lots/${stored}/offers`, { to: town.meridian, passes: 'custody' });
    expect(await atTheGate(stored, town.meridian)).toContain('leave? Not yet');
  });

  test('a rule against one outsider asks who is taking it, and then answers as the handover would', async () => {
    await town.enacts('no-silk', [
      { kind: 'untouchable', id: 'silk', materials: ['silk'], parties: [town.meridian], exceptions: [] },
    ]);
    const lot = await town.lot('silk', 4);
    const check = (query = '') => town.reads<GateCheck>(town.mara, `/network/gate?label=${lot}${query}`);
    expect(await check()).toMatchObject({ answer: 'wait', lots: [{ ground: 'depends' }] });
    for (const to of [deepwell, ANY_OUTSIDER]) expect(await check(`&to=${to}`)).toMatchObject({ answer: 'not-yet' });
    const { answer, lots } = await check(`&to=${town.meridian}`);
    const { body } = await town.tries(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
    expect(answer).toBe('no');
    expect(body).toMatchObject({ details: { clauses: lots[0]?.refusal?.details['clauses'] } });
  });

  test('a carrier who may not buy a lot waits until the offer says that it only carries it', async () => {
    const tin = await town.material('Tin');
    const barges = await town.party('carrier', 'Barges');
    await town.enacts('tin-stays', [
      { kind: 'untouchable', id: 'tin', materials: [tin], parties: 'all-external', exceptions: [], carriers: [barges] },
    ]);
    const lot = await town.lot(tin, 4);
    expect(await atTheGate(lot, barges)).toMatch(/leave\? Wait .* may be carried or stored, but not sold/);
    await town.does(town.kim, `POST /lots/${lot}/offers`, { to: barges, passes: 'custody' });
    expect(await atTheGate(lot)).toMatch(/leave\? Not yet .* on offer to Barges/);
  });

  test('a rule that shuts out pushy outsiders asks who is taking it', async () => {
    const zinc = await town.material('Zinc');
    const lead = await town.material('Lead');
    const closes = { attempts: 1, within: { days: 7 }, lasting: { days: 7 } };
    await town.enacts('watchful', [
      { kind: 'untouchable', id: 'lead', materials: [lead], parties: [town.meridian], exceptions: [] },
      { kind: 'barrier-response', id: 'shut', materials: [zinc, lead], closes },
    ]);
    const request = { party: town.meridian, material: lead, quantity: kg(1), purpose: 'Trade' };
    await town.tries(town.rana, 'POST /requests', request);
    const lot = await town.lot(zinc, 4);
    expect(await atTheGate(lot)).toContain('leave? Wait');
    expect(await atTheGate(lot, deepwell)).toContain('leave? Not yet');
  });
});
