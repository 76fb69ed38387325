// What people do after a vote has failed or a protocol has ended, and what the pages say on the way.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { keeps, openHall, type Hall } from '../governance/council/hall.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { hiddenFields } from '../support/shared-phone.ts';
import { kg } from '../support/town-builders.ts';
import { sheetsOf } from '../support/workbook.ts';

let h: Hall;
let mara: Browser;
beforeAll(async () => {
  h = await openHall({ publicity: { totals: false, names: false, pictures: false } });
  mara = await browserOf(h.service, h.mara.id);
});
afterAll(() => h.close());

async function follows(path: string, link: string) {
  await h.passes({});
  const href = new RegExp(`href="([^"]+)"[^>]*>${link}`).exec((await mara.open(path)).html)?.[1];
  return mara.open(href?.replaceAll('&amp;', '&') ?? `/no-link-on${path}`);
}

test('a short protocol offers its renewal at once, and once it has ended, to bring it back', async () => {
  const copper = await h.material('Copper');
  await h.carries('members', { ...keeps('short', copper), until: h.in({ days: 60 }) });
  await h.passes({ days: 3 });
  expect((await mara.open('/protocols/short')).html).toMatch(/class="btn"[^>]*>Propose to renew it/);
  await h.passes({ days: 60 });
  const form = await follows('/protocols/short', 'Propose to bring it back');
  const { html } = form;
  expect(html).toMatch(/name="title"[^>]* value="As told"/);
  expect(html).toMatch(new RegExp(`name="clauses.0.materials.${copper}"[^>]* checked`));
  const until = /name="until"[^>]* value="([\d-]+)"/.exec(html)?.[1] ?? '';
  expect(until > h.in({ days: 55 })).toBe(true);
  const typed = { title: 'As told', prose: 'Again.', until, [`clauses.0.materials.${copper}`]: 'true' };
  const { location } = await mara.send('/proposals', { ...hiddenFields(form, '/proposals'), ...typed });
  expect(await h.reads(h.mara, location!.replace('/preview', ''))).toMatchObject({ measure: { protocol: 'short' } });
});

test('a failed vote is proposed again with its text, and a failed change as a change', async () => {
  const [glass, tin] = [await h.material('Glass'), await h.material('Tin')];
  await h.carries('members', keeps('lasting', glass));
  await h.passes({ days: 3 });
  for (const [protocol, action] of [
    ['other', '/proposals'],
    ['lasting', '/protocols/lasting/change'],
  ] as const) {
    const failed = await h.voting('members', keeps(protocol, tin));
    await h.votes(failed, h.members, 'no');
    await h.passes({ days: 4 });
    const { html } = await follows(`/proposals/${failed}`, 'Propose it again');
    expect(html).toContain(`action="${action}"`);
    expect(html).toMatch(new RegExp(`name="clauses.0.materials.${tin}"[^>]* checked`));
  }
});

test('a failed change of the charter is proposed again with its setting and its reasons', async () => {
  const failed = await h.voting('members', { kind: 'change-rules', rules: { sponsors: 4 } });
  await h.votes(failed, h.members, 'no');
  await h.passes({ days: 4 });
  const { html } = await follows(`/proposals/${failed}`, 'Propose it again');
  expect(html).toContain('action="/charter/rules/sponsors"');
  expect(html).toMatch(/name="rules.sponsors"[^>]* value="4"/);
  expect(html).toMatch(/name="title"[^>]* value="As told"/);
});

test('the marks of the past say what happened, and the later ones stay', async () => {
  const lead = await h.material('Lead');
  const before = await h.passes({});
  for (const more of [{}, { exceptions: [h.meridian] }]) {
    await h.carries('members', keeps('twice', lead, more));
    await h.passes({ days: 3 });
  }
  for (const path of ['/dashboard', '/protocols'])
    expect((await mara.open(`${path}?asOf=${before}`)).html).toMatch(/Changed: As told.*Adopted: As told/);
});

test('one skip leads from an open vote to its outcome, and the other names its day', async () => {
  const proposal = await h.voting('members', keeps('skipped', await h.material()));
  await h.votes(proposal, h.members.slice(0, 5));
  await h.votes(proposal, h.members.slice(5), 'no');
  expect(await h.sees(h.mara, `/proposals/${proposal}`)).toMatch(/Skip ahead to .*\d.* Skip to the outcome/);
  await mara.send('/example/skip', { outcomeOf: proposal });
  const { state } = (await h.zara.reads(`/proposals/${proposal}`, await h.head())).body;
  expect(state).toBe('enacted');
  await h.passes({ days: 30 });
});

test('a preview counts a sale of two materials once', async () => {
  const [to, materials] = [await h.party('external', 'Dealer'), [await h.material(), await h.material()]];
  const lines = [];
  for (const material of materials) lines.push({ lot: await h.lot(material, 10) });
  await h.does(h.kim, 'POST /sales', { to, lines });
  const proposal = await h.admitted('members', keeps('tried', '', { materials }));
  expect(await h.sees(h.mara, `/proposals/${proposal}/preview`)).toContain('Dealer once');
});

test('a resolution that is done says so in its timeline', async () => {
  const proposal = await h.carries('members', { kind: 'resolution', once: true });
  await h.passes({ days: 3 });
  await h.does(h.zara, `POST /resolutions/${proposal}/completion`, { note: 'Bought.' });
  expect(await h.sees(h.mara, `/proposals/${proposal}`)).toMatch(/Timeline.*It was marked as done/);
});

test('a clause speaks of an arbiter', async () => {
  const clauses = [{ kind: 'certified-keeper', id: 'hands', materials: 'all', roles: ['arbiter'] }];
  const proposal = await h.admitted('members', { kind: 'adopt-protocol', protocol: 'hands', clauses });
  expect(await h.sees(h.mara, `/proposals/${proposal}`)).toContain('Only an arbiter may');
});

test('an outsider can stand as auditor, and is not called a member', async () => {
  expect(await h.sees(h.mara, '/proposals/new?kind=election&role=auditor')).toMatch(/Rana.*Meridian/);
  const measure = { kind: 'grant-role', person: h.rana.id, role: 'auditor', until: h.in({ days: 100 }) };
  const text = { ...(await h.text('members', measure)), title: 'A member becomes an auditor' };
  const proposal = await h.makes(h.mara, 'POST /proposals', text);
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  expect(await h.sees(undefined, `/proposals/${proposal}`)).toContain('Somebody – proposed as an auditor');
});

test('a spreadsheet calls a cancelled sale that', async () => {
  const [to, lot] = [await h.party('external', 'Carter'), await h.lot(await h.material(), 10)];
  const sale = await h.makes(h.kim, 'POST /sales', { to, lines: [{ lot }] });
  const id = await h.makes(h.kim, `POST /sales/${sale}/cancellation`, { reason: 'Twice.' });
  await h.does(h.lee, `POST /sales/${sale}/corrections/${id}/confirmation`);
  await h.passes({});
  const sheet = await fetch(`${h.url}/movements.xlsx?lot=${lot}`, {
    headers: { authorization: `Bearer ${h.kim.token}` },
  });
  expect(JSON.stringify(await sheetsOf(sheet))).toMatch(/Carter.* cancelled|ancelled.*Carter/);
});

test('a report’s form says that it will have no tonnage, and takes no withdrawn story', async () => {
  await h.carries('members', { kind: 'grant-role', person: h.mara.id, role: 'chronicler' });
  await h.passes({ days: 3 });
  expect(await h.sees(h.mara, '/documentaries/new')).toContain('The report will have no tonnage');
  const story = await h.makes(h.mara, 'POST /stories', { title: 'Our glass', text: 'It stays.' });
  expect(await h.sees(h.mara, `/stories/${story}/edit`)).toContain('This is published as you type it');
  await h.does(h.mara, `POST /stories/${story}/publication`);
  const report = { title: 'Our year', stories: [story] };
  const published = await h.makes(h.mara, 'POST /documentaries', report);
  await h.does(h.mara, `POST /stories/${story}/withdrawal`, { reason: 'Wrong.' });
  await h.refuses('ChapterNotPublished', h.mara, 'POST /documentaries', report);
  await h.does(h.mara, `PUT /documentaries/${published}`, { ...report, title: 'Our first year' });
});

test('a claim refuses a company’s name while the charter keeps names private', async () => {
  const kim = await browserOf(h.service, h.kim.id);
  const save = (by: string) =>
    kim.send('/stories/new', { title: 'Not so', text: 'It is ours.', 'claim.by': by, 'claim.text': 'It is theirs.' });
  await h.carries('members', { kind: 'grant-role', person: h.kim.id, role: 'chronicler' });
  await h.passes({ days: 3 });
  expect((await save('MERIDIAN Ltd')).text).toContain('This looks like an outside party’s name');
  const claim = { by: 'Meridian', text: 'It is theirs.' };
  await h.refuses('ClaimNamesParty', h.kim, 'POST /stories', { title: 'Not so', claim });
  expect((await save('A company from upriver')).status).toBe(303);
});

test('an erased borrower’s lot says one thing about who has it', async () => {
  const [ben, lot] = [await h.member('Ben'), await h.lot(await h.material(), 10)];
  const loan = { until: h.in({ days: 7 }).slice(0, 10) };
  const offer = await h.makes(h.kim, `POST /lots/${lot}/offers`, { to: ben.id, passes: 'custody', loan });
  await h.does(ben, `POST /lots/${lot}/offers/${offer}/acceptance`);
  await h.does(ben, `POST /persons/${ben.id}/erasure-request`);
  await h.does(h.oren, `POST /persons/${ben.id}/erasure`);
  await h.passes({ days: 1 });
  expect(await h.sees(h.kim, `/lots/${lot}`)).toMatch(/held by a.member and owned by all.of.us.*It is on loan/);
  expect(await h.sees(h.kim, `/lots/${lot}`)).toMatch(/Who has held it(?!.*All.of.us since)/);
  expect(await h.sees(h.kim, '/lots')).toMatch(/Held by a.member ·[^·]*·[^·]*On loan/);
});

test('a preview shuts nobody out for a refusal that was overturned', async () => {
  const [copper, tin] = [await h.material('Copper'), await h.material('Tin')];
  await h.carries('members', keeps('overturned', copper));
  await h.passes({ days: 3 });
  const ask = (material: string) =>
    h.tries(h.rana, 'POST /requests', { party: h.meridian, material, quantity: kg(5), purpose: 'Wire' });
  await ask(copper);
  await ask(tin);
  const closes = { attempts: 1, within: { days: 1 }, lasting: { days: 30 } };
  const clauses = [{ kind: 'barrier-response', id: 'shut', materials: [tin], closes }];
  const proposal = await h.admitted('members', { kind: 'adopt-protocol', protocol: 'shut', clauses });
  const preview = () => h.reads(h.mara, `/proposals/${proposal}/preview`);
  expect(await preview()).toMatchObject({ refused: { request: 1 } });

  const [{ key: refusal }] = (await h.reads<{ rows: [{ key: string }] }>(h.rana, '/refused-requests')).rows;
  const path = `/cases/${await h.makes(h.rana, 'POST /cases', { refusal, statement: 'I asked for tin.' })}`;
  await h.does(h.kim, `POST ${path}/statements`, { statement: 'She did.' });
  const { judges } = await h.reads<{ judges: string[] }>(h.zara, path);
  for (const judge of h.members.filter(({ id }) => judges.includes(id)))
    await h.tries(judge, `POST ${path}/opinions`, { finding: 'upheld', reasons: 'A slip.' });
  expect(await preview()).toMatchObject({ refused: { request: 0 } });
});
