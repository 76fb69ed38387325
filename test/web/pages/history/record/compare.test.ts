// "What changed?" for a lot, a protocol and the charter, in a town in Lisbon whose clocks go forward on 26 March.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let member: Browser, outsider: Browser, visitor: Browser;
let lot: string, busy: string, used: number;

const compare = (about: string, from: string, to: string): string =>
  `/record/compare?about=${about}&from=${from}&to=${to}`;
const linkTo = (html: string, label: string): string =>
  (new RegExp(`href="([^"#]+)[^"]*"[^>]*>${label}<`).exec(html)?.[1] ?? `no link ${label}`).replaceAll('&amp;', '&');
const whatChanged = async (reader: Browser, path: string): Promise<string> =>
  (await reader.open(linkTo((await reader.open(path)).html, 'What changed\\?'))).text;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, lee, rana, meridian, does, makes, tries } = town;
  const glass = await town.material('Glass');
  const use = (from: string, amount: number, occurredAt?: string) =>
    does(kim, `POST /lots/${from}/write-offs`, { cause: 'used', quantity: kg(amount), occurredAt });
  const keep = (materials: string[]) => [{ kind: 'untouchable', id: 'keep', materials, parties: 'all-external' }];
  lot = await town.lot(glass, 500);
  busy = await town.lot(glass, 900);
  await use(busy, 77);
  // Each vote takes ten days.
  await town.enacts('glass-stays', keep([glass]));
  const headers = { 'biolithic-on-behalf-of': meridian };
  await tries(rana, 'POST /requests', { party: meridian, lot, purpose: 'Bottles' }, { headers });
  await town.decides({ kind: 'change-rules', rules: { corroborations: 3 } });
  await town.decides({
    kind: 'change-charter-text',
    replaces: 'What we reclaim is ours.',
    text: 'What we reclaim is everybody’s.',
  });
  // It is now half an hour after midnight on 1 April in Lisbon, and still 31 March in UTC.
  await town.passes({ hours: 14, minutes: 30 });
  await use(lot, 100, '2147-03-15T12:00:00Z');
  used = await town.head();
  for (let n = 1; n <= 16; n += 1) await use(busy, n);
  await town.passes({ days: 1 });
  await does(
    lee,
    `POST /corrections/${await makes(kim, `POST /lots/${lot}/corrections`, { quantity: kg(480) })}/confirmation`,
  );
  await use(busy, 88);
  await town.decides({ kind: 'repeal-protocol', protocol: 'glass-stays' });
  [member, outsider] = [await browserOf(town.service, town.mara.id), await browserOf(town.service, town.rana.id)];
  visitor = new Browser(town.service.url);
});
afterAll(() => town.close());

test('a lot’s page leads to the difference between its intake and now', async () => {
  expect(await whatChanged(member, `/lots/${lot}`)).toMatch(
    /From the end of 28 February 2147 to now\. This compares what had been recorded .* Amount 500 kg 380 kg What happened in between .*Correction to the entry of 1 March.* took in 500 kg/,
  );
});

test('a late entry counts on the town’s day on which it was recorded, and shows both dates', async () => {
  expect((await member.open(compare(lot, '2147-03-14', '2147-03-31'))).text).toContain('Nothing is different.');
  const { text } = await member.open(compare(lot, '2147-03-31', '2147-04-01'));
  expect(text).toMatch(/Amount 500 kg 400 kg .* Late entry: happened on 15 March.*, recorded on 1 April/);
  expect(text).not.toContain('Correction');
});

test('the next page stays within the two days', async () => {
  const first = await member.open(compare(busy, '2147-03-31', '2147-04-01'));
  const next = await member.open(linkTo(first.html, 'Earlier entries'));
  expect([first, next].map(({ html }) => html.match(/data-entry/g)?.length)).toEqual([15, 1]);
  expect(next.text).toContain('Amount 823 kg 687 kg');
  expect(first.text + next.text).not.toMatch(/\b(77|88) kg/);
});

test('a protocol shows the decisions on it, to a visitor too, without what it refused', async () => {
  expect((await member.open('/record?about=protocol:glass-stays')).text).toContain('Meridian');
  for (const reader of [member, visitor]) {
    const text = await whatChanged(reader, '/protocols/glass-stays');
    expect(text).toMatch(/end of 10 March 2147 to now.* Status In force No longer in force .* was repealed/);
    expect(text).not.toContain('Meridian');
  }
});

test('the charter shows the text and the settings that differ, and the decisions that changed them', async () => {
  const text = await whatChanged(visitor, '/charter');
  expect(text).toMatch(
    /What we reclaim is .*ours.*everybody’s.* changed the charter’s text.* changed the charter settings/,
  );
  expect(text).not.toMatch(/glass-stays|Reading/);
  const { html } = await member.open(compare('charter', '2147-03-20', '2147-03-21'));
  expect(html.match(/scope="row"|data-entry/g)).toHaveLength(2);
  const [, setting] = /id="corroborations">.*?<p>(.*?)<\/p>/s.exec((await member.open('/charter')).html) ?? [];
  expect(html).toContain(`data-label="End of 21 March 2147">${setting}<`);
});

test('what did not exist on the earlier date is compared with its first entry', async () => {
  expect((await member.open(compare(lot, '2100-01-01', '2147-03-01'))).text).toMatch(
    /It began after the earlier date.* Nothing has changed since it began\..* took in 500 kg/,
  );
  expect((await member.open(compare('protocol:glass-stays', '2147-03-02', '2147-03-11'))).text).toMatch(
    /It began after the earlier date.* came into force/,
  );
  expect((await member.open(compare('charter', '2100-01-01', '2147-03-02'))).text).toMatch(
    /It began after the earlier date.* Nothing has changed since it began\..* founded/,
  );
});

test.each([
  ['2147-04-01', '2147-03-31', 200, 'Amount 500 kg 400 kg'],
  ['2147-04-01', '2147-04-01', 200, 'Amount 500 kg 400 kg'],
  ['2147-04-01', '9999-12-31', 200, 'Now Amount 400 kg 380 kg'],
  ['1000-01-01', '2100-01-01', 200, 'It had not been recorded by the later date.'],
  ['', '1000-01-01', 200, 'It had not been recorded by the later date.'],
  ['2147-02-30', '', 400, 'One of the days is not a date.'],
  ['12', '2147-04-01', 400, 'One of the days is not a date.'],
])('the dates "%s" and "%s" get %i: %s', async (from, to, status, said) => {
  expect(await member.open(compare(lot, from, to))).toMatchObject({ status, text: expect.stringContaining(said) });
  expect((await member.open(compare('charter', from, to))).status).toBe(status);
});

test('an earlier moment ends the comparison', async () => {
  expect(await whatChanged(member, `/lots/${lot}?asOf=${used}`)).toMatch(/to 1 April 2147, 00:30\..* 500 kg 400 kg/);
});

test('a visitor and an outside party cannot compare a lot that they may not see', async () => {
  for (const reader of [visitor, outsider])
    expect((await reader.open(compare(busy, '2147-03-01', '2147-04-01'))).status).toBe(404);
});

test('each text of a protocol links to the proposal that enacted it', async () => {
  const clause = { kind: 'untouchable', id: 'stays', parties: 'all-external', exceptions: [] };
  for (const material of [await town.material('Tin'), await town.material('Lead')])
    await town.enacts('metal-stays', [{ ...clause, materials: [material] }]);
  const { html } = await member.open(compare('protocol:metal-stays', '2100-01-01', '2200-01-01'));
  expect(new Set(html.match(/<a href="\/proposals\/[\w-]+">came into force/g)).size).toBe(2);
});

test('a protocol’s title is not repeated for its proposal, and a later text is called a new version', async () => {
  const clause = { kind: 'untouchable', id: 'stays', parties: 'all-external', exceptions: [] };
  for (const material of [await town.material('Zinc'), await town.material('Brass')])
    await town.enacts('zinc-stays', [{ ...clause, materials: [material] }]);
  const { text } = await member.open(compare('protocol:zinc-stays', '2100-01-01', '2200-01-01'));
  expect(text.match(/“zinc-stays” came into force/g)).toHaveLength(2);
  expect(text.match(/A new version of “zinc-stays” came into force/g)).toHaveLength(1);
  expect(text).not.toContain('as decided in');
});
