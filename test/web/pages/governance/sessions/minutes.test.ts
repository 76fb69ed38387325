// Weekly meetings by browsers without script: moving one, its agreements, their correction, and the approval of minutes.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let zara: Browser;
let mara: Browser;
let passer: Browser;
let maraId = '';
/** The paths of two meetings, and of an agreement of the first. */
let [first, second, agreement] = ['', '', ''];

const local = (days: number): string => town.in({ days }).slice(0, 16);
const linkIn = (html: string, to: string, text: string): string =>
  new RegExp(`href="(/${to}/[\\da-f-]{36})"[^>]*>[^<]*${text}`).exec(html)?.[1] ?? `/no link to ${text}`;
const approvalOf = (earlier: string, later: string): string => `${earlier}/approval?in=${later.slice(-36)}`;
const fetchText = async (path: string): Promise<string> => (await fetch(town.service.url + path)).text();
const textOf = async (reader: Browser, path: string): Promise<string> => (await reader.open(path)).text;

/** Opens a page, changes some fields of one of its forms, and sends it. */
async function fill(
  by: Browser,
  page: string,
  changes: Record<string, string> = {},
  action = page.replace(/\?.*/, ''),
) {
  return by.send(action, { ...fieldsOn((await by.open(page)).html, action), ...changes });
}

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  maraId = (await town.member('Mara')).id;
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, maraId)];
  passer = new Browser(town.service.url);
});
afterAll(() => town.close());

test('a moved meeting keeps its agenda, is news on Today, and gets a higher sequence in calendars', async () => {
  const filled = { title: 'Weekly', place: 'Main hall', beginsAt: local(3), repeats: 'weekly' };
  first = (await fill(zara, '/sessions/new', filled, '/sessions')).location ?? '';
  await mara.send(`${first}/items`, { words: 'The <b>keys</b>' });
  const entry = async () => {
    const ics = await fetchText(`${first}/calendar`);
    return { uid: /UID:(.*)/.exec(ics)?.[1], sequence: Number(/SEQUENCE:(\d+)/.exec(ics)?.[1]) };
  };
  const before = await entry();
  expect((await fill(zara, `${first}/move`)).text).toContain('The time and place are the same as before.');
  await fill(zara, `${first}/move`, { beginsAt: local(2), place: 'The yard' });
  expect(await textOf(mara, first)).toMatch(
    /Every \w+day .*The yard Zara changed the time .*The <b>keys<\/b> Added by Mara/,
  );
  expect(await textOf(mara, '/')).toMatch(/Weekly Moved to .* · The yard/);
  expect((await entry()).uid).toBe(before.uid);
  expect((await entry()).sequence).toBeGreaterThan(before.sequence);
  expect((await mara.open(`${first}/move`)).status).toBe(403);
});

test('an agreement is in the minutes, under Decided, in search and on the Today of whoever does it', async () => {
  await town.passes({ days: 2 });
  await zara.send(`${first}/opening`);
  const terms = { text: 'Copy the shed keys', who: maraId, due: local(4).slice(0, 10) };
  const [{ id }] = JSON.parse(await fetchText(first)).agenda;
  expect((await fill(zara, `${first}/agreements?item=${id}`, terms)).location).toBe(`${first}#item-${id}`);
  agreement = linkIn((await zara.open(first)).html, 'agreements', 'Copy the shed keys');
  expect(await textOf(mara, `${first}/minutes`)).toMatch(
    /keys<\/b> We agreed: Copy the shed keys responsible: Mara, by \d+ March 2147/,
  );
  expect(await textOf(mara, '/proposals?show=decided')).toMatch(/Agreed at meetings .*Copy the shed keys/);
  expect(await textOf(mara, '/search?q=shed')).toContain('Minutes not yet approved');
  expect(await textOf(mara, '/')).toMatch(/Yours to do: Copy the shed keys By \w+day/);
  expect(await textOf(zara, '/')).not.toContain('Yours to do');
  expect((await zara.open('/')).html).toContain(`href="${first}/agreements"`);
});

test('a visitor reads an agreement, but not who does it', async () => {
  for (const path of [agreement, '/agreements', `${first}/minutes`, '/record']) {
    const text = await textOf(passer, path);
    expect([path, text.includes('Copy the shed keys'), text.includes('Mara')]).toEqual([path, true, false]);
  }
});

test('a form for an agreement comes back with what was typed, and is not offered to a member', async () => {
  const refused = await fill(zara, `${first}/agreements`, { text: 'Sweep', due: '2147-02-30' });
  expect([refused.status, refused.html]).toEqual([400, expect.stringContaining('>Sweep</textarea>')]);
  expect(await textOf(mara, `${first}/agreements`)).toContain('You cannot call or chair this meeting.');
});

test('closing a meeting calls the next, at the regular time and place, with what is still to do', async () => {
  await fill(zara, `${first}/agreements`, { text: 'Entered twice' });
  await zara.send(`${first}/close`);
  second = linkIn((await zara.open(`${first}/minutes`)).html, 'sessions', 'The following meeting');
  expect(JSON.parse(await fetchText(second))).toMatchObject({
    beginsAt: expect.stringContaining(local(8)),
    place: 'Main hall',
  });
  expect(await textOf(mara, second)).toMatch(/The last minutes Weekly, .*Still to do Copy the shed keys/);
});

test('minutes that were corrected after a member opened them are not approved unread', async () => {
  await town.passes({ days: 8 });
  await zara.send(`${second}/opening`);
  expect(await textOf(mara, second)).toContain('once two members have checked themselves in');
  await mara.send(`${second}/presence`);
  const stale = fieldsOn((await mara.open(approvalOf(first, second))).html, `${first}/approval`);
  const twice = linkIn((await zara.open(first)).html, 'agreements', 'Entered twice');
  await zara.send(`${first}${twice}/removal`);
  await fill(zara, `${first}${agreement}/correction`, { text: 'Copy the gate keys' });
  const { status, text } = await mara.send(`${first}/approval`, stale);
  expect([status, text]).toEqual([409, expect.stringContaining('Read them again before you confirm.')]);
  expect(await textOf(mara, `${first}/minutes`)).toMatch(
    /^(?!.*(shed keys|Entered twice)).*gate keys .*Changed by Zara on .*Struck out: … Struck out by Zara on/,
  );
});

test('approved minutes say so, on the page and in Markdown, and can no longer be corrected', async () => {
  expect(await textOf(zara, second)).toContain('You wrote them');
  expect((await mara.open(second)).html).toContain(`href="${approvalOf(first, second)}"`);
  expect((await fill(mara, approvalOf(first, second))).location).toBe(second);
  expect(await textOf(mara, agreement)).toContain('approved the minutes, as Mara confirmed.');
  expect(await fetchText(`${first}/minutes`)).toMatch(
    /We agreed: Copy the gate keys \(responsible: a member, by [^]*- Approved at “Weekly” on /,
  );
  expect(await textOf(zara, `${first}${agreement}/correction`)).toContain('These minutes are approved');
  expect(await textOf(zara, first)).not.toContain('We agreed …');
});

test('a tick takes the agreement off Today and off the meeting', async () => {
  expect(await textOf(mara, '/')).toContain('It was due on');
  await fill(mara, second, {}, `${agreement}/done`);
  expect(await textOf(mara, '/')).not.toContain('Yours to do');
  expect(await textOf(mara, second)).not.toContain('Still to do');
});

test('an earlier meeting is marked as entered afterwards, exists only from then, and is in no calendar', async () => {
  const position = await town.head();
  const filled = { heldOn: '1968-05-03', title: 'The first', agreements: 'No dogs\r\n\r\nNo smoking' };
  const path = (await fill(zara, '/sessions/past', filled)).location ?? '';
  expect(await textOf(mara, path)).toMatch(/3 May 1968 Entered afterwards on .*, by Zara\. .*We agreed: No dogs/);
  expect(await textOf(mara, '/record')).toMatch(/The first” afterwards\. It was held on Friday 3 May 1968/);
  expect(await fetchText(path)).toMatch(/Held: 3 May 1968\n[^]*- Entered afterwards on /);
  expect((await mara.open(`${path}?asOf=${position}`)).status).toBe(404);
  expect(await fetchText('/calendar')).not.toContain('The first');
});

test('“Make it a protocol” opens a proposal with the agreement’s words', async () => {
  const id = linkIn((await mara.open('/agreements')).html, 'agreements', 'No dogs').slice(-36);
  const { html } = await mara.open(`/proposals/new?kind=adopt-protocol&agreement=${id}`);
  expect(fieldsOn(html, '/proposals')).toMatchObject({
    title: 'No dogs',
    prose: 'Our meeting of 3 May 1968 agreed: No dogs',
  });
});

test('an agreement says that it was replaced once the later minutes are approved', async () => {
  const old = linkIn((await mara.open('/agreements')).html, 'agreements', 'No dogs');
  expect(await textOf(zara, `${second}/agreements`)).toContain('3 May 1968: No dogs');
  await fill(zara, `${second}/agreements`, { text: 'Dogs on a lead', replaces: old.slice(-36) });
  expect(await textOf(await browserOf(town.service, town.oren.id), `${second}/close`)).toContain(
    'the minutes will not list you',
  );
  await zara.send(`${second}/close`);
  expect(await textOf(mara, old)).not.toContain('Dogs on a lead');
  const third = linkIn((await zara.open(second)).html, 'sessions', 'The following meeting');
  await town.passes({ days: 7 });
  await zara.send(`${third}/opening`);
  await mara.send(`${third}/presence`);
  await fill(mara, approvalOf(second, third));
  expect(await textOf(mara, `/sessions/${JSON.parse(await fetchText(old)).session}/minutes`)).toMatch(
    /Since then No dogs Replaced on .* by a later agreement: “Dogs on a lead”/,
  );
  expect(await textOf(mara, old)).toMatch(/Replaced .*It was replaced by Dogs on a lead/);
});

test('a meeting that is called off is news on Today, and its follower can be made the last', async () => {
  const filled = { title: 'Monthly', place: 'Main hall', beginsAt: local(3), repeats: 'monthly' };
  const path = (await fill(zara, '/sessions/new', filled, '/sessions')).location ?? '';
  await zara.send(`${path}/cancellation`, { reason: 'Snow' });
  expect(await textOf(mara, '/')).toMatch(/Monthly Called off: \w+day/);
  expect(await textOf(mara, path)).toContain('“Monthly” is called off.');
  const next = linkIn((await zara.open(path)).html, 'sessions', 'The following meeting');
  await fill(zara, `${next}/last`);
  expect(await textOf(mara, next)).toContain('It no longer repeats');
  await zara.send(`${next}/cancellation`, { reason: 'More snow' });
  expect(await textOf(mara, next)).not.toContain('The following meeting');
});

test('a series stops after three meetings in a row that nobody came to', async () => {
  for (let week = 0; week < 5; week += 1) await town.passes({ days: 7 });
  const rows: { key: string; seriesEnded: string | null }[] = JSON.parse(
    await fetchText('/sessions?state=never-opened'),
  ).rows;
  expect(rows.map(({ seriesEnded }) => seriesEnded)).toEqual(['abandoned', null, null]);
  const steward = await browserOf(town.service, town.zara.id);
  expect(await textOf(steward, `/sessions/${rows[0]?.key}`)).toContain('nobody came three times in a row');
  expect(await textOf(steward, '/sessions')).toContain('No meeting is scheduled.');
});
