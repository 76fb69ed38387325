// My page over HTTP: who I am here, what waits for me, and every act done in my name; now and as of any past moment, and nothing of others.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { MyPage } from '#personal/my-page';
import { journey } from '../../support/journey.ts';
import { call } from '../../support/requests.ts';
import { FULL_NAMES, openTownWithCast, type TownWithCast } from '../../support/town-with-cast.ts';

journey();

let town: TownWithCast;
beforeAll(async () => {
  town = await openTownWithCast();
  for (const material of ['silk', 'flakes'])
    await town.does(town.kaito, 'POST /materials', { material, name: material, productClass: 'reclaimed' });
});
afterAll(() => town.close());

const keepSilk = (protocol: string) => ({
  kind: 'adopt-protocol',
  protocol,
  clauses: [{ kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external' }],
});

const head = (): number => town.service.service.stores.log.head().position;
const person = (name: string): string => town.who(name).id;

/** The page as of now, or of a position. */
async function page(name: string, asOf?: number): Promise<MyPage> {
  const { status, body } = await call(
    town.url,
    'GET',
    `/my-page?${asOf === undefined ? `waitFor=${head()}` : `asOf=${asOf}`}`,
    { token: town.who(name).token },
  );
  if (status !== 200) throw new Error(`${name}'s page: ${status} ${JSON.stringify(body)}`);
  return body as unknown as MyPage;
}
const waiting = async (name: string, asOf?: number): Promise<MyPage['waiting']> => (await page(name, asOf)).waiting;
/** Names of those for whom something waits. */
async function forWhom(waits: (waiting: MyPage['waiting']) => boolean, asOf?: number): Promise<string[]> {
  const names = Object.keys(town.people);
  const found = await Promise.all(names.map(async (name) => waits(await waiting(name, asOf))));
  return names.filter((_, n) => found[n]).toSorted();
}

/** A second representative of a party. */
async function represent(name: string, party: string, scope: 'requests' | 'transfers'): Promise<void> {
  const { body: invitation } = await town.does(town.zara, `POST /parties/${party}/invitations`, {
    scope: [scope],
    until: town.in({ days: 100 }),
  });
  const { body } = await call(town.url, 'POST', `/invitations/${String(invitation['invitation'])}/acceptance`, {
    body: { code: invitation['code'], name },
  });
  town.people[name] = {
    kinds: ['linked'],
    parties: [party],
    id: body['person'] as string,
    token: body['token'] as string,
  };
}

/** Position of the first event of a type. */
const firstOf = (type: string): number => {
  const found = town.service.service.stores.log.readAll(0).find((event) => event.type === type);
  if (!found) throw new Error(`there is no ${type}`);
  return found.position;
};

describe('my profile', () => {
  test('shows my name, standing and roles, and the parties that I act for', async () => {
    expect(await page('mira')).toMatchObject({
      person: town.mira.id,
      name: FULL_NAMES.mira,
      status: 'member',
      roles: ['member'],
      parties: [],
    });
    expect(await page('zara')).toMatchObject({
      name: FULL_NAMES.zara,
      status: 'member',
      roles: ['member', 'steward'],
      parties: [],
    });
    expect(await page('kaito')).toMatchObject({
      roles: ['member', 'keeper'],
      parties: [{ party: town.community, name: 'Rivermouth', scope: ['transfers'], until: null }],
    });
    expect(await page('merle')).toMatchObject({
      name: FULL_NAMES.merle,
      status: 'none',
      roles: [],
      parties: [
        { party: town.meridian, name: 'meridian', scope: ['requests', 'transfers'], until: expect.any(String) },
      ],
    });
    expect(await page('apollo')).toMatchObject({ name: FULL_NAMES.apollo, status: 'applied', roles: [], parties: [] });
    expect(await page('formerly')).toMatchObject({ name: FULL_NAMES.formerly, status: 'none', parties: [] });
  });

  test('is available only to people of this community', async () => {
    for (const path of ['/my-page', '/my-page/acts']) {
      expect(await call(town.url, 'GET', path)).toMatchObject({ status: 401, body: { name: 'TokenRequired' } });
      expect(await call(town.url, 'GET', path, { token: await town.service.operatorToken() })).toMatchObject({
        status: 403,
        body: { name: 'NotLinked' },
      });
    }
    expect((await call(town.url, 'GET', `/my-page?person=${town.zara.id}`, { token: town.mira.token })).status).toBe(
      400,
    );
  });

  test('shows my earlier states from before I was linked, applied and was admitted', async () => {
    const [linked, applied, admitted] = [
      'community.person-linked.v1',
      'community.membership-applied.v1',
      'community.member-admitted.v1',
    ].map((type) => {
      const own = town.service.service.stores.log
        .readAll(0)
        .find((event) => event.type === type && (event.data as { person: string }).person === town.mira.id);
      return own?.position ?? 0;
    }) as [number, number, number];
    const then = await Promise.all([linked - 1, linked, applied, admitted].map((position) => page('mira', position)));
    expect(then.map(({ name, status, roles }) => [name, status, roles])).toEqual([
      [null, 'none', []],
      [FULL_NAMES.mira, 'none', []],
      [FULL_NAMES.mira, 'applied', []],
      [FULL_NAMES.mira, 'member', ['member']],
    ]);
  });
});

describe('my tasks', () => {
  test('include the charter while the community is forming, for founders who have not accepted it', async () => {
    const accepted = town.service.service.stores.log
      .readAll(0)
      .filter(({ type }) => type === 'community.charter-accepted.v1')
      .map(({ position }) => position);
    const charterFor = (asOf?: number) => forWhom(({ charter }) => charter !== null, asOf);
    const [first, second, last] = accepted as [number, number, number];
    expect(await charterFor(first - 1)).toEqual(['iva', 'oren', 'zara']);
    expect(await charterFor(first)).toEqual(['iva', 'oren']);
    expect(await charterFor(second)).toEqual(['iva']);
    expect(await charterFor(last)).toEqual([]);
    expect(await charterFor()).toEqual([]);
    expect((await waiting('oren', first)).charter).toEqual({
      name: 'Rivermouth',
      charterText: 'What we reclaim is ours.',
    });
    expect(await charterFor(firstOf('community.person-linked.v1') - 1)).toEqual([]);
  });

  test('include a vote if I am on its roll, until I vote or the polls close', async () => {
    const proposal = await town.frozen('nothing-leaves', keepSilk('nothing-leaves'));
    const opened = head();
    const members = ['anke', 'arno', 'chio', 'goro', 'iva', 'kaito', 'mira', 'oren', 'zara'];
    const voteFor = (asOf?: number) => forWhom(({ ballots }) => ballots.length > 0, asOf);
    expect(await voteFor()).toEqual(members);
    expect((await waiting('goro')).ballots).toEqual([
      { proposal, title: 'nothing-leaves', closesAt: town.in({ days: 1 }) },
    ]);
    await town.does(town.goro, `PUT /proposals/${proposal}/ballot`, { choice: 'no' });
    await town.does(town.mira, `PUT /proposals/${proposal}/ballot`, { choice: 'abstain' });
    expect(await voteFor()).toEqual(members.filter((name) => !['goro', 'mira'].includes(name)));
    await town.does(town.goro, `DELETE /proposals/${proposal}/ballot`);
    expect(await voteFor()).toEqual(members.filter((name) => name !== 'mira'));
    // Who is admitted after the freeze is not on the roll.
    await town.does(town.oren, `POST /members/${town.apollo.id}/admission`, {});
    expect(await voteFor()).toEqual(members.filter((name) => name !== 'mira'));
    await town.passes({ days: 2 });
    expect(await voteFor()).toEqual([]);
    expect((await waiting('goro', opened)).ballots).toMatchObject([{ proposal }]);
  });

  test('include a proposed striking-off, for stewards other than its proposer, until it is confirmed or stopped', async () => {
    const strikingFor = () => forWhom(({ strikings }) => strikings.includes(town.mira.id));
    const striking = `/members/${town.mira.id}/striking`;
    await town.does(town.zara, `POST ${striking}`, { because: 'moved-away' });
    expect(await strikingFor()).toEqual(['iva', 'oren']);
    await town.does(town.oren, `POST ${striking}/confirmation`);
    expect(await strikingFor()).toEqual([]);
    await town.does(town.mira, `DELETE ${striking}`);
    await town.does(town.oren, `POST ${striking}`, { because: 'died' });
    await town.does(town.mira, `DELETE ${striking}`);
    expect(await strikingFor()).toEqual([]);
  });

  test('include an open offer to me, or to a party that I may move material for', async () => {
    await represent('asker', town.carts, 'requests');
    const offersFor = () => forWhom(({ offers }) => offers.length > 0);
    const offers: Record<string, { readonly lot: string; readonly transfer: string }> = {};
    for (const [name, to] of [
      ['mira', town.mira.id],
      ['carla', town.carts],
      ['merle', town.meridian],
      ['kaito', town.community],
    ] as const) {
      const lot = await town.lot('flakes', town.zara.id, town.zara.id, town.zara);
      offers[name] = { lot, transfer: await town.offer(town.zara, lot, to, { expiresAt: town.in({ hours: 1 }) }) };
    }
    expect(await offersFor()).toEqual(['carla', 'kaito', 'merle', 'mira']);
    expect((await waiting('carla')).offers).toMatchObject([
      {
        key: offers['carla']?.transfer,
        lot: offers['carla']?.lot,
        from: town.zara.id,
        to: town.carts,
        state: 'offered',
      },
    ]);
    const settle = (name: string, by: string, how: string) =>
      town.does(town.who(by), `POST /lots/${offers[name]?.lot}/offers/${offers[name]?.transfer}/${how}`, {});
    await settle('mira', 'mira', 'acceptance');
    await settle('carla', 'carla', 'refusal');
    await settle('kaito', 'zara', 'withdrawal');
    expect(await offersFor()).toEqual(['merle']);
    await town.passes({ hours: 2 });
    expect(await offersFor()).toEqual([]);
  });

  test('include an unanswered request for a lot held by me, or by a party that I may move material for', async () => {
    const held: Record<string, string> = {
      mira: await town.lot('flakes', town.mira.id, town.mira.id, town.mira),
      wilma: await town.lot('flakes', town.works),
      kaito: await town.lot('flakes', town.community),
    };
    const ask = (name: string) =>
      town.makes(town.merle, 'POST /requests', { party: town.meridian, lot: held[name], purpose: 'Samples' });
    const requests = { mira: await ask('mira'), wilma: await ask('wilma'), kaito: await ask('kaito') };
    const asked = head();
    const requestsFor = (asOf?: number) => forWhom(({ requests: open }) => open.length > 0, asOf);
    expect(await requestsFor()).toEqual(['kaito', 'mira', 'wilma']);
    expect((await waiting('wilma')).requests).toMatchObject([
      { key: requests.wilma, lot: held['wilma'], party: town.meridian, holder: town.works, state: 'open' },
    ]);
    await town.does(town.wilma, `POST /requests/${requests.wilma}/refusal`);
    const transfer = await town.offer(town.mira, held['mira'] ?? '', town.meridian, { request: requests.mira });
    expect(await requestsFor()).toEqual(['kaito']);
    expect((await waiting('merle')).offers).toMatchObject([{ key: transfer, request: requests.mira }]);
    await town.does(town.mira, `POST /lots/${held['mira']}/offers/${transfer}/withdrawal`, {});
    expect(await requestsFor()).toEqual(['kaito', 'mira']);
    // A lot that moves takes the open request along.
    await town.does(
      town.mira,
      `POST /lots/${held['kaito']}/offers/${await town.offer(town.kaito, held['kaito'] ?? '', town.mira.id)}/acceptance`,
      {},
    );
    expect(await requestsFor()).toEqual(['mira']);
    for (const request of [requests.mira, requests.kaito])
      await town.does(town.merle, `POST /requests/${request}/withdrawal`);
    expect(await requestsFor()).toEqual([]);
    expect(await requestsFor(asked)).toEqual(['kaito', 'mira', 'wilma']);
  });

  test('include a sabotage report that I could corroborate as a member', async () => {
    const sabotage = await town.makes(town.chio, 'POST /sabotage', {
      facility: town.works,
      statement: 'The valve was sawn through.',
      evidence: [],
    });
    const corroborationFor = () => forWhom((waits) => waits.sabotage.length > 0);
    const others = ['anke', 'apollo', 'arno', 'goro', 'iva', 'kaito', 'mira', 'oren', 'zara'];
    expect(await corroborationFor()).toEqual(others);
    expect((await waiting('goro')).sabotage).toEqual([
      { sabotage, facility: town.works, location: null, reportedAt: town.in({}), corroborations: 0, needed: 2 },
    ]);
    await town.does(town.goro, `POST /sabotage/${sabotage}/corroborations`, {});
    expect(await corroborationFor()).toEqual(others.filter((name) => name !== 'goro'));
    expect((await waiting('mira')).sabotage).toMatchObject([{ corroborations: 1 }]);
    await town.does(town.mira, `POST /sabotage/${sabotage}/corroborations`, {});
    expect(await corroborationFor()).toEqual([]);
  });

  test('include applicants and other people’s submitted proposals, for stewards', async () => {
    const applied = town.service.service.stores.log
      .readAll(0)
      .findLast(({ type }) => type === 'community.membership-applied.v1');
    const stewards = ['iva', 'oren', 'zara'];
    expect(await forWhom(({ applications }) => applications.length > 0, applied?.position)).toEqual(stewards);
    expect((await waiting('zara', applied?.position)).applications).toEqual([town.apollo.id]);
    expect((await waiting('zara')).applications).toEqual([]);
    const mine = await town.drafted('oren-s', { kind: 'resolution' }, town.oren);
    expect(await forWhom(({ proposals }) => proposals.length > 0)).toEqual([]);
    await town.does(town.oren, `POST /proposals/${mine}/submission`);
    expect(await forWhom(({ proposals }) => proposals.length > 0)).toEqual(['iva', 'zara']);
    expect((await waiting('iva')).proposals).toEqual([{ proposal: mine, title: 'oren-s' }]);
    await town.does(town.iva, `POST /proposals/${mine}/admission`);
    expect((await waiting('oren')).freezes).toContainEqual({ proposal: mine, title: 'oren-s' });
    expect((await waiting('oren')).ownFreezes).toEqual([]);
    expect((await waiting('mira')).freezes).toEqual([]);
    expect(await forWhom(({ proposals }) => proposals.length > 0)).toEqual([]);
  });
});

describe('acts', () => {
  interface Act {
    readonly position: number;
    readonly what: string;
    readonly by: string;
    readonly onBehalfOf: string | null;
  }
  async function acts(name: string, limit = 7, asOf?: number): Promise<Act[]> {
    const found: Act[] = [];
    for (let cursor = ''; ;) {
      const at = asOf === undefined ? `waitFor=${head()}` : `asOf=${asOf}`;
      const { body } = await call(
        town.url,
        'GET',
        `/my-page/acts?limit=${limit}&${at}${cursor === '' ? '' : `&cursor=${cursor}`}`,
        { token: town.who(name).token },
      );
      found.push(...(body['rows'] as Act[]));
      if (body['next'] === undefined) return found;
      cursor = body['next'] as string;
    }
  }
  /** Positions of what a person did, and of tokens that anybody minted for it, newest first. */
  const told = (name: string, upTo = head()): number[] =>
    town.service.service.stores.log
      .readAll(0)
      .filter(
        ({ position, metadata, type, data }) =>
          position <= upTo &&
          (metadata.actor === person(name) ||
            (type === 'community.token-minted.v1' && (data as { person: string }).person === person(name))),
      )
      .map(({ position }) => position)
      .toReversed();

  test('list everything done by me or in my name, and nothing by anybody else, page by page', async () => {
    for (const name of Object.keys(town.people)) {
      const found = await acts(name);
      expect([name, found.map(({ position }) => position)]).toEqual([name, told(name)]);
      expect(
        found.filter(({ by, what }) => by !== person(name) && !(by === 'operator' && what === 'TokenMinted')),
      ).toEqual([]);
      expect((await page(name)).acts.rows).toEqual(found.slice(0, 50));
    }
  });

  test('include a token that the operator minted for me, which appears in nobody else’s acts', async () => {
    const minted = async (name: string) =>
      (await acts(name)).filter(({ by }) => by === 'operator').map(({ what }) => what);
    expect(await minted('mira')).toEqual(['TokenMinted']);
    for (const name of ['zara', 'oren', 'apollo', 'merle', 'anke']) expect(await minted(name)).toEqual([]);
    expect((await acts('mira')).filter(({ what, by }) => what === 'TokenMinted' && by === town.mira.id)).toHaveLength(
      1,
    );
  });

  test('say on whose behalf I acted, and exclude the acts of other representatives', async () => {
    await represent('colleague', town.meridian, 'requests');
    const before = await acts('colleague');
    const lot = await town.lot('flakes', town.community);
    const inNameOf = { 'biolithic-on-behalf-of': town.meridian };
    const body = { party: town.meridian, lot, purpose: 'Samples' };
    const { status } = await call(town.url, 'POST', '/requests', {
      token: town.merle.token,
      headers: inNameOf,
      body,
    });
    expect(status).toBe(200);
    expect((await acts('merle'))[0]).toMatchObject({
      what: 'MaterialRequested',
      by: town.merle.id,
      onBehalfOf: town.meridian,
    });
    expect(await acts('colleague')).toEqual(before);
    expect(
      await call(town.url, 'POST', '/requests', { token: town.aurel.token, headers: inNameOf, body }),
    ).toMatchObject({ status: 403, body: { name: 'NotRepresentative' } });
    expect((await acts('aurel')).filter(({ onBehalfOf }) => onBehalfOf !== null)).toEqual([]);
  });

  test('include recorded refusals, but not refusals that left no record', async () => {
    const proposal = await town.frozen('silk-stays', keepSilk('silk-stays'));
    for (const voter of ['zara', 'oren', 'iva', 'goro'])
      await town.does(town.who(voter), `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ days: 2 });
    const lot = await town.lot('silk', town.community);
    const before = (await acts('merle')).length;
    await town.refuses('DeniedByProtocol', town.merle, 'POST /requests', {
      party: town.meridian,
      lot,
      purpose: 'Samples',
    });
    await town.refuses('MayNotRequest', town.merle, 'POST /requests', { party: town.aurelia, lot, purpose: 'Samples' });
    const after = await acts('merle');
    expect(after).toHaveLength(before + 1);
    expect(after[0]).toMatchObject({ what: 'SiphonAttempted', by: town.merle.id });
    await town.refuses('DeniedByProtocol', town.kaito, `POST /lots/${lot}/offers`, {
      to: town.meridian,
      passes: 'custody',
    });
    expect((await acts('kaito'))[0]).toMatchObject({ what: 'OfferDenied', by: town.kaito.id });
  });

  test('can be read as of any past moment', async () => {
    const end = head();
    for (const asOf of [1, 20, Math.trunc(end / 2), end - 1]) {
      for (const name of ['zara', 'mira', 'merle'])
        expect((await acts(name, 50, asOf)).map(({ position }) => position)).toEqual(told(name, asOf));
    }
  });
});

test('every page read as of a past moment shows what it showed then', async () => {
  const names = Object.keys(town.people).filter((name) => name !== 'apollo');
  const moments: { readonly position: number; readonly pages: readonly MyPage[] }[] = [];
  const mark = async (): Promise<void> => {
    const position = head();
    moments.push({ position, pages: await Promise.all(names.map((name) => page(name))) });
  };
  const lot = await town.lot('flakes', town.mira.id, town.mira.id, town.mira);
  await mark();
  const request = await town.makes(town.merle, 'POST /requests', { party: town.meridian, lot, purpose: 'Samples' });
  await mark();
  const proposal = await town.frozen('another', keepSilk('another'));
  await mark();
  const transfer = await town.offer(town.mira, lot, town.meridian, { request });
  await town.does(town.zara, `PUT /proposals/${proposal}/ballot`, { choice: 'no' });
  const sabotage = await town.makes(town.iva, 'POST /sabotage', {
    facility: town.works,
    statement: 'The valve was sawn through.',
    evidence: [],
  });
  // The report raises an alarm, whose alerts are recorded a moment later.
  await town.passes({});
  await mark();
  await town.does(town.merle, `POST /lots/${lot}/offers/${transfer}/acceptance`, {});
  for (const by of ['goro', 'mira']) await town.does(town.who(by), `POST /sabotage/${sabotage}/corroborations`, {});
  await town.passes({ days: 2 });
  await mark();
  for (const { position, pages } of moments) {
    expect(await Promise.all(names.map((name) => page(name, position)))).toEqual(pages);
  }
  expect(new Set(moments.map(({ pages }) => JSON.stringify(pages))).size).toBe(moments.length);
});
