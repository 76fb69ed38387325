// A year under a quota: a party uses it up, is refused, and can take more once the window has passed.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Response } from 'supertest';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let kim: Person;
let curator: Person;
let warden: Person;
let museum: string;
let annex: string;

const amount = (kg: string) => ({ amount: kg, unit: 'KGM' });
const clause = (quotas: readonly object[]) => ({
  kind: 'untouchable',
  id: 'silk',
  materials: ['silk'],
  parties: 'all-external',
  quotas,
});
const quota = (more: object = {}) => ({ party: museum, quantity: amount('100'), window: { days: 120 }, ...more });
const drafts = (quotas: readonly object[]) =>
  town.oren.posts('/proposals', {
    title: 'Silk stays',
    prose: 'But for a show.',
    measure: { kind: 'adopt-protocol', protocol: 'silk-stays', clauses: [clause(quotas)] },
  });

/** A lot of the community's, offered by Kim. */
async function offers(kg: string, to: string): Promise<{ readonly lot: string; readonly offered: Response }> {
  const registered = await kim.posts('/lots', {
    material: 'silk',
    quantity: amount(kg),
    method: 'weighed',
    owner: town.community,
    custodian: town.community,
    location: 'Common store',
    provenance: 'Looms',
    model: 'segregated',
  });
  const lot = registered.body.id as string;
  return { lot, offered: await kim.posts(`/lots/${lot}/offers`, { to, passes: 'custody' }) };
}

async function takes(kg: string, to = museum, by = curator): Promise<string> {
  const { lot, offered } = await offers(kg, to);
  return offered.status === 200
    ? told(await by.posts(`/lots/${lot}/offers/${offered.body.id}/acceptance`))
    : told(offered);
}

const left = async (by = curator) =>
  (await by.reads('/quotas', await town.head())).body.rows.map((row: { taken: object; left: object }) => [
    row.taken,
    row.left,
  ]);

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  kim = await town.member('Kim', ['keeper']);
  await town.addsMaterial('silk');
  museum = await town.party('external', 'Museum');
  annex = await town.party('external', 'Annex');
  curator = await town.representative(museum, 'Cleo');
  warden = await town.representative(annex, 'Wim');
});
afterAll(() => town.close());

describe('given a museum that wants silk, and an annex that belongs to it', () => {
  test('when a steward declares the affiliation, then everybody can read it; only a steward can declare it, and only once', async () => {
    const declares = (who: Person, affiliate: string) => who.posts(`/parties/${museum}/affiliates`, { affiliate });
    expect(told(await declares(kim, annex))).toBe('403 StewardRequired');
    expect(told(await declares(town.zara, museum))).toBe('422 OwnAffiliate');
    expect(told(await declares(town.zara, kim.id))).toBe('404 PartyNotRegistered');
    const declared = await declares(town.zara, annex);
    expect(told(declared)).toBe('200 AffiliateDeclared');
    expect(told(await declares(town.zara, annex))).toBe('409 AffiliatedAlready');
    expect((await town.zara.reads(`/parties/${museum}`, declared)).body.affiliates).toEqual([annex]);
    const strikes = () => town.zara.deletes(`/parties/${museum}/affiliates/${annex}`);
    expect([told(await strikes()), told(await strikes()), told(await declares(town.zara, annex))]).toEqual([
      '200 AffiliateStruckOff',
      '409 NotAffiliated',
      '200 AffiliateDeclared',
    ]);
  });

  test('when Oren drafts a quota in litres, without an end, or for nobody, then the draft is refused', async () => {
    for (const wrong of [
      { quantity: { amount: '5', unit: 'LTR' } },
      { window: { days: 366, hours: 1 } },
      { window: {} },
    ]) {
      expect(told(await drafts([quota(wrong)]))).toBe('400 MalformedRequest');
    }
    expect(told(await drafts([quota({ party: kim.id })]))).toBe('404 PartyNotRegistered');
  });

  test('when he previews what it would have refused recently, then he sees the transfers that exceeded it', async () => {
    expect([await takes('70'), await takes('40', annex, warden), await takes('30')]).toEqual([
      '200 OfferAccepted',
      '200 OfferAccepted',
      '200 OfferAccepted',
    ]);
    const drafted = await drafts([quota()]);
    const { body } = await town.oren.reads(`/proposals/${drafted.body.id}/preview`, drafted);
    expect(body).toMatchObject({
      judged: { acceptance: 3 },
      refused: { offer: 1, acceptance: 1 },
      cases: [{ parties: [annex] }, { parties: [annex] }],
    });
  });
});

describe('given a quota of 100 kg within 120 days', () => {
  beforeAll(() => town.enacts('silk-stays', [clause([quota()])]));

  test('when the museum and its annex have used it up, then the next transfer to either is refused and recorded', async () => {
    expect([await takes('60'), await takes('39.5', annex, warden)]).toEqual(['200 OfferAccepted', '200 OfferAccepted']);
    expect(await left()).toEqual([[amount('99.5'), amount('0.5')]]);
    expect(await takes('0.6')).toBe('422 DeniedByProtocol');
    const { lot } = await offers('1', town.zara.id);
    const asked = await curator.posts('/requests', { party: museum, lot, purpose: 'One more.' });
    expect(told(asked)).toBe('422 DeniedByProtocol');
    expect(asked.body.details.clauses[0].words).toContain('Of a quota of 100 KGM within 120 days, 0.5 KGM are left.');
    expect((await curator.reads('/refused-requests', asked)).body.rows).toMatchObject([
      { party: museum, act: 'request', lot },
    ]);
    expect(await takes('0.5', annex, warden)).toBe('200 OfferAccepted');
  });

  test('when Kim offers the remainder twice, then only one offer succeeds, however fast both are accepted', async () => {
    await town.passes({ days: 120 });
    const both = await Promise.all([offers('80', museum), offers('80', museum)]);
    const answers = await Promise.all(
      both.map(({ lot, offered }) => curator.posts(`/lots/${lot}/offers/${offered.body.id}/acceptance`)),
    );
    expect(answers.map(told).toSorted()).toEqual(['200 OfferAccepted', '422 DeniedByProtocol']);
    expect(await left(warden)).toEqual([[amount('80'), amount('20')]]);
  });

  test('when the protocol is rewritten, then what was taken still counts', async () => {
    await town.enacts('silk-stays', [{ ...clause([quota({ quantity: amount('90') })]), id: 'less' }]);
    expect([await takes('20'), await takes('10')]).toEqual(['422 DeniedByProtocol', '200 OfferAccepted']);
  });

  test('when the window has passed, then the quota is available again; uninvolved parties cannot read it', async () => {
    await town.passes({ days: 115 });
    expect(await takes('80')).toBe('200 OfferAccepted');
    const ferry = await town.representative(await town.party('carrier', 'Ferry'), 'Cato');
    expect([await left(), await left(ferry), await left(kim)]).toEqual([
      [[amount('90'), amount('0')]],
      [],
      [[amount('90'), amount('0')]],
    ]);
  });
});
