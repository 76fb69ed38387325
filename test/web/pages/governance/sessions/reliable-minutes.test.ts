// Minutes in a dispute, by browsers without script: a secretary, apologies, changes, objections and the case file.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../../../support/case-file.ts';
import { journey } from '../../../../support/journey.ts';
import type { Townsperson } from '../../../../support/person.ts';
import { minutesStream } from '#governance/sessions/minutes/minutes.events.ts';
import { append } from '../../../../support/log-of.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let secretary: Townsperson;
let zara: Browser;
let oren: Browser;
let iva: Browser;
let mara: Browser;
let passer: Browser;
/** The paths of two meetings of a series, and of an agreement of the first. */
let [first, second, agreement] = ['', '', ''];
let kettle = '';

const textOf = async (reader: Browser, path: string): Promise<string> => (await reader.open(path)).text;
const resolution = (title: string) => ({ title, prose: `Why: ${title}.`, measure: { kind: 'resolution' } });
const following = async (path: string) =>
  `/sessions/${(await town.reads<{ followedBy: string }>(town.zara, path)).followedBy}`;
const idsOfItems = async (path: string) =>
  (await town.reads<{ agenda: { id: string }[] }>(town.zara, path)).agenda.map(({ id }) => id);

/** Opens a page, changes some fields of one of its forms, and sends it. */
async function fill(
  by: Browser,
  page: string,
  changes: Record<string, string> = {},
  action = page.replace(/\?.*/, ''),
) {
  return by.send(action, { ...fieldsOn((await by.open(page)).html, action), ...changes });
}

async function admitted(title: string): Promise<string> {
  const id = await town.makes(town.iva, 'POST /proposals', resolution(title));
  await town.does(town.iva, `POST /proposals/${id}/submission`);
  await town.does(town.zara, `POST /proposals/${id}/admission`);
  return id;
}

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  secretary = await town.member('Mara');
  const browse = ({ id }: Townsperson) => browserOf(town.service, id);
  [zara, oren, iva, mara] = [
    await browse(town.zara),
    await browse(town.oren),
    await browse(town.iva),
    await browse(secretary),
  ];
  passer = new Browser(town.url);

  const shed = await admitted('Paint the shed');
  await town.does(town.zara, `POST /proposals/${shed}/freeze`);
  await town.passes({ days: 3 });
  for (const [voter, choice] of [
    [town.zara, 'yes'],
    [town.oren, 'yes'],
    [town.iva, 'abstain'],
  ] as const)
    await town.does(voter, `PUT /proposals/${shed}/ballot`, { choice });
  await town.passes({ days: 7 });
  kettle = await admitted('Buy a kettle');
  const agenda = { proposals: [shed, kettle], items: [{ words: 'Cash reprot' }, { words: 'A bicycle stand' }] };
  const meeting = { title: 'Weekly meeting', place: 'The shed', beginsAt: town.in({ days: 1 }), repeats: 'weekly' };
  first = `/sessions/${await town.makes(town.zara, 'POST /sessions', { ...meeting, ...agenda })}`;
});
afterAll(() => town.close());

test('“I cannot come” is one tap and can be taken back, and a visitor sees only how many cannot', async () => {
  for (const one of [iva, oren]) await fill(one, first, {}, `${first}/apology`);
  expect(await textOf(zara, first)).toContain('Apologies: Iva and Oren.');
  await fill(oren, first, {}, `${first}/apology/withdrawal`);
  expect(await textOf(zara, first)).toContain('Apologies: Iva.');
  expect(await textOf(passer, first)).toContain('One member cannot come.');
});

test('an apology lapses when the meeting moves', async () => {
  const meeting = { title: 'Picnic', place: 'The park', beginsAt: town.in({ days: 200 }) };
  const path = `/sessions/${await town.makes(town.zara, 'POST /sessions', meeting)}`;
  await iva.send(`${path}/apology`);
  await fill(zara, `${path}/move`, { beginsAt: town.in({ days: 207 }).slice(0, 16) });
  expect(await textOf(iva, path)).toMatch(/I cannot come(?!.*Apologies)/);
});

test('a secretary who is no steward opens the meeting, which checks her in, and writes its minutes', async () => {
  expect((await mara.open(`${first}/secretary`)).status).toBe(403);
  await fill(zara, `${first}/secretary`, { who: secretary.id, following: 'true' });
  await town.passes({ days: 1 });
  await fill(mara, first, {}, `${first}/opening`);
  expect(await textOf(mara, first)).toMatch(/Mara takes the minutes.*You are checked in/);
  expect(await textOf(mara, '/')).toContain('Take the minutes');
  const [, itemId = '', cash = ''] = await idsOfItems(first);
  await mara.send(`${first}/notes`, { itemId, note: 'Everybody is in favour.' });
  await mara.send(`${first}/notes`, { itemId: cash, note: '200 euros are missing.' });
  await fill(mara, `${first}/agreements?item=${cash}`, { text: 'Count the cash twice', who: town.oren.id });
  agreement = `/agreements/${(await town.reads<{ agreements: string[] }>(town.zara, `${first}/approval`)).agreements[0]}`;
  expect(await textOf(oren, `${first}/minutes`)).toMatch(
    /Cash reprot 200 euros are missing\. We agreed: Count the cash twice responsible: Oren/,
  );
});

test('her ticks change the list in the minutes, but not who counts towards a vote', async () => {
  await fill(mara, `${first}/attendance`, { [`present.${town.oren.id}:boolean`]: 'true' });
  expect(await textOf(oren, `${first}/minutes`)).toContain('2 of 4 members were present: Mara, Oren.');
  expect(await town.reads(town.zara, first)).toMatchObject({ present: 1 });
  await town.refuses('StewardRequired', secretary, `PUT ${first}/attendance/${town.oren.id}`);
});

test('a note follows its item when a steward mends a typo and reorders the agenda while the form is open', async () => {
  const [, , cash = '', stand = ''] = await idsOfItems(first);
  const form = { itemId: cash, note: '200 euros are missing from the tin.' };
  await fill(
    zara,
    `${first}/agenda/revision`,
    { [`words.${cash}`]: 'Cash report', [`places.${stand}`]: '3' },
    `${first}/agenda`,
  );
  await mara.send(`${first}/notes`, form);
  for (const path of [first, `${first}/minutes`])
    expect(await textOf(passer, path)).toMatch(
      /A bicycle stand Cash report This item was reworded by a member on [^“]* 200 euros are missing from the tin\./,
    );
  expect(await textOf(oren, `${first}/minutes`)).toMatch(
    /Minutes taken by Mara\..*Corrected during the meeting Cash report Changed by Mara on [^“]*\d\./,
  );
});

test('a proposal keeps the title that it had at the meeting', async () => {
  await town.does(town.iva, `POST /proposals/${kettle}/revisions`, resolution('Give Mia the van'));
  await town.passes({ hours: 2 });
  await mara.send(`${first}/close`);
  expect(await textOf(passer, `${first}/minutes`)).toContain('Buy a kettle Everybody is in favour.');
  expect(await textOf(oren, first)).toContain('Buy a kettle It is now called “Give Mia the van”.');
  for (const paper of ['minutes', 'agenda'])
    expect((await town.anybody.reads(`${first}/${paper}`)).text).not.toContain('Mia');
  expect((await town.anybody.reads('/sessions.csv')).text).toContain('Paint the shed; Buy a kettle;');
});

test('the minutes say what a registrar asks for, also of a vote that was decided before the meeting', async () => {
  const text = await textOf(oren, `${first}/minutes`);
  expect(text).toMatch(/12 March 2147, 09:00 to 11:00 The shed Called on 11 March 2147, 09:00 by Zara/);
  expect(text).toContain('2 of 4 members were present: Mara, Oren. 1 member sent apologies: Iva.');
  expect(text).toMatch(
    /Decided: Paint the shed Why: Paint the shed\. The members voted on 11 March 2147: 2 yes, 0 no, 1 abstention\. Quorum: 2 of 4 had to vote, not counting abstentions, and 2 did\./,
  );
  expect(text).not.toMatch(/Admitted|Entry \d|Minutes of Weekly|enforces nothing/);
});

test('the next meeting has the secretary, and is offered the item that was not reached', async () => {
  second = await following(first);
  expect(await textOf(iva, second)).toMatch(
    /Mara takes the minutes.*Not reached last time A bicycle stand Put it on the agenda/,
  );
  await iva.send(`${second}/items`, { words: 'A bicycle stand' });
  expect(await textOf(iva, second)).not.toContain('Not reached last time');
});

test('an agreement that is rewritten the next day says so where it stands, and those who were there are told', async () => {
  await town.passes({ days: 1 });
  await fill(zara, `${first}${agreement}/correction`, { text: 'Forget about the cash' });
  for (const path of [first, `${first}/minutes`, agreement])
    expect(await textOf(oren, path)).toMatch(
      /^(?!.*cash twice).*Forget about the cash .*Changed by Zara on 13 March 2147, 11:00\./,
    );
  expect(await textOf(oren, '/')).toContain('Zara changed the minutes of 12 March');
  expect(await textOf(iva, '/')).not.toContain('changed the minutes');
});

test('an objection stands beside the text and at the next meeting, and a visitor sees only that there is one', async () => {
  await fill(oren, `${first}/objections?agreement=${agreement.slice(-36)}`, { statement: 'We never said that.' });
  for (const path of [`${first}/minutes`, agreement, second]) {
    expect(await textOf(iva, path)).toContain('Oren objected on 13 March 2147: We never said that.');
    expect(await textOf(passer, path)).toContain('1 member objects.');
    expect(await textOf(passer, path)).not.toMatch(/Oren|never said/);
  }
  expect((await town.anybody.reads(`${first}/minutes`)).text).not.toMatch(/Oren|never said/);
  expect(await textOf(iva, '/agreements')).toMatch(/Changed on 13 March .*A member objects/);
});

test('the message for the chat has what was agreed, who does it and the link, but only the number of objections', async () => {
  const [, message] = /data-text="([^"]*)"/.exec((await iva.open(`${first}/minutes`)).html) ?? [];
  expect(message).toMatch(
    /^Minutes: Weekly meeting\n[^]*Cash report\n- This item was reworded.*\n- We agreed: Forget about the cash \(responsible: Oren\)\n- Changed by Zara[^]*with one objection:\n.*\/minutes$/,
  );
  expect(message).not.toMatch(/euros|never said/);
});

test('approval is offered once two members have checked themselves in, which a steward’s tick does not prevent', async () => {
  await town.passes({ days: 6 });
  await fill(mara, second, {}, `${second}/opening`);
  await town.does(town.zara, `PUT ${second}/attendance/${town.iva.id}`);
  expect(await textOf(iva, second)).toMatch(/Check in yourself too.*once two members have checked themselves in/);
  await fill(iva, second, {}, `${second}/presence`);
  expect(await town.reads(town.zara, second)).toMatchObject({ present: 2 });
  const approval = `${first}/approval?in=${second.slice(-36)}`;
  expect(await textOf(iva, approval)).toMatch(/Objections that still stand .*Oren objected on .*We never said that/);
  await fill(iva, approval);
  expect(await textOf(oren, `${first}/minutes`)).toMatch(
    /Approved at “Weekly meeting” on 19 March 2147, confirmed by Iva\.(?! This)/,
  );
  expect(await textOf(oren, `${second}/minutes`)).toContain(
    'The minutes of “Weekly meeting” on 12 March 2147 were approved.',
  );
});

test('a member’s case file says what was first agreed, who changed it and who objected', async () => {
  await fill(iva, `${first}/objections`, { statement: 'I was there after all.' });
  const withdrawal = /action="([^"]*\/withdrawal)"/.exec((await iva.open(`${first}/minutes`)).html)?.[1] ?? '';
  await iva.send(withdrawal);
  expect(await textOf(oren, `${first}/minutes`)).not.toContain('Iva objected');

  const path = `/case-files/meeting/${first.slice(-36)}`;
  const named = await iva.open(`${path}?with=names`);
  const nameless = await iva.open(path);
  expect(named.text).toMatch(
    /^(?!.*cash twice).*Changed by Zara on .* Oren objected on .*We never said that\..*Iva objected .*withdrawn on/,
  );
  expect(named.text).not.toContain('I was there after all');
  expect(nameless.text).toMatch(/Changed by person \w on .*Person \w objected on/);
  expect(nameless.html).not.toMatch(/Zara|Oren|Mara|never said/);
  expect((await passer.open(path)).status).toBe(404);

  const key = await keyShownTo(iva);
  expect(verifyCaseFile(Buffer.from(nameless.html), key, catalogue).summary.findings.meeting?.objections).toHaveLength(
    2,
  );
  const { text } = await passer.upload('/verify', new File([named.html], 'meeting.html'));
  expect(text).toMatch(/The file is genuine.*2 of 4 members were present: Mara, Oren.*We never said that/);
  const forged = Buffer.from(named.html.replaceAll('Forget about the cash', 'Forget about the till'));
  expect(() => verifyCaseFile(forged, key, catalogue)).toThrow();
});

test('two people of one name are told apart', async () => {
  await town.does(town.zara, `PUT /persons/${town.zara.id}/name`, { name: 'Mara' });
  await town.passes({});
  expect(await textOf(oren, `${first}/minutes`)).toContain(`Changed by Mara (${town.zara.id.slice(0, 4)}) on 13 March`);
  await town.does(town.zara, `PUT /persons/${town.zara.id}/name`, { name: 'Zara' });
});

test('a meeting that nobody closed shows no end time', async () => {
  await town.passes({ days: 1 });
  expect(await textOf(oren, `${second}/minutes`)).toMatch(/19 March 2147, 11:00 The shed/);
  expect(await textOf(oren, second)).toContain('It is over. 2 people were there.');
});

test('an agreement that is struck out afterwards leads to the minutes, and whoever joined since was not there', async () => {
  const id = await town.makes(town.zara, `POST ${second}/agreements`, { text: 'Zara gets the cash' });
  await town.does(town.zara, `DELETE ${second}/agreements/${id}`);
  const newcomer = await town.member('Nils');
  await town.refuses('WasNoMemberThen', secretary, `PUT ${second}/attendees/${newcomer.id}`, { present: true });
  expect(await textOf(mara, `${second}/attendance`)).not.toContain('Nils');
  await town.does(newcomer, 'POST /membership/resignation');
  expect((await oren.open(`/agreements/${id}`)).location).toBe(`${second}/minutes`);
});

test('an approval by a steward alone, on the same day, is refused, and every copy marks one from before 2.0', async () => {
  const hold = async () => {
    const id = await town.makes(town.zara, 'POST /sessions', { title: 'Quick one', place: 'The shed' });
    await zara.send(`/sessions/${id}/opening`);
    return id;
  };
  const earlier = `/sessions/${await hold()}`;
  const deal = await town.makes(town.oren, `POST ${earlier}/agreements`, { text: 'Oren gets the van' });
  await town.does(town.oren, `POST ${earlier}/close`);
  await town.passes({ minutes: 5 });
  const approvedIn = await hold();
  expect((await zara.open(`/sessions/${approvedIn}`)).html).not.toContain('/approval');
  await town.refuses('ApprovalOnSameDay', town.zara, `POST ${earlier}/approval`, { approvedIn, revision: 1 });
  const session = earlier.slice(-36);
  await append(town.service.service.stores.log, minutesStream(session), {
    type: 'MinutesApproved',
    data: { session, by: town.zara.id, approvedIn, edition: 4 },
  });
  await town.does(town.iva, `PUT /sessions/${approvedIn}/presence`);
  await town.passes({});

  const marked = /falls short: it was given on the day.*falls short: fewer than two/s;
  for (const path of [
    `${earlier}/minutes`,
    `/agreements/${deal}`,
    `/sessions/${approvedIn}/minutes`,
    `/case-files/meeting/${earlier.slice(-36)}`,
  ])
    expect(await textOf(iva, path)).toMatch(marked);
  expect((await town.anybody.reads(`${earlier}/minutes`)).text).toMatch(marked);
  expect((await town.anybody.reads('/agreements.csv')).text).toMatch(/Oren gets the van.*Approved on the same day/);
  expect(await town.reads(town.anybody, `/agreements/${deal}`)).toMatchObject({
    approvalLacks: ['same-day', 'too-few'],
  });
});

test('minutes are written afterwards for a meeting that nobody opened, which keeps its series going', async () => {
  let path = await following(second);
  for (let week = 0; week < 3; week += 1) {
    await town.passes({ days: 7 });
    await fill(mara, `${path}/late-minutes`);
    await fill(mara, `${path}/attendance`, { [`present.${secretary.id}:boolean`]: 'true' });
    await fill(mara, `${path}/agreements`, { text: 'Sweep the yard' });
    const text = await textOf(oren, `${path}/minutes`);
    expect(text).toMatch(
      /Entered afterwards on .*, by Mara\..*1 of 4 members was present: Mara\..*We agreed: Sweep the yard/,
    );
    expect(text).not.toContain('Added');
    path = await following(path);
  }
  expect(await town.reads(town.zara, path)).toMatchObject({ state: 'convened' });
});

test('a series that stops by itself says so on Today', async () => {
  for (let week = 0; week < 3; week += 1) await town.passes({ days: 7 });
  expect(await textOf(oren, '/')).toContain('Weekly meeting It has stopped repeating');
});

test('calling a meeting from a poll closes the poll', async () => {
  const dates = [town.in({ days: 2 }), town.in({ days: 3 })];
  const poll = `/polls/${await town.makes(secretary, 'POST /polls', { question: 'When?', dates })}`;
  await town.does(secretary, `PUT ${poll}/reply`, { ticked: [0] });
  await town.passes({});
  const link = /href="(\/sessions\/new[^"]*)"/.exec((await zara.open(poll)).html)?.[1]?.replace('&amp;', '&') ?? '';
  expect((await fill(zara, link, {}, '/sessions')).location).toMatch(/^\/sessions\/[\da-f-]{36}$/);
  expect(await town.reads(town.zara, poll)).toMatchObject({ state: 'closed' });
});
