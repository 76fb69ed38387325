// What a program needs to show what the pages show: names, possible acts, totals, flows and deadlines.
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { instantOf } from '#kernel';
import { KeyFileDamaged, KeyMissing, SealBroken } from '#runtime';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import type { Townsperson } from '../../support/person.ts';
import { call, done } from '../../support/requests.ts';
import { QUICK_RULES, TestTown } from '../../support/town.ts';

const HOUR = 3_600_000;

let service: ServiceHere;
let town: TestTown;
let mira: Townsperson;
let vern: Townsperson;
let party = '';
let offered = '';
let wanted = '';
let vote = '';
let draft = '';

const now = (): number => service.service.stores.clock.now();
const head = (): number => service.service.stores.log.head().position;
const get = (who: Townsperson | undefined, path: string, headers: Record<string, string> = {}) =>
  call(service.url, 'GET', `${path}${path.includes('?') ? '&' : '?'}waitFor=${head()}`, { token: who?.token, headers });
const read = async (who: Townsperson | undefined, path: string) => (await get(who, path)).body;
const post = async ({ token }: Townsperson, path: string, body: object) =>
  (await done(service.url, 'POST', path, { token, body })).body;

beforeAll(async () => {
  service = await startTestService({ argv: ['--clock', 'simulated'] });
  await service.passTime(instantOf(Date.now()));
  town = await TestTown.found(service, QUICK_RULES);
  mira = await town.member('Mira', ['keeper']);
  party = await town.party('external', 'Chipworks');
  vern = await town.representative(party, 'Vern');
  await town.addsMaterial('copper');
  offered = await town.ownLot('copper', mira);
  const second = await town.ownLot('copper', mira);
  wanted = await town.ownLot('copper', mira);
  await post(mira, `/lots/${offered}/offers`, { to: party, passes: 'custody', expiresAt: instantOf(now() + HOUR) });
  await post(mira, `/lots/${second}/offers`, { to: party, passes: 'custody' });
  for (const purpose of ['wire', 'pipes']) await post(vern, '/requests', { party, lot: wanted, purpose });
  const clauses = [{ id: 'pair', kind: 'two-person', materials: ['copper'], second: 'keeper' }];
  vote = await town.proposal('first', clauses, instantOf(now() + 2 * HOUR));
  await town.proposal('second', clauses, instantOf(now() + 3 * HOUR));
  draft = (await post(mira, '/proposals', { title: 'Ferry', prose: 'At night.', measure: { kind: 'resolution' } }))[
    'id'
  ] as string;
  await service.passTime(instantOf(now() + 1_000));
});
afterAll(() => service.close());

test('members read the names of people; outsiders only those of parties, and their own', async () => {
  expect((await read(mira, `/lots/${offered}`))['names']).toEqual({
    owner: 'Mira',
    custodian: 'Mira',
    offeredTo: 'Chipworks',
  });
  expect((await read(vern, `/lots/${offered}`))['names']).toEqual({ offeredTo: 'Chipworks' });
  expect(await read(vern, '/requests?limit=1')).toMatchObject({
    rows: [{ names: { party: 'Chipworks', requestedBy: 'Vern' } }],
  });
  expect((await read(mira, `/proposals/${draft}`))['names']).toEqual({ proposer: 'Mira' });
  expect((await read(undefined, `/proposals/${vote}`))['names']).toEqual({});
});

test.each([KeyMissing, KeyFileDamaged, SealBroken])(
  'a list leaves out only the name that cannot be read: %p',
  async (Fault) => {
    const { secrets } = service.service.stores;
    const open = secrets.open.bind(secrets);
    const broken = jest.spyOn(secrets, 'open').mockImplementation((sealed: string) => {
      if (open(sealed) === 'Vern') throw new Fault('vern.key', 'cut short');
      return open(sealed);
    });
    const { status, body } = await get(mira, '/requests?limit=1').finally(() => broken.mockRestore());
    expect(status).toBe(200);
    expect(body).toHaveProperty('rows.0.names.party', 'Chipworks');
    expect(body).not.toHaveProperty('rows.0.names.requestedBy');
  },
);

test.each(['/lots', '/transfers', '/requests'])(
  'the spreadsheet of %s names a member to members only',
  async (path) => {
    const sheet = async (who: Townsperson) => (await get(who, path, { accept: 'text/csv' })).body['text'];
    expect(await sheet(mira)).toContain('Mira');
    expect(await sheet(vern)).toContain('Chipworks');
    expect(await sheet(vern)).not.toContain('Mira');
  },
);

test('a lot and a proposal say what the caller may do', async () => {
  expect((await read(mira, `/lots/${offered}`))['may']).toMatchObject({
    offer: { may: false, why: 'AlreadyOffered' },
    withdraw: { may: true },
  });
  expect((await read(vern, `/lots/${offered}`))['may']).toMatchObject({
    answer: { may: true, as: party },
    withdraw: { may: false },
  });
  expect((await read(mira, `/proposals/${draft}`))['may']).toMatchObject({ submit: true, vote: false });
  expect((await read(town.iva, `/proposals/${vote}`))['may']).toMatchObject({ submit: false, vote: true });
});

test('a total counts all pages, and never a row that the caller cannot see', async () => {
  const totals = (path: string) => Promise.all([mira, vern].map(async (who) => (await read(who, path))['total']));
  expect(await totals('/proposals?limit=1')).toEqual([3, 2]);
  expect(await totals('/proposals?limit=1&state=voting')).toEqual([2, 2]);
  expect(await totals('/lots')).toEqual([3, 2]);
  expect(await totals('/lots?limit=1')).toEqual([3, undefined]);
  expect(await totals(`/transfers?limit=1&to=${party}`)).toEqual([2, 2]);
  expect(await totals(`/transfers?limit=1&from=${mira.id}`)).toEqual([2, undefined]);
  expect(await totals(`/requests?limit=1&lot=${wanted}`)).toEqual([2, undefined]);
});

test('flows add up to the stock for members', async () => {
  const sum = { material: 'copper', quantity: { amount: '300', unit: 'KGM' } };
  expect(await read(mira, '/flows')).toMatchObject({
    sources: [{ source: 'collected', ...sum }],
    holders: [{ holder: null, ...sum }],
  });
  expect(await read(mira, '/flows?asOf=0')).toEqual({ sources: [], holders: [], unweighed: [] });
  expect(await read(vern, '/flows')).toMatchObject({ name: 'MembersOnly' });
});

test('deadlines come soonest first, and an offer is listed only for its recipient', async () => {
  const votes = [{ what: 'vote-closes', path: `/proposals/${vote}` }, { title: 'second' }];
  expect(await read(undefined, '/deadlines')).toMatchObject({ rows: votes });
  expect(await read(vern, '/deadlines')).toMatchObject({ rows: [{ what: 'offer-lapses', title: 'copper' }, ...votes] });
  expect(await read(vern, '/deadlines?asOf=0')).toEqual({ rows: [] });
});

test('an answer that time alone can change is never a 304', async () => {
  const again = async ({ token }: Townsperson, path: string): Promise<number> => {
    const headers = { authorization: `Bearer ${token}`, 'if-none-match': `"${head()}"` };
    return (await fetch(`${service.url}${path}?waitFor=${head()}`, { headers })).status;
  };
  for (const path of ['/deadlines', `/lots/${offered}`, `/proposals/${vote}`])
    expect([path, await again(mira, path)]).toEqual([path, 200]);
  expect([await again(mira, '/lots'), await again(vern, '/lots')]).toEqual([304, 200]);
});

test('a preview of the past counts its days back from then', async () => {
  const path = `/proposals/${vote}/preview?asOf=${head()}`;
  const before = await read(mira, path);
  await service.passTime(instantOf(now() + 60_000));
  expect(before).toMatchObject({ judged: { intake: 3 } });
  expect(await read(mira, path)).toEqual(before);
});
