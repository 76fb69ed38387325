// A lot is lent by an offer, and a keeper records its return.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { CHARTER_STREAM, memberStream, type CharterEvent, type MembershipEvent } from '#community';
import {
  findLotUnchecked,
  listLoans,
  listOverdueLoans,
  loansView,
  materialCustodyView,
  takingSettlementProcess,
} from '#custody';
import { MergeLots, MoveLot, SplitLot, WriteOff } from '#custody/heaps/heaps.commands.ts';
import { checkCustody } from '#custody/ledger';
import { RecordLoanReturn } from '#custody/loans/loan.commands.ts';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  GiveUpOwnership,
  OfferCustody,
} from '#custody/lots/lot.commands.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { KeepTrust } from '#custody/trust/trust.commands.ts';
import { after, quantity } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

const kg = (amount: number) => quantity(String(amount), 'KGM');
const kaito = idOf('kaito');
const mara = idOf('mara');
const oren = idOf('oren');
const dealer = idOf('dealer');
const FRIDAY = { until: '2147-06-23' };

let town: InMemoryTown;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.party('museum', 'external');
  await town.party('dealer', 'external');
  await town.remove('dealer-agent', 'dealer');
  await town.member('lena', 'keeper');
  await town.member('mara');
  await town.member('oren');
  lot = await town.lot({ quantity: kg(10) });
});

const lotRow = (id = lot) => findLotUnchecked(town.tables(materialCustodyView), id);
const transferRow = (id: string) => town.tables(materialCustodyView).transfer.get(id);
const loans = (reader = 'kaito') => listLoans(town.tables(loansView), town.viewer(reader)).rows;
const offer = (terms: Partial<OfferCustody> = {}, by = 'kaito') =>
  town.makes(by, OfferCustody, { lot, to: mara, passes: 'custody', ...terms });
const comesBack = (terms: Partial<RecordLoanReturn> = {}, by = 'kaito') =>
  town.makes(by, RecordLoanReturn, { lot, ...terms });
const whyNot = async (answer: Promise<unknown>) => (await refusal(answer)).name;

/** Afterwards `lot` is what changed hands. */
async function handOver(giver: string, taker: string, terms: Partial<OfferCustody> = {}): Promise<void> {
  const transfer = await offer({ to: idOf(taker), ...terms }, giver);
  lot = transferRow(transfer)?.lot ?? '';
  await town.does(taker, AcceptOffer, { lot, transfer, location: 'With the borrower' });
}
const lendToMara = (terms: Partial<OfferCustody> = {}) => handOver('kaito', 'mara', { loan: FRIDAY, ...terms });
const lendToDealer = (terms: Partial<RecordHandover> = {}) =>
  town.makes('kaito', RecordHandover, { lot, to: dealer, passes: 'custody', loan: FRIDAY, ...terms });

const tellOf = (person: string, event: MembershipEvent) => town.tell(memberStream(person), event);
const UNTIL = after(MIDSUMMER, { days: 2 });
const holdAt = (location: string) =>
  town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'HoldOrdered',
    data: { hold: idOf('hold'), incident: idOf('fire'), location, place: idOf(location), by: kaito, until: UNTIL },
  });
const raiseBarrier = () =>
  town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'BarrierRaised',
    data: {
      proposal: idOf('barrier'),
      title: 'The blockade',
      scope: { materials: 'all', parties: 'all-external', exceptions: [] },
      transit: 'return',
      reasons: 'The gate is blocked.',
      until: UNTIL,
      charterRevision: 9,
    },
  });

describe('lending', () => {
  test('a part leaves the rest in store, and the owner stays', async () => {
    const store = lot;
    await lendToMara({ quantity: kg(2) });
    expect(lotRow(store)).toMatchObject({ amount: '8', custodian: COMMUNITY });
    expect(lotRow()).toMatchObject({ amount: '2', custodian: mara, owner: COMMUNITY });
    expect(loans()).toMatchObject([{ key: lot, lender: COMMUNITY, borrower: mara, accepted: true }]);
  });

  test('is overdue once its day has ended in the community’s time zone', async () => {
    await lendToMara();
    const overdueAt = (now: string) => listOverdueLoans(town.tables(loansView), town.viewer('kaito'), now, 10);
    expect(overdueAt('2147-06-23T22:59:59.999Z')).toEqual([]);
    expect(overdueAt('2147-06-23T23:00:00.000Z')).toHaveLength(1);
  });

  test('needs a day for an outsider, but not for a member', async () => {
    expect(await whyNot(offer({ to: idOf('museum'), loan: {} }))).toBe('ReturnDayNeeded');
    expect(await whyNot(lendToDealer({ loan: {} }))).toBe('ReturnDayNeeded');
    await lendToMara({ loan: {} });
    expect(loans()).toMatchObject([{ returnBy: null }]);
  });

  test('can end today, but not yesterday', async () => {
    expect(await whyNot(offer({ loan: { until: '2147-06-20' } }))).toBe('ReturnDayHasPassed');
    await offer({ loan: { until: '2147-06-21' } });
  });

  test('neither passes ownership nor goes to the owner', async () => {
    expect(await whyNot(offer({ loan: {}, passes: 'ownership-and-custody' }))).toBe('NotALoan');
    lot = await town.lot({ owner: mara });
    expect(await whyNot(offer({ loan: {} }))).toBe('NotALoan');
  });

  test('is listed while it waits for the borrower, and no longer once they decline', async () => {
    const transfer = await offer({ loan: FRIDAY });
    expect(loans()).toMatchObject([{ borrower: mara, accepted: false }]);
    await town.does('mara', DeclineOffer, { lot, transfer });
    expect(loans()).toEqual([]);
  });

  test('is hidden from outsiders who have no part in it', async () => {
    await lendToMara();
    lot = await town.lot();
    await offer({ to: idOf('museum'), loan: FRIDAY });
    expect(loans('museum-agent')).toMatchObject([{ key: lot }]);
  });

  test('what must stay in town to an outsider is refused, and recorded as a denied offer', async () => {
    await town.enact('silk-stays', silkStays());
    expect(await whyNot(lendToDealer())).toBe('DeniedByProtocol');
    expect(await whyNot(offer({ to: idOf('museum'), loan: FRIDAY }))).toBe('DeniedByProtocol');
    expect(town.events('OfferDenied')).toHaveLength(2);
    expect(loans()).toEqual([]);
  });

  test('a lot on hold is refused', async () => {
    await holdAt('Common store');
    expect(await whyNot(offer({ loan: FRIDAY }))).toBe('LotOnHold');
    expect(await whyNot(lendToDealer({ quantity: kg(2) }))).toBe('LotOnHold');
  });

  test('to an outsider is stopped by a barrier, which lets a loan come back and a member borrow', async () => {
    await lendToDealer();
    await raiseBarrier();
    await comesBack();
    expect(await whyNot(lendToDealer())).toBe('DeniedByBarrier');
    expect(await whyNot(offer({ to: idOf('museum'), loan: FRIDAY }))).toBe('DeniedByBarrier');
    await lendToMara();
    expect(loans()).toMatchObject([{ borrower: mara }]);
  });

  test('without a day cannot be passed on to an outsider', async () => {
    await lendToMara({ loan: {} });
    expect(await whyNot(offer({ to: idOf('museum') }, 'mara'))).toBe('LoanStaysInside');
  });

  test('counts towards a quota, which a return does not reset', async () => {
    await town.enact('silk-stays', silkStays({ quotas: [{ party: dealer, quantity: kg(15), window: { days: 30 } }] }));
    await lendToDealer();
    town.clock.advanceTo(after(MIDSUMMER, { hours: 1 }));
    await town.settle(takingSettlementProcess);
    await comesBack();
    expect(await whyNot(lendToDealer())).toBe('DeniedByProtocol');
  });
});

describe('a borrowed lot', () => {
  beforeEach(() => lendToMara());

  test('stays on loan when it is split or passed on', async () => {
    const part = await town.makes('mara', SplitLot, { lot, parts: [kg(3)] });
    await handOver('mara', 'oren');
    expect(loans()).toMatchObject([
      { key: lot, borrower: oren, lender: COMMUNITY },
      { key: part, borrower: mara, lender: COMMUNITY },
    ]);
    expect(transferRow(await comesBack())).toMatchObject({ to: COMMUNITY, enteredFor: [oren] });
  });

  test('cannot be lent again or merged', async () => {
    expect(await whyNot(offer({ to: oren, loan: {} }, 'mara'))).toBe('LotIsOnLoan');
    const heap = await town.lot({ custodian: mara });
    expect(await whyNot(town.does('mara', MergeLots, { lot: heap, lots: [lot] }))).toBe('LotIsOnLoan');
  });

  test('does not tell its borrowers where it is stored', async () => {
    await handOver('mara', 'museum-agent', { to: idOf('museum') });
    const handovers = [...town.events('CustodyOffered'), ...town.events('OfferAccepted')];
    expect(JSON.stringify(handovers)).not.toContain('Common store');
    await comesBack();
    expect(lotRow()).toMatchObject({ location: 'Common store' });
  });

  test('cannot come back from a place that is on hold', async () => {
    await holdAt('With the borrower');
    expect(await whyNot(comesBack())).toBe('LotOnHold');
  });

  test('is written off by its owner, not by its borrower, and then leaves the list', async () => {
    const loss = { lot, cause: 'lost', reason: 'Fell in the river' } as const;
    expect(await whyNot(town.does('mara', WriteOff, loss))).toBe('OnlyOwnerWritesOffLoan');
    await town.does('kaito', WriteOff, loss);
    expect(loans()).toEqual([]);
    expect(await whyNot(comesBack())).toBe('LotIsEmpty');
  });

  test('is no longer on loan when the borrower buys it', async () => {
    await handOver('kaito', 'mara', { passes: 'ownership-and-custody' });
    expect(loans()).toEqual([]);
  });

  test('can be given back by an offer, which a keeper then accepts instead of recording a return', async () => {
    const transfer = await offer({ to: COMMUNITY }, 'mara');
    expect(await whyNot(comesBack())).toBe('AlreadyOffered');
    await town.does('kaito', AcceptOffer, { lot, transfer });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, location: 'Common store' });
    expect(loans()).toEqual([]);
  });
});

describe('a loan that the borrower never accepted', () => {
  test('ends when a keeper records its return, even if a member lent it', async () => {
    lot = await town.lot({ owner: oren, custodian: oren });
    const transfer = await offer({ loan: FRIDAY }, 'oren');
    town.clock.advanceTo(after(MIDSUMMER, { days: 7 }));
    expect(await whyNot(comesBack({ quantity: kg(1) }))).toBe('LoanNotAccepted');
    await comesBack();
    expect(transferRow(transfer)).toMatchObject({ state: 'withdrawn', settledBy: kaito });
    expect(loans()).toEqual([]);
  });
});

describe('a lent part', () => {
  let store: string;
  beforeEach(() => void (store = lot));
  const amountInStore = () => lotRow(store)?.amount;

  test('goes back into its lot, also bit by bit', async () => {
    await lendToMara({ quantity: kg(3) });
    await comesBack({ quantity: kg(1) });
    expect(amountInStore()).toBe('8');
    const transfer = await comesBack();
    expect(amountInStore()).toBe('10');
    expect(town.tables(loansView).putBack.get(store)).toMatchObject({ transfer });
    expect(checkCustody(town.events()).fault).toBeUndefined();
  });

  test('goes back into its lot when the borrower gives it back', async () => {
    await lendToMara({ quantity: kg(2) });
    await town.does('kaito', AcceptOffer, { lot, transfer: await offer({ to: COMMUNITY }, 'mara') });
    expect(amountInStore()).toBe('10');
  });

  test('goes back into its lot when the loan is declined', async () => {
    const transfer = await offer({ loan: FRIDAY, quantity: kg(2) });
    await town.does('mara', DeclineOffer, { lot: transferRow(transfer)?.lot ?? '', transfer });
    expect(amountInStore()).toBe('10');
  });

  test.each([
    ['is on offer', () => offer({ lot: store, to: oren })],
    ['is on hold', () => holdAt('Common store')],
    [
      'has been sold',
      () => town.makes('kaito', RecordHandover, { lot: store, to: dealer, passes: 'ownership-and-custody' }),
    ],
  ])('comes back as a lot of its own if the rest %s', async (_, happens) => {
    await lendToMara({ quantity: kg(2) });
    await happens();
    await comesBack();
    expect(lotRow()).toMatchObject({ amount: '2', custodian: COMMUNITY, location: 'Common store' });
  });

  test('stays a lot of its own if it comes back to another place', async () => {
    await lendToMara({ quantity: kg(2) });
    await comesBack({ place: await town.makes('kaito', RegisterPlace, { name: 'Van', party: COMMUNITY }) });
    expect(lotRow()).toMatchObject({ amount: '2', location: 'Van' });
  });
});

describe('a return', () => {
  test('takes a keeper one step, puts the lot back in its place, and is not confirmed by the borrower', async () => {
    const place = await town.makes('kaito', RegisterPlace, { name: 'Tool shed', party: COMMUNITY });
    await town.does('kaito', MoveLot, { lot, place });
    await lendToMara();
    expect(await whyNot(comesBack({}, 'mara'))).toBe('OnlyKeepersRecordReturns');
    expect(transferRow(await comesBack())).toMatchObject({ state: 'accepted', enteredBy: kaito, enteredFor: [mara] });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, place, location: 'Tool shed' });
    expect(await whyNot(comesBack())).toBe('NotOnLoan');
  });

  test('of a part leaves the rest on loan', async () => {
    await lendToMara();
    const part = transferRow(await comesBack({ quantity: kg(4) }))?.lot;
    expect(lotRow(part)).toMatchObject({ amount: '4', custodian: COMMUNITY, location: 'Common store' });
    expect(loans()).toMatchObject([{ key: lot, borrower: mara }]);
  });

  test('is not recorded for a lot that was only handed over', async () => {
    await handOver('kaito', 'mara');
    expect(await whyNot(comesBack())).toBe('NotOnLoan');
  });

  test('of the community’s lot by the keeper who borrowed it lacks nobody’s confirmation', async () => {
    await handOver('kaito', 'lena', { loan: {} });
    expect(transferRow(await comesBack({}, 'lena'))).toMatchObject({ state: 'accepted', enteredFor: null });
  });

  test('to a member is confirmed by neither side, and is not for the borrower to record', async () => {
    lot = await town.lot({ owner: mara, custodian: mara });
    await handOver('mara', 'lena', { loan: {} });
    expect(await whyNot(comesBack({}, 'lena'))).toBe('LenderMustAccept');
    expect(transferRow(await comesBack())).toMatchObject({ to: mara, enteredFor: [idOf('lena'), mara] });
  });

  test('to an outside lender with an account is theirs to accept', async () => {
    lot = await town.lot({ owner: idOf('museum'), custodian: idOf('museum') });
    await handOver('museum-agent', 'mara', { loan: {} });
    expect(await whyNot(comesBack())).toBe('LenderMustAccept');
  });

  test('to a member is judged by their roles, not the keeper’s', async () => {
    lot = await town.lot({ owner: oren, custodian: oren });
    await handOver('oren', 'mara', { loan: {} });
    await town.enact('hands', { kind: 'certified-keeper', id: 'hands', materials: ['biosilk'], roles: ['keeper'] });
    expect(await whyNot(comesBack())).toBe('DeniedByProtocol');
  });

  test('waits for the second person under a two-person clause', async () => {
    await lendToMara();
    await town.enact('pairs', { kind: 'two-person', id: 'pair', materials: ['biosilk'], second: 'keeper' });
    const transfer = await comesBack();
    expect(loans()).toHaveLength(1);
    await town.does('lena', ConfirmTransfer, { lot, transfer });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, location: 'Common store' });
    expect(loans()).toEqual([]);
  });

  test('goes to the community once the lender has given the lot to it', async () => {
    lot = await town.lot({ owner: oren, custodian: oren });
    await handOver('oren', 'mara', { loan: {} });
    await tellOf(oren, { type: 'MemberLeft', data: { person: oren, roles: ['member'] } });
    await town.does('oren', GiveUpOwnership, { lot });
    expect(loans()).toMatchObject([{ lender: COMMUNITY }]);
    expect(transferRow(await comesBack())).toMatchObject({ state: 'accepted', to: COMMUNITY });
  });

  test('can be recorded while the borrower is suspended', async () => {
    await lendToMara();
    await tellOf(mara, {
      type: 'MemberSuspended',
      data: {
        person: mara,
        roles: ['member'],
        by: [kaito, oren],
        ground: 'taking-of-material',
        until: UNTIL,
        appealUntil: UNTIL,
      },
    });
    await town.does('system', KeepTrust, { lot, person: mara });
    expect(transferRow(await comesBack())).toMatchObject({ state: 'accepted', enteredFor: [mara] });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, inTrustFor: null });
    expect(checkCustody(town.events()).fault).toBeUndefined();
  });

  test('is still awaited from a borrower who has left', async () => {
    await lendToMara();
    await town.tell<MembershipEvent>(memberStream(mara), {
      type: 'MemberLeft',
      data: { person: mara, roles: ['member'] },
    });
    await town.does('system', KeepTrust, { lot, person: mara });
    expect(loans()).toMatchObject([{ borrower: mara }]);
    expect(await whyNot(offer({ to: COMMUNITY }))).toBe('OfferedToItsHolder');
    expect(transferRow(await comesBack())).toMatchObject({ state: 'accepted', enteredFor: [mara] });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, inTrustFor: null, location: 'Common store' });
    expect(loans()).toEqual([]);
    expect(checkCustody(town.events()).fault).toBeUndefined();
  });
});
