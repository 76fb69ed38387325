// Lots change hands only by offer and acceptance.
import { beforeEach, describe, expect, test } from '@jest/globals';
import {
  offerAnswerDecider,
  attemptStream,
  offerExpiryProcess,
  lotStream,
  materialCustodyView,
  type LotEvent,
} from '#custody';
import { AcceptOffer, DeclineOffer, LapseOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { after } from '#kernel';
import { given } from '../../support/given.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
let zara: string;
let mo: string;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  zara = await town.member('zara');
  mo = await town.member('mo');
  lot = await town.lot({ owner: zara, custodian: zara }, 'zara');
});

const offer = (to: string, rest: Partial<OfferCustody> = {}, by = 'zara'): Promise<string> =>
  town.makes(by, OfferCustody, { lot, to, passes: 'custody', ...rest });
const held = () => town.tables(materialCustodyView).lot.get(lot);
const whole = 'ownership-and-custody' as const;

describe('an accepted offer', () => {
  test('of custody makes the recipient responsible; the owner stays', async () => {
    const transfer = await offer(mo);
    await town.does('mo', AcceptOffer, { lot, transfer, location: 'Mo’s shed' });
    expect(held()).toMatchObject({
      owner: zara,
      custodian: mo,
      location: 'Mo’s shed',
      amount: '12.5',
      unit: 'KGM',
      transfer: null,
      offeredTo: null,
    });
  });

  test('of ownership and custody passes both, and the place stays unless a new one is given', async () => {
    const transfer = await offer(mo, { passes: whole });
    await town.does('mo', AcceptOffer, { lot, transfer });
    expect(held()).toMatchObject({ owner: mo, custodian: mo, location: 'Common store' });
  });

  test('is accepted for a facility, carrier, external party or the community by somebody acting for it', async () => {
    for (const [name, kind] of [
      ['works', 'facility'],
      ['carts', 'carrier'],
      ['meridian', 'external'],
    ] as const) {
      lot = await town.lot({ owner: zara, custodian: zara }, 'zara');
      const party = await town.party(name, kind);
      const transfer = await offer(party);
      expect((await refusal(town.does('zara', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
      await town.does(`${name}-agent`, AcceptOffer, { lot, transfer });
      expect(held()).toMatchObject({ owner: zara, custodian: party });
    }
    lot = await town.lot({ owner: zara, custodian: zara }, 'zara');
    const transfer = await offer(COMMUNITY, { passes: whole });
    expect((await refusal(town.does('mo', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
    await town.does('kaito', AcceptOffer, { lot, transfer });
    expect(held()).toMatchObject({ owner: COMMUNITY, custodian: COMMUNITY });
  });

  test('is settled, and cannot be accepted again, declined or withdrawn', async () => {
    const transfer = await offer(mo);
    await town.does('mo', AcceptOffer, { lot, transfer });
    for (const command of [AcceptOffer, DeclineOffer, WithdrawOffer])
      expect((await refusal(town.does('mo', command, { lot, transfer }))).name).toBe('NoSuchOffer');
  });

  test('is applied once if the acceptance is resent, with the same answer', async () => {
    const transfer = await offer(mo);
    const answers = await Promise.all(
      [1, 2, 3].map(() => town.does('mo', AcceptOffer, { lot, transfer }, { key: 'mine' })),
    );
    expect(new Set(answers.map((one) => JSON.stringify(one))).size).toBe(1);
    expect(town.events('OfferAccepted')).toHaveLength(1);
  });
});

describe('permission to offer', () => {
  test('custody is held only by somebody who acts for the custodian', async () => {
    expect((await refusal(offer(mo, {}, 'mo'))).name).toBe('NotTheCustodian');
    expect((await refusal(offer(mo, {}, 'kaito'))).name).toBe('NotTheCustodian');
    lot = await town.lot();
    await offer(mo, {}, 'kaito');
  });

  test('ownership needs somebody who acts for both owner and custodian; otherwise custody must return to the owner first', async () => {
    const works = await town.party('works', 'facility');
    const lent = await offer(works);
    await town.does('works-agent', AcceptOffer, { lot, transfer: lent });
    expect((await refusal(offer(mo, { passes: whole }, 'works-agent'))).name).toBe('NotTheOwner');
    expect((await refusal(offer(mo, { passes: whole }, 'zara'))).name).toBe('NotTheCustodian');
    const back = await offer(zara, {}, 'works-agent');
    await town.does('zara', AcceptOffer, { lot, transfer: back });
    const passed = await offer(mo, { passes: whole });
    await town.does('mo', AcceptOffer, { lot, transfer: passed });
    expect(held()).toMatchObject({ owner: mo, custodian: mo });
  });

  test('ownership is held by a keeper of the owning community who also represents the custodian', async () => {
    const works = await town.party('works', 'facility');
    await town.appoint('kaito', 'works');
    lot = await town.lot({ owner: COMMUNITY, custodian: works });
    const transfer = await offer(mo, { passes: whole }, 'kaito');
    await town.does('mo', AcceptOffer, { lot, transfer });
    expect(held()).toMatchObject({ owner: mo, custodian: mo });
  });

  test('extends to a representative only within their scope and term', async () => {
    const works = await town.party('works', 'facility', ['requests']);
    lot = await town.lot({ custodian: works });
    expect((await refusal(offer(mo, {}, 'works-agent'))).name).toBe('NotTheCustodian');
    await town.appoint('works-agent', 'works', ['transfers'], after(MIDSUMMER, { days: 1 }));
    const transfer = await offer(mo, {}, 'works-agent');
    await town.does('works-agent', WithdrawOffer, { lot, transfer });
    town.clock.advanceTo(after(MIDSUMMER, { days: 1 }));
    expect((await refusal(offer(mo, {}, 'works-agent'))).name).toBe('NotTheCustodian');
  });

  test('on behalf of a party covers only that party’s lots', async () => {
    await town.party('works', 'facility');
    const sent = town.does('zara', OfferCustody, { lot, to: mo, passes: 'custody' }, { onBehalfOf: idOf('works') });
    expect((await refusal(sent)).name).toBe('InAnotherName');
  });
});

describe('an offer', () => {
  test('needs a registered lot and another party that can hold it, and only one can be open at a time', async () => {
    const gone = lot;
    lot = idOf('no lot');
    expect((await refusal(offer(mo))).name).toBe('NoSuchLot');
    lot = gone;
    expect((await refusal(offer(zara))).name).toBe('OfferedToItsHolder');
    expect((await refusal(offer(idOf('a stranger')))).name).toBe('CannotHold');
    const transfer = await offer(mo);
    expect((await refusal(offer(COMMUNITY))).details).toEqual({ transfer });
  });

  test('can be declined by its recipient or withdrawn by the holder, and the lot stays where it was', async () => {
    const declined = await offer(mo);
    expect((await refusal(town.does('zara', DeclineOffer, { lot, transfer: declined }))).name).toBe('NotTheRecipient');
    await town.does('mo', DeclineOffer, { lot, transfer: declined });
    const withdrawn = await offer(mo);
    expect((await refusal(town.does('mo', WithdrawOffer, { lot, transfer: withdrawn }))).name).toBe('NotTheCustodian');
    await town.does('zara', WithdrawOffer, { lot, transfer: withdrawn });
    expect((await refusal(town.does('mo', AcceptOffer, { lot, transfer: withdrawn }))).name).toBe('NoSuchOffer');
    expect(held()).toMatchObject({ owner: zara, custodian: zara, transfer: null });
    expect([...town.tables(materialCustodyView).transfer.scan()].map(({ state }) => state)).toEqual([
      'declined',
      'withdrawn',
    ]);
  });

  test('must be settled before its deadline, which is in the future and stored in UTC', async () => {
    expect((await refusal(offer(mo, { expiresAt: MIDSUMMER }))).name).toBe('OfferEndsInThePast');
    const transfer = await offer(mo, { expiresAt: '2147-06-21T15:00:00+02:00' });
    expect(town.tables(materialCustodyView).transfer.get(transfer)?.expiresAt).toBe('2147-06-21T13:00:00.000Z');
    town.clock.advanceTo('2147-06-21T13:00:00.000Z');
    expect((await refusal(town.does('mo', AcceptOffer, { lot, transfer }))).name).toBe('OfferExpired');
  });

  test('lapses automatically at its deadline, and the lot can be offered again', async () => {
    const expiresAt = after(MIDSUMMER, { hours: 1 });
    const transfer = await offer(mo, { expiresAt });
    const made = town.events('CustodyOffered');
    given(offerExpiryProcess, ...made)
      .thenOwed(transfer)
      .thenRuns(transfer, { command: 'LapseOffer', body: { lot, transfer } }, expiresAt);
    expect((await refusal(town.does('system', LapseOffer, { lot, transfer }))).name).toBe('OnlyTheServiceLapses');
    town.clock.advanceTo(expiresAt);
    expect((await refusal(town.does('zara', LapseOffer, { lot, transfer }))).name).toBe('OnlyTheServiceLapses');
    await town.does('system', LapseOffer, { lot, transfer });
    given(offerExpiryProcess, ...made, ...town.events('OfferLapsed')).thenOwed();
    await offer(mo);
  });

  test('schedules no lapse if it has no deadline or is already settled', async () => {
    const open = await offer(mo);
    given(offerExpiryProcess, ...town.events('CustodyOffered')).thenOwed();
    await town.does('mo', DeclineOffer, { lot, transfer: open });
    const dated = await offer(mo, { expiresAt: after(MIDSUMMER, { hours: 1 }) });
    await town.does('mo', AcceptOffer, { lot, transfer: dated });
    given(offerExpiryProcess, ...town.events()).thenOwed();
  });

  test('is accepted only while its recipient is still appointed', async () => {
    const works = await town.party('works', 'facility');
    const transfer = await offer(works);
    await town.remove('works-agent', 'works');
    expect((await refusal(town.does('works-agent', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
  });

  test('cannot be accepted if the lot has moved since', () => {
    const ends = {
      lot,
      material: 'biosilk',
      transfer: 't',
      from: zara,
      owner: zara,
      to: mo,
      passes: 'custody' as const,
    };
    const past: LotEvent[] = [
      {
        type: 'LotRegistered',
        data: {
          lot,
          material: 'biosilk',
          quantity: { amount: '1', unit: 'KGM' },
          method: 'weighed',
          owner: COMMUNITY,
          custodian: COMMUNITY,
          location: 'x',
          provenance: 'x',
          model: 'segregated',
        },
      },
      { type: 'CustodyOffered', data: ends },
    ];
    const context = {
      charter: { status: 'absent' as const },
      membership: { status: 'member' as const, roles: ['member' as const] },
      custodian: { kind: 'community' as const, id: COMMUNITY },
      owner: { kind: 'community' as const, id: COMMUNITY },
      recipient: { kind: 'member' as const, id: mo },
    };
    given(offerAnswerDecider, past, context)
      .when('AcceptOffer', { lot, transfer: 't' }, { actor: mo })
      .thenRefused('CustodyHasMoved');
  });
});

describe('under a protocol', () => {
  test('a member’s offer to an outsider is denied and recorded separately, with the outsider as intended receiver', async () => {
    const meridian = await town.party('meridian', 'external');
    await town.enact('silk-protocol', silkStays());
    const refused = await refusal(offer(meridian, { passes: whole }));
    expect(refused).toMatchObject({ name: 'DeniedByProtocol', status: 422 });
    expect(refused.details).toMatchObject({
      charterRevision: 2,
      clauses: [{ protocol: 'silk-protocol', clause: 'silk', words: expect.stringContaining('biosilk') }],
    });
    const [record] = town.events('OfferDenied');
    expect(record?.stream).toBe(attemptStream(refused.details['attempt'] as string));
    expect(record?.data).toEqual({
      attempt: refused.details['attempt'],
      lot,
      material: 'biosilk',
      quantity: { amount: '12.5', unit: 'KGM' },
      actor: zara,
      from: zara,
      intendedReceiver: meridian,
      passes: whole,
      clauses: refused.details['clauses'],
      charterRevision: 2,
    });
    expect(town.events('SiphonAttempted')).toEqual([]);
    expect(held()).toMatchObject({ custodian: zara, transfer: null });
  });

  test('within the community lots pass as before, facilities included', async () => {
    await town.enact('silk-protocol', silkStays({ materials: 'all' }));
    const works = await town.party('works', 'facility');
    const there = await offer(works);
    await town.does('works-agent', AcceptOffer, { lot, transfer: there });
    const on = await offer(mo, {}, 'works-agent');
    await town.does('mo', AcceptOffer, { lot, transfer: on });
    expect(held()).toMatchObject({ owner: zara, custodian: mo });
  });

  test('an open offer that has become forbidden is refused at acceptance, and the attempt recorded', async () => {
    const meridian = await town.party('meridian', 'external');
    const transfer = await offer(meridian);
    await town.enact('silk-protocol', silkStays());
    const refused = await refusal(
      town.does('meridian-agent', AcceptOffer, { lot, transfer }, { onBehalfOf: meridian }),
    );
    expect(refused.name).toBe('DeniedByProtocol');
    expect(town.events('SiphonAttempted')).toMatchObject([
      {
        stream: attemptStream(refused.details['attempt'] as string),
        onBehalfOf: meridian,
        data: {
          kind: 'automatic',
          act: 'acceptance',
          party: meridian,
          actor: idOf('meridian-agent'),
          transfer,
          passes: 'custody',
          lot,
          charterRevision: 2,
        },
      },
    ]);
    expect(held()).toMatchObject({ custodian: zara, transfer });
    await town.does('zara', WithdrawOffer, { lot, transfer });
  });

  test('a resent refused acceptance gets the same refusal and is recorded once', async () => {
    const meridian = await town.party('meridian', 'external');
    const transfer = await offer(meridian);
    await town.enact('silk-protocol', silkStays());
    const send = () => refusal(town.does('meridian-agent', AcceptOffer, { lot, transfer }, { key: 'again' }));
    const refusals = [await send(), await send(), ...(await Promise.all([send(), send()]))];
    expect(new Set(refusals.map((one) => JSON.stringify(one))).size).toBe(1);
    expect(town.events('SiphonAttempted')).toHaveLength(1);
  });

  test('a person without authority is told so, and no attempt is recorded', async () => {
    const meridian = await town.party('meridian', 'external');
    const transfer = await offer(meridian);
    await town.enact('silk-protocol', silkStays());
    expect((await refusal(town.does('mo', AcceptOffer, { lot, transfer }))).name).toBe('NotTheRecipient');
    expect((await refusal(offer(meridian, {}, 'mo'))).name).toBe('NotTheCustodian');
    expect(town.events().filter(({ stream }) => stream.startsWith('attempt-'))).toEqual([]);
  });

  test('a carrier excepted by name may carry the material', async () => {
    const carts = await town.party('carts', 'carrier');
    const barges = await town.party('barges', 'carrier');
    await town.enact('silk-protocol', silkStays({ exceptions: [carts] }));
    expect((await refusal(offer(barges))).name).toBe('DeniedByProtocol');
    const transfer = await offer(carts);
    await town.does('carts-agent', AcceptOffer, { lot, transfer });
    expect(held()).toMatchObject({ owner: zara, custodian: carts });
  });

  test('an outsider’s earlier holding may come back, but not pass to another outsider', async () => {
    const meridian = await town.party('meridian', 'external');
    const aurelia = await town.party('aurelia', 'external');
    const lent = await offer(meridian);
    await town.does('meridian-agent', AcceptOffer, { lot, transfer: lent });
    await town.enact('silk-protocol', silkStays());
    expect((await refusal(offer(aurelia, {}, 'meridian-agent'))).name).toBe('DeniedByProtocol');
    const back = await offer(zara, {}, 'meridian-agent');
    await town.does('zara', AcceptOffer, { lot, transfer: back });
    expect(held()).toMatchObject({ owner: zara, custodian: zara });
  });

  test('an acceptance that races the enactment is either recorded before it, or refused', async () => {
    const meridian = await town.party('meridian', 'external');
    const transfer = await offer(meridian);
    const accepting = refusal(town.does('meridian-agent', AcceptOffer, { lot, transfer }));
    await town.enact('silk-protocol', silkStays());
    const refused = await accepting.catch(() => undefined);
    const enacted = town.events('ProtocolEnacted')[0]?.position ?? 0;
    for (const { position } of town.events('OfferAccepted')) expect(position).toBeLessThan(enacted);
    if (refused) expect(refused.name).toBe('DeniedByProtocol');
  });
});

test('every event of a lot is in the lot’s own stream', async () => {
  const transfer = await offer(mo);
  await town.does('mo', AcceptOffer, { lot, transfer });
  const types = town
    .events()
    .filter(({ stream }) => stream === lotStream(lot))
    .map(({ type }) => type);
  expect(types).toEqual(['LotRegistered', 'CustodyOffered', 'OfferAccepted']);
});
