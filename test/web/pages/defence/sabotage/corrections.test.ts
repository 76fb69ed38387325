// Putting a sabotage report right, and who then reads which wording.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Somebody } from '../../../../support/person.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
let kim: Browser, mara: Browser, agent: Browser;
let operator: Somebody;
let facility: string;

beforeAll(async () => {
  town = await openTownWithYard();
  facility = await town.makes(town.zara, 'POST /parties', { kind: 'facility', name: 'Digester' });
  operator = await town.representative(facility, 'Wilma');
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara, agent] = [await signIn(town.kim), await signIn(town.mara), await signIn(operator)];
});
afterAll(() => town.close());

const ACCUSATION = 'The valve is cut. I think it was Ugo.';

async function report(where: object = { facility }) {
  const path = `/sabotage/${await town.makes(town.mara, 'POST /sabotage', { ...where, statement: ACCUSATION })}`;
  const incident = (await kim.open(path)).location?.replace(/#.*/, '') ?? '';
  return { path, incident };
}

const printoutOf = async (path: string) =>
  /<article class="paper incident-account">.*<\/article>/s.exec((await kim.open(path)).html)?.[0];
const refusalOf = async (...request: Parameters<TownWithYard['tries']>) => (await town.tries(...request)).body['name'];

test('a correction keeps the witnesses and the state, and marks those who confirmed the earlier wording', async () => {
  const { path, incident } = await report({ newPlace: 'Shed' });
  await town.does(town.kim, `POST ${path}/corroborations`, {});
  const form = `${path}/correction`;
  expect((await kim.open(form)).text).toContain('Only its author can change a report');
  await mara.send(form, { ...fieldsOn((await mara.open(form)).html, form), statement: 'The valve is cut.' });
  await town.does(town.lee, `POST ${path}/corroborations`, {});
  expect(await town.reads(town.kim, path)).toMatchObject({
    state: 'confirmed',
    statement: 'The valve is cut.',
    corroborators: { rows: [{ isOfEarlierWording: true }, { isOfEarlierWording: false }] },
    wordings: [{ text: 'The valve is cut.' }],
  });
  expect((await kim.open(incident)).text).not.toContain('Ugo');
  expect((await mara.open(incident)).text).toMatch(
    /Confirmed by Kim.*had an earlier wording then.*no longer stand.*Ugo/,
  );
  expect(await printoutOf(incident)).toContain('The valve is cut.');
  expect(await printoutOf(incident)).not.toContain('Ugo');
});

test('withdrawn words reach no outsider and no printout, not even as of an earlier moment', async () => {
  const { path, incident } = await report();
  const before = `?asOf=${await town.head()}`;
  expect((await agent.open(path)).text).toContain('Ugo');
  await mara.send(`${path}/withdrawal`);
  expect(await refusalOf(town.mara, `DELETE ${path}/statement`)).toBe('StatementWithdrawnAlready');
  for (const moment of ['', before]) {
    for (const route of [path, '/sabotage'])
      expect(JSON.stringify(await town.reads(operator, route + moment))).toMatch(/^(?!.*Ugo).*"isWithdrawn":true/);
    for (const page of [path, '/sabotage', '/defence'])
      expect((await agent.open(page + moment)).text).toMatch(/^(?!.*Ugo).*(withdrew the words|Words withdrawn)/);
  }
  expect(await printoutOf(incident)).toMatch(/^(?!.*Ugo).*withdrew the words/s);
  expect((await kim.open(incident + before)).html).toMatch(/class="incident no-print".*Go back to today to print it/s);
  expect(await town.reads(town.kim, path + before)).toMatchObject({ statement: null });
  await town.does(town.mara, `PUT ${path}/statement`, { statement: 'The valve is cut.' });
  expect(await town.reads(operator, path)).toMatchObject({
    statement: 'The valve is cut.',
    isWithdrawn: false,
    wordings: [{ text: 'The valve is cut.' }],
  });
});

test('in printouts, a report that is made from an incident replaces the notes that it started with', async () => {
  const site = await town.makes(town.kim, 'POST /places', { name: 'Kiln', party: town.community });
  const incident = await town.makes(town.kim, 'POST /incidents', { site, kind: 'damage' });
  const path = `/incidents/${incident}`;
  const notes = (by: Somebody, text: string) => town.does(by, `POST ${path}/notes`, { text });
  await notes(town.mara, 'A white van left at midnight.');
  await town.does(town.mara, 'POST /sabotage', { site, statement: 'The lock is cut.' });
  await notes(town.mara, ACCUSATION);
  await notes(town.kim, 'The fan is off.');
  const form = await mara.open(`/sabotage/new?incident=${incident}`);
  expect(fieldsOn(form.html, '/sabotage')).toMatchObject({ incident, statement: ACCUSATION });
  await town.does(town.mara, 'POST /sabotage', { incident, statement: 'The valve is cut.' });
  expect(await printoutOf(path)).toMatch(/^(?!.*Ugo).*white van.*replaced this note.*fan is off.*valve is cut/s);
});

test('a report whose time is corrected is listed once, on its new day', async () => {
  const { path } = await report({ newPlace: 'Weir', occurredAt: town.in({ days: -40 }) });
  const listedOn = async (days: number) => {
    const period = `from=${town.in({ days: days - 1 }).slice(0, 10)}&to=${town.in({ days: days + 1 }).slice(0, 10)}`;
    const { rows } = await town.reads<{ rows: object[] }>(town.kim, `/sabotage?${period}`);
    expect((await kim.open(`/sabotage?${period}`)).text).toContain(rows.length === 0 ? 'no reports' : 'one report');
    return rows.length;
  };
  const correct = (days: number) =>
    [town.mara, `PUT ${path}/statement`, { statement: 'Cut.', occurredAt: town.in({ days }) }] as const;
  await town.does(...correct(-10));
  expect([await listedOn(-40), await listedOn(-10)]).toEqual([0, 1]);
  await town.does(...correct(-40));
  expect([await listedOn(-40), await listedOn(-10)]).toEqual([1, 0]);
  expect(await refusalOf(...correct(1))).toBe('HappenedAfterReport');
});

test('a report has its incident’s name, place and state on Defence and on the dashboard', async () => {
  const site = await town.makes(town.kim, 'POST /places', { name: 'Gatehouse', party: town.community });
  await town.does(town.kim, 'POST /incidents', { site, kind: 'break-in' });
  const { incident } = await report({ site });
  const name = 'Break-in and suspected sabotage at Gatehouse';
  expect((await kim.open('/dashboard')).text).toContain(`${name} Help`);
  expect((await agent.open('/dashboard')).text).not.toContain('Gatehouse');
  await town.does(town.kim, `POST ${incident}/closure`, { cause: 'Unknown.' });
  for (const page of ['/defence', '/dashboard']) {
    const { html } = await kim.open(page);
    expect(new RegExp(`Gatehouse.*?</li>`).exec(html)?.[0]).toContain('>Closed</span>');
    expect((await kim.open(page)).text).toContain(name);
  }
});

test('the form for a report refuses a date over a year back, and keeps the words', async () => {
  const filled = (days: number) => ({ place: facility, statement: ACCUSATION, when: town.in({ days }).slice(0, 16) });
  const refused = await mara.send('/sabotage', filled(-370));
  expect(refused.text).toContain('This is over a year before the report');
  expect(refused.html).toContain(ACCUSATION);
  expect((await mara.send('/sabotage', filled(-360))).location).toMatch(/^\/sabotage\//);
});

test('the API refuses such a date too, and so does a correction', async () => {
  const longAgo = { facility, statement: ACCUSATION, occurredAt: town.in({ days: -800 }) };
  await town.refuses('HappenedLongAgo', town.mara, 'POST /sabotage', longAgo);
  const { path } = await report({ newPlace: 'Mill', occurredAt: town.in({ days: -300 }) });
  const form = `${path}/correction`;
  const correct = async (changes: Record<string, string>) =>
    mara.send(form, { ...fieldsOn((await mara.open(form)).html, form), ...changes });
  expect((await correct({ occurredAt: '1927-01-04T03:00' })).text).toContain('This is over a year before the report');
  await correct({ statement: 'The valve is cut.' });
  expect(await town.reads(town.kim, path)).toMatchObject({ statement: 'The valve is cut.' });
});

test('a member can decline or add a note before the field, whose words are sent only with a confirmation', async () => {
  const { path, incident } = await report({ newPlace: 'Pond' });
  const { text, html } = await kim.open(incident);
  expect(text).toMatch(/I saw nothing Add a note without confirming What do you know.*sent only if you confirm/);
  expect(html).toContain('href="#note"');
  await kim.send(`${path}/saw-nothing`);
  expect((await kim.open(incident)).text).toContain('Did you see it too? Add a note without confirming');
  await town.does(town.kim, `POST ${incident}/closure`, { cause: 'An accident.' });
  expect((await kim.open(incident)).text).toContain('Did you see it too? What do you know');
});

test('an accident is listed once among the incidents, and not among the reports of sabotage', async () => {
  const { incident } = await report({ newPlace: 'Ramp' });
  await report({ newPlace: 'Ramp' });
  await kim.send(`${incident}/closure`, { cause: 'A lorry backed into it.', isAccident: 'on' });
  expect(await printoutOf(incident)).toContain('<h2>Accident at Ramp</h2>');
  expect((await kim.open('/incidents')).text.match(/\w+ at Ramp/g)).toEqual(['Accident at Ramp']);
  for (const path of ['/dashboard', '/defence', '/sabotage'])
    expect((await kim.open(path)).text).not.toContain('at Ramp');
});

test('a witness, and the author of a note, can take their words back', async () => {
  const { path, incident } = await report();
  await kim.send(`${path}/corroborations`, { statement: 'Tom was running away.' });
  await kim.send(`${incident}/notes`, { text: 'Tom has a saw.' });
  const before = await town.head();
  const links = [...(await kim.open(incident)).html.matchAll(/href="([^"]+\/withdrawal)"/g)].map(([, href]) => href!);
  expect(links).toHaveLength(2);
  for (const link of links) {
    expect((await mara.send(link.replace(path, '/sabotage/x'))).status).toBeGreaterThan(399);
    expect((await kim.send(link)).status).toBe(303);
  }
  expect((await kim.open(incident)).html).not.toContain('Tom');
  expect(await town.reads(town.kim, path)).toMatchObject({ corroborations: 1, statement: ACCUSATION });
  expect((await agent.open(`${path}?asOf=${before}`)).html).not.toContain('Tom');
  expect(await refusalOf(town.kim, `DELETE ${path}/statement`)).toBe('StatementWithdrawnAlready');
});

test('the words of a witness who comes too late are kept as a note', async () => {
  const { path, incident } = await report({ newPlace: 'Quarry' });
  for (const who of [town.lee, town.zara]) await town.does(who, `POST ${path}/corroborations`, {});
  expect((await kim.send(`${path}/corroborations`, { statement: 'It was cut twice.' })).location).toBe(
    `${incident}#known`,
  );
  expect(await town.reads(town.kim, incident)).toMatchObject({ notes: [{ text: 'It was cut twice.' }] });
});

test('reports that name one new place at the same moment are one incident, and a like name is asked about', async () => {
  const where = { newPlace: 'Greenhouse' };
  const reports = await Promise.all(Array.from({ length: 6 }, () => report(where)));
  expect(new Set(reports.map(({ incident }) => incident)).size).toBe(1);
  const { rows } = await town.reads<{ rows: { name: string }[] }>(town.kim, '/places');
  expect(rows.filter(({ name }) => name === 'Greenhouse')).toHaveLength(1);
  const asked = await kim.send('/sabotage', { place: ':new', newPlace: 'Green house', statement: 'A pane is out.' });
  expect([asked.status, asked.html]).toEqual([409, expect.stringMatching(/name-question.*Greenhouse.*A pane is out/s)]);
});

test('a sensor’s repeats are one line, on the page and in the account', async () => {
  const site = await town.makes(town.kim, 'POST /places', { name: 'Oven', party: town.community });
  const id = await town.makes(town.mara, 'POST /incidents', { kind: 'heat', site });
  for (let n = 1; n < 30; n += 1) await town.does(town.mara, 'POST /incidents', { kind: 'heat', site });
  const { text } = await kim.open(`/incidents/${id}`);
  expect([text.match(/Mara raised the alarm: /g)?.length, text.match(/Raised 30 times, last on/g)?.length]).toEqual([
    2, 2,
  ]);
});
