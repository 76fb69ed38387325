// A loan's day can be changed, and its start and its return can be dated.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { memberStream, type MembershipEvent } from '#community';
import { findLotUnchecked, loansView, materialCustodyView, overdueNotingProcess, stayDeadlineProcess } from '#custody';
import { SplitLot, WriteOff } from '#custody/heaps/heaps.commands.ts';
import { ExtendLoan, RecordLoanReturn } from '#custody/loans/loan.commands.ts';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { KeepTrust } from '#custody/trust/trust.commands.ts';
import { after, quantity } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal } from '../in-memory-town.ts';

const kaito = idOf('kaito');
const mara = idOf('mara');
const oren = idOf('oren');
const FRIDAY = '2147-06-23';
const END_OF_FRIDAY = '2147-06-23T23:00:00.000Z';
const JULY = '2147-07-31';
const END_OF_JULY = '2147-07-31T23:00:00.000Z';
const day = (days: number) => after(MIDSUMMER, { days });

let town: InMemoryTown;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.member('lena', 'keeper');
  await town.member('mara');
  await town.member('oren');
  lot = await town.lot({ quantity: quantity('10', 'KGM') });
});

const lotRow = () => findLotUnchecked(town.tables(materialCustodyView), lot);
const loanRow = (id = lot) => town.tables(loansView).loan.get(id);
const whyNot = async (answer: Promise<unknown>) => (await refusal(answer)).name;
const offer = (terms: Partial<OfferCustody> = {}, by = 'kaito') =>
  town.makes(by, OfferCustody, { lot, to: mara, passes: 'custody', loan: { until: FRIDAY }, ...terms });
const lend = async (borrower = 'mara', lender = 'kaito') =>
  town.does(borrower, AcceptOffer, { lot, transfer: await offer({ to: idOf(borrower) }, lender) });
const extend = (by = 'kaito', until = JULY) => town.does(by, ExtendLoan, { lot, until });
const cameBack = (occurredAt: string) => town.does('kaito', RecordLoanReturn, { lot, occurredAt });
const leaves = (person: string) =>
  town.tell<MembershipEvent>(memberStream(person), { type: 'MemberLeft', data: { person, roles: ['member'] } });

async function waitUntil(days: number): Promise<void> {
  town.clock.advanceTo(day(days));
  await town.settle(stayDeadlineProcess, overdueNotingProcess);
}

describe('changing the day', () => {
  test('leaves the lot with its borrower, and records who did it and what the day was', async () => {
    await lend();
    await waitUntil(5);
    await extend();
    expect(lotRow()).toMatchObject({ custodian: mara, heldFrom: MIDSUMMER });
    expect(loanRow()).toMatchObject({ returnBy: END_OF_JULY, extendedBy: kaito, extendedAt: day(5) });
    expect(town.events('LoanExtended')).toMatchObject([
      { data: { lender: COMMUNITY, borrower: mara, returnBy: END_OF_JULY, formerReturnBy: END_OF_FRIDAY } },
    ]);
  });

  test('is still shown as the keeper’s doing once the lot is passed on', async () => {
    await lend();
    await extend();
    const transfer = await town.makes('mara', OfferCustody, { lot, to: oren, passes: 'custody' });
    await town.does('oren', AcceptOffer, { lot, transfer });
    expect(loanRow()).toMatchObject({ borrower: oren, returnBy: END_OF_JULY, extendedBy: kaito });
  });

  test('holds for a part that is split off afterwards', async () => {
    await lend();
    await extend();
    const part = await town.makes('mara', SplitLot, { lot, parts: [quantity('1', 'KGM')] });
    expect(loanRow(part)).toMatchObject({ returnBy: END_OF_JULY });
  });

  test('of a loan that has no day and is not yet accepted holds once it is', async () => {
    const transfer = await offer({ loan: {} });
    await extend();
    await town.does('mara', AcceptOffer, { lot, transfer });
    expect(town.events('LoanExtended')).toMatchObject([{ data: { borrower: mara, unaccepted: true } }]);
    expect(loanRow()).toMatchObject({ returnBy: END_OF_JULY, accepted: true });
  });

  test('needs a loan, and another day that has not passed', async () => {
    expect(await whyNot(extend())).toBe('NotOnLoan');
    await lend();
    expect(await whyNot(extend('kaito', FRIDAY))).toBe('DueThatDayAlready');
    expect(await whyNot(extend('kaito', '2147-06-20'))).toBe('ReturnDayHasPassed');
    await extend('kaito', '2147-06-21');
    await town.does('kaito', WriteOff, { lot, cause: 'lost', reason: 'Fell in the river' });
    expect(await whyNot(extend())).toBe('NotOnLoan');
  });

  test('is not for the borrower, even if they are a keeper', async () => {
    await lend('lena');
    expect(await whyNot(extend('lena'))).toBe('OwnLoan');
    expect(await whyNot(extend('oren'))).toBe('NotTheLender');
    await extend('kaito');
  });

  test('is not for a keeper who represents the borrower', async () => {
    const museum = await town.party('museum', 'external');
    const transfer = await offer({ to: museum });
    await town.does('museum-agent', AcceptOffer, { lot, transfer });
    await town.member('museum-agent', 'keeper');
    expect(await whyNot(extend('museum-agent'))).toBe('OwnLoan');
  });

  test('of a member’s loan is theirs to do, and a keeper’s once they have left', async () => {
    lot = await town.lot({ owner: oren, custodian: oren });
    await lend('mara', 'oren');
    expect(await whyNot(extend('kaito'))).toBe('NotTheLender');
    await extend('oren');
    await leaves(oren);
    await extend('kaito', FRIDAY);
  });

  test('names the borrower while the community holds the lot in trust', async () => {
    await lend();
    await leaves(mara);
    await town.does('system', KeepTrust, { lot, person: mara });
    await extend();
    expect(town.events('LoanExtended')).toMatchObject([{ data: { borrower: mara } }]);
  });
});

describe('a dated return', () => {
  test('is neither before the loan began nor in the future', async () => {
    await waitUntil(2);
    await lend();
    expect(await whyNot(cameBack(day(1)))).toBe('NotInLotThen');
    expect(await whyNot(cameBack(day(3)))).toBe('NotHappenedYet');
    await cameBack(day(2));
    expect(loanRow()).toBeUndefined();
  });

  test('is not for a keeper who borrowed the lot, though they can record it as back today', async () => {
    await lend('lena');
    await waitUntil(30);
    expect(await whyNot(town.does('lena', RecordLoanReturn, { lot, occurredAt: day(1) }))).toBe('OwnLoan');
    await town.does('lena', RecordLoanReturn, { lot });
    expect(loanRow()).toBeUndefined();
  });

  test('needs a loan that was accepted', async () => {
    await offer();
    expect(await whyNot(cameBack(MIDSUMMER))).toBe('LoanNotAccepted');
  });
});

describe('under a protocol’s time limit of ten days', () => {
  beforeEach(() => town.enact('moving', { kind: 'dwell', id: 'on', materials: ['biosilk'], longest: { days: 10 } }));
  const breaches = () => town.events('StayJudged').map(({ data }) => data);
  const BREACH = { custodian: mara, clauses: [{ clause: 'on' }] };

  test('a later day does not move the limit, and does not undo the breach', async () => {
    await lend();
    await extend();
    await waitUntil(10);
    expect(breaches()).toMatchObject([BREACH]);
    await extend('kaito', '2147-08-31');
    expect(lotRow()).toMatchObject({ leaveBy: day(10), overdue: BREACH.clauses });
  });

  test('a return dated within the limit does not undo the breach, and the lender’s limit runs from the entry', async () => {
    await lend();
    await waitUntil(12);
    await cameBack(day(2));
    expect(breaches()).toMatchObject([BREACH]);
    expect(town.events('OfferAccepted').at(-1)).toMatchObject({ data: { overdue: true, occurredAt: day(2) } });
    expect(lotRow()).toMatchObject({ custodian: COMMUNITY, leaveBy: day(22) });
  });

  test('the limit of a loan that is entered late runs from the entry', async () => {
    const dealer = await town.party('dealer', 'external');
    await town.remove('dealer-agent', 'dealer');
    await waitUntil(5);
    const terms = { passes: 'custody', loan: { until: FRIDAY }, occurredAt: day(1) } as const;
    await town.does('kaito', RecordHandover, { lot, to: dealer, ...terms });
    expect(lotRow()).toMatchObject({ leaveBy: day(15) });
  });
});
