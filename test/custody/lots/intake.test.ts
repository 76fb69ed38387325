// Adding materials to the catalogue, and registering lots.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { lotStream, materialCustodyView } from '#custody';
import { RegisterLot } from '#custody/lots/lot.commands.ts';
import { RegisterMaterial } from '#custody/lots/material.commands.ts';
import { COMMUNITY, InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
});

describe('the catalogue', () => {
  test('lists each material once', async () => {
    const again = town.does('kaito', RegisterMaterial, { material: 'biosilk', name: 'Another', productClass: 'x' });
    expect((await refusal(again)).name).toBe('MaterialAlreadyRegistered');
  });

  test('takes either a waste code or a product class', async () => {
    expect((await refusal(town.does('kaito', RegisterMaterial, { material: 'glass', name: 'Glass' }))).name).toBe(
      'NotClassified',
    );
    const both = { material: 'glass', name: 'Glass', wasteCode: '150107', productClass: 'cullet' };
    expect((await refusal(town.does('kaito', RegisterMaterial, both))).name).toBe('NotClassified');
  });

  test('is maintained by keepers and stewards', async () => {
    await town.member('zara');
    await town.member('iva', 'steward');
    const oil = { material: 'waste-oil', name: 'Waste oil', wasteCode: '130205*' };
    expect((await refusal(town.does('zara', RegisterMaterial, oil))).name).toBe('NotACataloguer');
    await town.does('iva', RegisterMaterial, oil);
    expect(town.tables(materialCustodyView).material.get('waste-oil')).toMatchObject({
      name: 'Waste oil',
      wasteCode: '130205*',
      productClass: null,
    });
  });
});

describe('intake', () => {
  test('records the material, amount, owner, holder, place and source', async () => {
    const lot = await town.lot({ quantity: { amount: '12.50', unit: 'KGM' }, ticket: 'W-17', location: 'Quay 4' });
    const [registered] = town.events('LotRegistered');
    expect(registered).toMatchObject({ stream: lotStream(lot), actor: idOf('kaito') });
    expect(registered?.data).toEqual({
      lot,
      material: 'biosilk',
      quantity: { amount: '12.5', unit: 'KGM' },
      method: 'weighed',
      ticket: 'W-17',
      owner: COMMUNITY,
      custodian: COMMUNITY,
      location: 'Quay 4',
      provenance: 'Quay 4',
      model: 'segregated',
    });
  });

  test('can be recorded by a keeper for anybody in the community', async () => {
    const zara = await town.member('zara');
    const works = await town.party('works', 'facility');
    await town.lot({ custodian: zara, owner: zara });
    await town.lot({ custodian: works });
  });

  test('can be recorded by a custodian’s own people, but only for that custodian', async () => {
    const zara = await town.member('zara');
    const mo = await town.member('mo');
    const works = await town.party('works', 'facility');
    await town.lot({ custodian: zara, owner: zara }, 'zara');
    await town.lot({ custodian: works }, 'works-agent');
    expect((await refusal(town.lot({ custodian: mo, owner: mo }, 'zara'))).name).toBe('MayNotTakeIn');
    expect((await refusal(town.lot({}, 'zara'))).name).toBe('MayNotTakeIn');
    expect((await refusal(town.lot({ custodian: works }, 'zara'))).name).toBe('MayNotTakeIn');
  });

  test('cannot be recorded by outsiders, even for themselves', async () => {
    const meridian = await town.party('meridian', 'external');
    const carts = await town.party('carts', 'carrier');
    expect((await refusal(town.lot({ custodian: meridian, owner: meridian }, 'meridian-agent'))).name).toBe(
      'MayNotTakeIn',
    );
    expect((await refusal(town.lot({ custodian: carts }, 'carts-agent'))).name).toBe('MayNotTakeIn');
  });

  test('cannot register a holding that a protocol forbids', async () => {
    const meridian = await town.party('meridian', 'external');
    await town.enact('silk-protocol', silkStays());
    for (const hands of [{ owner: meridian }, { custodian: meridian }]) {
      const refused = await refusal(town.lot(hands));
      expect(refused.name).toBe('DeniedByProtocol');
      expect(refused.details).toMatchObject({
        clauses: [{ protocol: 'silk-protocol', clause: 'silk' }],
        charterRevision: 2,
      });
    }
    await town.lot({ material: 'pet-flakes', custodian: meridian });
  });

  test('needs a catalogued material and a custodian who can hold it', async () => {
    expect((await refusal(town.lot({ material: 'unobtainium' }))).name).toBe('NotInTheCatalogue');
    expect((await refusal(town.lot({ owner: idOf('nobody') }))).name).toBe('CannotHold');
    expect((await refusal(town.lot({ custodian: idOf('nobody') }))).name).toBe('CannotHold');
  });

  test('needs an amount above zero', async () => {
    expect((await refusal(town.lot({ quantity: { amount: '0.000', unit: 'KGM' } }))).name).toBe('NothingThere');
  });

  test('is weighed for mass, counted for pieces, and marked if estimated', async () => {
    expect((await refusal(town.lot({ quantity: { amount: '3', unit: 'H87' } }))).name).toBe('MethodDoesNotFit');
    expect((await refusal(town.lot({ method: 'counted' }))).name).toBe('MethodDoesNotFit');
    await town.lot({ quantity: { amount: '3', unit: 'H87' }, method: 'counted' });
    await town.lot({ quantity: { amount: '3.25', unit: 'MTQ' }, method: 'estimated' });
  });

  test('recorded on behalf of a party must involve that party', async () => {
    const works = await town.party('works', 'facility');
    await town.party('mill', 'facility');
    const whole = {
      material: 'biosilk',
      custodian: works,
      owner: COMMUNITY,
      quantity: { amount: '1', unit: 'KGM' as const },
      method: 'weighed' as const,
      location: 'Mill',
      provenance: 'Quay',
      model: 'segregated' as const,
    };
    const refused = town.does('works-agent', RegisterLot, whole, { onBehalfOf: idOf('mill') });
    expect((await refusal(refused)).name).toBe('InAnotherName');
    await town.does('works-agent', RegisterLot, whole, { onBehalfOf: works });
    expect(town.events('LotRegistered')).toMatchObject([{ onBehalfOf: works }]);
  });
});
