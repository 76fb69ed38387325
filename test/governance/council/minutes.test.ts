// What a council's minutes say about the votes at its table, and how the council approves them.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../support/case-file.ts';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { openHall, RESOLUTION, type Hall } from './hall.ts';

let h: Hall;
beforeAll(async () => void (h = await openHall()));
afterAll(() => h.close());

const GUTTER = 'We mend the gutter before winter';
const minutesOf = (session: string, reader: Townsperson | undefined) => h.sees(reader, `/sessions/${session}/minutes`);
const timesIn = (text: string, words: string): number => text.split(words).length - 1;

/** Zara calls a meeting for the next week, opens it, and ticks these as present. */
async function meets(subjects: readonly string[], present = h.councillors, more: object = {}) {
  const items = subjects.map((words) => ({ words }));
  const called = { council: true, title: 'Council', place: 'Kitchen', beginsAt: h.in({ days: 7 }), items, ...more };
  const session = await h.makes(h.zara, 'POST /sessions', called);
  await h.passes({ days: 7 });
  const at = `/sessions/${session}`;
  await h.does(h.zara, `POST ${at}/opening`);
  const ticks = Object.fromEntries(present.map(({ id }) => [`present.${id}:boolean`, 'true']));
  await (await browserOf(h.service, h.zara.id)).send(`${at}/attendance`, { ...ticks, 'inMinutes:boolean': 'true' });
  const { agenda } = await h.reads<{ agenda: { id: string; words?: string }[] }>(h.zara, at);
  const idOf = (subject: string) => agenda.find(({ words }) => words === subject)?.id;

  async function records(proposal: string, marks: string, item?: string) {
    const path = `POST /proposals/${proposal}/council-vote`;
    const record = await h.makes(h.zara, path, { ...h.marked(session, marks), item });
    const answers = (who: Townsperson, how: string) => h.does(who, `${path}/${how}`, { record });
    return { proposal, answers };
  }

  async function decides(subject: string, prose: string, marks: string, title = subject) {
    const proposal = await h.makes(h.zara, 'POST /proposals', {
      ...(await h.text('council', RESOLUTION)),
      title,
      prose,
    });
    await h.does(h.zara, `POST /proposals/${proposal}/submission`);
    return records(proposal, marks, idOf(subject));
  }

  return { session, at, idOf, records, decides, closes: () => h.does(h.zara, `POST ${at}/close`) };
}

/** The minutes as a member gets them: on the page, as Markdown, and from a case file that is checked offline. */
async function copiesOf(session: string): Promise<string[]> {
  const page = await minutesOf(session, h.rui);
  const headers = { authorization: `Bearer ${h.rui.token}`, accept: 'text/markdown' };
  const markdown = await (await fetch(`${h.url}/sessions/${session}/minutes`, { headers })).text();
  const browser = await browserOf(h.service, h.rui.id);
  const { html } = await browser.open(`/case-files/meeting/${session}?with=names`);
  const { summary } = verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue);
  const account = buildCaseFileReport(summary, 'en').account.flatMap(({ heading, paragraphs }) => [
    heading,
    ...paragraphs,
  ]);
  const file = account.map((one) => (typeof one === 'string' ? one : one.quote)).join(' ');
  const copies = [page.slice(0, page.indexOf('Share')), markdown, file];
  return copies.map((text) => text.replaceAll(/[\u2066-\u2069]| \(position \d+\)/g, '').replaceAll(/\s+(- )?/g, ' '));
}

describe('a council’s minutes', () => {
  test('say under its item what was decided, who does it and how each voted, that night and once vouched for', async () => {
    const { session, at, idOf, decides, closes } = await meets(['Gutter', 'Bees', 'Accounts']);
    const gutter = await decides('Gutter', GUTTER, 'yes yes yes no no');
    await h.does(h.zara, `POST ${at}/agreements`, {
      itemId: idOf('Gutter'),
      text: GUTTER,
      who: h.iva.id,
      decision: gutter.proposal,
    });
    await decides('Bees', 'We keep bees', 'yes yes no absent absent');
    await closes();
    const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'Europe/Lisbon' }).format(
      new Date(h.in({})),
    );
    const result = `The council voted on ${day}: 3 yes, 2 no, 0 abstentions.`;
    for (const copy of await copiesOf(session)) {
      expect(copy).toMatch(/Gutter Not confirmed yet: Gutter We mend the gutter before winter The council.*Bees/);
      expect(copy).not.toMatch(/Decided:|Rejected:|responsible/);
      expect(copy).toContain(result);
      expect(copy).toMatch(/Bees Not confirmed yet: Bees We keep bees.*Accounts No outcome/);
      expect(timesIn(copy, 'No outcome was noted')).toBe(1);
    }
    const forVisitors = await minutesOf(session, undefined);
    expect(forVisitors).toMatch(/Bees Not confirmed yet/);
    expect(forVisitors).not.toMatch(/We keep bees|We mend|Zara|Noor|3 yes/);
    await h.passes({ days: 2 });
    for (const one of [h.oren, h.iva]) await gutter.answers(one, 'confirmation');
    for (const copy of await copiesOf(session)) {
      expect([GUTTER, result, '3 yes, 2 no, 0', 'Not confirmed yet:'].map((words) => timesIn(copy, words))).toEqual([
        1, 1, 1, 1,
      ]);
      expect(copy).toMatch(/Decided: Gutter \(?responsible: .* We mend the gutter/);
      expect(copy).not.toContain('Texts and counts');
    }
    expect(await minutesOf(session, h.rui)).toContain('Yes: Iva, Oren, Zara. No: Noor, Paz.');
    expect(await minutesOf(session, undefined)).toMatch(/Decided: Gutter .*We mend .* 3 yes, 2 no/);
  });

  test('have two decisions under one item, and keep an item that was taken off the agenda after its vote', async () => {
    const { session, at, decides, closes } = await meets(['Roof', 'Gate']);
    await decides('Roof', 'We buy tiles', 'yes yes yes yes yes');
    await decides('Roof', 'We hire a ladder', 'yes yes yes yes yes', 'Ladder');
    await decides('Gate', 'We paint it', 'yes yes yes yes yes');
    await h.does(h.zara, `PUT ${at}/agenda`, { items: [{ words: 'Roof' }] });
    await closes();
    for (const copy of await copiesOf(session))
      expect(copy).toMatch(
        /Roof Not confirmed yet: Roof We buy tiles.*yet: Ladder We hire a ladder.*yet: Gate We paint it/,
      );
  });

  test('have only the last of a corrected record, none that was taken back, and mark one that cannot count', async () => {
    const { session, idOf, records, decides, closes } = await meets(['Shed', 'Pond', 'Path', 'Well']);
    const shed = await decides('Shed', 'We build a shed', 'yes yes yes yes yes');
    await records(shed.proposal, 'yes yes yes yes no', idOf('Shed'));
    await (await decides('Pond', 'We dig a pond', 'yes yes yes no no')).answers(h.zara, 'withdrawal');
    await (await decides('Path', 'We lay a path', 'yes yes yes no no')).answers(h.iva, 'disowning');
    const well = await decides('Well', 'We sink a well', 'yes yes yes no no');
    await h.does(h.zara, `POST /proposals/${well.proposal}/withdrawal`);
    await closes();
    for (const copy of await copiesOf(session)) {
      expect(copy).toMatch(
        /Not confirmed yet: Shed We build a shed The council voted on [^:]+: 4 yes.*Pond No outcome was noted/,
      );
      expect(copy).toMatch(/Does not count: Path We lay a path.*That was not my vote.*Does not count: Well/);
      expect(copy).not.toMatch(/5 yes|We dig a pond/);
    }
    const next = await meets([]);
    const offered = (await h.sees(h.zara, next.at)).split('Not reached last time')[1];
    expect(offered).toMatch(/Pond.*Path.*Well/);
    expect(offered).not.toContain('Shed');
    await next.closes();
  });

  test('say that a record does not count once its 30 days are over', async () => {
    const { session, decides, closes } = await meets(['Skip']);
    await decides('Skip', 'We hire a skip', 'yes yes yes no no');
    await closes();
    await h.passes({ days: 32 });
    for (const copy of await copiesOf(session)) expect(copy).toMatch(/Does not count: Skip We hire a skip/);
  });

  test('tell a record without an item under its proposal, if that is on the agenda', async () => {
    const proposal = await h.admitted('council');
    const { session, records, closes } = await meets(['Later'], h.councillors, { proposals: [proposal] });
    await records(proposal, 'yes yes yes no no');
    await closes();
    const [, markdown] = await copiesOf(session);
    expect(markdown).toMatch(/\d\. As told \(proposal [^)]+\) Not confirmed yet: As told/);
    expect(timesIn(markdown ?? '', 'Not confirmed yet:')).toBe(1);
  });

  test('of a meeting on paper tell a decision and its task together', async () => {
    const [proposal, session] = [await h.admitted('council'), await h.metOnPaper()];
    const path = `POST /proposals/${proposal}/council-vote`;
    const record = await h.makes(h.zara, path, h.marked(session, 'yes yes yes no no'));
    for (const one of [h.oren, h.iva]) await h.does(one, `${path}/confirmation`, { record });
    await h.does(h.zara, `POST /sessions/${session}/agreements`, {
      text: 'As told',
      who: h.iva.id,
      decision: proposal,
    });
    for (const copy of await copiesOf(session)) {
      expect(copy).toMatch(/Decided: As told \(?responsible: /);
      expect(copy).not.toContain('We agreed');
    }
  });

  test('list whoever disowned a record as present only if she is ticked', async () => {
    const { session, decides, closes } = await meets(['Seeds', 'Tools'], [h.zara, h.oren, h.noor]);
    const seeds = await decides('Seeds', 'We buy seeds', 'yes yes yes no no');
    const tools = await decides('Tools', 'We buy tools', 'yes yes yes no no');
    for (const vote of [seeds, tools]) await vote.answers(h.oren, 'confirmation');
    await closes();
    expect(await minutesOf(session, h.rui)).toContain('5 of 5 councillors were present');
    for (const one of [h.noor, h.paz]) await seeds.answers(one, 'disowning');
    expect(await minutesOf(session, h.rui)).toContain('4 of 5 councillors were present: Iva, Noor, Oren, Zara.');
  });
});

describe('a council approves its minutes', () => {
  async function isAsked(who: Townsperson, { at }: { at: string }): Promise<boolean> {
    await h.passes({});
    return (await (await browserOf(h.service, who.id)).open('/')).html.includes(`${at}/approval?in=`);
  }

  async function approves(who: Townsperson, session: string, approvedIn: string, refusal?: string) {
    const { revision } = await h.reads(h.zara, `/sessions/${session}/approval`);
    const path = `POST /sessions/${session}/approval`;
    await (refusal
      ? h.refuses(refusal, who, path, { approvedIn, revision })
      : h.does(who, path, { approvedIn, revision }));
  }

  test('without anybody checking in, on the word of a councillor who attended, even after the close', async () => {
    const earlier = await meets(['Soup']);
    await earlier.closes();
    const later = await meets([], [h.zara, h.oren, h.mara]);
    await later.closes();
    expect(await isAsked(h.oren, earlier)).toBe(true);
    for (const one of [h.zara, h.iva, h.mara]) expect(await isAsked(one, earlier)).toBe(false);
    await approves(h.iva, earlier.session, later.session, 'NotAtSession');
    await approves(h.mara, earlier.session, later.session, 'OtherBodysMinutes');
    await approves(h.oren, earlier.session, later.session);
    expect(await h.reads(h.zara, `/sessions/${earlier.session}/approval`)).toMatchObject({ approvalLacks: [] });
    for (const copy of await copiesOf(earlier.session)) expect(copy).toMatch(/Approved at “Council”(?!.*falls short)/);
    for (const copy of await copiesOf(later.session)) expect(copy).toMatch(/were approved(?!.*falls short)/);
    expect(await isAsked(h.oren, earlier)).toBe(false);
  });

  test('but not with one present, and cannot add to a meeting whose own minutes are approved', async () => {
    const sessions: string[] = [];
    for (const present of [h.councillors, h.councillors, [h.oren]]) {
      const { session, at, closes } = await meets([], present);
      if (present.length === 1) expect(await h.sees(h.oren, at)).toContain('once two people are ticked as present');
      await closes();
      sessions.push(session);
    }
    const [first = '', second = '', third = ''] = sessions;
    await approves(h.oren, second, third, 'TooFewToApprove');
    const fourth = await meets([], h.councillors);
    await approves(h.oren, second, fourth.session);
    await fourth.closes();
    await approves(h.oren, first, second, 'NotALaterSession');
  });

  test('not at a meeting that had closed before they were changed', async () => {
    const noted = await meets(['Soup']);
    await noted.closes();
    const voted = await meets(['Yacht']);
    await voted.closes();
    const later = await meets([]);
    await later.closes();
    expect(await isAsked(h.oren, voted)).toBe(true);
    const yacht = await voted.decides('Yacht', 'We buy a yacht', 'yes no yes yes no');
    for (const one of [h.iva, h.noor]) await yacht.answers(one, 'confirmation');
    expect(await isAsked(h.oren, voted)).toBe(false);
    await h.does(h.zara, `POST ${noted.at}/agreements`, { text: 'We buy a ladle' });
    await approves(h.oren, noted.session, later.session, 'NotALaterSession');
  });

  test('not on the word of the councillor who recorded its votes', async () => {
    const [proposal, earlier] = [await h.admitted('council'), await meets([])];
    const path = `POST /proposals/${proposal}/council-vote`;
    const record = await h.makes(h.oren, path, h.marked(earlier.session, 'yes yes yes no no'));
    for (const one of [h.zara, h.iva]) await h.does(one, `${path}/confirmation`, { record });
    await earlier.closes();
    const later = await meets([]);
    await later.closes();
    expect([await isAsked(h.oren, earlier), await isAsked(h.iva, earlier)]).toEqual([false, true]);
    await approves(h.oren, earlier.session, later.session, 'WroteTheMinutes');
    await approves(h.iva, earlier.session, later.session);
  });

  test('on no page while a record of that meeting waits', async () => {
    const earlier = await meets(['Gutter']);
    const gutter = await earlier.decides('Gutter', GUTTER, 'yes yes yes no no');
    await earlier.closes();
    const later = await meets([]);
    const browser = await browserOf(h.service, h.oren.id);
    const form = `${earlier.at}/approval?in=${later.session}`;
    expect(await h.sees(h.oren, later.at)).toContain('still waits for councillors to confirm it');
    expect((await browser.open(later.at)).html).not.toContain(form);
    expect((await browser.open(form)).text).toMatch(/still waits for councillors(?!.*Yes, we approved them)/);
    expect(await isAsked(h.oren, earlier)).toBe(false);
    for (const one of [h.oren, h.iva]) await gutter.answers(one, 'confirmation');
    expect(await isAsked(h.oren, earlier)).toBe(true);
    expect((await browser.open(later.at)).html).toContain(form);
    expect(await h.sees(h.oren, form)).toContain('Yes, we approved them');
    await later.closes();
    expect(await differingViews(h.service.data)).toEqual([]);
  });
});
