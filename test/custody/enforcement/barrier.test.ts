// While a barrier is in force, material cannot leave the community, and every attempt is recorded.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { CHARTER_STREAM, type BarrierScope, type CharterEvent, type Transit } from '#community';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { after, msOf } from '#kernel';
import { InMemoryTown, COMMUNITY, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

const BARRIER = idOf('the barrier');
const UNTIL = after(MIDSUMMER, { days: 14 });
const [MERIDIAN, AURELIA, BARGES, WORKS] = ['meridian', 'aurelia', 'barges', 'works'].map(idOf) as [
  string,
  string,
  string,
  string,
];

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['meridian', 'aurelia']) await town.party(name, 'external');
  await town.party('barges', 'carrier');
  await town.party('works', 'facility');
});

const raise = (scope: Partial<BarrierScope> = {}, transit: Transit = 'return') =>
  town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'BarrierRaised',
    data: {
      proposal: BARRIER,
      title: 'The blockade',
      scope: { materials: 'all', parties: 'all-external', exceptions: [], ...scope },
      transit,
      reasons: 'The gate is blocked.',
      until: UNTIL,
      charterRevision: 9,
    },
  });
const offer = (lot: string, to: string, by = 'kaito') => town.makes(by, OfferCustody, { lot, to, passes: 'custody' });
const ask = (lot: string, party = 'meridian') =>
  town.does(`${party}-agent`, RequestMaterial, { party: idOf(party), lot, purpose: 'Samples' });
const accept = (lot: string, transfer: string, by: string) => town.does(by, AcceptOffer, { lot, transfer });

describe('while a barrier is in force', () => {
  test('outside parties cannot receive, be offered or request material, and each refusal is named and recorded', async () => {
    const lot = await town.lot();
    const other = await town.lot();
    const transfer = await offer(other, MERIDIAN);
    await raise();
    const asked = await refusal(ask(lot));
    expect(asked).toMatchObject({
      name: 'DeniedByBarrier',
      status: 422,
      details: {
        clauses: [],
        barriers: [
          {
            barrier: BARRIER,
            words: `No material leaves the community’s hands for parties outside until ${UNTIL} (barrier “The blockade”).`,
          },
        ],
        charterRevision: 9,
      },
    });
    expect((await refusal(accept(other, transfer, 'meridian-agent'))).name).toBe('DeniedByBarrier');
    expect((await refusal(offer(lot, MERIDIAN))).name).toBe('DeniedByBarrier');
    expect((await refusal(town.lot({ custodian: MERIDIAN }))).name).toBe('DeniedByBarrier');
    expect(town.events('SiphonAttempted').map(({ data }) => data)).toMatchObject([
      { act: 'request', party: MERIDIAN, barriers: [{ barrier: BARRIER }] },
      { act: 'acceptance', party: MERIDIAN },
    ]);
    expect(town.events('OfferDenied').map(({ data }) => data)).toMatchObject([
      { intendedReceiver: MERIDIAN, barriers: [{ barrier: BARRIER }] },
    ]);
  });

  test('excepted parties and other materials pass, and everything moves inside the community', async () => {
    await raise({ materials: ['biosilk'], exceptions: [AURELIA] });
    const lot = await town.lot();
    await offer(lot, AURELIA);
    await offer(await town.lot({ material: 'pet-flakes' }), MERIDIAN);
    const within = await town.lot();
    await accept(within, await offer(within, WORKS), 'works-agent');
    expect((await refusal(offer(await town.lot(), MERIDIAN))).name).toBe('DeniedByBarrier');
  });

  test('a barrier against named parties stops no others', async () => {
    await raise({ parties: [MERIDIAN] });
    await offer(await town.lot(), AURELIA);
    expect((await refusal(ask(await town.lot()))).name).toBe('DeniedByBarrier');
  });

  test('it does not affect material that outside parties own and hold among themselves', async () => {
    const lot = await town.lot({ owner: MERIDIAN, custodian: MERIDIAN });
    await raise();
    await accept(lot, await offer(lot, AURELIA, 'meridian-agent'), 'aurelia-agent');
  });

  test.each([
    ['finish', undefined],
    ['return', 'DeniedByBarrier'],
  ] as const)('goods with a carrier are handled as the order says: %s', async (transit, name) => {
    const before = await town.lot();
    const since = await town.lot();
    await accept(before, await offer(before, BARGES), 'barges-agent');
    await raise({ exceptions: [BARGES] }, transit);
    const onward = offer(before, MERIDIAN, 'barges-agent');
    if (name === undefined) await onward;
    else expect((await refusal(onward)).name).toBe(name);
    // Goods that a carrier took after the barrier was raised are not in transit. Otherwise the barrier could be
    // bypassed.
    await accept(since, await offer(since, BARGES), 'barges-agent');
    expect((await refusal(offer(since, MERIDIAN, 'barges-agent'))).name).toBe('DeniedByBarrier');
    await offer(since, COMMUNITY, 'barges-agent');
  });

  test('if a clause also denies the transfer, the clause is the first reason and the barrier is listed too', async () => {
    await town.enact('silk-stays', silkStays());
    await raise();
    expect(await refusal(ask(await town.lot()))).toMatchObject({
      name: 'DeniedByProtocol',
      details: { clauses: [{ clause: 'silk' }], barriers: [{ barrier: BARRIER }] },
    });
  });
});

test('goods can move again as soon as the barrier expires or is lifted', async () => {
  const lot = await town.lot();
  await raise();
  town.clock.advanceTo(msOf(UNTIL) - 1);
  expect((await refusal(offer(lot, MERIDIAN))).name).toBe('DeniedByBarrier');
  town.clock.advanceTo(UNTIL);
  await offer(lot, MERIDIAN);
});
