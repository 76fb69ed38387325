// Today: what waits for a member, what is new, and what is coming.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Task } from '#personal/my-page';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

journey();

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

const todayOf = async ({ id }: { readonly id: string }) => (await (await browserOf(town.service, id)).open('/')).text;

test('a new member is welcomed until they hide the welcome, and only founders get the checklist', async () => {
  const browser = await browserOf(town.service, town.mara.id);
  const { text } = await browser.open('/');
  expect([text.includes('Welcome to'), text.includes('Next steps')]).toEqual([true, false]);
  expect(await todayOf(town.zara)).toContain('Next steps');
  expect(await todayOf(town.zara)).not.toContain('Welcome to');

  const signedIn = browser.cookie;
  expect((await browser.send('/today/hints/everything/end')).status).toBe(400);
  expect((await browser.send('/today/hints/welcome/end')).location).toBe('/');
  browser.cookie += `; ${signedIn}`;
  expect((await browser.open('/')).text).toMatch(/^(?!.*Welcome to).*Mara, nothing is waiting for you/);
});

test('without mail, no page offers a code or a link by email', async () => {
  const mine = await (await browserOf(town.service, town.mara.id)).open('/my-page');
  expect(mine.text).toMatch(/^(?!.*Send me a code).*you are a member/);
  const { text } = await new Browser(town.service.url).open('/sign-in');
  expect(text).toMatch(/^(?!.*Send me a link).*Sign in Do you have a printed letter/);
});

test('a change of office is news once, as the change and not as its vote', async () => {
  const office = { person: town.mara.id, role: 'chronicler' };
  await town.decides({ kind: 'grant-role', ...office });
  await town.passes({ days: 9 });
  await town.makes(town.kim, 'POST /places', { name: 'West yard', party: town.community });
  const granted = await todayOf(town.lee);
  expect(granted).toMatch(/Since your last visit .*Mara is now a chronicler/);
  expect(granted).not.toContain('As told');

  await town.makes(town.kim, 'POST /places', { name: 'East yard', party: town.community });
  await town.decides({ kind: 'grant-role', ...office, until: town.in({ days: 300 }) });
  await town.passes({ days: 9 });
  expect(await todayOf(town.kim)).toContain('Mara is re-elected as chronicler');

  await town.decides({ kind: 'recall-role', ...office });
  await town.passes({ days: 9 });
  const recalled = await todayOf(town.kim);
  expect(recalled).toContain('Mara is no longer a chronicler');
  expect(recalled).not.toContain('As told');
});

test('a proposer hears of other people’s comments, and nobody else does', async () => {
  const measure = { kind: 'adopt-protocol', protocol: 'benches', clauses: [] };
  const proposal = await town.makes(town.mara, 'POST /proposals', {
    title: 'Benches',
    prose: 'More of them.',
    measure,
  });
  await town.does(town.mara, `POST /proposals/${proposal}/submission`);
  await town.does(town.zara, `POST /proposals/${proposal}/admission`);
  for (const author of [town.mara, town.kim])
    await town.makes(author, `POST /proposals/${proposal}/comments`, { text: 'Good.' });
  expect(await todayOf(town.mara)).toContain('1 recent comment on your proposal');
  expect(await todayOf(town.lee)).toMatch(/^(?!.*recent comment).*Benches New proposal from Mara/);
  await town.makes(town.mara, `POST /proposals/${proposal}/comments`, { text: 'Thank you.' });
  expect(await todayOf(town.mara)).not.toContain('recent comment');
  await town.makes(town.kim, `POST /proposals/${proposal}/comments`, { text: 'When?' });
  await town.passes({ days: 3 });
  expect(await todayOf(town.mara)).toContain('1 recent comment');
  await town.passes({ days: 1 });
  expect(await todayOf(town.mara)).not.toContain('recent comment');
});

test('sabotage and its incident are one thing, and a member can say from Today that they saw nothing', async () => {
  const report = { facility: town.loom, statement: 'The belt was cut.', evidence: [] };
  const sabotage = await town.makes(town.kim, 'POST /sabotage', report);
  await town.passes({ seconds: 1 });
  const browser = await browserOf(town.service, town.lee.id);
  const { text } = await browser.open('/');
  expect(text).toMatch(/Lee, one thing is waiting for you\. .*Two more witnesses are needed I saw nothing/);
  expect((await browser.send(`/today/sabotage/${sabotage}/saw-nothing`)).location).toBe('/');
  expect((await browser.open('/')).text).not.toContain('witnesses');
});

test('a meeting is coming up until the day before, then waits, and then its minutes are news', async () => {
  const beginsAt = town.in({ days: 10 });
  const endsAt = town.in({ days: 10, hours: 3 });
  const meeting = { kind: 'ordinary', title: 'Spring council', place: 'Hall', beginsAt, endsAt };
  const session = await town.makes(town.zara, 'POST /sessions', { ...meeting, items: [{ words: 'Roof' }] });
  expect(await todayOf(town.lee)).toMatch(/Coming up .*Spring council/);
  await town.passes({ days: 10 });
  expect(await todayOf(town.lee)).toMatch(/^(?!.*Coming up .*Spring council).*Spring council, Hall/);
  await town.does(town.zara, `POST /sessions/${session}/opening`);
  await town.does(town.zara, `POST /sessions/${session}/close`);
  expect(await todayOf(town.lee)).toContain('Spring council Minutes of the meeting on');
});

test('a vote and a count in the yard are on both lists, the vote first, once and with its deadline', async () => {
  const glass = await town.material();
  const proposal = await town.proposal('lamps-out', []);
  await town.passes({ days: 3 });
  const lot = await town.lot(glass, 50_000);
  const count = await town.makes(town.kim, 'POST /counts', { place: town.place, lots: [{ lot, quantity: kg(1) }] });
  const { lee } = town;
  const head = await town.head();

  const tasks: Task[] = (await lee.reads('/my-page', head)).body.tasks;
  expect(tasks.filter(({ kind }) => kind !== 'incidents')).toMatchObject([
    { kind: 'ballots', urgency: 'high', href: `/proposals/${proposal}`, deadline: town.in({ days: 7 }) },
    { kind: 'counts', urgency: 'normal', href: `/counts/${count}` },
  ]);
  const { html, text } = await (await browserOf(town.service, lee.id)).open('/');
  for (const { title, href } of tasks) {
    expect(text).toContain(title);
    expect(html).toContain(`href="${href}"`);
  }
  expect(html.split('lamps-out')).toHaveLength(2);
  expect((await lee.reads(`/my-page?asOf=${head}`)).body.tasks).toEqual(tasks);
});
