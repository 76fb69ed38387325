// What becomes of lots when their holder leaves, is suspended, or comes back.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { memberStream, type MembershipEvent } from '#community';
import {
  sumBalancesSync,
  listAffectedLots,
  holdingsListingDecider,
  lotFold,
  lotStream,
  materialCustodyView,
  trustProcesses,
  type HeldLot,
  type HoldingsEvent,
  type LotEvent,
} from '#custody';
import { AcceptOffer, GiveUpOwnership, OfferCustody } from '#custody/lots/lot.commands.ts';
import { after, SYSTEM_ACTOR, type Recorded } from '#kernel';
import { given } from '../../support/given.ts';
import { InMemoryTown, COMMUNITY, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

const LATER = after(MIDSUMMER, { days: 7 });
const EVENTS = {
  suspended: (person: string): MembershipEvent => ({
    type: 'MemberSuspended',
    data: {
      person,
      roles: ['member'],
      by: ['zara', 'oren'],
      ground: 'taking-of-material',
      until: LATER,
      appealUntil: LATER,
    },
  }),
  reinstated: (person: string): MembershipEvent => ({
    type: 'MemberReinstated',
    data: { person, roles: ['member'], because: 'overturned' },
  }),
  left: (person: string): MembershipEvent => ({ type: 'MemberLeft', data: { person, roles: ['member'] } }),
  back: (person: string): MembershipEvent => ({
    type: 'MemberAdmitted',
    data: { person, roles: ['member'], as: 'admitted', again: true },
  }),
};

const becomes = (town: InMemoryTown, name: string, what: keyof typeof EVENTS): Promise<void> =>
  town.tell(memberStream(idOf(name)), EVENTS[what](idOf(name)));
const lotOf = (town: InMemoryTown, lot: string): HeldLot =>
  town
    .events()
    .filter(({ stream }) => stream === lotStream(lot))
    .reduce((state, event) => lotFold.evolve(state, event as Recorded<LotEvent>), lotFold.initial) as HeldLot;

async function withMara(): Promise<{ town: InMemoryTown; mara: string; lot: string }> {
  const town = await InMemoryTown.found();
  const mara = await town.member('mara');
  await town.member('nils');
  return { town, mara, lot: await town.lot({ owner: mara, custodian: mara }) };
}

describe('when a holder leaves', () => {
  test('the community holds the lot in trust, the owner is unchanged, and offers from and to the holder lapse', async () => {
    const { town, mara, lot } = await withMara();
    const asked = await town.lot();
    await town.makes('mara', OfferCustody, { lot, to: idOf('nils'), passes: 'custody' });
    await town.makes('kaito', OfferCustody, { lot: asked, to: mara, passes: 'custody' });
    await becomes(town, 'mara', 'left');
    await town.settle(...trustProcesses);
    expect(lotOf(town, lot)).toMatchObject({ owner: mara, custodian: COMMUNITY, trust: { for: mara, ended: true } });
    expect([lot, asked].map((one) => lotOf(town, one).offer)).toEqual([undefined, undefined]);
    const tables = town.tables(materialCustodyView);
    expect(tables.lot.get(lot)).toMatchObject({ owner: mara, custodian: COMMUNITY, inTrustFor: mara, transfer: null });
    expect([...tables.transfer.scan()].map(({ state }) => state)).toEqual(['lapsed', 'lapsed']);
  });

  test('the owner can give the lot up, or take it home unless a protocol keeps it in', async () => {
    const { town, mara, lot } = await withMara();
    const kept = await town.lot({ owner: mara, custodian: mara });
    await becomes(town, 'mara', 'left');
    await town.settle(...trustProcesses);
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: mara, passes: 'custody' });
    await town.does('mara', AcceptOffer, { lot, transfer });
    expect(lotOf(town, lot)).toMatchObject({ owner: mara, custodian: mara });
    expect(
      (await refusal(town.does('kaito', OfferCustody, { lot: await town.lot(), to: mara, passes: 'custody' }))).name,
    ).toBe('CannotHold');
    await town.enact('silk-stays', silkStays());
    expect((await refusal(town.does('kaito', OfferCustody, { lot: kept, to: mara, passes: 'custody' }))).name).toBe(
      'DeniedByProtocol',
    );
    expect((await refusal(town.does('nils', GiveUpOwnership, { lot: kept }))).name).toBe('NotYourLot');
    await town.does('mara', GiveUpOwnership, { lot: kept });
    expect(lotOf(town, kept)).toMatchObject({ owner: COMMUNITY, custodian: COMMUNITY });
    // Nothing is in trust any more for who has given it up.
    await becomes(town, 'mara', 'back');
    await town.settle(...trustProcesses);
    expect(lotOf(town, kept)).toMatchObject({ custodian: COMMUNITY });
  });
});

describe('when a holder is suspended', () => {
  test('the lot is held in trust, and returned when the member is reinstated', async () => {
    const { town, mara, lot } = await withMara();
    await becomes(town, 'mara', 'suspended');
    await town.settle(...trustProcesses);
    expect(lotOf(town, lot)).toMatchObject({ owner: mara, custodian: COMMUNITY });
    expect((await refusal(town.does('kaito', OfferCustody, { lot, to: idOf('nils'), passes: 'custody' }))).name).toBe(
      'HeldInTrust',
    );
    await becomes(town, 'mara', 'reinstated');
    await town.settle(...trustProcesses);
    expect(lotOf(town, lot)).toMatchObject({ owner: mara, custodian: mara });
    expect(lotOf(town, lot).trust).toBeUndefined();
    expect(town.tables(materialCustodyView).lot.get(lot)).toMatchObject({ custodian: mara, inTrustFor: null });
  });

  test('and then leaves, the lot is no longer kept for their return', async () => {
    const { town, lot } = await withMara();
    await becomes(town, 'mara', 'suspended');
    await town.settle(...trustProcesses);
    await becomes(town, 'mara', 'left');
    await town.settle(...trustProcesses);
    await town.does('kaito', OfferCustody, { lot, to: idOf('nils'), passes: 'custody' });
    expect(lotOf(town, lot).offer).toBeDefined();
  });
});

test('two services with the same obligation carry it out once', async () => {
  const town = await InMemoryTown.found({ voids: true });
  const mara = await town.member('mara');
  const lots = [await town.lot({ owner: mara, custodian: mara }), await town.lot({ owner: mara, custodian: mara })];
  const other = town.replica();
  await becomes(town, 'mara', 'left');
  await Promise.all([town.settle(...trustProcesses), town.settleOn(other, ...trustProcesses)]);
  await town.settle(...trustProcesses);
  expect(
    town
      .events('CustodyEntrusted')
      .map(({ data }) => (data as { lot: string }).lot)
      .toSorted(),
  ).toEqual(lots.toSorted());
  expect(town.events('HoldingsListed')).toHaveLength(1);
});

test('holdings are listed in batches, each lot once', async () => {
  const { town, mara } = await withMara();
  for (let n = 0; n < 4; n += 1) await town.lot({ owner: mara, custodian: mara });
  const tables = town.tables(materialCustodyView);
  const all = listAffectedLots(tables, mara).lots;
  expect(all).toHaveLength(5);
  expect(listAffectedLots(tables, mara, all[1]).lots).toEqual(all.slice(2));
});

test('a listing overtaken by a later change of standing stops, and the later listing covers the rest', () => {
  const part = (changedAt: number, lots: readonly string[], next?: string): HoldingsEvent => ({
    type: 'HoldingsListed',
    data: { person: 'mara', changedAt, lots, ...(next === undefined ? {} : { next }) },
  });
  const lists = given(holdingsListingDecider, part(7, ['a'], 'a'), part(9, ['a'], 'a'), { holdings: { lots: ['b'] } });
  const overtaken = lists
    .when('ListHoldings', { person: 'mara', changedAt: 7, after: 'a' }, { actor: SYSTEM_ACTOR })
    .then(part(7, []));
  expect(overtaken.state).toEqual({ changedAt: 9, upTo: 'a' });
  lists
    .when('ListHoldings', { person: 'mara', changedAt: 9, after: 'a' }, { actor: SYSTEM_ACTOR })
    .then(part(9, ['b']));
  lists
    .when('ListHoldings', { person: 'mara', changedAt: 9 }, { actor: SYSTEM_ACTOR })
    .thenRefused('HoldingsListedAlready');
});

/** What can happen, to whom, and which of what is owed is carried out before the next thing happens. */
const step = fc.record({
  who: fc.constantFrom('mara', 'nils'),
  what: fc.constantFrom('suspended', 'reinstated', 'left', 'back', 'offers', 'gives up'),
  settled: fc.nat(2),
});
const CAN: Readonly<Record<string, readonly string[]>> = {
  suspended: ['member'],
  reinstated: ['suspended'],
  left: ['member', 'suspended'],
  back: ['left'],
};

test('in any order of leaving, suspension and return: nothing is lost, no absent person holds another’s lot, and only owners give up ownership', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 14 }), async (steps) => {
      const { town, mara, lot } = await withMara();
      const nils = idOf('nils');
      const lots = [
        lot,
        await town.lot({ owner: nils, custodian: nils }),
        await town.lot({ owner: nils, custodian: mara }),
        await town.lot(),
      ];
      const standing: Record<string, string> = { mara: 'member', nils: 'member' };
      const owners = new Map(lots.map((one) => [one, lotOf(town, one).owner]));
      for (const [nth, { who, what, settled }] of steps.entries()) {
        const one = lots[nth % lots.length] as string;
        if (CAN[what]?.includes(standing[who] as string)) {
          await becomes(town, who, what as keyof typeof EVENTS);
          standing[who] = what === 'suspended' || what === 'left' ? what : 'member';
        } else if (what === 'gives up') {
          await town.does(who, GiveUpOwnership, { lot: one }).then(
            () => owners.set(one, COMMUNITY),
            () => undefined,
          );
        } else if (what === 'offers') {
          const to = who === 'mara' ? 'nils' : 'mara';
          const offered = await town
            .makes(who, OfferCustody, { lot: one, to: idOf(to), passes: 'custody' })
            .catch(() => undefined);
          if (offered !== undefined && nth % 2 === 0)
            await town.does(to, AcceptOffer, { lot: one, transfer: offered }).catch(() => undefined);
        }
        await town.settle(...trustProcesses.slice(0, settled));
      }
      await town.settle(...trustProcesses);
      const those = (wanted: string): string[] =>
        Object.entries(standing).flatMap(([name, is]) => (is === wanted ? [idOf(name)] : []));
      const here = [COMMUNITY, ...those('member')];
      for (const one of lots) {
        const { custodian, owner, offer, trust } = lotOf(town, one);
        // Who has left may have been given back what is the own.
        const mayHave = [...here, ...those('left').filter((person) => person === owner)];
        expect(mayHave).toContain(custodian);
        expect(owner).toBe(owners.get(one));
        if (offer) expect(mayHave).toContain(offer.to);
        if (trust) expect(here).not.toContain(trust.for);
      }
      expect(sumBalancesSync(town.tables(materialCustodyView), town.viewer('kaito')).balanced).toEqual([
        { material: 'biosilk', quantity: { amount: '50', unit: 'KGM' }, lots: 4 },
      ]);
    }),
    { numRuns: 40 },
  );
});
