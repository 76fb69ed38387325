// Quotas: what a party may take of what is untouchable, so much within a time and no more, whatever is tried at once.
import { beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  CHARTER_STREAM,
  communityView,
  partyStream,
  type CharterEvent,
  type Clause,
  type PartyEvent,
} from '#community';
import {
  accountsView,
  accountStream,
  materialCustodyView,
  listVisibleQuotas,
  takingSettlementProcess,
  type LotEvent,
} from '#custody';
import { AcceptOffer, DeclineOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { after, instantOf, msOfDuration, Rejection, type Duration, type Quantity, type Recorded } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

const MONTH = { days: 30 };
const museum = idOf('museum');
const annex = idOf('annex');
const kg = (amount: string): Quantity => ({ amount, unit: 'KGM' });
const quota = (amount = '10', window: Duration = MONTH): Clause =>
  silkStays({ quotas: [{ party: museum, quantity: kg(amount), window }] });

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.party('museum', 'external');
  await town.party('annex', 'external');
});

const lotOf = (amount: string, unit: Quantity['unit'] = 'KGM'): Promise<string> =>
  town.lot({ quantity: { amount, unit }, method: unit === 'LTR' ? 'estimated' : 'weighed' });
const offered = async (lot: string, to = museum): Promise<{ lot: string; transfer: string }> => ({
  lot,
  transfer: await town.makes('kaito', OfferCustody, { lot, to, passes: 'custody' }),
});
const takes = async (amount: string, by = 'museum'): Promise<void> =>
  void (await town.does(`${by}-agent`, AcceptOffer, await offered(await lotOf(amount), idOf(by))));
const passes = (time: Duration): void => town.clock.advanceTo(after(instantOf(town.clock.now()), time));
const wordsOf = ({ details }: Rejection): string =>
  (details['clauses'] as { words: string }[]).map(({ words }) => words).join(' ');

describe('a quota', () => {
  test('lets only its party take the amount within the window, to the gram', async () => {
    await town.enact('silk-stays', quota());
    await takes('4.000');
    await takes('5.999');
    const onTop = await refusal(takes('0.002'));
    expect(wordsOf(onTop)).toBe(
      'No external party may acquire biosilk, as owner or as custodian (“silk-stays”, clause silk). Of a quota of 10 KGM within 30 days, 0.001 KGM are left.',
    );
    await takes('0.001');
    expect((await refusal(takes('0.001', 'annex'))).name).toBe('DeniedByProtocol');
  });

  test('also applies to a community facility that the clause names', async () => {
    const works = await town.party('works', 'facility');
    await town.enact(
      'silk-stays',
      silkStays({ parties: [works], quotas: [{ party: works, quantity: kg('10'), window: MONTH }] }),
    );
    await takes('6', 'works');
    expect(wordsOf(await refusal(takes('5', 'works')))).toContain(
      'Of a quota of 10 KGM within 30 days, 4 KGM are left.',
    );
  });

  test('frees up over time: an amount counts only for the length of the window', async () => {
    await town.enact('silk-stays', quota());
    await takes('6');
    await town.settle(takingSettlementProcess);
    passes({ days: 20 });
    await takes('4');
    await town.settle(takingSettlementProcess);
    passes({ days: 10 });
    expect((await refusal(takes('6.1'))).name).toBe('DeniedByProtocol');
    await takes('6');
    expect((await refusal(takes('0.1'))).name).toBe('DeniedByProtocol');
  });

  test('is used up by what was taken, whatever happens to it later', async () => {
    await town.enact('silk-stays', quota());
    const offer = await offered(await lotOf('10'));
    await town.does('museum-agent', AcceptOffer, offer);
    const back = await town.makes('museum-agent', OfferCustody, {
      lot: offer.lot,
      to: COMMUNITY,
      passes: 'custody',
    });
    await town.does('kaito', AcceptOffer, { lot: offer.lot, transfer: back });
    expect((await refusal(offered(offer.lot))).name).toBe('DeniedByProtocol');
  });

  test('is not used up by what was offered and not taken', async () => {
    await town.enact('silk-stays', quota());
    const first = await offered(await lotOf('10'));
    const second = await offered(await lotOf('10'));
    await town.does('museum-agent', DeclineOffer, first);
    await town.does('museum-agent', AcceptOffer, second);
  });

  test('cannot be exceeded by registering lots, and does not count material without a mass', async () => {
    await town.enact('silk-stays', quota());
    expect((await refusal(town.lot({ custodian: museum, quantity: kg('1') }))).name).toBe('DeniedByProtocol');
    expect((await refusal(offered(await lotOf('1', 'LTR')))).name).toBe('DeniedByProtocol');
  });

  test('records an attempt when a party requests or accepts more than is left', async () => {
    await town.enact('silk-stays', quota());
    const waiting = await offered(await lotOf('7'));
    const another = await lotOf('7');
    await takes('7');
    expect((await refusal(town.does('museum-agent', AcceptOffer, waiting))).name).toBe('DeniedByProtocol');
    expect(
      (await refusal(town.does('museum-agent', RequestMaterial, { party: museum, lot: another, purpose: 'A show' })))
        .name,
    ).toBe('DeniedByProtocol');
    expect(town.events('SiphonAttempted')).toMatchObject([
      { data: { act: 'acceptance', party: museum } },
      { data: { act: 'request', party: museum } },
    ]);
  });

  test('is shared by a party and its declared affiliates', async () => {
    await town.tell<PartyEvent>(partyStream(museum), {
      type: 'AffiliateDeclared',
      data: { party: museum, affiliate: annex },
    });
    await town.enact('silk-stays', quota());
    await takes('6', 'annex');
    expect((await refusal(takes('5'))).name).toBe('DeniedByProtocol');
    await takes('4');
    expect((await refusal(takes('1', 'annex'))).name).toBe('DeniedByProtocol');
  });

  test('binds an affiliate that has a larger quota of its own', async () => {
    await town.tell<PartyEvent>(partyStream(museum), {
      type: 'AffiliateDeclared',
      data: { party: museum, affiliate: annex },
    });
    const quotas = [
      { party: museum, quantity: kg('10'), window: MONTH },
      { party: annex, quantity: kg('50'), window: MONTH },
    ];
    await town.enact('silk-stays', silkStays({ quotas }));
    expect((await refusal(takes('11', 'annex'))).name).toBe('DeniedByProtocol');
    await takes('10', 'annex');
  });

  test('is not reset by removing an affiliate that has used it up', async () => {
    const tells = (type: 'AffiliateDeclared' | 'AffiliateStruckOff') =>
      town.tell<PartyEvent>(partyStream(museum), { type, data: { party: museum, affiliate: annex } });
    await tells('AffiliateDeclared');
    const clause = silkStays({
      quotas: [museum, annex].map((party) => ({ party, quantity: kg('10'), window: MONTH })),
    });
    await town.enact('silk-stays', clause);
    await takes('6', 'annex');
    await town.settle(takingSettlementProcess);
    passes({ minutes: 1 });
    await tells('AffiliateStruckOff');
    expect((await refusal(takes('5'))).name).toBe('DeniedByProtocol');
    // What it takes from then on is its own.
    passes({ minutes: 1 });
    await takes('4', 'annex');
    await town.settle(takingSettlementProcess);
    await takes('4');
    await town.settle(takingSettlementProcess);
    expect((await refusal(takes('0.1'))).name).toBe('DeniedByProtocol');
    const shown = listVisibleQuotas(
      town.tables(accountsView),
      town.tables(communityView),
      [{ protocol: 'silk-stays', title: '', clauses: [clause] }],
      town.viewer('kaito'),
      instantOf(town.clock.now()),
    );
    expect(shown.map(({ taken }) => taken)).toEqual([kg('10'), kg('10')]);
    passes(MONTH);
    await takes('10');
  });

  test('is not reset by a new text, even under another name', async () => {
    await town.enact('silk-stays', quota());
    await takes('9');
    await town.enact('silk-stays', { ...quota('12'), id: 'less-silk' });
    expect((await refusal(takes('4'))).name).toBe('DeniedByProtocol');
    await takes('3');
  });

  test('still applies while a guardian has suspended its clause', async () => {
    await town.enact('silk-stays', quota());
    await takes('6');
    await town.tell<CharterEvent>(CHARTER_STREAM, {
      type: 'ClauseSuspended',
      data: {
        protocol: 'silk-stays',
        clause: 'silk',
        charterRevision: 2,
        ground: 'cannot-be-carried-out',
        by: idOf('goro'),
        until: after(instantOf(town.clock.now()), { days: 3 }),
      },
    });
    expect((await refusal(takes('5'))).name).toBe('DeniedByProtocol');
    await takes('4');
  });

  test('lets material taken under it pass on only to parties that may have it', async () => {
    const guild = await town.party('guild', 'external');
    await town.enact(
      'silk-stays',
      silkStays({ exceptions: [guild], quotas: [{ party: museum, quantity: kg('10'), window: MONTH }] }),
    );
    const { lot, transfer } = await offered(await lotOf('10'));
    await town.does('museum-agent', AcceptOffer, { lot, transfer });
    expect((await refusal(town.does('museum-agent', OfferCustody, { lot, to: annex, passes: 'custody' }))).name).toBe(
      'DeniedByProtocol',
    );
    const on = await town.makes('museum-agent', OfferCustody, { lot, to: guild, passes: 'custody' });
    await town.does('guild-agent', AcceptOffer, { lot, transfer: on });
  });
});

describe('an account', () => {
  test('records a reservation, settled at the time the lot was accepted', async () => {
    await town.enact('silk-stays', quota());
    await takes('4');
    expect(
      town
        .events()
        .filter(({ stream }) => stream === accountStream(museum))
        .map(({ type }) => type),
    ).toEqual(['TakingReserved']);
    const [accepted] = town.events('OfferAccepted');
    passes({ hours: 1 });
    await town.settle(takingSettlementProcess);
    expect(town.events('TakingSettled')).toMatchObject([
      { data: { party: museum, at: instantOf(accepted?.time ?? 0) } },
    ]);
  });

  test('releases an amount that was reserved but never accepted', async () => {
    await town.enact('silk-stays', quota());
    const { lot, transfer } = await offered(await lotOf('10'));
    const reserves = {
      command: town.executor.commandNamed('ReserveTaking', { party: museum, lot, transfer }),
      actor: 'system',
      commandId: idOf('a service that dies now'),
    };
    await town.executor.execute(reserves);
    const other = await lotOf('1');
    expect((await refusal(offered(other))).name).toBe('DeniedByProtocol');
    passes({ minutes: 1 });
    await town.settle(takingSettlementProcess);
    expect(town.events('TakingSettled').map(({ data }) => data)).toEqual([{ party: museum, lot, transfer }]);
    await town.does('museum-agent', AcceptOffer, await offered(other));
    expect((await refusal(town.does('museum-agent', AcceptOffer, { lot, transfer }))).name).toBe('DeniedByProtocol');
  });

  test('is unchanged by a dry run', async () => {
    await town.enact('silk-stays', quota());
    const command = Object.assign(new AcceptOffer(), await offered(await lotOf('10')));
    const { events, rejection } = await town.executor.rehearse({
      command,
      actor: idOf('museum-agent'),
      commandId: idOf('a trial'),
    });
    expect([events.map(({ type }) => type), rejection]).toEqual([['OfferAccepted'], undefined]);
    expect(town.events('TakingReserved')).toEqual([]);
  });

  test('is not used for a party that is excepted from the clause', async () => {
    await town.enact(
      'silk-stays',
      silkStays({ exceptions: [museum], quotas: [{ party: museum, quantity: kg('1'), window: MONTH }] }),
    );
    await takes('50');
    expect(town.events('TakingReserved')).toEqual([]);
  });
});

describe('with concurrent commands on two services', () => {
  const AMOUNTS = ['1', '2.5', '4', '6'];
  const QUOTA = 10_000;
  const act = fc.oneof(
    {
      weight: 8,
      arbitrary: fc.record({
        do: fc.constant('accept' as const),
        lots: fc.uniqueArray(fc.nat({ max: 11 }), { minLength: 1, maxLength: 5 }),
        again: fc.boolean(),
      }),
    },
    {
      weight: 2,
      arbitrary: fc.record({ do: fc.constantFrom('decline' as const, 'withdraw' as const), lot: fc.nat({ max: 11 }) }),
    },
    {
      weight: 3,
      arbitrary: fc.record({
        do: fc.constant('pass' as const),
        time: fc.constantFrom({ seconds: 30 }, { days: 9 }, { days: 29 }),
      }),
    },
    { weight: 1, arbitrary: fc.constant({ do: 'enact' as const }) },
    { weight: 2, arbitrary: fc.constant({ do: 'settle' as const }) },
  );

  test.each([false, true])('no window ever has more than the quota (appends can be void: %s)', async (voids) => {
    await fc.assert(
      fc.property(fc.array(act, { minLength: 4, maxLength: 14 }), async (acts) => {
        town = await InMemoryTown.found({ voids });
        const other = town.replica();
        await town.party('museum', 'external');
        await town.party('annex', 'external');
        await town.tell<PartyEvent>(partyStream(museum), {
          type: 'AffiliateDeclared',
          data: { party: museum, affiliate: annex },
        });
        await town.enact('silk-stays', quota());
        const offers = await Promise.all(
          Array.from({ length: 12 }, async (_, n) => ({
            to: n % 3 === 0 ? 'annex' : 'museum',
            ...(await offered(await lotOf(AMOUNTS[n % 4] ?? ''), n % 3 === 0 ? annex : museum)),
          })),
        );
        const tries = async (attempt: Promise<unknown>): Promise<void> =>
          void (await attempt.catch((error: unknown) => {
            if (!(error instanceof Rejection)) throw error;
          }));
        for (const [turn, one] of acts.entries()) {
          if (one.do === 'pass') passes(one.time);
          else if (one.do === 'enact') await town.enact(`silk-stays-${turn}`, quota());
          else if (one.do === 'settle') await town.settle(takingSettlementProcess);
          else if (one.do === 'accept') {
            const sent = one.lots.flatMap((n) => {
              const { to, lot, transfer } = offers[n] as (typeof offers)[number];
              const send = (replica: typeof other) =>
                tries(town.does(`${to}-agent`, AcceptOffer, { lot, transfer }, { key: `${turn} ${n}`, to: replica }));
              return one.again ? [send(town.executor), send(other)] : [send(n % 2 === 0 ? town.executor : other)];
            });
            await Promise.all(sent);
          } else {
            const { to, lot, transfer } = offers[one.lot] as (typeof offers)[number];
            await tries(
              one.do === 'decline'
                ? town.does(`${to}-agent`, DeclineOffer, { lot, transfer })
                : town.does('kaito', WithdrawOffer, { lot, transfer }),
            );
          }
        }
        const lots = town.tables(materialCustodyView).lot;
        const taken = (town.events('OfferAccepted') as Recorded<Extract<LotEvent, { type: 'OfferAccepted' }>>[]).map(
          ({ time, data }) => ({ time, grams: Number(lots.get(data.lot)?.amount) * 1000 }),
        );
        for (const { time } of taken) {
          const within = taken.filter((earlier) => earlier.time <= time && earlier.time + msOfDuration(MONTH) > time);
          expect(within.reduce((sum, { grams }) => sum + grams, 0)).toBeLessThanOrEqual(QUOTA);
        }
        // Nothing is kept from a party by what it never took: when all is settled, what is left of the quota can be had.
        passes({ minutes: 2 });
        await town.settle(takingSettlementProcess);
        const now = town.clock.now();
        const left =
          QUOTA -
          taken.filter(({ time }) => time + msOfDuration(MONTH) > now).reduce((sum, { grams }) => sum + grams, 0);
        if (left > 0) await takes(String(left / 1000));
        expect((await refusal(takes('0.001'))).name).toBe('DeniedByProtocol');
      }),
      { numRuns: 25 },
    );
  });
});
