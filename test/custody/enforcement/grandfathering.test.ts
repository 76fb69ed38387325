// When a protocol comes into force: what stands against it is listed, what was offered and asked for lapses, what is held stays.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent, type Clause } from '#community';
import {
  grandfatheredView,
  grandfatheredHoldings,
  lapseForbiddenProcess,
  materialCustodyView,
  enactmentReviewProcess,
  type GrandfatheringEvent,
} from '#custody';
import {
  LapseForbiddenOffer,
  LapseForbiddenRequest,
  ReviewEnactment,
} from '#custody/enforcement/grandfathering.commands.ts';
import { AcceptOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { given } from '../../support/given.ts';
import { COMMUNITY, Commons, idOf, refusal, silkStays } from '../commons.ts';

let commons: Commons;
let zara: string;
let museum: string;
let carts: string;
beforeEach(async () => {
  commons = await Commons.found();
  zara = await commons.member('zara');
  museum = await commons.party('museum', 'external');
  carts = await commons.party('carts', 'carrier');
});

const COMMANDS = { ReviewEnactment, LapseForbiddenOffer, LapseForbiddenRequest };

/** Carries out what is owed, until nothing is. */
async function settle(): Promise<void> {
  for (;;) {
    const owed = [enactmentReviewProcess, lapseForbiddenProcess].flatMap((process) =>
      [...given(process, commons.events()).owed.values()].map((one) => process.run(one)),
    );
    if (owed.length === 0) return;
    for (const { command, body } of owed)
      await commons.does('system', COMMANDS[command as keyof typeof COMMANDS] as new () => object, body);
  }
}

async function enacts(...clauses: readonly Clause[]): Promise<void> {
  await commons.enact('silk-stays', ...clauses);
  await settle();
}

const found = () => commons.events('Grandfathered').map(({ data }) => data as GrandfatheringEvent['data']);
const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });
const because = { protocol: 'silk-stays', charterRevision: 2, clauses: ['silk'] };

describe('an enactment', () => {
  test('lists the lots that parties own or hold but could no longer acquire', async () => {
    const theirs = await commons.lot({ owner: museum, custodian: museum });
    const lent = await commons.lot({ custodian: museum });
    const owned = await commons.lot({ owner: museum });
    await commons.lot();
    await commons.lot({ owner: museum, custodian: museum, material: 'pet-flakes' });
    const carried = await commons.lot({ owner: museum, custodian: carts });
    await enacts(silkStays({ carriers: [carts] }));
    const held = (lot: string, as: string) => ({ lot, material: 'biosilk', party: museum, as, clauses: ['silk'] });
    expect(found()).toMatchObject([
      {
        protocol: 'silk-stays',
        charterRevision: 2,
        offers: [],
        requests: [],
        holdings: [
          held(theirs, 'owner-and-custodian'),
          held(lent, 'custodian'),
          held(owned, 'owner'),
          held(carried, 'owner'),
        ],
      },
    ]);
    const rows = (name: string, filter = {}) =>
      grandfatheredHoldings(commons.tables(grandfatheredView), commons.viewer(name), filter).rows.map(({ lot }) => lot);
    expect(rows('zara')).toEqual([theirs, lent, owned, carried]);
    expect(rows('museum-agent', { protocol: 'silk-stays' })).toEqual([theirs, lent, owned, carried]);
    expect(rows('carts-agent')).toEqual([]);
    expect(rows('zara', { lot: lent, party: museum })).toEqual([lent]);
    expect(rows('zara', { lot: lent, party: carts })).toEqual([]);
  });

  test('checks every lot if it covers all materials, and none if no clause keeps parties out', async () => {
    await commons.lot({ custodian: museum, material: 'pet-flakes' });
    await enacts({ kind: 'two-person', id: 'two', materials: 'all', second: 'keeper' });
    expect(found()).toEqual([]);
    await enacts(silkStays({ materials: 'all' }));
    expect(found()).toMatchObject([{ charterRevision: 3, holdings: [{ material: 'pet-flakes' }] }]);
  });

  test('makes only the offers and requests that conflict with it lapse, and records why', async () => {
    const [lot, other, asked] = [await commons.lot(), await commons.lot(), await commons.lot()];
    const forbidden = await commons.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody' });
    const allowed = await commons.makes('kaito', OfferCustody, { lot: other, to: zara, passes: 'custody' });
    const request = await commons.makes('museum-agent', RequestMaterial, {
      party: museum,
      lot: asked,
      purpose: 'A show',
    });
    await enacts(silkStays());
    const { transfer, request: requests, lot: lots } = commons.tables(materialCustodyView);
    expect(transfer.get(forbidden)).toMatchObject({ state: 'lapsed', because });
    expect(transfer.get(allowed)).toMatchObject({ state: 'offered', because: null });
    expect(requests.get(request)).toMatchObject({ state: 'lapsed', because });
    expect([lots.get(lot)?.transfer, lots.get(asked)?.requests]).toEqual([null, []]);
  });

  test('lets a request for an amount lapse, even if there is none of the material in stock', async () => {
    const ask = (material: string) =>
      commons.makes('museum-agent', RequestMaterial, { party: museum, material, quantity: kg(5), purpose: 'A show' });
    const requests = [await ask('biosilk'), await ask('pet-flakes')];
    await enacts(silkStays());
    expect(requests.map((id) => commons.tables(materialCustodyView).request.get(id))).toMatchObject([
      { state: 'lapsed', because },
      { state: 'open' },
    ]);
  });

  test('leaves a request alone that is being answered with a part within the new quota', async () => {
    const lot = await commons.lot();
    const request = await commons.makes('museum-agent', RequestMaterial, { party: museum, lot, purpose: 'A show' });
    await commons.does('kaito', OfferCustody, { lot, to: museum, passes: 'custody', request, quantity: kg(2) });
    await enacts(silkStays({ quotas: [{ party: museum, quantity: kg(5), window: { days: 30 } }] }));
    expect(found()).toMatchObject([{ offers: [], requests: [] }]);
  });

  test('a request that was being answered lapses with its offer', async () => {
    const lot = await commons.lot();
    const request = await commons.makes('museum-agent', RequestMaterial, { party: museum, lot, purpose: 'A show' });
    const transfer = await commons.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody', request });
    await enacts(silkStays());
    const tables = commons.tables(materialCustodyView);
    expect([tables.transfer.get(transfer)?.state, tables.request.get(request)?.state]).toEqual(['lapsed', 'lapsed']);
    expect(
      commons
        .events()
        .slice(-2)
        .map(({ type }) => type),
    ).toEqual(['OfferLapsed', 'RequestLapsed']);
  });

  test('lists nothing if its text is no longer in force when it is reviewed', async () => {
    await commons.lot({ custodian: museum });
    await commons.enact('silk-stays', silkStays());
    await commons.enact('silk-stays', silkStays({ exceptions: [museum] }));
    await settle();
    expect(found()).toMatchObject([
      { charterRevision: 2, holdings: [] },
      { charterRevision: 3, holdings: [] },
    ]);
  });

  test('is reviewed once, as of its own position, and only by the service', async () => {
    await commons.enact('silk-stays', silkStays());
    const body = { protocol: 'silk-stays', charterRevision: 2, enactedAt: commons.log.head().position };
    expect((await refusal(commons.does('kaito', ReviewEnactment, body))).name).toBe('ReviewedAlready');
    await settle();
    expect((await refusal(commons.does('system', ReviewEnactment, body))).name).toBe('ReviewedAlready');
  });

  test('reviews a large stock in batches, each lot once', async () => {
    const lots = [];
    for (let n = 0; n < 1_050; n += 1) lots.push(await commons.lot({ custodian: museum }));
    await enacts(silkStays());
    const parts = found();
    expect(parts.map(({ holdings, next }) => [holdings.length, next])).toEqual([
      [500, lots[499]],
      [500, lots[999]],
      [50, undefined],
    ]);
    expect(parts.flatMap(({ holdings }) => holdings.map(({ lot }) => lot))).toEqual(lots);
  });
});

describe('an offer that lapsed because of a protocol', () => {
  let lot: string;
  let transfer: string;
  beforeEach(async () => {
    lot = await commons.lot();
    transfer = await commons.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody' });
    await enacts(silkStays());
  });

  test('is refused under that protocol if somebody tries to accept it, and the attempt is recorded', async () => {
    expect((await refusal(commons.does('zara', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
    const { name, details } = await refusal(commons.does('museum-agent', AcceptOffer, { lot, transfer }));
    expect([name, details['clauses']]).toMatchObject(['DeniedByProtocol', [{ clause: 'silk' }]]);
    expect(commons.events('SiphonAttempted')).toMatchObject([{ data: { act: 'acceptance', party: museum, transfer } }]);
    expect((await refusal(commons.does('kaito', WithdrawOffer, { lot, transfer }))).name).toBe('NoSuchOffer');
  });

  test('stays lapsed after the protocol has ended', async () => {
    await commons.tell<CharterEvent>(CHARTER_STREAM, {
      type: 'ProtocolRepealed',
      data: { proposal: idOf('repeal'), protocol: 'silk-stays', charterRevision: 3 },
    });
    expect((await refusal(commons.does('museum-agent', AcceptOffer, { lot, transfer }))).name).toBe('NoSuchOffer');
  });
});

describe('a grandfathered holding', () => {
  test('may return to the community, but not pass to any outsider, even an excepted one', async () => {
    const friends = await commons.party('friends', 'external');
    const lot = await commons.lot({ owner: museum, custodian: museum });
    await enacts(silkStays({ exceptions: [friends], carriers: [carts] }));
    for (const to of [friends, carts]) {
      expect((await refusal(commons.does('museum-agent', OfferCustody, { lot, to, passes: 'custody' }))).name).toBe(
        'DeniedByProtocol',
      );
    }
    const back = await commons.makes('museum-agent', OfferCustody, {
      lot,
      to: COMMUNITY,
      passes: 'ownership-and-custody',
    });
    await commons.does('kaito', AcceptOffer, { lot, transfer: back });
    await commons.makes('kaito', OfferCustody, { lot, to: friends, passes: 'ownership-and-custody' });
  });

  test('cannot pass on under an older offer either, and accepting that offer is not a siphon attempt', async () => {
    const friends = await commons.party('friends', 'external');
    const lot = await commons.lot({ owner: museum, custodian: museum });
    const onward = await commons.makes('museum-agent', OfferCustody, { lot, to: friends, passes: 'custody' });
    await enacts(silkStays({ exceptions: [friends] }));
    expect((await refusal(commons.does('friends-agent', AcceptOffer, { lot, transfer: onward }))).name).toBe(
      'DeniedByProtocol',
    );
    expect(commons.events('SiphonAttempted')).toEqual([]);
  });
});
