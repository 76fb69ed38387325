// Searching for lots, and each lot's chain of custody.
import { beforeEach, describe, expect, test } from '@jest/globals';
import {
  sumBalancesSync,
  chainOfCustody,
  searchLots,
  publicLotFactsOf,
  materialCustodyView,
  type LotSearch,
} from '#custody';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  GiveUpOwnership,
  OfferCustody,
} from '#custody/lots/lot.commands.ts';
import { RegisterMaterial } from '#custody/lots/material.commands.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER } from '../in-memory-town.ts';

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['zara', 'mo']) await town.member(name);
  await town.party('works', 'facility');
  await town.party('meridian', 'external');
});

const found = (name: string, asked: LotSearch & { readonly after?: string; readonly limit?: number } = {}) =>
  searchLots(town.tables(materialCustodyView), town.viewer(name), asked);
const keys = (...of: Parameters<typeof found>): string[] => found(...of).rows.map(({ key }) => key);

describe('lots are found', () => {
  test('by label number, by full id, and by words from the material, source or place', async () => {
    const silk = await town.lot({ provenance: 'Storm wrack', location: 'East yard' });
    const flakes = await town.lot({ material: 'pet-flakes', provenance: 'The repair cafés' });
    const first = silk.slice(0, 4);
    const second = silk.slice(4, 8);
    for (const search of [
      `${first} ${second}`,
      `${first}${second}`,
      `${first.toUpperCase()}-${second}`,
      silk,
      'storm',
      'east ya',
      'biosilk',
    ])
      expect([search, keys('zara', { search })]).toEqual([search, [silk]]);
    expect(keys('zara', { search: 'cafes' })).toEqual([flakes]);
    expect(keys('zara', { search: 'nowhere' })).toEqual([]);
  });

  test('by their material’s name or waste code, without matching a similar code', async () => {
    await town.does('kaito', RegisterMaterial, { material: 'glass', name: 'Altglas, grün', wasteCode: '150107' });
    await town.does('kaito', RegisterMaterial, { material: 'glass-wool', name: 'Dämmwolle', wasteCode: '170603*' });
    const bottles = await town.lot({ material: 'glass', location: 'Nordhalle' });
    const wool = await town.lot({ material: 'glass-wool', location: 'Nordhalle' });
    for (const search of ['15 01 07', '150107', 'halle  GRUEN', 'halle 15 01 07', 'alt glas'])
      expect([search, keys('zara', { search })]).toEqual([search, [bottles]]);
    for (const search of ['17 06 03*', 'wolle']) expect([search, keys('zara', { search })]).toEqual([search, [wool]]);
    expect(keys('zara', { search: '15 01 01' })).toEqual([]);
  });

  test('by all filters combined, newest first, with totals across all pages', async () => {
    const stored: string[] = [];
    for (let n = 0; n < 5; n += 1)
      stored.push(await town.lot({ custodian: idOf('mo'), provenance: n === 2 ? 'Elsewhere' : 'Quay 4' }));
    await town.lot({ custodian: idOf('mo'), owner: idOf('mo') });
    const asked = { custodian: idOf('mo'), owner: COMMUNITY, search: 'quay' };
    const wanted = stored.toSpliced(2, 1).toReversed();
    const first = found('zara', { ...asked, limit: 3 });
    expect([...first.rows.map(({ key }) => key), ...keys('zara', { ...asked, after: first.next as string })]).toEqual(
      wanted,
    );
    expect(sumBalancesSync(town.tables(materialCustodyView), town.viewer('zara'), asked)).toEqual({
      balanced: [{ material: 'biosilk', quantity: { amount: '50', unit: 'KGM' }, lots: 4 }],
      unbalanced: [],
    });
  });

  test('by non-members only among lots they own, hold or are offered, each listed once', async () => {
    const owned = await town.lot({ owner: idOf('meridian'), custodian: idOf('meridian') });
    const offered = await town.lot({ material: 'pet-flakes' });
    await town.lot();
    await town.does('kaito', OfferCustody, { lot: offered, to: idOf('meridian'), passes: 'custody' });
    expect(keys('meridian-agent').toSorted()).toEqual([owned, offered].toSorted());
    expect(keys('meridian-agent', { search: 'pet' })).toEqual([offered]);
    const first = found('meridian-agent', { limit: 1 });
    expect(
      [...first.rows, ...found('meridian-agent', { limit: 1, after: first.next as string }).rows].map(({ key }) => key),
    ).toEqual(keys('meridian-agent'));
    expect(found('meridian-agent', { limit: 2 }).next).toBeUndefined();
    expect(
      sumBalancesSync(town.tables(materialCustodyView), town.viewer('meridian-agent')).balanced.map(({ lots }) => lots),
    ).toEqual([1, 1]);
    expect(keys('works-agent')).toEqual([]);
  });
});

describe('the chain of custody', () => {
  const chain = (lot: string, name: string) => chainOfCustody(town.tables(materialCustodyView), town.viewer(name), lot);

  test('lists the intake and every handover with who signed, but no unaccepted offers', async () => {
    const lot = await town.lot();
    const declined = await town.makes('kaito', OfferCustody, { lot, to: idOf('mo'), passes: 'custody' });
    await town.does('mo', DeclineOffer, { lot, transfer: declined });
    const transfer = await town.makes('kaito', OfferCustody, {
      lot,
      to: idOf('works'),
      passes: 'ownership-and-custody',
    });
    await town.does('zara', ConfirmTransfer, { lot, transfer });
    await town.does('works-agent', AcceptOffer, { lot, transfer });
    const at = MIDSUMMER;
    expect(chain(lot, 'zara')).toMatchObject([
      {
        how: 'taken-in',
        from: null,
        custodian: COMMUNITY,
        owner: COMMUNITY,
        formerOwner: null,
        by: idOf('kaito'),
        offeredBy: null,
        at,
      },
      {
        how: 'handed-over',
        from: COMMUNITY,
        custodian: idOf('works'),
        owner: idOf('works'),
        formerOwner: COMMUNITY,
        by: idOf('works-agent'),
        offeredBy: idOf('kaito'),
        confirmedBy: [idOf('zara')],
        transfer,
        at,
      },
    ]);
  });

  test('shows non-members only the handovers they took part in', async () => {
    const lot = await town.lot();
    for (const [from, to] of [
      ['kaito', 'meridian'],
      ['meridian-agent', 'works'],
      ['works-agent', 'mo'],
    ] as const) {
      const transfer = await town.makes(from, OfferCustody, { lot, to: idOf(to), passes: 'custody' });
      await town.does(to === 'mo' ? 'mo' : `${to}-agent`, AcceptOffer, { lot, transfer });
    }
    const seen = (name: string) => chain(lot, name).map(({ custodian }) => custodian);
    expect([seen('zara').length, seen('meridian-agent'), seen('nobody')]).toEqual([
      4,
      [idOf('meridian'), idOf('works')],
      [],
    ]);
  });

  test('includes an owner giving up a lot', async () => {
    const lot = await town.lot({ owner: idOf('zara') });
    await town.does('zara', GiveUpOwnership, { lot });
    expect(chain(lot, 'mo').at(-1)).toMatchObject({
      how: 'given-up',
      owner: COMMUNITY,
      formerOwner: idOf('zara'),
      custodian: COMMUNITY,
      by: idOf('zara'),
    });
  });
});

test('a label tells anybody who owns a lot and who is responsible for it', async () => {
  const lot = await town.lot({ owner: idOf('zara'), custodian: idOf('works') });
  expect(publicLotFactsOf(town.tables(materialCustodyView), lot)).toEqual({
    owner: idOf('zara'),
    custodian: idOf('works'),
  });
  expect(publicLotFactsOf(town.tables(materialCustodyView), idOf('no lot'))).toBeUndefined();
});
