// Sessions by browsers without script: a steward calls one, members come, and everybody reads what came of it.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { FilledSession, toConveneSession } from '#web/pages/governance/sessions/calling.form.ts';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { browserOf, Browser } from '../../../../support/plain-browser.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

const EMERGENCY = {
  conveners: ['steward'],
  notice: { minutes: 30 },
  voting: { minutes: 15 },
  decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  presence: { n: 1, d: 2 },
  rollCall: true,
  effect: { days: 14 },
  every: { days: 2 },
};

let town: TestTown;
let [steward, member, passer]: Browser[] = [];
let bridge: string;

/** Admitted, and talked about. */
async function proposed(title: string, measure: object): Promise<string> {
  const { id } = (await town.oren.posts('/proposals', { title, prose: 'As told.', measure, writtenAgainst: 1 }))
    .body as { id: string };
  await town.oren.posts(`/proposals/${id}/submission`);
  await town.zara.posts(`/proposals/${id}/admission`);
  return id;
}
/** A time as its field has it; the town's clocks show UTC. */
const local = (instant: string): string => instant.slice(0, 16);

beforeAll(async () => {
  town = await openTown({ rules: { emergency: EMERGENCY, token: { days: 365 } } });
  const mara: Person = await town.member('Mara');
  const { service } = town;
  [steward, member, passer] = [
    await browserOf(service, town.zara.id),
    await browserOf(service, mara.id),
    new Browser(service.url),
  ];
  bridge = await proposed('A footbridge', { kind: 'resolution' });
});
afterAll(() => town.close());

describe('an ordinary session', () => {
  let at = '';

  test('is called by stewards, and the page says so when none is scheduled', async () => {
    expect((await (member as Browser).open('/sessions')).text).toMatch(
      /No meeting is scheduled\. .*Zara.* can call one\./,
    );
    expect((await (passer as Browser).open('/sessions')).text).toContain('Stewards call meetings.');
    expect((await (member as Browser).open('/sessions/new')).text).toContain('Stewards call meetings.');
    expect((await (steward as Browser).open('/sessions/new')).text).toContain(
      'You can call it for any time within a year',
    );
  });

  test('is called by a form, which comes back with what was typed when something is missing', async () => {
    const filled = {
      kind: 'ordinary',
      title: 'Spring council',
      place: 'Main hall',
      [`proposals.${bridge}:boolean`]: 'true',
      items: '- 5 % on the waste fee\r\n\r\n# 12 of last year',
    };
    const missing = await (steward as Browser).send('/sessions', filled);
    expect([missing.status, missing.html]).toEqual([400, expect.stringContaining('href="#beginsAt"')]);
    expect(missing.html).toContain('value="Spring council"');
    expect(missing.html).toMatch(new RegExp(`name="proposals.${bridge}:boolean"[^>]* checked`));
    const past = await (steward as Browser).send('/sessions', {
      ...filled,
      beginsAt: local(town.in({ days: -1 })),
    });
    expect([past.status, past.text]).toEqual([
      422,
      expect.stringContaining('This start time has passed or gives members too little notice.'),
    ]);
    const called = await (steward as Browser).send('/sessions', {
      ...filled,
      beginsAt: local(town.in({ days: 3 })),
      endsAt: local(town.in({ days: 3, hours: 10 })),
    });
    expect(called).toMatchObject({ status: 303, location: expect.stringMatching(/^\/sessions\/[\da-f-]{36}$/) });
    at = called.location as string;
  });

  test('has a page that letters, lists and calendars link to, and that keeps every character typed', async () => {
    const { text } = await (member as Browser).open(`${at}/agenda`);
    for (const shown of [
      'Spring council',
      'Main hall',
      'Called by Zara',
      'A footbridge Being discussed',
      '- 5 % on the waste fee',
      '# 12 of last year',
      'Add it to your calendar',
    ])
      expect(text).toContain(shown);
    for (const hidden of ['I am here', 'Open the meeting', 'Call it off', 'Change the agenda'])
      expect(text).not.toContain(hidden);
    expect((await (passer as Browser).open('/sessions')).text).toContain('Coming up Spring council');
    const calendar = (await (passer as Browser).open(`${at}/calendar`)).html.replaceAll('\r\n ', '');
    expect(calendar.match(/^(SUMMARY|URL).*/gm)).toEqual([
      'SUMMARY:Meeting: Spring council',
      expect.stringContaining(at),
    ]);
    const end = town.in({ days: 3, hours: 10 });
    expect(text).toContain(`– ${local(end).slice(-'hh:mm'.length)} Main hall`);
    expect(calendar).toContain(`DTEND:${end.replace(/[-:]|\.\d+/g, '')}`);
  });

  test('gives members a text for the chat, with its time, place, agenda and link', async () => {
    const message = new RegExp(
      `Please come to “Spring council”. .*\\d\\d:\\d\\d \\(\\w+ time\\) Main hall Agenda: 1. .* 3. # 12 of last year ${town.service.url}${at}`,
    );
    expect((await (member as Browser).open(at)).text).toMatch(message);
    expect((await (passer as Browser).open(at)).text).not.toMatch(message);
  });

  test('lets a steward change its agenda, but no other member', async () => {
    const { html } = await (steward as Browser).open(`${at}/agenda/revision`);
    expect(html).toMatch(/value="- 5 % on the waste fee".*value="# 12 of last year"/);
    expect((await (member as Browser).open(`${at}/agenda/revision`)).text).toContain(
      'Only stewards can change the agenda',
    );
    const items = '- 5 % on the waste fee\n# 12 of last year\nSoup';
    expect(
      await (steward as Browser).send(`${at}/agenda`, { [`proposals.${bridge}:boolean`]: 'true', items }),
    ).toMatchObject({ status: 303, location: at });
    expect(
      (await (steward as Browser).send(`${at}/agenda`, { [`proposals.${bridge}:boolean`]: 'true', items })).text,
    ).toContain('The agenda is the same as before.');
    expect((await (member as Browser).open(at)).text).toContain('Soup');
  });

  test('is opened on time; members check in, and the outcome of each item is recorded', async () => {
    await town.passes({ days: 3, minutes: 1 });
    expect((await (member as Browser).open('/')).text).toContain('Spring council, Main hall It has begun');
    expect((await (member as Browser).open(at)).text).toContain('I am here');
    expect((await (member as Browser).send(`${at}/presence`)).location).toBe(at);
    expect((await (member as Browser).open(at)).text).toContain('You are checked in.');
    expect((await (steward as Browser).send(`${at}/opening`)).location).toBe(at);
    const itemId = (await town.anybody.reads(at)).body.agenda[3].id;
    expect((await (steward as Browser).send(`${at}/notes`, { itemId, note: 'Oren brings it.' })).location).toBe(
      `${at}#item-${itemId}`,
    );
    const { text } = await (passer as Browser).open(at);
    expect(text).toContain('2 people have checked in.');
    expect(text).toContain('Soup Oren brings it.');
    expect(text).not.toContain('Note the outcome');
  });

  test('has its minutes once it is closed, with names for members alone', async () => {
    expect((await (member as Browser).open(`${at}/minutes`)).text).toContain('These are the minutes so far.');
    expect((await (steward as Browser).open(at)).text).toMatch(/Oren brings it\..* Close the meeting/);
    expect((await (steward as Browser).open(`${at}/close`)).text).toContain('Yes, close the meeting');
    expect((await (steward as Browser).send(`${at}/close`)).location).toBe(`${at}/minutes`);
    const own = await (member as Browser).open(`${at}/minutes`);
    const others = await (passer as Browser).open(`${at}/minutes`);
    expect(own.text).toContain('2 of 4 members were present: Mara, Zara.');
    expect(others.text).toContain('2 of 4 members were present.');
    expect(others.text).not.toContain('Mara');
    expect(others.text).toMatch(/Minutes taken by .*\/minutes, as of entry \d+ in the record Key: biolithic\/\S+/);
    expect((await (passer as Browser).open('/sessions')).text).toMatch(/Past meetings Spring council .* Minutes/);
    expect((await (member as Browser).open(at)).html).not.toContain('<form method="post"');
  });
});

describe('an emergency session', () => {
  test('says what the rules are before it is called, and offers what it can decide', async () => {
    expect((await (steward as Browser).open('/sessions/new?kind=emergency')).text).toContain(
      'One has to be proposed and admitted first.',
    );
    const barrier = await proposed('Nothing leaves the gate', {
      kind: 'raise-barrier',
      scope: { materials: 'all', parties: 'all-external' },
      reasons: 'Lorries.',
      until: town.in({ days: 60 }),
    });
    const { text, html } = await (steward as Browser).open('/sessions/new?kind=emergency');
    for (const rule of [
      'Members need 30 minutes of notice',
      'at least 1/2 of all members must attend',
      'ends after 14 days unless an ordinary vote ratifies it',
    ])
      expect(text).toContain(rule);
    expect([html.includes(`proposals.${barrier}`), html.includes(`proposals.${bridge}`)]).toEqual([true, false]);
    const called = await (steward as Browser).send('/sessions', {
      kind: 'emergency',
      title: 'The gate',
      place: 'The gate',
      [`proposals.${barrier}:boolean`]: 'true',
    });
    const at = called.location as string;
    // Nobody stated an end, so the page shows none, and a calendar an hour.
    expect((await (steward as Browser).open(at)).text).not.toMatch(/\d\d:\d\d – /);
    expect((await (steward as Browser).open(`${at}/calendar`)).html).toMatch(/DTSTART:\d+T0931.*\sDTEND:\d+T1031/s);
    expect((await (steward as Browser).open('/sessions/new?kind=emergency')).text).toContain(
      'Another emergency meeting is planned or under way.',
    );
    await town.passes({ minutes: 30 });
    await (steward as Browser).send(`${at}/opening`);
    expect((await (steward as Browser).open(at)).text).toContain('The vote opens only with at least 2.');
    for (const one of [steward, member]) await (one as Browser).send(`${at}/presence`);
    await town.oren.puts(`${at}/presence`, {});
    expect((await (steward as Browser).open(at)).text).toContain('Put it to the vote');
    expect((await (steward as Browser).send(`${at}/votes`, { proposal: barrier })).location).toBe(at);
    await town.passes({ seconds: 1 });
    expect((await (member as Browser).open(at)).html).toContain(`href="/proposals/${barrier}">Vote<`);
    for (const who of [town.zara, town.oren]) await who.puts(`/proposals/${barrier}/ballot`, { choice: 'yes' });
    await town.passes({ minutes: 15 });
    await (steward as Browser).send(`${at}/close`);
    expect((await (passer as Browser).open(`${at}/minutes`)).text).toContain(
      'Decided: Nothing leaves the gate The members voted on 4 March 2147: 2 yes, 0 no, 0 abstentions.',
    );
    expect((await (member as Browser).open(at)).html).toContain(`kind=ratify-emergency&amp;decision=${barrier}`);
    expect((await (steward as Browser).open('/sessions/new?kind=emergency')).text).not.toContain(
      'Another emergency session',
    );
  });

  test('leads to a short form that submits its proposal once, and leaves admitting it to another steward', async () => {
    const chair = steward as Browser;
    const start = '/proposals/new?kind=mandate-rally&urgent=true';
    const { html, text } = await chair.open(start);
    expect(text).not.toMatch(/Title|Settings for the vote/);
    const fields = { ...fieldsOn(html, '/proposals'), purpose: 'Lorries are coming.', place: 'The gate' };
    const { location } = await chair.send('/proposals', fields);
    expect((await chair.send('/proposals', fields)).location).toBe(location);
    expect(await town.reads(town.zara, location ?? '')).toMatchObject({
      state: 'submitted',
      title: 'Call for help: The gate',
      prose: 'Lorries are coming.',
    });
    const calling = await chair.open('/sessions/new?kind=emergency');
    expect(calling.html).toContain(start.replace('&', '&amp;'));
  });

  test('does not offer a second vote on what it has turned down', async () => {
    const chair = steward as Browser;
    await town.passes({ days: 2 });
    const rally = await proposed('All hands to the dyke', {
      kind: 'mandate-rally',
      purpose: 'Sandbags',
      place: 'The dyke',
      until: town.in({ days: 5 }),
    });
    const call = { kind: 'emergency', title: 'The dyke', place: 'The dyke', [`proposals.${rally}:boolean`]: 'true' };
    const at = (await chair.send('/sessions', call)).location as string;
    await town.passes({ minutes: 30 });
    for (const one of [steward, member]) await (one as Browser).send(`${at}/presence`);
    await chair.send(`${at}/opening`);
    await chair.send(`${at}/votes`, { proposal: rally });
    await town.passes({ minutes: 16 });
    const { text } = await chair.open(at);
    expect(text).toContain('It did not pass at this meeting.');
    expect(text).not.toContain('Put it to the vote');
  });
});

describe('an urgent proposal', () => {
  const OFFER = 'An emergency meeting can decide it.';
  const textFor = async (reader: Browser | undefined, proposal: string) =>
    (await (reader as Browser).open(`/proposals/${proposal}`)).text;
  let lifeboat = '';
  let pumps = '';
  let at = '';

  beforeAll(async () => {
    await town.passes({ days: 3 });
    const measure = { kind: 'mandate-rally', purpose: 'Rowers', place: 'The slip', until: town.in({ days: 5 }) };
    lifeboat = await proposed('Man the lifeboat', measure);
    pumps = await proposed('Man the pumps', { ...measure, purpose: 'Pumpers' });
  });

  test('tells members of the emergency route, which a resolution does not', async () => {
    expect(await textFor(member, lifeboat)).toMatch(/at most 14 days .* Only a steward can call an emergency meeting/);
    expect(await textFor(passer, lifeboat)).not.toContain(OFFER);
    expect(await textFor(steward, bridge)).not.toContain(OFFER);
  });

  test('waits for admission first, and with a reading period that opens no vote', async () => {
    const measure = { kind: 'mandate-rally', purpose: 'Pumps', place: 'The cellar', until: town.in({ days: 50 }) };
    const { id } = (await town.oren.posts('/proposals', { title: 'Pumps', prose: 'Now.', measure })).body;
    await town.oren.posts(`/proposals/${id}/submission`);
    expect(await textFor(member, id)).toMatch(/To call a meeting, ask .* to open this proposal and tap “Urgent/);
    expect(await textFor(steward, id)).toMatch(
      /What would change .* Urgent: admit it for an emergency meeting Admit it Decline it/,
    );
    const urgent = { 'textRevision:number': '1', 'isUrgent:boolean': 'true' };
    expect((await (steward as Browser).send(`/proposals/${id}/admission`, urgent)).location).toBe(
      `/sessions/new?kind=emergency&proposal=${id}`,
    );
  });

  test('leads a steward to the call with itself ticked, and then to the meeting', async () => {
    const chair = steward as Browser;
    const form = `/sessions/new?kind=emergency&proposal=${lifeboat}`;
    expect((await chair.open(`/proposals/${lifeboat}`)).html).toContain(`href="${form.replace('&', '&amp;')}"`);
    const filled = fieldsOn((await chair.open(form)).html, '/sessions');
    expect(filled).toMatchObject({ title: 'Man the lifeboat', [`proposals.${lifeboat}:boolean`]: 'true' });
    at = (await chair.send('/sessions', { ...filled, place: 'The slip', [`proposals.${pumps}:boolean`]: 'true' }))
      .location as string;
    expect(await textFor(member, lifeboat)).toContain('An emergency meeting will decide Man the lifeboat');
  });

  test('once its meeting is called, is not led to an ordinary vote', async () => {
    const { text } = await (steward as Browser).open('/');
    expect(text).toContain('“Pumps” is ready for its vote');
    expect(text).not.toContain('“Man the lifeboat” is ready for its vote');
    expect(await textFor(steward, lifeboat)).toMatch(
      /will decide .* Hold an ordinary vote instead This takes it off the emergency meeting.* Bring it to a vote/,
    );
  });

  test('has its meeting shared first by the convener, who learns that nobody was told', async () => {
    expect((await (steward as Browser).open(at)).text).toMatch(/Share Nobody has been told yet.* Agenda/);
    expect((await (member as Browser).open(at)).text).not.toContain('Nobody has been told');
  });

  test('warns its proposer before any change that the meeting could not decide, and says so afterwards', async () => {
    const WARNING = 'that meeting can no longer decide it.';
    const proposer = await browserOf(town.service, town.oren.id);
    const path = `/proposals/${pumps}`;
    const { title, measure } = (await town.oren.reads(path)).body;
    const suggested = await town.iva.posts(`${path}/amendments`, { against: 1, title, prose: 'Now.', measure });
    await town.oren.reads(path, await town.head());
    const amendment = `amendments/${suggested.body.id}`;
    for (const page of ['revisions', 'attachments', amendment])
      expect((await proposer.open(`${path}/${page}`)).text).toContain(WARNING);
    await proposer.send(`${path}/${amendment}/acceptance`, {});
    expect(await textFor(member, pumps)).toContain('The emergency meeting cannot decide this Man the lifeboat');
    expect((await proposer.open(`${path}/revisions`)).text).not.toContain(WARNING);
  });

  test('is voted on by those ticked off, and a steward can take back a tick but not a check-in', async () => {
    const { zara, oren, iva } = town;
    const mark = (as: 'present' | 'before', { id }: Person) =>
      (steward as Browser).send(`${at}/attendance`, { [`${as}.${id}:boolean`]: 'true' });
    await town.passes({ minutes: 30 });
    await zara.posts(`${at}/opening`);
    await oren.puts(`${at}/presence`, {});
    for (const one of [zara, iva]) expect((await mark('present', one)).location).toBe(at);
    expect((await mark('before', iva)).location).toBe(at);
    const list = await (steward as Browser).open(`${at}/attendance`);
    expect(list.text).toContain('Checked in already: Oren.');
    expect([zara, oren].map(({ id }) => list.html.includes(`present.${id}`))).toEqual([true, false]);
    expect((await mark('before', oren)).text).toContain('It would take away their vote.');
    await (steward as Browser).send(`${at}/votes`, { proposal: lifeboat });
    await mark('present', iva);
    const roll = await (steward as Browser).open(`/proposals/${lifeboat}/roll`);
    expect(roll.text).toContain('2 members are entitled to vote.');
    expect((await (steward as Browser).open(`/proposals/${lifeboat}/ballots`)).text).toContain('There are no ballots.');
    const ballot = `/proposals/${lifeboat}/ballot`;
    expect((await (steward as Browser).send(ballot, { choice: 'yes' })).status).toBe(303);
    expect((await iva.puts(ballot, { choice: 'yes' })).status).toBe(403);
  });
});

describe('the time of a session', () => {
  const NOW = Date.parse('2147-03-01T12:00:30Z');
  const begins = (beginsAt?: string) =>
    toConveneSession(
      Object.assign(new FilledSession(), { kind: 'ordinary', title: 'Spring', place: 'Hall', beginsAt }),
      'Europe/Lisbon',
      NOW,
    ).beginsAt;

  test('is in the community’s time zone, in summer and winter', () => {
    expect([begins('2147-03-02T18:00'), begins('2147-07-02T18:00')]).toEqual([
      '2147-03-02T18:00:00.000Z',
      '2147-07-02T17:00:00.000Z',
    ]);
  });

  test('is treated as now if it has only just passed, since filling in a form takes time', () => {
    expect([begins('2147-03-01T12:00'), begins('2147-03-01T11:10'), begins()]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(begins('2147-03-01T10:00')).toBe('2147-03-01T10:00:00.000Z');
  });
});
