// Polls over HTTP, in browsers without scripts.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Browser, browserOf, type PageSeen } from '../../../../support/plain-browser.ts';
import { openTownWithCast, type TownWithCast } from '../../../../support/town-with-cast.ts';

let town: TownWithCast;
/** Zara is a steward, and Merle is not a member. */
let zara: Browser, mira: Browser, kaito: Browser, merle: Browser;

beforeAll(async () => {
  town = await openTownWithCast();
  const signIn = ({ id }: { id: string }) => browserOf(town.service, id);
  [zara, mira, kaito, merle] = [
    await signIn(town.zara),
    await signIn(town.mira),
    await signIn(town.kaito),
    await signIn(town.merle),
  ];
});
afterAll(() => town.close());

function ledTo({ location, text }: PageSeen): string {
  if (location === null) throw new Error(text);
  return location;
}

const asks = async (question: string, choices: Record<string, string> = { answers: 'Leek\r\n\r\nLentil\r\n' }) =>
  ledTo(await mira.send('/polls', { question, ...choices }));

const ticks = (browser: Browser, poll: string, ticked: readonly number[], key = randomUUID()) =>
  browser.send(`${poll}/reply`, [
    ['idempotency-key', key],
    ...ticked.map((index): [string, string] => ['ticked[]:number', String(index)]),
  ]);

const meetingLinks = ({ html }: PageSeen) =>
  [...html.matchAll(/\/sessions\/new\?beginsAt=([^"&]+)/g)].map(([, at]) => at);

describe('a poll', () => {
  test('waits on Today until it is answered, and shows who ticked what', async () => {
    const poll = await asks('Which <b>soup</b>?');
    const today = await kaito.open('/');
    expect(today.text).toContain('Poll: Which <b>soup</b>?');
    expect(today.html).toContain('href="/polls/new"');
    ledTo(await ticks(kaito, poll, [0, 1]));
    ledTo(await ticks(mira, poll, [1]));
    ledTo(await ticks(zara, poll, []));
    expect((await kaito.open('/')).html).not.toContain(poll);
    const { text, html } = await mira.open(poll);
    expect(text).toContain('3 people have answered. A poll shows what suits people. It decides nothing.');
    expect(text).toContain('Leek Suits one person: Kaitolin Marsh Lentil Suits 2 people: Kaitolin Marsh and Mirabel');
    expect(text).toContain('None of these suits Zaretta Quillfeather.');
    expect(html.match(/value="\d" checked/g)).toEqual(['value="1" checked']);
  });

  test('keeps the last choice, also when one form is sent again with other ticks', async () => {
    const poll = await asks('Which stew?');
    const key = randomUUID();
    for (const ticked of [[0], [1], [0], [0]]) ledTo(await ticks(kaito, poll, ticked, key));
    expect(await town.reads(town.mira, poll)).toMatchObject({ replies: 1, ticks: [1, 0] });
  });

  test('offers its author a message for the chat', async () => {
    const poll = await asks('Which bread?');
    expect((await mira.open(poll)).text).toMatch(new RegExp(`Which bread\\? Please tick what suits you: \\S+${poll}`));
  });

  test('is closed by its author, and can still be found and read, also as it was before', async () => {
    const poll = await asks('Which paint?', { answers: 'Ochre\nIndigo' });
    const { position } = town.service.service.stores.log.head();
    ledTo(await ticks(kaito, poll, [1]));
    expect((await kaito.open(poll)).text).not.toContain('Close the poll');
    ledTo(await mira.send(`${poll}/closure`));
    const late = await ticks(zara, poll, [0]);
    expect(late).toMatchObject({ status: 409, text: expect.stringMatching(/poll is closed.*Indigo Suits one person/) });
    expect(late.html).not.toContain('type="checkbox"');
    expect((await zara.open('/')).html).not.toContain(poll);
    expect((await zara.open('/polls')).text).toMatch(/Closed polls.*Which paint\? Closed on/);
    expect((await zara.open('/record')).text).toContain('Mirabel Ashgrove closed the poll “Which paint?”');
    expect((await zara.open(`${poll}?asOf=${position}`)).text).toMatch(/Open until.*Nobody has answered/);
  });

  test('closes by itself after 14 days', async () => {
    const poll = await asks('Which tea?');
    await town.passes({ days: 13 });
    expect(await town.reads(town.mira, poll)).toMatchObject({ state: 'open' });
    await town.passes({ days: 1 });
    expect(await town.reads(town.mira, poll)).toMatchObject({ state: 'closed', closedBy: null });
  });

  test('is hidden from everybody but members', async () => {
    const poll = await asks('Which lock?');
    for (const path of ['/polls', '/polls/new', poll])
      expect([(await merle.open(path)).status, (await new Browser(town.url).open(path)).status]).toEqual([403, 303]);
    for (const path of ['/', '/record']) expect((await merle.open(path)).text).not.toContain('Which lock?');
    for (const sent of [await ticks(merle, poll, [0]), await merle.send('/polls', { question: '?', answers: 'a\nb' })])
      expect(sent).toMatchObject({ status: 403, text: expect.not.stringContaining('Which lock?') });
  });
});

test('a poll of dates leads a steward to calling the meeting, on each of the best dates in local time', async () => {
  const first = '2147-07-03T19:00';
  const second = '2147-07-04T19:00';
  const poll = await asks('When do we meet?', { 'dates.0': second, 'dates.1': '', 'dates.7': first });
  // Lisbon is an hour ahead of UTC in summer.
  const answers = ['2147-07-03T18:00:00.000Z', '2147-07-04T18:00:00.000Z'];
  expect(await town.reads(town.mira, poll)).toMatchObject({ kind: 'dates', answers });
  expect(meetingLinks(await zara.open(poll))).toEqual([]);
  ledTo(await ticks(kaito, poll, [0, 1]));
  expect(meetingLinks(await zara.open(poll))).toEqual([first, second]);
  ledTo(await ticks(mira, poll, [1]));
  ledTo(await zara.send(`${poll}/closure`));
  expect(meetingLinks(await zara.open(poll))).toEqual([second]);
  expect(meetingLinks(await mira.open(poll))).toEqual([]);
});

test('the best date is the one that suits most of those who are still members', async () => {
  const [first, second] = ['2147-08-03T19:00', '2147-08-04T19:00'];
  const poll = await asks('When do we dig?', { 'dates.0': first, 'dates.1': second });
  const leaver = await town.member('Dora');
  ledTo(await ticks(await browserOf(town.service, leaver.id), poll, [0]));
  ledTo(await ticks(kaito, poll, [1]));
  await town.does(leaver, 'POST /membership/resignation');
  const page = await zara.open(poll);
  expect(meetingLinks(page)).toEqual([second]);
  expect(page.text).toContain('People who have left are not counted here.');
});

test('the download of a poll’s replies says what each member ticked', async () => {
  const poll = await asks('Which broth?');
  ledTo(await ticks(kaito, poll, [0, 1]));
  ledTo(await ticks(mira, poll, [1]));
  const { html: csv } = await zara.open(`${poll}/replies.csv`);
  expect(csv).toMatch(/,Answers\r\n.*Kaitolin Marsh.*,Leek; Lentil\r\n.*Mirabel Ashgrove.*,Lentil\r\n/);
});

test.each([
  ['one answer', { answers: 'Leek' }, 'Give 2 to 20 answers'],
  ['21 answers', { answers: Array.from({ length: 21 }, (_, i) => i).join('\n') }, 'Enter at most 20 answers'],
  ['a very long answer', { answers: `Leek\n${'a'.repeat(201)}` }, 'Enter at most 20 answers'],
  ['a date that has passed', { 'dates.0': '2001-01-01T10:00', 'dates.1': '2999-01-01T10:00' }, 'dates has passed'],
  ['a date that is none', { 'dates.4': '2999-13-45T10:00' }, 'Date 5 : Choose a date and a time'],
  ['answers and dates', { answers: 'Leek', 'dates.0': '2999-01-01T10:00' }, 'either answers or dates'],
])('a form with %s comes back with the reason and all that was typed', async (_, choices, reason) => {
  const { status, text, html } = await mira.send('/polls', { question: 'Which pie?', ...choices });
  expect([400, 422]).toContain(status);
  expect(text).toContain(reason);
  for (const typed of ['Which pie?', ...Object.values(choices)]) expect(html).toContain(typed);
});
