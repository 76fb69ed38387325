// A clerk's week: searching the board, the calendar, a council session, and the progress of a vote.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let clerk: Person;
let mara: Person;
let ferry: string;
let hidden: string;

const titles = async (who: Person, query: string, ...known: number[]): Promise<string[]> =>
  ((await who.reads(`/proposals?${query}`, ...known)).body.rows as { title: string }[]).map(({ title }) => title);
/** Content lines of a calendar, unfolded. */
const calendar = async (who: Person, path: string, ...known: number[]): Promise<string[]> => {
  const { text, headers, status } = await who.reads(path, ...known);
  expect([status, headers['content-type']]).toEqual([200, 'text/calendar; charset=utf-8']);
  return text.replaceAll('\r\n ', '').split('\r\n');
};
const summaries = (lines: readonly string[]): string[] =>
  lines.filter((line) => line.startsWith('SUMMARY:')).map((line) => line.slice('SUMMARY:'.length));

beforeAll(async () => {
  town = await openTown();
  [clerk, mara] = [town.zara, await town.member('Mara')];
  ferry = await town.proposal('night-ferry', []);
  const drafted = await mara.posts('/proposals', {
    title: 'Fährplan für den Winter',
    prose: 'A ferry at night, and none on Sundays.',
    measure: { kind: 'resolution' },
  });
  hidden = drafted.body.id as string;
  await clerk.reads('/proposals', drafted);
});
afterAll(() => town.close());

describe('on Monday, the board', () => {
  test('finds proposals by words in any spelling, and by kind, proposer and state', async () => {
    expect(await titles(clerk, 'search=ferry')).toEqual(['Fährplan für den Winter', 'night-ferry']);
    expect(await titles(clerk, 'search=FAHRPLAN%20wint')).toEqual(['Fährplan für den Winter']);
    expect(await titles(clerk, 'search=ferry&kind=adopt-protocol')).toEqual(['night-ferry']);
    expect(await titles(clerk, `proposer=${mara.id}&state=draft&decisionClass=ordinary`)).toEqual([
      'Fährplan für den Winter',
    ]);
    expect(await titles(clerk, 'protocol=night-ferry')).toEqual(['night-ferry']);
    expect(await titles(clerk, 'search=ferry%20OR%20bridge')).toEqual([]);
  });

  test('can be read page by page', async () => {
    const { rows, next } = (await clerk.reads('/proposals?search=ferry&limit=1')).body as {
      rows: { title: string }[];
      next: string;
    };
    expect(rows.map(({ title }) => title)).toEqual(['Fährplan für den Winter']);
    expect(await titles(clerk, `search=ferry&limit=1&cursor=${next}`)).toEqual(['night-ferry']);
    expect(told(await clerk.reads(`/proposals?search=bridge&limit=1&cursor=${next}`))).toBe('400 InvalidCursor');
  });

  test('hides a draft from outsiders, who cannot detect it by search or by a short page', async () => {
    const { body } = await town.anybody.reads('/proposals?search=ferry&limit=1');
    expect(body).toEqual({ rows: [expect.objectContaining({ title: 'night-ferry' })], total: 1 });
    expect(await titles(town.anybody, 'search=winter')).toEqual([]);
  });

  test('searches the past by the wording at that time', async () => {
    const before = await town.head();
    const revised = await mara.posts(`/proposals/${hidden}/revisions`, {
      title: 'Boats in winter',
      prose: 'None on Sundays.',
      measure: { kind: 'resolution' },
    });
    expect(told(revised)).toBe('200 ProposalRevised');
    const now = revised.body.position as number;
    expect(await titles(clerk, 'search=ferry', now)).toEqual(['night-ferry']);
    expect(await titles(clerk, 'search=boats', now)).toEqual(['Boats in winter']);
    expect(await titles(clerk, `search=ferry&asOf=${before}`)).toEqual(['Fährplan für den Winter', 'night-ferry']);
  });

  test.each([
    ['search='],
    ['search=%20'],
    [`search=${'x'.repeat(201)}`],
    ['kind=coup'],
    ['decisionClass=high'],
    ['proposer=mara'],
  ])('refuses %s', async (query) =>
    expect(told(await clerk.reads(`/proposals?${query}`))).toBe('400 MalformedRequest'),
  );
});

describe('on Tuesday, the calendar', () => {
  test('shows everybody when votes open and close, in the community’s time zone', async () => {
    const lines = await calendar(town.anybody, '/calendar');
    expect(summaries(lines)).toEqual([
      'Reading ends\\, vote opens: night-ferry',
      'Vote closes: night-ferry',
      'Vote closes\\, if extended: night-ferry',
    ]);
    const community = (await town.anybody.reads('/community')).body as { community: string; timeZone: string };
    expect(lines).toContain(`X-WR-TIMEZONE:${community.timeZone}`);
    expect(lines).toContain(`UID:${ferry}.closes@${community.community}`);
  });

  test('reminds a member to vote from when the vote opens until they have voted', async () => {
    expect(told(await town.anybody.reads('/my-page/calendar'))).toBe('401 TokenRequired');
    const opened = await town.passes({ days: 3 });
    expect(summaries(await calendar(mara, '/my-page/calendar', opened))).toContain(
      'Waiting for your vote: night-ferry',
    );
    const cast = await mara.puts(`/proposals/${ferry}/ballot`, { choice: 'yes' });
    expect(summaries(await calendar(mara, '/my-page/calendar', cast.body.position as number))).not.toContain(
      'Waiting for your vote: night-ferry',
    );
  });
});

describe('on Wednesday, the council’s session', () => {
  let session: string;
  const papers = async (paper: string, ...known: number[]) =>
    (await town.anybody.reads(`/sessions/${session}/${paper}`, ...known)).text;

  test('is called with its agenda, which everybody can read, and put in the calendar', async () => {
    const call = {
      title: 'The harbour',
      place: 'Net loft',
      beginsAt: town.in({ hours: 5 }),
      proposals: [ferry],
      items: [{ words: 'Who mends the lamp?' }],
    };
    expect(told(await mara.posts('/sessions', call))).toBe('403 MayNotConvene');
    expect(told(await clerk.posts('/sessions', { ...call, endsAt: town.in({ hours: 4 }) }))).toBe(
      '422 InvalidSessionTime',
    );
    const called = await clerk.posts('/sessions', call);
    session = called.body.id as string;
    expect(await papers('agenda', called.body.position as number)).toMatch(/night-ferry[^]*Who mends the lamp\?/);
    expect(summaries(await calendar(town.anybody, '/calendar'))).toContain('Meeting: The harbour');
  });

  test('has minutes that say who took part and what happened during it', async () => {
    expect(told(await clerk.posts(`/sessions/${session}/opening`))).toBe('409 SessionNotBegun');
    await town.passes({ hours: 5 });
    expect(told(await clerk.posts(`/sessions/${session}/opening`))).toBe('200 SessionOpened');
    for (const who of [clerk, mara])
      expect(told(await who.puts(`/sessions/${session}/presence`, {}))).toBe('200 CheckedIn');
    expect(told(await clerk.posts(`/sessions/${session}/votes`, { proposal: ferry }))).toBe('409 WrongPhase');
    const closed = await clerk.posts(`/sessions/${session}/close`);
    expect(await papers('minutes', closed.body.position as number)).toMatch(/2 of \d+ members were present\./);
    expect(told(await clerk.posts(`/sessions/${session}/close`))).toBe('409 NoSuchSession');
  });
});

describe('on Thursday, the vote’s progress over time', () => {
  const grown = async (who: Person, query: string, ...known: number[]) =>
    (await who.reads(`/proposals/${ferry}/tally-over-time${query}`, ...known)).body;

  test('is shown to members while the vote is open', async () => {
    await town.passes({ days: 2 });
    await town.oren.puts(`/proposals/${ferry}/ballot`, { choice: 'no' });
    const known = await town.passes({ days: 1 });
    expect(told(await town.anybody.reads(`/proposals/${ferry}/tally-over-time`))).toBe('403 MembersOnly');
    const { points, proposal, round } = await grown(clerk, '?points=4', known);
    expect({ proposal, round }).toEqual({ proposal: ferry, round: 1 });
    expect(points).toMatchObject([
      { counts: { yes: 1, no: 0, abstain: 0 } },
      { counts: { yes: 1, no: 0, abstain: 0 } },
      { counts: { yes: 1, no: 0, abstain: 0 } },
      { counts: { yes: 1, no: 1, abstain: 0 } },
    ]);
  });

  test('is shown to everybody once the vote is certified, and ends with the certificate’s counts', async () => {
    await town.iva.puts(`/proposals/${ferry}/ballot`, { choice: 'yes' });
    const closed = await town.passes({ days: 4 });
    const { points } = await grown(town.anybody, '?points=8', closed);
    const { certificate } = (await town.anybody.reads(`/proposals/${ferry}`, closed)).body;
    expect(points).toHaveLength(8);
    expect(points.at(-1)).toMatchObject({ position: certificate.pollsClosedAt, counts: { yes: 2, no: 1, abstain: 0 } });
    for (const { position, counts } of points as { position: number; counts: object }[]) {
      const shown = (await clerk.reads(`/proposals/${ferry}?asOf=${position}`)).body.counts as object;
      expect(counts).toMatchObject(shown);
    }
    expect(told(await clerk.reads(`/proposals/${hidden}/tally-over-time`))).toBe('409 VotingNotOpen');
    expect(told(await clerk.reads(`/proposals/${ferry}/tally-over-time?points=1`))).toBe('400 MalformedRequest');
  });
});
