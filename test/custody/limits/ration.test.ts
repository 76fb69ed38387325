// Rations: how much each member may take from the community to keep, whichever way they come to own it.
import { beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Ration } from '#community';
import {
  accountsView,
  enactmentReviewProcess,
  readRationBalance,
  takingSettlementProcess,
  yieldEntryProcess,
} from '#custody';
import { AcceptOffer, GiveUpOwnership, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { after, instantOf, quantity, type Duration, type Quantity } from '#kernel';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER, refusal } from '../in-memory-town.ts';

const kg = (amount: number | string) => quantity(String(amount), 'KGM');
const ration = (most = kg(5), more: Partial<Ration> = {}): Ration => ({
  kind: 'ration',
  id: 'each',
  materials: ['biosilk'],
  quantity: most,
  window: { days: 30 },
  ...more,
});
const OWN = 'ownership-and-custody';

let town: InMemoryTown;
async function found(): Promise<void> {
  town = await InMemoryTown.found();
  for (const name of ['mo', 'ana']) await town.member(name);
}
beforeEach(found);

const now = () => instantOf(town.clock.now());
const lotOf = (amount: Quantity, more: object = {}) => town.lot({ quantity: amount, method: 'estimated', ...more });
const offers = async (lot: string, to = 'mo', terms: Partial<OfferCustody> = {}, by = 'kaito') => ({
  lot,
  transfer: await town.makes(by, OfferCustody, { lot, to: idOf(to), passes: OWN, ...terms }),
});
async function takes(amount: Quantity, member = 'mo', more: object = {}): Promise<string> {
  const lot = await lotOf(amount, more);
  await town.does(member, AcceptOffer, await offers(lot, member));
  return lot;
}
async function passes(time: Duration): Promise<void> {
  await town.settle(takingSettlementProcess);
  town.clock.advanceTo(after(now(), time));
}
const balanceOf = (member = 'mo', of = ration()) =>
  readRationBalance(town.tables(accountsView), of, idOf(member), now());
const isRefused = async (act: Promise<unknown>) => expect((await refusal(act)).name).toBe('DeniedByProtocol');

describe('given a ration of 5 kg within 30 days', () => {
  beforeEach(() => town.enact('rations', ration()));

  test('each member may take that much, to the gram, and only of its materials', async () => {
    await takes(kg(3));
    await takes(quantity('1999', 'GRM'));
    await isRefused(takes(kg('0.002')));
    await takes(kg('0.001'));
    await takes(kg(5), 'ana');
    await takes(kg(50), 'mo', { material: 'pet-flakes' });
  });

  test('a refusal says what is left and when more may be taken, and from that moment it may', async () => {
    await takes(kg(3));
    await passes({ days: 10 });
    await takes(kg(1));
    const { details } = await refusal(takes(kg(2)));
    const at = after(MIDSUMMER, { days: 30 });
    expect(details['rations']).toMatchObject([{ member: idOf('mo'), left: kg(1), next: { at, left: kg(4) } }]);
    await passes({ days: 19, hours: 23, minutes: 59, seconds: 59 });
    await isRefused(takes(kg(2)));
    await passes({ seconds: 1 });
    await takes(kg(4));
  });

  test('two handovers that are accepted at once, on two replicas, cannot both use the rest', async () => {
    await takes(kg(2));
    const both = [await offers(await lotOf(kg(3))), await offers(await lotOf(kg(3)))];
    const answers = await Promise.allSettled(
      both.map((offer) => town.does('mo', AcceptOffer, offer, { to: town.replica() })),
    );
    expect(answers.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
    await passes({ minutes: 2 });
    expect(balanceOf()).toMatchObject({ left: kg(0) });
  });

  test('being refused is not recorded, whether on the offer or on accepting it', async () => {
    const waiting = await offers(await lotOf(kg(4)));
    await takes(kg(4));
    await isRefused(town.does('mo', AcceptOffer, waiting));
    await isRefused(takes(kg(4)));
    expect(town.events('SiphonAttempted')).toEqual([]);
    expect(town.events('OfferDenied')).toEqual([]);
  });

  test('a refusal gives the figures to that member and to keepers, and not to a facility’s representative', async () => {
    const works = await town.party('works', 'facility');
    const theirs = await lotOf(kg(4), { owner: works, custodian: works });
    const waiting = await offers(await lotOf(kg(4)));
    await takes(kg(2));
    const figures = async (act: Promise<unknown>) => {
      const { name, details } = await refusal(act);
      expect(name).toBe('DeniedByProtocol');
      return JSON.stringify(details).includes('left');
    };
    expect(await figures(town.does('mo', AcceptOffer, waiting))).toBe(true);
    expect(await figures(offers(theirs))).toBe(true);
    expect(await figures(offers(theirs, 'mo', {}, 'works-agent'))).toBe(false);
  });

  test('what goes to a purpose counts against both the ration and the purpose’s share', async () => {
    const shares = [{ to: 'repairs', share: { n: 1, d: 2 } }];
    await town.enact('shares', { kind: 'allocation', id: 'half', materials: ['biosilk'], days: 30, shares });
    const heap = await lotOf(kg(14));
    await town.settle(enactmentReviewProcess, yieldEntryProcess);
    const gets = async (member: string, amount: number) => {
      const { transfer } = await offers(heap, member, { purpose: 'repairs', quantity: kg(amount) });
      const { lot } = town.events('CustodyOffered').at(-1)!.data as { lot: string };
      await town.does(member, AcceptOffer, { lot, transfer });
    };
    await gets('mo', 4);
    expect([town.events('RationReserved').length, town.events('TakingReserved').length]).toEqual([1, 1]);
    await passes({ minutes: 2 });
    expect((await refusal(gets('mo', 2))).details['clauses']).toMatchObject([{ protocol: 'rations' }]);
    expect((await refusal(gets('ana', 4))).details['clauses']).toMatchObject([{ protocol: 'shares' }]);
    await gets('ana', 3);
  });

  test('a loan does not count until it becomes a gift', async () => {
    const small = await lotOf(kg(4));
    const large = await lotOf(kg(40));
    for (const lot of [small, large])
      await town.does('mo', AcceptOffer, await offers(lot, 'mo', { passes: 'custody', loan: {} }));
    expect(balanceOf().left).toEqual(kg(5));
    await isRefused(offers(large));
    await town.does('mo', AcceptOffer, await offers(small));
    expect(balanceOf().left).toEqual(kg(1));
  });

  test('if more arrives than was offered, that counts', async () => {
    const offer = await offers(await lotOf(kg(4)));
    await isRefused(town.does('mo', AcceptOffer, { ...offer, arrived: kg(6) }));
    await town.does('mo', AcceptOffer, { ...offer, arrived: kg('4.5') });
    expect(balanceOf().left).toEqual(kg('0.5'));
  });

  test('it counts what a facility owns, and what a keeper fetches for themselves', async () => {
    const works = await town.party('works', 'facility');
    await takes(kg(4), 'mo', { owner: works, custodian: works });
    expect(balanceOf().left).toEqual(kg(1));

    const carter = await town.party('carter', 'carrier');
    await town.remove('carter-agent', 'carter');
    const lot = await lotOf(kg(9), { custodian: carter });
    const fetches = (amount: number) =>
      town.does('kaito', RecordHandover, { lot, to: idOf('kaito'), passes: OWN, quantity: kg(amount) });
    await fetches(4);
    await isRefused(fetches(2));
  });

  test('it does not count what members bring or give each other, and does not bind other parties', async () => {
    const own = await lotOf(kg(50), { owner: idOf('ana'), custodian: idOf('ana') });
    await town.does('mo', AcceptOffer, await offers(own, 'mo', {}, 'ana'));
    await town.party('museum', 'external');
    await town.does('museum-agent', AcceptOffer, await offers(await lotOf(kg(50)), 'museum'));
    expect(town.events('RationReserved')).toEqual([]);
  });

  test('what was sent and not refused counts, however little is said to have arrived', async () => {
    const first = await offers(await lotOf(kg(4)));
    const second = await offers(await lotOf(kg(4)));
    await town.does('mo', AcceptOffer, { ...first, arrived: kg('1.1'), refused: kg(1), reason: 'Wet.' });
    expect(balanceOf().left).toEqual(kg(2));
    await isRefused(town.does('mo', AcceptOffer, { ...second, arrived: kg('0.1') }));
  });

  async function givesBack(lot: string, terms: Partial<OfferCustody> = {}, found: Partial<AcceptOffer> = {}) {
    await town.does('kaito', AcceptOffer, { ...(await offers(lot, '', { to: COMMUNITY, ...terms }, 'mo')), ...found });
  }

  test('what keepers accept back of that very lot is free again, and nothing else is', async () => {
    const lot = await takes(kg(5));
    await givesBack(await lotOf(kg(5), { owner: idOf('mo'), custodian: idOf('mo') }));
    expect(balanceOf().left).toEqual(kg(0));
    await givesBack(lot, {}, { arrived: kg(3) });
    expect(balanceOf().left).toEqual(kg(3));
    await town.does('mo', AcceptOffer, await offers(lot, 'mo', { passes: 'custody' }));
    await givesBack(lot, { passes: 'custody' });
    await isRefused(takes(kg(4)));
    await takes(kg(3));
  });

  test('leaving a lot with the keepers frees nothing while it stays the member’s', async () => {
    await givesBack(await takes(kg(5)), { passes: 'custody' });
    expect(balanceOf().left).toEqual(kg(0));
  });

  test('giving up a lot frees it only once keepers have it', async () => {
    const lot = await takes(kg(5));
    await town.does('mo', GiveUpOwnership, { lot });
    await isRefused(takes(kg(1)));
    await givesBack(lot, { passes: 'custody' });
    await takes(kg(5));
  });

  test('rewriting the protocol resets nothing, and a lower ration is free only once enough has passed', async () => {
    await takes(kg(1));
    await passes({ days: 1 });
    await takes(kg(3));
    const lower = ration(kg(2), { id: 'less' });
    await town.enact('rations', lower);
    await isRefused(takes(kg(1)));
    expect(balanceOf('mo', lower)).toEqual({
      left: kg(0),
      next: { at: after(MIDSUMMER, { days: 31 }), left: kg(2) },
    });
  });

  test('a lot that is not measured by weight cannot be counted, so it is refused', async () => {
    const { details } = await refusal(takes(quantity('1', 'H87')));
    expect(details['remedies']).toEqual(['other-measure', 'custody-only']);
    expect(details['rations']).toBeUndefined();
  });

  test('with a second ration by volume, each lot counts against the one that is measured like it', async () => {
    await town.enact('by-volume', ration(quantity('0.2', 'MTQ')));
    await takes(kg(5));
    await takes(quantity('200', 'LTR'));
    for (const more of [kg(1), quantity('1', 'LTR'), quantity('1', 'H87')]) await isRefused(takes(more));
  });
});

test.each([
  ['pieces', quantity('3', 'H87'), quantity('2', 'H87')],
  ['volume', quantity('0.03', 'MTQ'), quantity('20', 'LTR')],
])('a ration can be in %s, and then covers its materials together', async (_, most, some) => {
  await town.enact('rations', ration(most, { materials: ['biosilk', 'pet-flakes'] }));
  await takes(some);
  await isRefused(takes(some, 'mo', { material: 'pet-flakes' }));
  await passes({ days: 30 });
  await takes(some, 'mo', { material: 'pet-flakes' });
});

test('whatever is accepted at once, no window holds more than the ration, and the view agrees', async () => {
  const round = fc.record({
    days: fc.nat(20),
    amounts: fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 3 }),
  });
  await fc.assert(
    fc.property(fc.array(round, { maxLength: 6 }), async (rounds) => {
      await found();
      await town.enact('rations', ration());
      const got: { day: number; amount: number }[] = [];
      let day = 0;
      const used = () => got.filter((one) => one.day + 30 > day).reduce((sum, one) => sum + one.amount, 0);
      for (const { days, amounts } of rounds) {
        await passes({ days });
        day += days;
        const fitting = amounts.filter((amount) => used() + amount <= 5);
        const open = [];
        for (const amount of fitting) open.push({ amount, offer: await offers(await lotOf(kg(amount))) });
        const refused: number[] = [];
        await Promise.all(
          open.map(({ amount, offer }) =>
            town.does('mo', AcceptOffer, offer, { to: town.replica() }).then(
              () => got.push({ day, amount }),
              () => refused.push(amount),
            ),
          ),
        );
        expect(used()).toBeLessThanOrEqual(5);
        for (const amount of refused) expect(used() + amount).toBeGreaterThan(5);
        expect(balanceOf().left).toEqual(kg(5 - used()));
      }
    }),
    { numRuns: 30 },
  );
});
