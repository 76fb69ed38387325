// Answering an incident over HTTP: its countdown, who does what, and the hold on its lots.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { PRESETS } from '#web/pages/community/founding/presets.ts';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';

journey();

let town: TownWithYard;
let kim: Browser, mara: Browser, zara: Browser;
let material: string;

beforeAll(async () => {
  town = await openTownWithYard();
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara, zara] = [await signIn(town.kim), await signIn(town.mara), await signIn(town.zara)];
  material = await town.material();
});
afterAll(() => town.close());

async function alarmAt(name: string) {
  const place = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  const incident = await town.makes(town.mara, 'POST /incidents', { site: place, kind: 'heat' });
  return { place, incident, path: `/incidents/${incident}` };
}

const logged = (type: string) =>
  town.service.service.stores.log
    .readAll(0, 10_000)
    .flatMap((one) => toRecordedEvent(catalogue, one) ?? [])
    .filter((event) => event.type === type);

const refusalOf = async (...request: Parameters<TownWithYard['tries']>) => (await town.tries(...request)).body['name'];

describe('a countdown', () => {
  test('says what is lost at zero, runs out, and can be set again and stopped', async () => {
    const { path } = await alarmAt('Reactor');
    const form = `${path}/countdown/set`;
    expect((await mara.open(path)).html).toContain(`href="${form}"`);
    const late = await mara.send(form, { loss: 'The culture dies', endsAt: '2001-01-01T10:00' });
    expect(late.text).toContain('This time has already passed');
    expect(fieldsOn(late.html, form)).toMatchObject({ loss: 'The culture dies' });

    await mara.send(form, { ...fieldsOn((await mara.open(form)).html, form), loss: 'The culture dies' });
    await town.passes({ minutes: 20 });
    expect((await kim.open(path)).text).toMatch(/Time left 0 h 40 min .* The culture dies/);
    const before = await town.head();
    await town.passes({ hours: 1 });
    expect((await kim.open(path)).text).toContain('The time ran out');

    await kim.send(form, { ...fieldsOn((await kim.open(form)).html, form), loss: 'The tank cracks' });
    await kim.send(`${path}/countdown/end`);
    expect((await kim.open(path)).text).toMatch(/stopped in time .* The tank cracks/);
    const past = await kim.open(`${path}?asOf=${before}`);
    expect(past.text).toContain('The culture dies');
    expect(past.html).not.toContain(form);
  });
});

describe('a task', () => {
  async function added(path: string, title: string): Promise<string> {
    await kim.send(`${path}/tasks/new`, { title });
    return /action="([^"]+)\/take"/.exec((await kim.open(path)).html)?.[1] ?? '';
  }

  test('is corrected from More, which lists the tasks if there are several', async () => {
    const { path } = await alarmAt('Pump house');
    expect((await mara.open(path)).html).not.toContain('/correction');
    const task = await added(path, 'Fetch sand');
    expect((await mara.open(path)).html).toContain(`<a href="${task}/correction">Correct the task</a>`);
    await added(path, 'Fetch rope');
    const { text, html } = await mara.open(path);
    expect(text).toMatch(/More .*Correct a task Fetch sand Fetch rope/);
    expect(text).not.toContain('Correct this');
    expect(html).toContain(`<a href="${task}/correction">Fetch sand</a>`);
    expect((await mara.open(`${path}?asOf=${(await town.head()) - 1}`)).html).not.toContain('/correction');
  });

  test('is taken by one person, who reports and finishes it', async () => {
    const { path } = await alarmAt('Cold store');
    const task = await added(path, 'Fetch <b>ice</b>');
    await mara.send(`${task}/take`, fieldsOn((await mara.open(path)).html, `${task}/take`));
    expect((await kim.send(`${task}/take`, { minutes: '10' })).text).toContain('Somebody has already taken this task');
    expect((await kim.open(`${task}/report`)).text).toContain('This task is not yours');
    expect((await mara.open('/')).text).toContain('Your task: Fetch <b>ice</b>');

    await town.passes({ minutes: 25 });
    await mara.send(`${task}/report`, { report: 'The market is shut.', minutes: '30' });
    await town.passes({ minutes: 25 });
    expect((await kim.open(path)).text).toMatch(/Mara will report by .* “The market is shut.”/);
    await mara.send(`${task}/finish`);
    expect((await kim.open(path)).text).toContain('Done. Mara');
    expect((await mara.open('/')).text).not.toContain('Your task');
  });

  test('opens again when no report comes, and Today tells its taker and the others', async () => {
    const { path } = await alarmAt('Pump house');
    const task = await added(path, 'Shut the valve');
    await mara.send(`${task}/take`, { minutes: '10' });
    await town.passes({ minutes: 10 });
    expect((await mara.open('/')).text).toContain('“Shut the valve” is open again. You did not report by');
    expect((await kim.open('/')).text).toContain('“Shut the valve” is open again. Mara did not report by');
    expect(logged('IncidentTaskOverdue').map((event) => catalogue.audienceOf(event))).toEqual([['community']]);

    await kim.send(`${task}/take`, { minutes: '10' });
    expect((await mara.open('/')).text).not.toContain('is open again');
    await kim.send(`${task}/give-back`);
    expect((await mara.open(path)).text).toContain('Shut the valve Nobody yet.');
  });

  test('is corrected by any member, and keeps its taker, its deadline and, for its author, its earlier wording', async () => {
    const { path } = await alarmAt('Wash house');
    const task = await added(path, 'Open the blue tap');
    await mara.send(`${task}/take`, { minutes: '10' });
    const form = `${task}/correction`;
    const fields = fieldsOn((await zara.open(form)).html, form);
    expect((await zara.send(form, fields)).status).toBe(303);
    await zara.send(form, { ...fields, title: 'Open the red tap' });
    expect((await mara.open('/')).text).toContain('Your task: Open the red tap');
    await town.passes({ minutes: 10 });
    await kim.send(`${task}/finish`);
    expect(logged('IncidentTaskOverdue').at(-1)?.data).toMatchObject({ title: 'Open the red tap' });

    await town.does(town.kim, `POST ${path}/closure`, { cause: 'Air in the pipe.' });
    await town.does(town.mara, `PUT ${task}`, { title: 'Open both taps' });
    expect((await kim.open(path)).text).toMatch(
      /Open both taps Done\. Kim.* Corrected by Mara (?!.*red tap).* by Kim .* the blue tap/,
    );
    expect(await refusalOf(town.rana, `PUT ${task}`, { title: 'Leave it' })).toBe('MayNotRespond');
  });

  test('is left alone once its incident is closed', async () => {
    const { path } = await alarmAt('Boiler room');
    const task = await added(path, 'Call the plumber');
    await mara.send(`${task}/take`, { minutes: '10' });
    const countdown = `${path}/countdown/set`;
    await kim.send(countdown, { ...fieldsOn((await kim.open(countdown)).html, countdown), loss: 'The boiler' });
    await town.does(town.kim, `POST ${path}/closure`, { cause: 'A stuck valve.' });
    expect((await kim.open(path)).text).toContain('The incident was closed before the time ran out');
    await town.passes({ hours: 1 });
    expect((await kim.open(path)).text).toContain('Call the plumber Not finished when the incident was closed.');
    expect(logged('IncidentTaskOverdue').filter(({ data }) => task.endsWith((data as { task: string }).task))).toEqual(
      [],
    );
    expect((await mara.send(`${task}/finish`)).text).toContain('This incident has been closed');
  });

  test('is for members only', async () => {
    const { path } = await alarmAt('Office');
    expect(await refusalOf(town.rana, `POST ${path}/tasks`, { title: 'Open the gate' })).toBe('MayNotRespond');
    expect((await town.tries(town.rana, `GET ${path}/response`)).status).toBe(404);
  });
});

describe('a hold', () => {
  const takeIn = (place: string) => {
    const { community: owner } = town;
    const load = { material, quantity: kg(100), provenance: 'Quay', owner, custodian: owner, place };
    return town.makes(town.kim, 'POST /intakes', load);
  };
  const offer = (lot: string) => refusalOf(town.kim, `POST /lots/${lot}/offers`, { to: town.loom, passes: 'custody' });

  test('is enabled in both founding presets, and is listed as a rule on the charter’s page', async () => {
    expect(PRESETS.map(({ rules }) => rules.holds)).toEqual([true, true]);
    expect((await mara.open('/charter')).text).toContain('a keeper or guardian can put the lots at its place on hold');
    expect((await mara.open('/charter/rules/holds')).status).toBe(200);
  });

  test('lets lots be moved to safety and counted, and nothing else, until a steward lifts it', async () => {
    const { place, path } = await alarmAt('Copper shed');
    const lot = await takeIn(place);
    const offered = await takeIn(place);
    const elsewhere = await takeIn(town.place);
    const terms = { to: town.meridian, passes: 'custody' };
    const transfer = await town.makes(town.kim, `POST /lots/${offered}/offers`, terms);
    const accept = `POST /lots/${offered}/offers/${transfer}/acceptance`;
    const offersHold = async (who: Browser) => (await who.open(path)).html.includes(`href="${path}/hold"`);
    expect([await offersHold(kim), await offersHold(mara)]).toEqual([true, false]);
    expect((await mara.send(`${path}/hold`, { hours: '72' })).text).toContain('Only a keeper or a guardian');
    expect((await kim.send(`${path}/hold`, { hours: '73' })).status).toBe(400);
    await kim.send(`${path}/hold`, { hours: '72' });

    for (const path of ['/lots', '/defence'])
      expect((await mara.open(path)).text).toMatch(/One hold is in force\. See what is locked now/);
    expect((await mara.open('/barriers')).text).toMatch(/One hold is in force.*The lots at Copper shed/);
    expect((await new Browser(town.service.url).open('/barriers')).text).not.toContain('Copper shed');
    const { text } = await kim.open(`/lots/${lot}`);
    expect(text).toMatch(/Move it to safety .* On hold\. Kim put the lots at Copper shed on hold until /);
    expect((await kim.open(`/lots/${lot}`)).html).not.toMatch(/#hand-over|\/sale"|change\/split/);
    expect((await kim.send(`/lots/${lot}/offers`, terms)).html).toMatch(
      /id="mend".{0,40}Kim put the lots at Copper shed/,
    );
    const sale = await kim.open(`/lots/${lot}/sale`);
    expect([sale.text.includes('On hold. Kim put'), sale.html.includes('name="to"')]).toEqual([true, false]);
    expect((await sellOnPage(kim, lot, { to: ':new', newParty: 'Kray' })).text).toContain('Kim put the lots');
    expect((await kim.open('/parties')).text).not.toContain('Kray');
    expect(await refusalOf(town.rana, accept)).toBe('LotOnHold');
    expect(await refusalOf(town.kim, `POST /lots/${elsewhere}/merges`, { lots: [lot] })).toBe('LotOnHold');

    await town.does(town.kim, 'POST /counts', { place, lots: [{ lot, quantity: kg(90) }] });
    await town.does(town.kim, `POST /lots/${lot}/moves`, { place: town.place });
    expect([await offer(lot), await offer(elsewhere)]).toEqual(['LotOnHold', undefined]);
    expect((await mara.open(path)).text).toMatch(/2 lots are on hold .* Moved to safety Glass 90 kg · East yard/);

    const lift = /href="(\/holds\/[^"]+)"/.exec((await zara.open(path)).html)?.[1] ?? '';
    expect((await kim.send(lift)).text).toContain('Only a steward can lift a hold');
    await zara.send(lift);
    expect([await offer(lot), await refusalOf(town.rana, accept)]).toEqual([undefined, undefined]);
    expect((await mara.open(path)).text).toContain('Zara lifted it early.');
    expect((await mara.open('/barriers')).text).toContain('Nothing is locked now.');
  });

  test('that has run out leaves members a warning on its lots and their forms, until the incident is closed', async () => {
    const { place, path } = await alarmAt('Vat room');
    const [lot, moved, elsewhere] = [await takeIn(place), await takeIn(place), await takeIn(town.place)];
    const warns = async (page: string, who = kim) =>
      (await who.open(page)).html.includes('The hold at Vat room ran out');
    await kim.send(`${path}/hold`, { hours: '1' });
    await town.does(town.kim, `POST /lots/${moved}/moves`, { place: town.place });
    expect(await warns(`/lots/${lot}`)).toBe(false);
    await town.passes({ hours: 1 });
    const forms = ['', '/handover', '/sale', '/loan', '/change/used', '/sorting'].map((form) => `/lots/${lot}${form}`);
    const pages = [...forms, `/lots/${moved}`, `/places/${place}`, '/sales/new', '/yard/hand-over'];
    for (const page of pages) expect([page, await warns(page)]).toEqual([page, true]);
    expect([await warns(`/lots/${lot}`, mara), await warns(`/lots/${elsewhere}`)]).toEqual([true, false]);
    await town.does(town.kim, `POST /lots/${moved}/offers`, { to: town.meridian, passes: 'custody' });
    expect(await warns(`/lots/${moved}`, await browserOf(town.service, town.rana.id))).toBe(false);
    await kim.send(`${path}/closure`, { cause: 'A stuck fan.' });
    for (const page of pages) expect([page, await warns(page)]).toEqual([page, false]);
  });

  test('is shown in the yard, which adds no load to a heap on hold', async () => {
    const { place, path } = await alarmAt('Tin store');
    const lot = await takeIn(place);
    const heaps = async () => (await kim.open(`/yard/take-in?material=${material}`)).html;
    expect(await heaps()).toContain(`<option value="${lot}"`);
    await kim.send(`${path}/hold`, { hours: '1' });
    expect(await heaps()).not.toContain(`<option value="${lot}"`);
    const { text, html } = await kim.open('/yard/hand-over');
    expect(text).toMatch(/Tin store ?, on hold/);
    expect(html).toContain('Kim put the lots at Tin store on hold');
  });

  test('refuses what a phone recorded offline before it, and says who ordered it', async () => {
    const { place, path } = await alarmAt('Weighbridge');
    const lot = await takeIn(place);
    const occurredAt = town.in({});
    await town.passes({ minutes: 5 });
    await kim.send(`${path}/hold`, { hours: '1' });
    const entry = { kind: 'offer', material, quantity: kg(100), lot, body: { to: town.loom, passes: 'custody' } };
    const { body } = await town.tries(
      town.kim,
      'POST /yard/entries',
      { keeper: town.kim.id, occurredAt, ...entry },
      { headers: { accept: 'text/html', 'idempotency-key': randomUUID() } },
    );
    expect(body).toMatchObject({ state: 'refused', why: expect.stringContaining('Kim put the lots at Weighbridge') });
  });

  test('keeps the yard from registering a new buyer whose sale it would refuse', async () => {
    const { place, path } = await alarmAt('Back gate');
    const lot = await takeIn(place);
    await kim.send(`${path}/hold`, { hours: '1' });
    const sale = { newParty: 'Night Haulage', body: { to: ':new', passes: 'ownership-and-custody' } };
    const { body } = await town.tries(
      town.kim,
      'POST /yard/entries',
      { keeper: town.kim.id, occurredAt: town.in({}), kind: 'offer', material, quantity: kg(100), lot, ...sale },
      { headers: { accept: 'text/html', 'idempotency-key': randomUUID() } },
    );
    expect(body).toMatchObject({ state: 'refused', why: expect.stringContaining('Kim put the lots at Back gate') });
    expect(JSON.stringify(await town.reads(town.kim, '/parties'))).not.toContain('Night Haulage');
  });

  test('ends by itself, and only a vote repeats it within 30 days', async () => {
    const { place, path } = await alarmAt('Glass bunker');
    const lot = await takeIn(place);
    const moved = await takeIn(place);
    const hold = await town.makes(town.kim, `POST ${path}/holds`, { hours: 2 });
    await town.does(town.kim, `POST /lots/${moved}/moves`, { place: town.place });
    expect(await refusalOf(town.lee, `POST ${path}/holds`, { hours: 2 })).toBe('OnHoldAlready');
    await town.passes({ hours: 2 });
    await town.does(town.kim, `POST /lots/${lot}/splits`, { parts: [kg(1)] });

    await town.does(town.kim, `POST ${path}/closure`, { cause: 'The sun.' });
    const next = `/incidents/${await town.makes(town.mara, 'POST /incidents', { site: place, kind: 'break-in' })}`;
    expect(await refusalOf(town.lee, `POST ${next}/holds`, { hours: 2 })).toBe('HoldNeedsVote');
    expect((await kim.open(next)).html).toContain(`href="/proposals/new?kind=repeat-hold&amp;hold=${hold}"`);
    const form = await kim.open(`/proposals/new?kind=repeat-hold&hold=${hold}`);
    const drafted = await kim.send('/proposals', { ...fieldsOn(form.html, '/proposals'), prose: 'Again.' });
    const proposal = drafted.location?.replace('/preview', '') ?? '';
    for (const page of [proposal, `${proposal}/preview`])
      expect((await mara.open(page)).text).toMatch(/Repeat a hold.*It covers the lots at Glass bunker/);
    await town.does(town.kim, `POST ${proposal}/submission`);
    await town.does(town.zara, `POST ${proposal}/admission`);
    const { text, html } = await new Browser(town.service.url).open(proposal);
    expect(text).toContain('The hold is repeated for 72 hours');
    expect(html).not.toContain('Glass bunker');

    expect((await town.decides({ kind: 'repeat-hold', hold })).page).toMatchObject({ state: 'enacted' });
    expect([await offer(lot), await offer(moved)]).toEqual(['LotOnHold', 'LotOnHold']);
    expect((await kim.open(`/lots/${moved}`)).text).toContain('A vote put the lots at Glass bunker on hold until');
    expect(logged('HoldRepeated').map((event) => catalogue.audienceOf(event))).toEqual([['community']]);

    await town.passes({ days: 30 });
    expect(await refusalOf(town.lee, `POST ${next}/holds`, { hours: 2 })).toBeUndefined();
  });
});
