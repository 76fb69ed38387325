// A council votes round a table, and somebody records it afterwards.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { verifyCaseFile as checkFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo, roundsChecked } from '../../support/case-file.ts';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { smtpServer } from '../../support/smtp-server.ts';
import { handsOver, keeps, openHall, RESOLUTION, type Hall } from './hall.ts';

let h: Hall;
const stateOf = async (proposal: string) => (await h.shown(proposal))['state'];

/** Zara, or else a secretary, records a vote of yesterday's meeting. */
async function recorded(marks: string, measure: object = RESOLUTION, secretary?: Townsperson) {
  const [proposal, session] = [await h.admitted('council', measure), await h.metOnPaper()];
  const at = `/proposals/${proposal}/council-vote`;
  if (secretary) await h.does(h.zara, `PUT /sessions/${session}/secretary`, { who: secretary.id });
  const record = await h.makes(secretary ?? h.zara, `POST ${at}`, h.marked(session, marks));
  const answers = (who: Townsperson, how: string) => h.does(who, `POST ${at}/${how}`, { record });
  const refuses = (name: string, who: Townsperson, how: string) =>
    h.refuses(name, who, `POST ${at}/${how}`, { record });
  return { proposal, session, at, record, answers, refuses };
}

/** Oren and Iva confirm their marks too. */
async function confirmed(...what: Parameters<typeof recorded>) {
  const vote = await recorded(...what);
  for (const one of [h.oren, h.iva]) await vote.answers(one, 'confirmation');
  await h.passes({});
  return vote;
}

/** A later meeting, at which Oren records that it approved the minutes. */
async function approvesMinutes(session: string, body: object, present: readonly Townsperson[]) {
  const meeting = { title: 'Later', place: 'The shed', beginsAt: h.in({ days: 8 }), ...body };
  const approvedIn = await h.makes(h.zara, 'POST /sessions', meeting);
  await h.passes({ days: 8 });
  await h.does(h.zara, `POST /sessions/${approvedIn}/opening`);
  for (const one of present) await h.does(one, `PUT /sessions/${approvedIn}/presence`);
  const { revision } = await h.reads(h.zara, `/sessions/${session}/approval`);
  await h
    .does(h.oren, `POST /sessions/${session}/approval`, { approvedIn, revision })
    .finally(() => h.does(h.zara, `POST /sessions/${approvedIn}/close`));
}

async function roundsInFile(proposal: string) {
  const browser = await browserOf(h.service, h.rui.id);
  const { html } = await browser.open(`/case-files/vote/${proposal}`);
  return checkFile(Buffer.from(html), await keyShownTo(browser), catalogue).summary.findings.votes;
}

describe('a vote at the table', () => {
  beforeAll(async () => void (h = await openHall()));
  afterAll(() => h.close());

  test('counts only once a majority has confirmed its own Yes, so two cannot invent a meeting', async () => {
    const { proposal, answers, refuses } = await recorded('yes yes yes stepped-out absent');
    await refuses('RecordAnsweredAlready', h.zara, 'confirmation');
    await refuses('NotAtTheTable', h.mara, 'confirmation');
    for (const one of [h.oren, h.noor, h.paz]) await answers(one, 'confirmation');
    await h.passes({ days: 5 });
    expect(await stateOf(proposal)).toBe('deliberation');
    expect(await h.sees(h.rui, `/proposals/${proposal}`)).toContain('Not confirmed yet: Iva.');
    await answers(h.iva, 'confirmation');
    await h.passes({ days: 2 });
    expect(await h.shown(proposal)).toMatchObject({
      state: 'enacted',
      certificate: { council: true, atTable: true, roll: 5, yes: 3, no: 0 },
    });
    await refuses('RecordIsFinal', h.iva, 'disowning');
    expect(await roundsChecked({ url: h.url, token: h.rui.token }, proposal)).toEqual(['ballots']);
  });

  test('needs three others if its recorder stepped out', async () => {
    const { proposal, answers } = await confirmed('stepped-out yes yes yes absent');
    expect(await stateOf(proposal)).toBe('deliberation');
    await answers(h.noor, 'confirmation');
    await h.passes({ days: 2 });
    expect(await stateOf(proposal)).toBe('enacted');
  });

  test('tells each councillor how they are recorded', async () => {
    await recorded('yes yes no abstain absent');
    expect(await h.sees(h.iva, '/')).toContain('You are recorded as: No');
    expect(await h.sees(h.paz, '/')).toContain('You are recorded as: Absent');
  });

  test('says on every page how it was taken, with names for members only', async () => {
    const { proposal, session } = await confirmed('yes yes yes no stepped-out');
    await h.passes({ days: 3 });
    const paths = [`/proposals/${proposal}`, `/proposals/${proposal}/recount`, `/sessions/${session}/minutes`];
    for (const path of [...paths, '/council'])
      expect(await h.sees(h.rui, path)).toMatch(/at the table.*(Zara, Oren and Iva|Iva, Oren, Zara)/);
    expect(await h.sees(h.rui, `/sessions/${session}/minutes`)).toMatch(/No: Noor.*Stepped out: Paz/);
    for (const path of paths) expect(await h.sees(undefined, path)).not.toMatch(/Zara|Oren|Noor|Paz|without a sign-in/);
    const { heldAt } = await h.reads<{ heldAt: string }>(h.rui, `/proposals/${proposal}/council-vote`);
    const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'Europe/Lisbon' }).format(
      new Date(heldAt),
    );
    expect(await h.sees(h.rui, '/protocols')).toContain(
      `Adopted by the council, ${day}, 3 to 1 The vote was taken at the table`,
    );
    expect(await h.sees(h.oren, '/my-page')).not.toMatch(/Closed a vote early|Called a vote/);
    await h.refuses('MembersOnly', h.rana, `GET /proposals/${proposal}/council-vote`);
  });

  test('cannot count once a Yes that it needs is disowned, and can be recorded again', async () => {
    const { proposal, session, at, answers, refuses } = await recorded('yes yes yes no no');
    await answers(h.oren, 'confirmation');
    await answers(h.iva, 'disowning');
    await refuses('RecordChanged', h.iva, 'confirmation');
    await h.passes({ days: 4 });
    expect(await stateOf(proposal)).toBe('deliberation');
    for (const path of [`/proposals/${proposal}`, `/sessions/${session}/minutes`]) {
      const text = await h.sees(h.rui, path);
      expect(text).toContain('Iva said: “That was not my vote.”');
      expect(text).not.toContain('Carried');
    }
    expect(await h.sees(h.zara, '/')).toContain('was disowned, and does not count');
    const record = await h.makes(h.zara, `POST ${at}`, h.marked(session, 'yes yes no yes no'));
    for (const one of [h.oren, h.noor]) await h.does(one, `POST ${at}/confirmation`, { record });
    await h.passes({ days: 3 });
    expect(await stateOf(proposal)).toBe('enacted');
    expect(await roundsInFile(proposal)).toMatchObject([
      { agrees: true, table: { witnesses: [h.zara.id, h.oren.id, h.noor.id] } },
    ]);
  });

  test('that was lost needs enough marks to rule out a majority, those of the absent included', async () => {
    const { proposal, answers } = await confirmed('no no yes yes absent');
    expect(await stateOf(proposal)).toBe('deliberation');
    await answers(h.paz, 'confirmation');
    await h.passes({});
    expect(await stateOf(proposal)).toBe('failed');
  });

  test('can be corrected or taken back by its recorder until it counts', async () => {
    const { proposal, session, at, refuses } = await recorded('yes yes no no no');
    const record = await h.makes(h.zara, `POST ${at}`, h.marked(session, 'yes yes yes no no'));
    await refuses('RecordChanged', h.oren, 'confirmation');
    await h.does(h.oren, `POST ${at}/confirmation`, { record });
    await h.refuses('NotTheRecorder', h.oren, `POST ${at}/withdrawal`, { record });
    await h.does(h.zara, `POST ${at}/withdrawal`, { record });
    await h.refuses('RecordChanged', h.iva, `POST ${at}/confirmation`, { record });
    expect(await stateOf(proposal)).toBe('deliberation');
  });

  test('is refused if a mark is missing, too few took part, or it is not the council’s to record', async () => {
    const [proposal, theirs] = [await h.admitted('council'), await h.admitted('members')];
    const session = await h.metOnPaper();
    const refuses = (name: string, marks: string, who = h.zara, of = proposal) =>
      h.refuses(name, who, `POST /proposals/${of}/council-vote`, h.marked(session, marks));
    await refuses('NotEveryCouncillor', 'yes yes yes');
    await refuses('TooFewTookPart', 'yes absent absent stepped-out absent');
    await refuses('MayNotRecordVote', 'yes yes yes yes yes', h.mara);
    await refuses('ForTheOtherBody', 'yes yes yes yes yes', h.zara, theirs);
    await h.passes({ days: 30 });
    await refuses('MeetingTooLongAgo', 'yes yes yes yes yes');
  });

  test('holds back the approval of its minutes while it waits', async () => {
    const { session } = await recorded('yes yes yes yes yes');
    await expect(approvesMinutes(session, { council: true }, h.councillors)).rejects.toThrow('VoteStillWaits');
  });

  test('gives way to what the members decide before it is confirmed', async () => {
    const lead = await h.material();
    const { proposal, at, record } = await recorded('yes yes yes yes yes', keeps('lead', lead));
    const theirs = await h.carries('members', keeps('lead', lead, { exceptions: [h.meridian] }));
    for (const one of [h.oren, h.iva]) await h.tries(one, `POST ${at}/confirmation`, { record });
    await h.passes({ days: 3 });
    expect(await stateOf(proposal)).not.toBe('enacted');
    expect(await h.reads(h.zara, '/protocols/lead')).toMatchObject({ proposal: theirs });
  });

  test('leaves no proposal behind if its form is refused, and only one if the question is entered twice', async () => {
    const [session, browser] = [await h.metOnPaper(), await browserOf(h.service, h.zara.id)];
    const marks = Object.fromEntries(h.councillors.map(({ id }) => [`votes.${id}`, 'yes']));
    const form = { question: 'new', text: 'The fee is €20', effect: 'standing' };
    const path = `/sessions/${session}/council-votes`;
    expect((await browser.send(path, form)).status).toBe(400);
    const whole = { ...form, ...marks, 'idempotency-key': crypto.randomUUID() };
    for (const _ of [1, 2]) expect((await browser.send(path, whole)).status).toBe(303);
    await h.passes({});
    expect((await browser.send(path, { ...form, ...marks })).status).toBe(303);
    const { rows } = await h.reads<{ rows: { title: string }[] }>(h.zara, '/proposals?limit=100');
    expect(rows.filter(({ title }) => title === form.text)).toHaveLength(1);
  });

  test('is listed with each councillor’s vote, also as a spreadsheet', async () => {
    await confirmed('yes yes yes no stepped-out');
    const { html } = await (await browserOf(h.service, h.rui.id)).open('/council/votes.csv');
    expect(html).toMatch(/stepped-out|Stepped out/);
    expect(await h.sees(h.rui, '/council')).toMatch(/Iva.*Noor.*Oren.*Paz.*Zara.*Stepped out/);
    expect(await differingViews(h.service.data)).toEqual([]);
  });
});

test('a counted record stands while members can dispute it, and its recorder judges that only as a last resort', async () => {
  h = await openHall({ contest: { close: { days: 2 } }, disputes: { arbiters: 3, ruling: { days: 3 } } });
  try {
    const { proposal, answers, refuses } = await confirmed('yes yes yes yes no', RESOLUTION, h.kim);
    await answers(h.zara, 'confirmation');
    await h.passes({});
    for (const one of [h.paz, h.noor]) await answers(one, 'disowning');
    await refuses('RecordAnsweredAlready', h.iva, 'disowning');
    await refuses('RecordIsFinal', h.kim, 'withdrawal');
    expect(await h.sees(h.rui, `/proposals/${proposal}`)).toContain('Noor said: “That was not my vote.”');
    const claim = { irregularity: 'roll', affected: 3, remedy: 'annul', reasons: 'So.' };
    const dispute = await h.makes(h.rui, `POST /proposals/${proposal}/disputes`, claim);
    const { lot: draw } = await h.reads<{ lot: { arbiters: string[] } }>(
      h.rui,
      `/proposals/${proposal}/disputes/${dispute}`,
    );
    expect(draw).toMatchObject({ candidates: [h.lee.id], arbiters: [h.lee.id] });
  } finally {
    await h.close();
  }
});

describe('a record that waits', () => {
  beforeEach(async () => void (h = await openHall()));
  afterEach(() => h.close());

  test('cannot turn two of five into a majority after two resignations', async () => {
    const { proposal, session, at, answers } = await recorded('yes yes no no no');
    for (const one of [h.noor, h.paz]) await h.resigns(one);
    await h.refuses('NotEveryCouncillor', h.zara, `POST ${at}`, h.marked(session, 'yes yes no'));
    await h.refuses('CouncilHasChanged', h.zara, `POST ${at}`, h.marked(session, 'yes no no yes yes'));
    for (const one of [h.iva, h.noor, h.paz]) await answers(one, 'confirmation');
    await h.passes({ days: 3 });
    expect(await h.shown(proposal)).toMatchObject({ state: 'failed', certificate: { roll: 5, yes: 2, no: 3 } });
  });

  test('counts although the council has shrunk to two, and a councillor who resigned confirms her Yes', async () => {
    const { proposal, session, answers } = await recorded('yes yes yes no no');
    for (const one of [h.iva, h.noor, h.paz]) await h.resigns(one);
    expect(await h.sees(h.iva, `/sessions/${session}/council-votes/confirmation`)).toContain(
      'Yes, that is how I voted',
    );
    for (const one of [h.oren, h.iva]) await answers(one, 'confirmation');
    await h.passes({ days: 3 });
    expect(await stateOf(proposal)).toBe('enacted');
  });

  test('of a changed council also needs a majority of those who were still in office', async () => {
    for (const one of [h.noor, h.paz]) await h.resigns(one);
    const { proposal, answers } = await recorded('yes yes no yes yes');
    for (const one of [h.noor, h.paz]) await answers(one, 'confirmation');
    await h.passes({ days: 3 });
    expect(await stateOf(proposal)).toBe('deliberation');
    await answers(h.oren, 'confirmation');
    await h.passes({ days: 3 });
    expect(await stateOf(proposal)).toBe('enacted');
  });

  test('verifies offline although one of its councillors has left the community', async () => {
    const { proposal, answers, refuses } = await recorded('yes yes no yes no');
    await h.does(h.iva, 'POST /membership/resignation');
    await refuses('MembersOnly', h.iva, 'confirmation');
    for (const one of [h.oren, h.noor]) await answers(one, 'confirmation');
    await h.passes({ days: 3 });
    expect(await h.shown(proposal)).toMatchObject({ state: 'enacted', certificate: { roll: 5, yes: 3, no: 2 } });
    expect(await roundsInFile(proposal)).toMatchObject([{ agrees: true, checked: 'ballots' }]);
    expect(await roundsChecked({ url: h.url, token: h.rui.token }, proposal)).toEqual(['ballots']);
    expect(await h.sees(h.rui, `/proposals/${proposal}/recount`)).toMatch(/at the table.*Zara, Oren and Noor/);
    expect(await differingViews(h.service.data)).toEqual([]);
  });

  test('lapses when the council loses its powers, and the members approve its last minutes', async () => {
    const { session, refuses } = await recorded('yes yes yes yes yes');
    await h.carries('members', handsOver([]));
    await refuses('NoCouncil', h.oren, 'confirmation');
    await approvesMinutes(session, {}, h.members);
    expect(await h.reads(h.rui, `/sessions/${session}/approval`)).toMatchObject({ state: 'approved' });
  });
});

test('a councillor is emailed how she is recorded, and then the result', async () => {
  const server = await smtpServer();
  h = await openHall({}, ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`]);
  try {
    const latest = async () => {
      await h.passes({ seconds: 1 });
      return server.taken.at(-1)?.message.replaceAll(/=\r?\n/g, '') ?? '';
    };
    await h.does(h.noor, 'PUT /my-page/contact', { address: 'noor@quay.example' });
    const [, code] = /: ([0-9a-f]{12})$/m.exec(await latest()) ?? [];
    await h.does(h.noor, 'POST /my-page/contact/confirmation', { code });
    const { answers } = await recorded('yes yes yes stepped-out no');
    expect(await latest()).toContain('You are recorded as: Stepped out');
    for (const one of [h.oren, h.iva]) await answers(one, 'confirmation');
    expect(await latest()).toContain('This was a vote of the council');
  } finally {
    await h.close();
    await server.close();
  }
});
