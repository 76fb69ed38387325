// Material that has left against a rule is reported, confirmed and marked.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { memberStream, officeKeepingProcess, partyStream } from '#community';
import { materialCustodyView, salesView } from '#custody';
import {
  ConfirmBreachReport,
  DeclineBreachReport,
  ExplainBreach,
  ReportBreach,
  WithdrawBreachReport,
} from '#custody/breaches/breach.commands.ts';
import { CorrectSale, Sell } from '#custody/trade/trade.commands.ts';
import { countOffersBlockedSince, defenceLogView } from '#defence/defence-log';
import { idOf, refusal, silkStays } from '../in-memory-town.ts';
import { day, DEALER, kg, openYard, quota, type Yard } from './yard.ts';

let town: Yard;

/** The protocol comes into force on day 5, and today is day 10. */
beforeEach(async () => {
  town = await openYard();
  await town.goTo(5);
  await town.enact('silk-stays', silkStays());
  await town.goTo(10);
});

const nameOf = async (answer: Promise<unknown>) => (await refusal(answer)).name;
const blocked = async () => String((await refusal(town.sell(120, 8))).details['attempt']);
const stock = () => town.tables(materialCustodyView).lot.require(town.heap).amount;
const soldLine = (sale: string) => [...town.tables(salesView).line.scan({ sale })][0]!;
const expel = () =>
  town.tell(partyStream(DEALER), { type: 'PartyExpelled', data: { party: DEALER, proposal: idOf('expulsion') } });

describe('a report', () => {
  test('books nothing, writes no further blocked offer, and stops its own from counting', async () => {
    const attempts = [await blocked()];
    expect(town.countRefusals()).toBe(1);
    await town.report(120, 8, { attempts });
    expect([stock(), town.countRefusals(), town.events('OfferDenied').length]).toEqual(['1000', 0, 1]);
    expect(await nameOf(town.report(120, 8, { attempts }))).toBe('ReportedAlready');
  });

  test.each<[string, (breach: string) => Promise<unknown>]>([
    ['withdrawn', (breach) => town.does('kaito', WithdrawBreachReport, { breach })],
    ['declined', (breach) => town.does('zara', DeclineBreachReport, { breach, reason: 'It is still there.' })],
    ['cancelled', async (breach) => town.cancel(await town.confirm(breach))],
  ])('that was %s frees its blocked offer, and cannot be answered again', async (state, end) => {
    const attempts = [await blocked()];
    const breach = await town.report(120, 8, { attempts });
    await end(breach);
    expect([town.breach(breach)?.state, town.countRefusals()]).toEqual([state, 1]);
    expect(await nameOf(town.confirm(breach))).toBe('BreachReportSettled');
    expect(await nameOf(town.does('kaito', WithdrawBreachReport, { breach }))).toBe('BreachReportSettled');
    await town.report(125, 8, { attempts });
    expect(town.countRefusals()).toBe(0);
  });

  test('that was made twice leaves no refusal behind while one of the two stands', async () => {
    const first = await town.report(120, 8, { attempts: [await blocked()] });
    const second = await town.report(120, 8.1, { attempts: [await blocked()] });
    const sale = await town.confirm(first);
    await town.does('zara', DeclineBreachReport, { breach: second, reason: 'The same truck' });
    expect(town.countRefusals()).toBe(0);
    await town.cancel(sale);
    expect(town.countRefusals()).toBe(2);
  });

  test('of an earlier offer does not hide a later refusal from a live page', async () => {
    const attempts = [await blocked()];
    const before = town.tables(defenceLogView);
    await town.report(120, 8, { attempts: [...attempts, await blocked()] });
    await blocked();
    expect(countOffersBlockedSince(before, town.tables(defenceLogView))).toBe(1);
  });

  test('does not blame a clause that only a later barrier set off', async () => {
    await town.enact('silk-stays', { kind: 'barrier-response', id: 'hands', materials: 'all', hands: ['keeper'] });
    await town.goTo(12);
    await town.raiseBarrier(20);
    expect(town.breach(await town.report(1, 11))?.lines).toMatchObject([{ broke: [], predates: [{}, {}] }]);
  });

  test('is for a keeper, our own material and a buyer without an account', async () => {
    const represented = await town.party('meridian', 'external');
    for (const name of ['mara', 'zara', 'meridian-agent'])
      expect(await nameOf(town.does(name, ReportBreach, town.terms(1, 8)))).toBe('OnlyKeepersRecord');
    for (const to of [represented, idOf('mara')]) expect(await nameOf(town.report(1, 8, { to }))).toBe('NotReportable');
    for (const theirs of [{ owner: idOf('kaito') }, { custodian: idOf('kaito') }])
      expect(await nameOf(town.report(1, 10, { lines: [{ lot: await town.lot(theirs) }] }))).toBe('NotReportable');
  });

  test('must be possible, refused by some rule, and name only its own blocked offers', async () => {
    expect(await nameOf(town.report(1001, 8))).toBe('NotInLotThen');
    expect(await nameOf(town.report(1, 11))).toBe('NotHappenedYet');
    const lines = [{ lot: await town.lot({ material: 'pet-flakes' }) }];
    expect(await nameOf(town.report(1, 10, { lines }))).toBe('NoRuleRefuses');
    expect(await nameOf(town.report(1, 10, { lines, attempts: [await blocked()] }))).toBe('NotItsBlockedOffer');
  });

  test('is explained once, and withdrawn, only by its author in their own name', async () => {
    const breach = await town.report(120, 8);
    const explain = (by: string, sent = {}) =>
      town.does(by, ExplainBreach, { breach, explanation: 'The gate was open.' }, sent);
    expect(await nameOf(explain('zara'))).toBe('NotYourBreachReport');
    expect(await nameOf(explain('kaito', { onBehalfOf: DEALER }))).toBe('InAnotherName');
    expect(await nameOf(town.does('zara', WithdrawBreachReport, { breach }))).toBe('NotYourBreachReport');
    await explain('kaito');
    expect(await nameOf(explain('kaito'))).toBe('BreachExplainedAlready');
  });
});

describe('confirming', () => {
  test.each<[string, Parameters<typeof openYard>[0]]>([
    ['zara', { zara: 'steward', lena: 'keeper' }],
    ['lena', { lena: 'keeper' }],
    ['kaito', {}],
  ])('falls to %s if the other officers are %j', async (confirmer, officers) => {
    town = await openYard(officers);
    await town.enact('silk-stays', silkStays());
    const breach = await town.report(120, 0);
    for (const other of ['zara', 'lena', 'kaito', 'mara'].filter((name) => name !== confirmer)) {
      expect(await nameOf(town.confirm(breach, other))).toBe('MayNotAnswerBreachReport');
      expect(await nameOf(town.does(other, DeclineBreachReport, { breach, reason: 'No' }))).toBe(
        'MayNotAnswerBreachReport',
      );
    }
    await town.confirm(breach, confirmer);
    expect(stock()).toBe('880');
  });

  test('books the keeper’s sale on its day, and marks only the forbidden line, in one append', async () => {
    const price = { amount: '6', currency: 'EUR', per: 'KGM' } as const;
    const lines = [{ lot: town.heap, quantity: kg(120), price }, { lot: await town.lot({ material: 'pet-flakes' }) }];
    await town.goTo(12);
    const breach = await town.report(0, 10, { lines });
    const { events } = await town.does('zara', ConfirmBreachReport, { breach });
    const broke = [{ protocol: 'silk-stays', clause: 'silk' }];
    expect(events.filter(({ type }) => type === 'BreachRecorded')).toMatchObject([
      { data: { quantity: kg(120), broke } },
    ]);
    expect(town.breach(breach)).toMatchObject({ state: 'booked', lines: [{ broke }, { broke: [] }] });
    const line = soldLine(town.breach(breach)!.sale!);
    expect(line).toMatchObject({ day: '2147-07-01', enteredOn: '2147-07-03', price, broke });
    expect(town.tables(materialCustodyView).transfer.get(line.key)).toMatchObject({
      enteredBy: idOf('kaito'),
      offeredBy: idOf('kaito'),
    });
  });

  test('overrides every clause, a barrier and an expulsion, and names those that stood on its day', async () => {
    await town.enact(
      'hands',
      { kind: 'certified-keeper', id: 'hands', materials: 'all', roles: ['keeper'] },
      { kind: 'two-person', id: 'two', materials: 'all', second: 'guardian' },
    );
    await town.raiseBarrier(20);
    await expel();
    await town.goTo(12);
    const kinds = ['untouchable', 'barrier', 'certified-keeper', 'expulsion'];
    const reports = [await town.report(1, 11), await town.report(1, 8), await town.report(1, 2)];
    await town.repeal('hands');
    for (const breach of reports) await town.confirm(breach);
    const lines = reports.map((breach) => town.breach(breach)!.lines[0]!);
    expect(lines.map(({ broke }) => broke.map(({ kind }) => kind))).toEqual([kinds, ['untouchable'], []]);
    expect(lines.map(({ predates }) => predates.length)).toEqual([0, 3, 4]);
  });

  test('counts against a quota even beyond it, and only once if two confirm at the same time', async () => {
    await town.enact('silk-stays', quota());
    const breach = await town.report(120, 10);
    await Promise.allSettled([
      town.confirm(breach),
      town.does('zara', ConfirmBreachReport, { breach }, { to: town.replica() }),
    ]);
    expect([stock(), town.events('TakingReserved').length]).toEqual(['880', 1]);
    expect(await nameOf(town.sell(1, 10))).toBe('DeniedByProtocol');
    await town.cancel(town.breach(breach)!.sale!);
    await town.sell(100, 10);
  });

  test('is refused by a hold and by missing stock, and the report keeps waiting', async () => {
    const hold = { hold: idOf('hold'), incident: idOf('fire'), place: town.place, location: 'Shed', by: idOf('lena') };
    await town.tellCharter({ type: 'HoldOrdered', data: { ...hold, until: day(11) } });
    const [first, second] = [await town.report(600, 8), await town.report(600, 8)];
    expect(await nameOf(town.confirm(first))).toBe('LotOnHold');
    await town.goTo(11);
    await town.confirm(first);
    expect([await nameOf(town.confirm(second)), town.breach(second)?.state]).toEqual(['NotInLotThen', 'waiting']);
  });

  test('works after the author has left and the buyer has got an account, who sees no mark', async () => {
    const breach = await town.report(120, 8);
    await town.tell(memberStream(idOf('kaito')), {
      type: 'MemberLeft',
      data: { person: idOf('kaito'), roles: ['member', 'keeper'] },
    });
    await town.settle(officeKeepingProcess);
    await town.appoint('dana', 'dealer');
    const { key: id, lot } = soldLine(await town.confirm(breach));
    const ours = await town.caseFile({ kind: 'handover', id, lot });
    expect(ours?.findings.handover).toMatchObject({ agrees: true, broke: [{ title: 'silk-stays' }] });
    expect(ours?.entries.map(({ type }) => type)).toContain('BreachReported');
    const theirs = await town.caseFile({ kind: 'handover', id, lot }, 'dana');
    expect(theirs?.hidden).toBe(0);
    expect(JSON.stringify(theirs)).not.toMatch(/breach|broke/i);
  });

  test('covers only the reported weight, and no other sale', async () => {
    const sale = await town.confirm(await town.report(120, 8));
    const weigh = (amount: number) =>
      town.does('kaito', CorrectSale, { sale, lines: [{ lot: soldLine(sale).lot, arrived: kg(amount) }] });
    expect(await nameOf(weigh(125))).toBe('HeavierThanReported');
    await weigh(118);
    expect(await nameOf(town.does('kaito', Sell, town.terms(120, 8)))).toBe('DeniedByProtocol');
  });
});
