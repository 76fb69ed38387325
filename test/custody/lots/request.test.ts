// Parties request lots, and holders answer. A protocol can forbid the request itself.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { attemptStream, materialCustodyView } from '#custody';
import { AcceptOffer, DeclineOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from '#custody/lots/request.commands.ts';
import { after } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
let meridian: string;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.member('zara');
  meridian = await town.party('meridian', 'external');
  lot = await town.lot();
});

const ask = (by = 'meridian-agent', rest: Partial<RequestMaterial> = {}): Promise<string> =>
  town.makes(by, RequestMaterial, { party: meridian, lot, purpose: 'Samples', ...rest });
const offer = (request: string, rest: Partial<OfferCustody> = {}): Promise<string> =>
  town.makes('kaito', OfferCustody, { lot, to: meridian, passes: 'ownership-and-custody', request, ...rest });
const state = (request: string) => town.tables(materialCustodyView).request.get(request)?.state;

describe('before a protocol forbids it', () => {
  test('a representative asks, the holder offers, the representative accepts', async () => {
    const request = await ask();
    expect(town.tables(materialCustodyView).request.get(request)).toMatchObject({
      party: meridian,
      lot,
      holder: COMMUNITY,
      purpose: 'Samples',
      state: 'open',
    });
    const transfer = await offer(request);
    expect(state(request)).toBe('offered');
    await town.does('meridian-agent', AcceptOffer, { lot, transfer });
    expect(state(request)).toBe('met');
    expect(town.tables(materialCustodyView).lot.get(lot)).toMatchObject({
      owner: meridian,
      custodian: meridian,
      requests: [],
    });
  });

  test('a request stays open if its offer falls through', async () => {
    const request = await ask();
    const transfer = await offer(request);
    await town.does('meridian-agent', DeclineOffer, { lot, transfer });
    expect(state(request)).toBe('open');
    await offer(request);
  });

  test('only a representative appointed for requests can ask, within their term', async () => {
    expect((await refusal(ask('zara'))).name).toBe('MayNotRequest');
    expect((await refusal(ask('zara', { party: idOf('zara') }))).name).toBe('MayNotRequest');
    expect((await refusal(ask('kaito', { party: COMMUNITY }))).name).toBe('MayNotRequest');
    const aurelia = await town.party('aurelia', 'external', ['transfers']);
    expect((await refusal(ask('aurelia-agent', { party: aurelia }))).name).toBe('MayNotRequest');
    expect((await refusal(ask('meridian-agent', { party: aurelia }))).name).toBe('MayNotRequest');
    await town.remove('meridian-agent', 'meridian');
    expect((await refusal(ask())).name).toBe('MayNotRequest');
    await town.appoint('meridian-agent', 'meridian', ['requests'], after(MIDSUMMER, { hours: 1 }));
    await ask();
    town.clock.advanceTo(after(MIDSUMMER, { hours: 1 }));
    expect((await refusal(ask())).name).toBe('MayNotRequest');
  });

  test('a member who represents a party can ask on its behalf', async () => {
    await town.appoint('zara', 'meridian');
    await ask('zara');
  });

  test('the requested lot must be registered and held by somebody else', async () => {
    expect((await refusal(ask('meridian-agent', { lot: idOf('no lot') }))).name).toBe('NoSuchLot');
    const transfer = await offer(await ask());
    await town.does('meridian-agent', AcceptOffer, { lot, transfer });
    expect((await refusal(ask())).name).toBe('HeldAlready');
  });

  test('an offer can answer only its receiver’s request for the same lot, and only once', async () => {
    const request = await ask();
    const aurelia = await town.party('aurelia', 'external');
    expect((await refusal(offer(idOf('no request')))).name).toBe('NoSuchRequest');
    expect((await refusal(offer(request, { to: aurelia }))).name).toBe('RequestIsForAnother');
    const other = await town.lot();
    expect((await refusal(offer(request, { lot: other }))).name).toBe('RequestIsForAnother');
    const transfer = await offer(request);
    await town.does('meridian-agent', AcceptOffer, { lot, transfer });
    const back = await town.makes('meridian-agent', OfferCustody, {
      lot,
      to: COMMUNITY,
      passes: 'ownership-and-custody',
    });
    await town.does('kaito', AcceptOffer, { lot, transfer: back });
    expect((await refusal(offer(request))).name).toBe('RequestSettled');
  });

  test('the holder can decline and the party can withdraw, which settles the request', async () => {
    const declined = await ask();
    expect((await refusal(town.does('zara', DeclineRequest, { request: declined }))).name).toBe('NotTheCustodian');
    await town.does('kaito', DeclineRequest, { request: declined });
    expect((await refusal(offer(declined))).name).toBe('RequestSettled');
    expect((await refusal(town.does('meridian-agent', WithdrawRequest, { request: declined }))).name).toBe(
      'RequestSettled',
    );
    const withdrawn = await ask();
    expect((await refusal(town.does('kaito', WithdrawRequest, { request: withdrawn }))).name).toBe('MayNotRequest');
    await town.does('meridian-agent', WithdrawRequest, { request: withdrawn });
    expect([state(declined), state(withdrawn)]).toEqual(['declined', 'withdrawn']);
    expect(town.tables(materialCustodyView).lot.get(lot)?.requests).toEqual([]);
    expect((await refusal(town.does('kaito', DeclineRequest, { request: idOf('no request') }))).name).toBe(
      'NoSuchRequest',
    );
  });

  test('a request cannot be declined or withdrawn while an offer answers it', async () => {
    const request = await ask();
    await offer(request);
    expect((await refusal(town.does('kaito', DeclineRequest, { request }))).name).toBe('RequestBeingAnswered');
    expect((await refusal(town.does('meridian-agent', WithdrawRequest, { request }))).name).toBe(
      'RequestBeingAnswered',
    );
  });

  test('an open request follows the lot to its new holder', async () => {
    const request = await ask();
    const zara = idOf('zara');
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: zara, passes: 'custody' });
    await town.does('zara', AcceptOffer, { lot, transfer });
    expect(town.tables(materialCustodyView).request.get(request)?.holder).toBe(zara);
    expect((await refusal(town.does('kaito', DeclineRequest, { request }))).name).toBe('NotTheCustodian');
    await town.does('zara', DeclineRequest, { request });
  });
});

describe('once a protocol forbids it', () => {
  test('a request is refused with the deciding clauses in words, and recorded as the party’s attempt', async () => {
    await town.enact('silk-protocol', silkStays());
    await town.enact('nothing-out', silkStays({ id: 'all', materials: 'all' }));
    const refused = await refusal(
      town.does(
        'meridian-agent',
        RequestMaterial,
        { party: meridian, lot, purpose: 'Samples' },
        { onBehalfOf: meridian },
      ),
    );
    expect(refused).toMatchObject({
      name: 'DeniedByProtocol',
      status: 422,
      rule: expect.stringContaining('Read the clause'),
    });
    expect(refused.details).toMatchObject({
      charterRevision: 3,
      clauses: [
        {
          protocol: 'silk-protocol',
          clause: 'silk',
          words: expect.stringMatching(/^No external party may acquire biosilk/),
        },
        {
          protocol: 'nothing-out',
          clause: 'all',
          words: expect.stringMatching(/^No external party may acquire any material/),
        },
      ],
    });
    const attempt = refused.details['attempt'] as string;
    expect(town.events('SiphonAttempted')).toMatchObject([
      {
        stream: attemptStream(attempt),
        actor: idOf('meridian-agent'),
        onBehalfOf: meridian,
        data: {
          attempt,
          kind: 'automatic',
          act: 'request',
          party: meridian,
          actor: idOf('meridian-agent'),
          lot,
          material: 'biosilk',
          quantity: { amount: '12.5', unit: 'KGM' },
          clauses: refused.details['clauses'],
          charterRevision: 3,
        },
      },
    ]);
    expect(town.events('MaterialRequested')).toEqual([]);
  });

  test('a request from somebody who is not a representative is not recorded as an attempt', async () => {
    await town.enact('silk-protocol', silkStays());
    expect((await refusal(ask('zara'))).name).toBe('MayNotRequest');
    expect(town.events('SiphonAttempted')).toEqual([]);
  });

  test('another material may still be asked for', async () => {
    await town.enact('silk-protocol', silkStays());
    lot = await town.lot({ material: 'pet-flakes' });
    await ask();
  });

  test('an earlier request can no longer be met: the holder’s offer is denied and recorded with the request', async () => {
    const request = await ask();
    await town.enact('silk-protocol', silkStays());
    expect((await refusal(offer(request))).name).toBe('DeniedByProtocol');
    expect(town.events('OfferDenied')).toMatchObject([
      { data: { request, intendedReceiver: meridian, from: COMMUNITY } },
    ]);
    expect(state(request)).toBe('open');
    await town.does('kaito', DeclineRequest, { request });
  });
});
