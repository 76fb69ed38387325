// A vote makes an outside party's representative an auditor. The tours check what she can read and do.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { journey } from '../../support/journey.ts';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { addSentinel, readUpTo } from '../../support/published.ts';
import { bearer, follow } from '../../support/sse.ts';
import { openTown } from '../../support/town-builders.ts';
import type { Invitation, TestTown } from '../../support/town.ts';
import { inviteReader } from '../../tours/outside-auditor.ts';

journey();

let town: TestTown;
let city: string;
beforeEach(async () => {
  town = await openTown();
  city = await town.party('external', 'The City');
});
afterEach(() => town.close());

const grantTo = ({ id: person }: Townsperson, more: object = { until: town.in({ days: 60 }) }) => ({
  kind: 'grant-role',
  role: 'auditor',
  person,
  ...more,
});
const draft = (measure: object) => ({ title: 'Audit', prose: 'For our funder.', measure });
const readsMembers = async (who: Townsperson) =>
  (await town.reads<{ rows: unknown[] }>(who, '/members')).rows.length >= 3;
const textOf = async (who: Townsperson, path: string) => {
  await town.passes({});
  return (await (await browserOf(town.service, who.id)).open(path)).text;
};

test('she needs a last day, gets no other role, and must represent an outside party', async () => {
  const ada = await inviteReader(town, city, 'Ada');
  await town.refuses('AuditNeedsLastDay', town.zara, 'POST /proposals', draft(grantTo(ada, {})));
  await town.refuses('NotAMember', town.zara, 'POST /proposals', draft({ ...grantTo(ada), role: 'steward' }));
  const ofOurs = await inviteReader(town, await town.party('facility', 'Loom'), 'Fay');
  for (const other of [ofOurs, await town.applicant('New')])
    await town.refuses('NotAMember', town.zara, 'POST /proposals', draft(grantTo(other)));
});

test('the ballot says what she will read, she is on no roll, and her term is listed after it has ended', async () => {
  const bea = await inviteReader(town, city, 'Bea');
  const { page } = await town.decides(grantTo(bea));
  expect(await textOf(town.oren, `/proposals/${String(page.key)}`)).toMatch(
    /represents The City.*names, open ballots, suspensions and storage places/,
  );
  expect(await readsMembers(bea)).toBe(true);
  expect(await textOf(town.oren, '/members')).toContain('Bea (from outside)');
  expect(await textOf(town.oren, `/parties/${city}`)).toMatch(/Bea May not ask for.*Our auditor until/);

  const vote = await town.proposal('any', [{ kind: 'two-person', id: 'two', materials: 'all', second: 'keeper' }]);
  await town.passes({ days: 3 });
  expect((await town.tries(bea, `PUT /proposals/${vote}/ballot`, { choice: 'yes' })).body['name']).toBe('NotOnRoll');

  expect(await textOf(town.oren, '/record')).not.toContain('left office');
  const feed = await follow(`${town.url}/feed?after=${await town.head()}`, bearer(bea));
  const namesHeard = async (name: string) => {
    await town.member(name);
    const seen = await readUpTo(feed, await addSentinel(town));
    return seen.filter(({ type }) => type === 'community.member-admitted.v1').length;
  };
  expect(await namesHeard('During')).toBe(1);
  await town.passes({ days: 61 });
  expect(await namesHeard('After').finally(feed.close)).toBe(1);
  expect(await readsMembers(bea)).toBe(false);
  const termsIn = async (query: string) =>
    (await town.reads<{ rows: { name: string }[] }>(town.oren, `/roles?role=auditor${query}`)).rows.filter(
      ({ name }) => name === 'Bea',
    );
  expect(await termsIn('')).toEqual([]);
  const { until } = page.measure;
  expect(await termsIn('&terms=all')).toMatchObject([{ until, endedAt: until }]);
  expect(await textOf(town.oren, '/roles?terms=all')).toMatch(/Bea \(from outside\) \d+ \w+ 2147 to \d+ \w+ 2147/);
});

test('an election warns of a candidate from outside, and a steward cannot undo it by removing her', async () => {
  const gil = await inviteReader(town, city, 'Gil');
  const until = town.in({ days: 60 });
  const options = [gil, town.iva].map((one, n) => ({
    option: `o${n}`,
    title: `Candidate ${n}`,
    prose: 'Willing.',
    measure: grantTo(one, { until }),
  }));
  const election = await town.makes(
    town.oren,
    'POST /proposals',
    draft({ kind: 'choose-one', method: 'approval', tie: 'status-quo', options }),
  );
  const path = `/proposals/${await town.makes(town.oren, 'POST /proposals', draft(grantTo(gil)))}`;
  await town.does(town.oren, `POST ${path}/submission`);
  for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST ${path}/${step}`);
  await (await browserOf(town.service, town.zara.id)).send(`/parties/${city}/representatives/${gil.id}/end`);
  await town.passes({ days: 3 });
  for (const page of [path, `/proposals/${election}`])
    expect(await textOf(town.oren, page)).toMatch(/Gil represents The City.*open ballots/);
  for (const founder of town.founders) await town.does(founder, `PUT ${path}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });
  expect(await readsMembers(gil)).toBe(true);
  expect(await textOf(town.oren, `/parties/${city}`)).toMatch(/Gil No longer represents it Our auditor until/);
});

test('a recall ends it, and so does stepping down, but a steward cannot', async () => {
  const [cem, dee] = [await inviteReader(town, city, 'Cem'), await inviteReader(town, city, 'Dee')];
  for (const one of [cem, dee]) await town.decides(grantTo(one));
  await (await browserOf(town.service, town.zara.id)).send(`/parties/${city}/representatives/${cem.id}/end`);
  expect(await readsMembers(cem)).toBe(true);
  await town.decides({ kind: 'recall-role', role: 'auditor', person: cem.id });
  await town.does(dee, 'POST /roles/auditor/resignation');
  expect([await readsMembers(cem), await readsMembers(dee)]).toEqual([false, false]);
});

test('if she joins during her term, it runs out as before', async () => {
  const eva = await inviteReader(town, city, 'Eva');
  await town.decides(grantTo(eva));
  const { invitation, code } = (await town.does(town.zara, 'POST /invitations', {})).body as Invitation;
  await eva.accepts(invitation, code, 'Eva');
  await town.passes({});
  await town.does(town.zara, `POST /members/${eva.id}/admission`, {});
  expect((await town.reads(eva, `/members/${eva.id}`))['roles']).toEqual(['member', 'auditor']);
  await town.passes({ days: 61 });
  expect((await town.reads(eva, `/members/${eva.id}`))['roles']).toEqual(['member']);
});

test('she is asked neither to answer an alarm nor to take over a task that is overdue', async () => {
  const fay = await inviteReader(town, city, 'Fay');
  await town.decides(grantTo(fay));
  const incident = `/incidents/${await town.makes(town.iva, 'POST /incidents', { kind: 'leak' })}`;
  const task = await town.makes(town.iva, `POST ${incident}/tasks`, { title: 'Fetch sand' });
  await town.does(town.iva, `POST ${incident}/tasks/${task}/taking`, { minutes: 30 });
  await town.passes({ hours: 1 });
  expect(await textOf(town.oren, '/')).toContain('Fetch sand');
  expect(await textOf(fay, '/')).toContain('nothing is waiting for you');
  expect(await textOf(fay, incident)).toContain('Fetch sand');
});
