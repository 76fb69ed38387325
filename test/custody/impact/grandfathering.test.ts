// When a protocol takes effect, conflicting holdings are listed but stay, and conflicting offers and requests lapse.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent, type Clause } from '#community';
import {
  grandfatheredView,
  listGrandfatheredHoldings,
  lapseForbiddenProcess,
  materialCustodyView,
  enactmentReviewProcess,
  type GrandfatheringEvent,
} from '#custody';
import {
  LapseForbiddenOffer,
  LapseForbiddenRequest,
  ReviewEnactment,
} from '#custody/impact/grandfathering.commands.ts';
import { AcceptOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { given } from '../../support/given.ts';
import { COMMUNITY, InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
let zara: string;
let museum: string;
let carts: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  zara = await town.member('zara');
  museum = await town.party('museum', 'external');
  carts = await town.party('carts', 'carrier');
});

const COMMANDS = { ReviewEnactment, LapseForbiddenOffer, LapseForbiddenRequest };

/** Runs due obligations until none is left. */
async function settle(): Promise<void> {
  for (;;) {
    const owed = [enactmentReviewProcess, lapseForbiddenProcess].flatMap((process) =>
      [...given(process, town.events()).owed.values()].map((one) => process.run(one)),
    );
    if (owed.length === 0) return;
    for (const { command, body } of owed) await town.does('system', COMMANDS[command as keyof typeof COMMANDS], body);
  }
}

async function enacts(...clauses: readonly Clause[]): Promise<void> {
  await town.enact('silk-stays', ...clauses);
  await settle();
}

const found = () => town.events('Grandfathered').map(({ data }) => data as GrandfatheringEvent['data']);
const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });
const because = { protocol: 'silk-stays', charterRevision: 2, clauses: ['silk'] };

describe('an enactment', () => {
  test('lists the lots that parties own or hold but could no longer acquire', async () => {
    const theirs = await town.lot({ owner: museum, custodian: museum });
    const lent = await town.lot({ custodian: museum });
    const owned = await town.lot({ owner: museum });
    await town.lot();
    await town.lot({ owner: museum, custodian: museum, material: 'pet-flakes' });
    const carried = await town.lot({ owner: museum, custodian: carts });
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
      listGrandfatheredHoldings(town.tables(grandfatheredView), town.viewer(name), filter).rows.map(({ lot }) => lot);
    expect(rows('zara')).toEqual([theirs, lent, owned, carried]);
    expect(rows('museum-agent', { protocol: 'silk-stays' })).toEqual([theirs, lent, owned, carried]);
    expect(rows('carts-agent')).toEqual([]);
    expect(rows('zara', { lot: lent, party: museum })).toEqual([lent]);
    expect(rows('zara', { lot: lent, party: carts })).toEqual([]);
  });

  test('checks every lot if it covers all materials, and none if no clause keeps parties out', async () => {
    await town.lot({ custodian: museum, material: 'pet-flakes' });
    await enacts({ kind: 'two-person', id: 'two', materials: 'all', second: 'keeper' });
    expect(found()).toEqual([]);
    await enacts(silkStays({ materials: 'all' }));
    expect(found()).toMatchObject([{ charterRevision: 3, holdings: [{ material: 'pet-flakes' }] }]);
  });

  test('makes only the offers and requests that conflict with it lapse, and records why', async () => {
    const lot = await town.lot();
    const other = await town.lot();
    const asked = await town.lot();
    const forbidden = await town.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody' });
    const allowed = await town.makes('kaito', OfferCustody, { lot: other, to: zara, passes: 'custody' });
    const request = await town.makes('museum-agent', RequestMaterial, {
      party: museum,
      lot: asked,
      purpose: 'A show',
    });
    await enacts(silkStays());
    const { transfer, request: requests, lot: lots } = town.tables(materialCustodyView);
    expect(transfer.get(forbidden)).toMatchObject({ state: 'lapsed', because });
    expect(transfer.get(allowed)).toMatchObject({ state: 'offered', because: null });
    expect(requests.get(request)).toMatchObject({ state: 'lapsed', because });
    expect([lots.get(lot)?.transfer, lots.get(asked)?.requests]).toEqual([null, []]);
  });

  test('lapses a request for an amount, even if there is none of the material in stock', async () => {
    const ask = (material: string) =>
      town.makes('museum-agent', RequestMaterial, { party: museum, material, quantity: kg(5), purpose: 'A show' });
    const requests = [await ask('biosilk'), await ask('pet-flakes')];
    await enacts(silkStays());
    expect(requests.map((id) => town.tables(materialCustodyView).request.get(id))).toMatchObject([
      { state: 'lapsed', because },
      { state: 'open' },
    ]);
  });

  test('keeps a request open if its pending offer is within the new quota', async () => {
    const lot = await town.lot();
    const request = await town.makes('museum-agent', RequestMaterial, { party: museum, lot, purpose: 'A show' });
    await town.does('kaito', OfferCustody, { lot, to: museum, passes: 'custody', request, quantity: kg(2) });
    await enacts(silkStays({ quotas: [{ party: museum, quantity: kg(5), window: { days: 30 } }] }));
    expect(found()).toMatchObject([{ offers: [], requests: [] }]);
  });

  test('lapses a request together with the offer that answers it', async () => {
    const lot = await town.lot();
    const request = await town.makes('museum-agent', RequestMaterial, { party: museum, lot, purpose: 'A show' });
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody', request });
    await enacts(silkStays());
    const tables = town.tables(materialCustodyView);
    expect([tables.transfer.get(transfer)?.state, tables.request.get(request)?.state]).toEqual(['lapsed', 'lapsed']);
    expect(
      town
        .events()
        .slice(-2)
        .map(({ type }) => type),
    ).toEqual(['OfferLapsed', 'RequestLapsed']);
  });

  test('lists nothing if its text is no longer in force when it is reviewed', async () => {
    await town.lot({ custodian: museum });
    await town.enact('silk-stays', silkStays());
    await town.enact('silk-stays', silkStays({ exceptions: [museum] }));
    await settle();
    expect(found()).toMatchObject([
      { charterRevision: 2, holdings: [] },
      { charterRevision: 3, holdings: [] },
    ]);
  });

  test('is reviewed once, as of its own log position, and only by the service', async () => {
    await town.enact('silk-stays', silkStays());
    const body = { protocol: 'silk-stays', charterRevision: 2, enactedAt: town.log.head().position };
    expect((await refusal(town.does('kaito', ReviewEnactment, body))).name).toBe('ReviewedAlready');
    await settle();
    expect((await refusal(town.does('system', ReviewEnactment, body))).name).toBe('ReviewedAlready');
  });

  test('reviews a large stock in batches, each lot once', async () => {
    const lots = [];
    for (let n = 0; n < 1_050; n += 1) lots.push(await town.lot({ custodian: museum }));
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
    lot = await town.lot();
    transfer = await town.makes('kaito', OfferCustody, { lot, to: museum, passes: 'custody' });
    await enacts(silkStays());
  });

  test('is refused under that protocol if somebody tries to accept it, and the attempt is recorded', async () => {
    expect((await refusal(town.does('zara', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
    const { name, details } = await refusal(town.does('museum-agent', AcceptOffer, { lot, transfer }));
    expect([name, details['clauses']]).toMatchObject(['DeniedByProtocol', [{ clause: 'silk' }]]);
    expect(town.events('SiphonAttempted')).toMatchObject([{ data: { act: 'acceptance', party: museum, transfer } }]);
    expect((await refusal(town.does('kaito', WithdrawOffer, { lot, transfer }))).name).toBe('NoSuchOffer');
  });

  test('stays lapsed after the protocol has ended', async () => {
    await town.tell<CharterEvent>(CHARTER_STREAM, {
      type: 'ProtocolRepealed',
      data: { proposal: idOf('repeal'), protocol: 'silk-stays', charterRevision: 3 },
    });
    expect((await refusal(town.does('museum-agent', AcceptOffer, { lot, transfer }))).name).toBe('NoSuchOffer');
  });
});

describe('a grandfathered holding', () => {
  test('may return to the community, but not pass to any outsider, even an excepted one', async () => {
    const friends = await town.party('friends', 'external');
    const lot = await town.lot({ owner: museum, custodian: museum });
    await enacts(silkStays({ exceptions: [friends], carriers: [carts] }));
    for (const to of [friends, carts]) {
      expect((await refusal(town.does('museum-agent', OfferCustody, { lot, to, passes: 'custody' }))).name).toBe(
        'DeniedByProtocol',
      );
    }
    const back = await town.makes('museum-agent', OfferCustody, {
      lot,
      to: COMMUNITY,
      passes: 'ownership-and-custody',
    });
    await town.does('kaito', AcceptOffer, { lot, transfer: back });
    await town.makes('kaito', OfferCustody, { lot, to: friends, passes: 'ownership-and-custody' });
  });

  test('cannot pass on under an older offer either, and accepting that offer is not a siphon attempt', async () => {
    const friends = await town.party('friends', 'external');
    const lot = await town.lot({ owner: museum, custodian: museum });
    const onward = await town.makes('museum-agent', OfferCustody, { lot, to: friends, passes: 'custody' });
    await enacts(silkStays({ exceptions: [friends] }));
    expect((await refusal(town.does('friends-agent', AcceptOffer, { lot, transfer: onward }))).name).toBe(
      'DeniedByProtocol',
    );
    expect(town.events('SiphonAttempted')).toEqual([]);
  });
});
