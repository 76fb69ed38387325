// What arrives is what counts: against quotas, shares and clauses.
import { beforeEach, expect, test } from '@jest/globals';
import { checkArrivalAmounts } from '#custody/lots/arrival.ts';
import {
  accountsView,
  yieldEntryProcess,
  lotStream,
  enactmentReviewProcess,
  takingSettlementProcess,
  type LotPacked,
} from '#custody';
import { AcceptOffer, DeclineOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { quantity } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

const kg = (amount: number) => quantity(String(amount), 'KGM');
const museum = idOf('museum');

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.party('museum', 'external');
});

const quotaOfTen = () =>
  town.enact('silk-stays', silkStays({ quotas: [{ party: museum, quantity: kg(10), window: { days: 30 } }] }));

async function offered(amount: number, passes: OfferCustody['passes'] = 'custody') {
  const lot = await town.lot({ quantity: kg(amount) });
  await town.settle(enactmentReviewProcess, yieldEntryProcess);
  return { lot, transfer: await town.makes('kaito', OfferCustody, { lot, to: museum, passes }) };
}

async function taken() {
  await town.settle(takingSettlementProcess);
  return [...town.tables(accountsView).taking.scan()].map(({ quantity: { amount }, at }) =>
    at === null ? 'reserved' : amount,
  );
}

test.each([
  ['980', 'KGM', 'tolerated'],
  ['979.999', 'KGM', 'open'],
  ['1020', 'KGM', 'tolerated'],
  ['1020.001', 'KGM', 'open'],
  ['1000.0', 'KGM', undefined],
  ['999', 'H87', 'open'],
])('when %s of 1000 %s arrive, the difference is %s', (amount, unit, difference) => {
  expect(checkArrivalAmounts(quantity('1000', unit), { arrived: quantity(amount, unit) }).difference).toBe(difference);
});

test('a load heavier than the quota can be accepted by refusing the excess', async () => {
  await quotaOfTen();
  const heavy = { ...(await offered(9)), arrived: kg(11) };
  expect((await refusal(town.does('museum-agent', AcceptOffer, heavy))).name).toBe('DeniedByProtocol');
  expect(town.events('QuantityBooked')).toEqual([]);
  await town.does('museum-agent', AcceptOffer, { ...heavy, refused: kg(1), reason: 'Over our quota' });
  expect(await taken()).toEqual(['10']);
});

test.each([6, 10])(
  'a reservation of 8 kg left by an earlier try is replaced by the %d kg that arrive',
  async (amount) => {
    await quotaOfTen();
    const offer = await offered(8);
    const command = town.executor.commandNamed('ReserveTaking', { party: museum, ...offer });
    await town.executor.execute({ command, actor: 'system', commandId: idOf('a service that dies now') });
    await town.does('museum-agent', AcceptOffer, { ...offer, arrived: kg(amount) });
    expect(await taken()).toEqual([String(amount)]);
  },
);

test('a share counts what arrives', async () => {
  await town.enact('shares', {
    kind: 'allocation',
    id: 'all',
    materials: ['biosilk'],
    days: 30,
    shares: [{ to: museum, share: { n: 1, d: 1 } }],
  });
  const offer = await offered(10, 'ownership-and-custody');
  expect((await refusal(town.does('museum-agent', AcceptOffer, { ...offer, arrived: kg(11) }))).name).toBe(
    'DeniedByProtocol',
  );
  await town.does('museum-agent', AcceptOffer, { ...offer, arrived: kg(7) });
  expect(await taken()).toEqual(['7']);
});

test('an owner who may acquire no more of a material does not gain a surplus', async () => {
  const lot = await town.lot({ owner: museum, quantity: kg(10) });
  await town.enact('silk-stays', silkStays());
  const transfer = await town.makes('kaito', OfferCustody, {
    lot,
    to: await town.member('mara'),
    passes: 'custody',
  });
  expect((await refusal(town.does('mara', AcceptOffer, { lot, transfer, arrived: kg(12) }))).name).toBe(
    'DeniedByProtocol',
  );
  await town.does('mara', AcceptOffer, { lot, transfer, arrived: kg(9) });
});

test('the offer of a packed lot cannot be answered separately from its container', async () => {
  const offer = await offered(5);
  const data = {
    lot: offer.lot,
    material: 'biosilk',
    owner: COMMUNITY,
    custodian: COMMUNITY,
    container: idOf('a crate'),
  };
  await town.tell<LotPacked>(lotStream(offer.lot), { type: 'LotPacked', data });
  for (const [who, answer] of [
    ['museum-agent', AcceptOffer],
    ['museum-agent', DeclineOffer],
    ['kaito', WithdrawOffer],
  ] as const) {
    expect((await refusal(town.does(who, answer, offer))).name).toBe('LotIsPacked');
  }
});
