// Members replace and end resolutions from their pages, a steward marks one as done, and the rule book follows.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser } from '../../../../support/plain-browser.ts';
import { openSmallGroup, type SmallGroup } from '../../../../support/small-group.ts';

journey();

let group: SmallGroup;
let visitor: Browser;
let dogs: string;
let leads: string;
let scale: string;
let whileNoDogs: number;

const idOf = (at: string): string => at.split('/')[2] ?? '';

beforeAll(async () => {
  group = await openSmallGroup({ privateDecisions: false, token: { days: 365 } });
  visitor = new Browser(group.town.url);
});
afterAll(() => group.town.close());

/** Oren sends the form for a resolution. Returns the draft's address. */
async function writes(fields: Record<string, string>): Promise<string> {
  const { location } = await group.oren.send('/proposals', { kind: 'resolution', ...fields });
  return (location ?? '').replace(/\/preview.*/, '');
}

async function call(at: string): Promise<void> {
  await group.submit(at);
  await group.callVote(at);
}

async function carry(at: string, choice = 'yes'): Promise<void> {
  for (const one of group.town.founders) await group.town.does(one, `PUT ${at}/ballot`, { choice });
}

async function adopt(at: string): Promise<string> {
  await call(at);
  await carry(at);
  await group.town.passes({ days: 10 });
  return at;
}

async function readRuleBook(query = '', reader = visitor) {
  const [inForce = '', former = ''] = (await reader.open(`/protocols${query}`)).text.split('No longer in force');
  return { inForce, former };
}

test('a new rule book has the charter’s text, as the founders agreed it', async () => {
  const { inForce } = await readRuleBook();
  expect(inForce).toMatch(/The rule book of Rivermouth What is in force on \d+ \w+ \d{4}\. Print/);
  expect(inForce).toMatch(/What we reclaim is ours\. Agreed by the founders, \d+ \w+ \d{4}/);
});

test('a resolution is a standing rule or something to do once, and the book has all its words', async () => {
  expect((await group.oren.open('/proposals/new?kind=resolution')).text).toMatch(/A standing rule.*to do once/);
  const long = `${'Dogs stay outside the gate. '.repeat(30)}Guide dogs may come in.`;
  dogs = await adopt(await writes({ title: 'No dogs', prose: long, once: '' }));
  scale = await adopt(await writes({ title: 'Buy a scale', prose: 'For up to 200 kg.', once: 'true' }));
  whileNoDogs = await group.town.head();
  const { inForce } = await readRuleBook();
  expect(inForce).toMatch(/Guide dogs may come in\. Adopted by the members, \d+ \w+ \d{4}, 3 to 0/);
  expect(inForce).toContain('For up to 200 kg. It is something to do once.');
});

test('its page offers members to replace or end it, and stewards to mark only the one kind as done', async () => {
  const { text } = await group.zara.open(dogs);
  expect(text).toContain('lasts until a vote ends it. Propose to replace it Propose to end it');
  expect(text).not.toContain('Mark it as done');
  expect((await group.zara.open(scale)).text).toContain('Mark it as done');
  expect((await visitor.open(scale)).text).not.toMatch(/Mark it|Propose to/);
  expect((await group.zara.open(`${scale}?asOf=${whileNoDogs - 1}`)).text).not.toMatch(/Mark it|Propose to/);
});

test('the form to replace it starts from its words, and rewriting keeps what it replaces', async () => {
  const replaces = idOf(dogs);
  const form = await group.oren.open(`/proposals/new?kind=resolution&replaces=${replaces}`);
  expect(form.text).toMatch(/Replace a resolution.*It replaces the resolution “No dogs”\..*Guide dogs may come in/);
  expect(form.html).toContain(`name="replaces" value="${replaces}"`);
  leads = await writes({ title: 'Dogs on a lead', prose: 'On a short lead.', replaces });
  for (const path of [`${leads}/preview`, leads, `${leads}/revisions`])
    expect((await group.oren.open(path)).text).toContain('It replaces the resolution “No dogs”.');
  expect((await group.oren.open(`${leads}/revisions`)).html).toContain(`name="replaces" value="${replaces}"`);
});

test('voters read what it replaces, and of two that pass only the first takes effect', async () => {
  const rival = await writes({ title: 'End “No dogs”', prose: 'We like them.', ends: idOf(dogs) });
  await call(leads);
  await carry(leads);
  await group.town.passes({ hours: 1 });
  await group.submit(rival);
  expect((await group.zara.open(rival)).text).toContain('This conflicts with a vote under way');
  await group.callVote(rival);
  expect((await group.iva.open(rival)).text).toMatch(/It ends the resolution “No dogs”\..*Your vote/);
  await carry(rival);
  await group.town.passes({ days: 10 });
  expect((await visitor.open(rival)).text).toContain('is not in force, so it cannot be ended or replaced');
  const { inForce, former } = await readRuleBook();
  expect(inForce).toContain('On a short lead.');
  expect(inForce).not.toContain('No dogs');
  expect(former).toMatch(/No dogs Replaced on \d+ \w+ by the members’ vote on “Dogs on a lead”\./);
});

test('its page, the search and the record say by which vote, but not before that vote', async () => {
  for (const path of [dogs, '/search?q=gate'])
    expect((await visitor.open(path)).text).toMatch(/Replaced on \d+ \w+ by the members’ vote on “Dogs on a lead” ?\./);
  expect((await group.iva.open(`/record?about=${idOf(dogs)}`)).text).toMatch(/was adopted, and replaced “No dogs”/);
  expect((await group.iva.open(dogs)).text).not.toContain('Propose to');
  expect((await visitor.open(`${dogs}?asOf=${whileNoDogs}`)).text).toContain('Adopted as a resolution');
  expect((await readRuleBook(`?asOf=${whileNoDogs}`)).inForce).toContain('Guide dogs may come in.');
});

test('an old link to end it says that it is no longer in force', async () => {
  const { text } = await group.oren.open(`/proposals/new?kind=resolution&ends=${idOf(dogs)}`);
  expect(text).toContain('is not in force');
  expect(text).not.toContain('See what it would do');
});

test('a resolution outlasts a failed vote to end it, and the vote that ends it is not in force itself', async () => {
  const form = await group.oren.open(`/proposals/new?kind=resolution&ends=${idOf(leads)}`);
  expect(form.html).toMatch(/value="End “Dogs on a lead”"/);
  expect(form.text).not.toContain('A standing rule');
  const ending = { title: 'No more leads', prose: 'They behave.', ends: idOf(leads) };
  const failed = await writes(ending);
  await call(failed);
  await carry(failed, 'no');
  await group.town.passes({ days: 10 });
  expect((await readRuleBook()).inForce).toContain('On a short lead.');
  const ended = await adopt(await writes(ending));
  const { inForce, former } = await readRuleBook();
  expect(inForce).not.toMatch(/On a short lead|No more leads/);
  expect(former).toMatch(/Dogs on a lead Ended on \d+ \w+ by the members’ vote on “No more leads”\./);
  expect((await group.town.reads(group.town.anybody, '/resolutions'))['rows']).toMatchObject([
    { title: 'No dogs', state: 'replaced', endedAt: expect.any(String), endedBy: idOf(leads) },
    { title: 'Buy a scale', state: 'in-force', once: true, endedAt: null },
    { title: 'Dogs on a lead', state: 'ended', endedBy: idOf(ended) },
  ]);
});

test('a suggested change keeps the kind of resolution and what it replaces', async () => {
  const fields = { title: 'Buy two scales', prose: 'One is too few.', once: 'true', replaces: idOf(scale) };
  const at = await writes(fields);
  await group.submit(at);
  await group.town.does(group.town.zara, `POST ${at}/admission`);
  const { html } = await group.iva.open(`${at}/amendments`);
  expect(html).toContain(`name="replaces" value="${idOf(scale)}"`);
  expect(html).toMatch(/name="once" value="true" checked/);
  const changed = { ...fields, kind: 'resolution', prose: 'One is not enough.', textRevision: '1' };
  const { location } = await group.iva.send(`${at}/amendments`, changed);
  await group.town.does(group.town.oren, `POST ${location?.replace(/\?.*/, '')}/acceptance`);
  expect(await group.town.reads(group.town.iva, at)).toMatchObject({
    prose: 'One is not enough.',
    measure: { kind: 'resolution', once: true, replaces: idOf(scale) },
  });
});

test('a steward marks one as done with a note, and another takes that back', async () => {
  const at = `/resolutions/${idOf(scale)}`;
  await group.zara.send(`${at}/completion`, { note: 'It stands in the shed.' });
  expect((await group.iva.open(scale)).text).toMatch(/Buy a scale Done.*Zara marked it as done on .*in the shed/);
  expect((await readRuleBook()).former).toMatch(/Buy a scale .* marked it as done on .*in the shed/);
  expect((await readRuleBook()).former).not.toContain('Zara');
  expect((await group.iva.send(`${at}/completion`, { note: 'Me too.' })).text).toContain('already marked as done');
  await group.iva.send(`${at}/reopening`);
  expect((await readRuleBook()).inForce).toContain('For up to 200 kg.');
  expect((await group.iva.open(`/record?about=${idOf(scale)}`)).text).toMatch(/as not done.*as done: “It stands/);
});

test('the book has a new charter text, a protocol’s clauses and a barrier, each with who decided it', async () => {
  const { town } = group;
  await town.addsMaterial('copper');
  const clause = { kind: 'dwell', id: 'short', materials: ['copper'], longest: { days: 30 } };
  const scope = { materials: ['copper'], parties: 'all-external', exceptions: [] };
  for (const measure of [
    { kind: 'change-charter-text', replaces: 'What we reclaim is ours.', text: 'All of it is ours.' },
    { kind: 'adopt-protocol', protocol: 'copper', clauses: [clause] },
    { kind: 'raise-barrier', scope, transit: 'return', reasons: 'Thefts.', until: town.in({ days: 60 }) },
    { kind: 'grant-role', person: town.iva.id, role: 'guardian' },
  ]) {
    const { charterRevision: writtenAgainst } = await town.reads(town.anybody, '/community');
    await adopt(await group.draft({ measure, writtenAgainst }));
  }
  const order = {
    title: 'Shut the gate',
    reasons: 'A raid.',
    scope: { ...scope, materials: 'all' },
    transit: 'return',
  };
  await town.does(town.iva, 'POST /barriers', { ...order, until: town.in({ days: 1 }) });
  const { inForce } = await readRuleBook('', group.oren);
  expect(inForce).toContain('All of it is ours. Agreed by the founders, 1 March 2147 · Amended by the members, ');
  expect(inForce).toContain('Nobody keeps copper for longer than 30 days. “At four.” Adopted by the members, ');
  expect(inForce).toMatch(/a barrier stops anybody from outside from getting copper.*“Thefts\.” Raised by the members/);
  expect(inForce).toMatch(/Shut the gate .*“A raid\.” Ordered by Iva as guardian, \d+ \w+ \d{4}/);
});

test('with private decisions, a visitor’s book has no resolutions', async () => {
  const { town } = group;
  const { charterRevision: writtenAgainst } = await town.reads(town.anybody, '/community');
  await adopt(
    await group.draft({ measure: { kind: 'change-rules', rules: { privateDecisions: true } }, writtenAgainst }),
  );
  const { text } = await visitor.open('/protocols');
  expect(text).toContain('Nobody keeps copper');
  expect(text).not.toMatch(/scale|dogs/i);
});
