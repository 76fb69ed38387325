// A keeper records sales, gifts and returns for outside parties that have no account.
import { beforeEach, describe, expect, test } from '@jest/globals';
import type { Clause } from '#community';
import {
  findLotUnchecked,
  yieldEntryProcess,
  materialCustodyView,
  enactmentReviewProcess,
  takingSettlementProcess,
} from '#custody';
import { AcceptOffer, ConfirmTransfer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { RecordAcceptance, RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { ConfirmSale, Sell } from '#custody/trade/trade.commands.ts';
import { after, quantity } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

const kg = (amount: number) => quantity(String(amount), 'KGM');
const dealer = idOf('dealer');
const museum = idOf('museum');
const kaito = idOf('kaito');
const inPairs: Clause = { kind: 'two-person', id: 'pair', materials: ['biosilk'], second: 'keeper' };

let town: InMemoryTown;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.party('museum', 'external');
  await town.party('dealer', 'external');
  await town.remove('dealer-agent', 'dealer');
  await town.member('lena', 'keeper');
  await town.member('mara');
  lot = await town.lot({ quantity: kg(100) });
});

const record = (terms: Partial<RecordHandover> = {}, by = 'kaito') =>
  town.makes(by, RecordHandover, { lot, to: dealer, passes: 'ownership-and-custody', ...terms });
const lotRow = (id = lot) => findLotUnchecked(town.tables(materialCustodyView), id);
const transferRow = (id: string) => town.tables(materialCustodyView).transfer.get(id);
const quotaOf = (amount: number) =>
  town.enact('silk-stays', silkStays({ quotas: [{ party: dealer, quantity: kg(amount), window: { days: 30 } }] }));

describe('a sale', () => {
  test('takes one step, and the record says who entered it and who did not confirm it', async () => {
    const transfer = await record();
    expect(lotRow()).toMatchObject({ owner: dealer, custodian: dealer, transfer: null });
    expect(transferRow(transfer)).toMatchObject({ state: 'accepted', enteredBy: kaito, enteredFor: [dealer] });
  });

  test('of a part leaves the rest with the community', async () => {
    const part = transferRow(await record({ quantity: kg(30) }))?.lot;
    expect(lotRow(part)).toMatchObject({ amount: '30', owner: dealer });
    expect(lotRow()).toMatchObject({ amount: '70', owner: COMMUNITY });
  });

  test('is recorded only by keepers, and only of lots that they act for', async () => {
    expect((await refusal(record({}, 'mara'))).name).toBe('OnlyKeepersRecord');
    const hers = await town.lot({ owner: idOf('mara') });
    expect(await refusal(record({ lot: hers }))).toMatchObject({
      name: 'AnswersForItself',
      details: { party: idOf('mara') },
    });
  });

  test('of an outsider’s lot that we only store is not ours to record, unless it becomes the community’s', async () => {
    await town.remove('museum-agent', 'museum');
    lot = await town.lot({ owner: museum });
    expect((await refusal(record())).name).toBe('NotTheOwner');
    await record({ to: COMMUNITY });
    expect(lotRow()?.owner).toBe(COMMUNITY);
  });

  test.each(['museum', 'mara', 'the community'])('is not recorded for %s, who can answer an offer', async (name) => {
    expect((await refusal(record({ to: idOf(name) }))).name).toBe('AnswersForItself');
  });

  test.each<Clause>([
    silkStays(),
    { kind: 'certified-keeper', id: 'hands', materials: ['biosilk'], roles: ['keeper'] },
  ])('that a clause of the kind $kind forbids is a denied offer, and no siphon attempt', async (clause) => {
    await town.enact('rule', clause);
    expect((await refusal(record({ quantity: kg(30) }))).name).toBe('DeniedByProtocol');
    expect(town.events('OfferDenied')).toMatchObject([{ data: { lot, intendedReceiver: dealer, quantity: kg(30) } }]);
    expect(town.events('SiphonAttempted')).toEqual([]);
    expect(lotRow()).toMatchObject({ amount: '100', custodian: COMMUNITY, transfer: null });
  });

  test('counts towards the buyer’s quota', async () => {
    await quotaOf(50);
    await record({ quantity: kg(30) });
    town.clock.advanceTo(after(MIDSUMMER, { hours: 1 }));
    await town.settle(takingSettlementProcess);
    expect((await refusal(record({ quantity: kg(21) }))).name).toBe('DeniedByProtocol');
    await record({ quantity: kg(20) });
    expect(lotRow()?.amount).toBe('50');
  });

  test('cannot share the remainder of a quota with a simultaneous sale', async () => {
    await quotaOf(150);
    const other = await town.lot({ quantity: kg(100) });
    const outcomes = await Promise.allSettled([record(), record({ lot: other }, 'lena')]);
    expect(outcomes.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  });

  test('counts towards the buyer’s share', async () => {
    const shares = [{ to: dealer, share: { n: 1, d: 4 } }];
    await town.enact('shares', {
      kind: 'allocation',
      id: 'out',
      materials: ['biosilk'],
      days: 30,
      shares,
    });
    await town.settle(enactmentReviewProcess, yieldEntryProcess);
    await record({ quantity: kg(25) });
    expect((await refusal(record({ quantity: kg(1) }))).name).toBe('DeniedByProtocol');
  });
});

describe('under a two-person clause', () => {
  let transfer: string;
  const confirms = (name: string) => town.does(name, ConfirmTransfer, { lot, transfer });
  beforeEach(async () => {
    await town.enact('pairs', inPairs);
    transfer = await record();
  });

  test('a sale waits for a second person with the role, and takes effect when they confirm', async () => {
    expect((await refusal(confirms('kaito'))).name).toBe('OwnOffer');
    expect((await refusal(town.does('lena', RecordAcceptance, { lot, transfer }))).name).toBe('DeniedByProtocol');
    await confirms('mara');
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, transfer });
    await confirms('lena');
    expect(lotRow()).toMatchObject({ owner: dealer, custodian: dealer });
    expect(transferRow(transfer)).toMatchObject({ enteredBy: kaito, enteredFor: [dealer] });
  });

  test('a sale that was entered late keeps its day when it is confirmed', async () => {
    const occurredAt = '2147-06-22T12:00:00.000Z';
    lot = await town.lot();
    town.clock.advanceTo('2147-07-05T12:00:00.000Z');
    transfer = await record({ occurredAt });
    await confirms('lena');
    expect(town.events('OfferAccepted')).toMatchObject([{ data: { transfer, occurredAt } }]);
  });

  test('a sale that has been forbidden meanwhile is denied at its confirmation', async () => {
    await town.enact('silk-stays', silkStays());
    expect((await refusal(confirms('lena'))).name).toBe('DeniedByProtocol');
    expect(lotRow()?.custodian).toBe(COMMUNITY);
  });

  test('a buyer that has gained a representative meanwhile must accept for itself', async () => {
    await town.appoint('dora', 'dealer');
    await confirms('lena');
    await town.does('dora', AcceptOffer, { lot, transfer });
    expect(transferRow(transfer)).toMatchObject({ state: 'accepted', enteredBy: null, enteredFor: null });
  });

  test('a buyer can take a line that the clause does not cover only once somebody with the role confirms the sale', async () => {
    const flakes = await town.lot({ material: 'pet-flakes' });
    const sale = await town.makes('kaito', Sell, { to: museum, lines: [{ lot: flakes }, { lot: await town.lot() }] });
    const takesFlakes = () =>
      town.does('museum-agent', AcceptOffer, { lot: flakes, transfer: lotRow(flakes)?.transfer as string });
    expect((await refusal(takesFlakes())).name).toBe('SaleLeavesAsAWhole');
    await town.does('mara', ConfirmSale, { sale });
    expect((await refusal(takesFlakes())).name).toBe('SaleLeavesAsAWhole');
    await town.does('lena', ConfirmSale, { sale });
    await takesFlakes();
    expect(lotRow(flakes)).toMatchObject({ owner: museum, custodian: museum });
  });

  test('any keeper can call off a sale that waits, even if the lot’s holder has no account', async () => {
    await town.remove('museum-agent', 'museum');
    lot = await town.lot({ custodian: museum });
    transfer = await record();
    expect((await refusal(town.does('mara', WithdrawOffer, { lot, transfer }))).name).toBe('NotTheCustodian');
    await town.does('lena', WithdrawOffer, { lot, transfer });
    expect(lotRow()).toMatchObject({ custodian: museum, transfer: null });
  });

  test('material that comes back waits too', async () => {
    await confirms('lena');
    transfer = await record({ to: COMMUNITY });
    expect(lotRow()?.custodian).toBe(dealer);
    await confirms('lena');
    expect(lotRow()).toMatchObject({ owner: COMMUNITY, custodian: COMMUNITY });
  });
});

describe('material that comes back', () => {
  test('is accepted by the keeper, even after a protocol keeps it from outsiders', async () => {
    await record();
    await town.enact('rule', silkStays(), {
      kind: 'certified-keeper',
      id: 'hands',
      materials: ['biosilk'],
      roles: ['keeper'],
    });
    const transfer = await record({ to: COMMUNITY });
    expect(lotRow()).toMatchObject({ owner: COMMUNITY, custodian: COMMUNITY });
    expect(transferRow(transfer)?.enteredFor).toEqual([dealer]);
  });

  test('is not recorded as going from one outsider to another', async () => {
    await record();
    await town.remove('museum-agent', 'museum');
    expect((await refusal(record({ to: museum }))).name).toBe('NotOurHandover');
  });
});

describe('the holder of a lot', () => {
  test('can buy it, and has still held it since they first got it', async () => {
    await record({ passes: 'custody' });
    const heldFrom = lotRow()?.heldFrom;
    town.clock.advanceTo(after(MIDSUMMER, { days: 3 }));
    await record();
    expect(lotRow()).toMatchObject({ owner: dealer, custodian: dealer, heldFrom });
    expect((await refusal(record())).name).toBe('NotOurHandover');
  });

  test('cannot buy what they may only carry', async () => {
    await town.enact('silk-stays', silkStays({ carriers: [dealer] }));
    await record({ passes: 'custody' });
    expect((await refusal(record())).name).toBe('DeniedByProtocol');
  });

  test('accepts the owner’s offer, if they have an account', async () => {
    const held = await town.lot({ custodian: museum });
    const terms = { lot: held, to: museum, passes: 'ownership-and-custody' } as const;
    expect((await refusal(town.does('museum-agent', OfferCustody, terms))).name).toBe('NotTheOwner');
    await town.does('kaito', WithdrawOffer, {
      lot: held,
      transfer: await town.makes('kaito', OfferCustody, terms),
    });
    const transfer = await town.makes('kaito', OfferCustody, terms);
    await town.does('museum-agent', AcceptOffer, { lot: held, transfer });
    expect(lotRow(held)).toMatchObject({ owner: museum, custodian: museum });
  });
});

test('a keeper completes a member’s offer to somebody without an account, but not one to a party with a representative', async () => {
  const offer = async (to: string) => {
    const hers = await town.lot({ owner: idOf('mara'), custodian: idOf('mara') });
    return { lot: hers, transfer: await town.makes('mara', OfferCustody, { lot: hers, to, passes: 'custody' }) };
  };
  const open = await offer(dealer);
  expect((await refusal(town.does('mara', RecordAcceptance, open))).name).toBe('OnlyKeepersRecord');
  await town.does('kaito', RecordAcceptance, open);
  expect(transferRow(open.transfer)).toMatchObject({ state: 'accepted', enteredBy: kaito, enteredFor: [dealer] });
  expect((await refusal(town.does('kaito', RecordAcceptance, await offer(museum)))).name).toBe('AnswersForItself');
});
