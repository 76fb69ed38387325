// How clauses restrict a transfer: who may carry the material, who may accept it, and who has to confirm.
import { beforeEach, describe, expect, test } from '@jest/globals';
import type { Clause } from '#community';
import { materialCustodyView } from '#custody';
import { AcceptOffer, ConfirmTransfer, OfferCustody, RegisterLot, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { InMemoryTown, idOf, refusal, silkStays } from '../in-memory-town.ts';

let town: InMemoryTown;
let zara: string;
let mo: string;
let lot: string;
beforeEach(async () => {
  town = await InMemoryTown.found();
  zara = await town.member('zara');
  mo = await town.member('mo');
  lot = await town.lot({ owner: zara, custodian: zara }, 'zara');
});

const offer = (to: string, rest: Partial<OfferCustody> = {}): Promise<string> =>
  town.makes('zara', OfferCustody, { lot, to, passes: 'custody', ...rest });
const taking = (by: string, transfer: string) => town.does(by, AcceptOffer, { lot, transfer });
const confirming = (by: string, transfer: string) => town.does(by, ConfirmTransfer, { lot, transfer });
const deniedBy = async (act: Promise<unknown>): Promise<unknown> => {
  const { name, details } = await refusal(act);
  return name === 'DeniedByProtocol' ? (details['clauses'] as { clause: string }[]).map(({ clause }) => clause) : name;
};

describe('an untouchable clause with a listed carrier', () => {
  test('lets only that carrier carry material it does not own', async () => {
    const carts = await town.party('carts', 'carrier');
    const others = await town.party('others', 'carrier');
    await town.enact('silk-stays', silkStays({ carriers: [carts] }));
    expect(await deniedBy(offer(others))).toEqual(['silk']);
    expect(await deniedBy(offer(carts, { passes: 'ownership-and-custody' }))).toEqual(['silk']);
    await town.does('carts-agent', RequestMaterial, { party: carts, lot, purpose: 'To the looms' });
    await taking('carts-agent', await offer(carts));
    expect(town.tables(materialCustodyView).lot.get(lot)).toMatchObject({ owner: zara, custodian: carts });
  });

  test('does not let the carrier register itself as owner', async () => {
    const carts = await town.party('carts', 'carrier');
    await town.enact('silk-stays', silkStays({ carriers: [carts] }));
    expect(await deniedBy(town.lot({ owner: carts, custodian: carts }))).toEqual(['silk']);
    expect(await deniedBy(town.lot({ owner: carts }))).toEqual(['silk']);
    await town.lot({ custodian: carts });
  });
});

test('a party with a mandate can acquire material while the mandating protocol is in force', async () => {
  const museum = await town.party('museum', 'external');
  await town.enact('silk-stays', silkStays({ mandates: [{ party: museum, protocol: 'exhibition' }] }));
  expect(await deniedBy(offer(museum))).toEqual(['silk']);
  await town.enact('exhibition');
  await taking('museum-agent', await offer(museum));
  expect(town.events('OfferDenied')).toHaveLength(1);
});

describe('a certified-keepers clause', () => {
  const byKeepers: Clause = { kind: 'certified-keeper', id: 'hands', materials: ['biosilk'], roles: ['keeper'] };

  test('lets nobody else accept the material', async () => {
    await town.member('kira', 'keeper');
    await town.enact('trained-hands', byKeepers);
    const transfer = await offer(mo);
    expect(await deniedBy(taking('mo', transfer))).toEqual(['hands']);
    await town.does('zara', WithdrawOffer, { lot, transfer });
    await taking('kira', await offer(idOf('kira')));
    expect(await deniedBy(town.lot({ owner: mo, custodian: mo }, 'mo'))).toEqual(['hands']);
    await town.lot({ owner: mo, custodian: mo, material: 'pet-flakes' }, 'mo');
    await town.lot({ owner: mo, custodian: mo });
  });

  test('records no siphon attempt, since it does not keep a party out', async () => {
    await town.party('carts', 'carrier');
    await town.enact('trained-hands', byKeepers);
    const transfer = await offer(idOf('carts'));
    expect(await deniedBy(taking('carts-agent', transfer))).toEqual(['hands']);
    expect(town.events('SiphonAttempted')).toHaveLength(0);
    await town.enact('silk-stays', silkStays());
    expect(await deniedBy(taking('carts-agent', transfer))).toEqual(['hands', 'silk']);
    expect(town.events('SiphonAttempted')).toMatchObject([
      { data: { clauses: [{ clause: 'hands' }, { clause: 'silk' }] } },
    ]);
  });

  test('lets excepted parties handle the material themselves', async () => {
    const works = await town.party('works', 'facility');
    await town.enact('trained-hands', { ...byKeepers, exceptions: [works] });
    await taking('works-agent', await offer(works));
    await town.does('works-agent', RegisterLot, {
      material: 'biosilk',
      quantity: { amount: '1', unit: 'KGM' },
      method: 'weighed',
      owner: zara,
      custodian: works,
      location: 'Works',
      provenance: 'Spun',
      model: 'segregated',
    });
  });
});

describe('a two-person clause', () => {
  beforeEach(() =>
    town.enact('never-alone', { kind: 'two-person', id: 'two', materials: ['biosilk'], second: 'keeper' }),
  );

  test('lets nobody accept the material alone, whoever offered it', async () => {
    const transfer = await offer(mo);
    expect(await deniedBy(taking('mo', transfer))).toEqual(['two']);
    await confirming('kaito', transfer);
    await taking('mo', transfer);
    expect(town.tables(materialCustodyView).transfer.get(transfer)).toMatchObject({
      state: 'accepted',
      confirmedBy: [idOf('kaito')],
    });
  });

  test('needs a second person who has the required role and neither offered nor accepts the lot', async () => {
    const transfer = await offer(mo);
    expect(await deniedBy(confirming('zara', transfer))).toBe('OwnOffer');
    await confirming('mo', transfer);
    expect(await deniedBy(confirming('mo', transfer))).toBe('ConfirmedAlready');
    await town.member('iris');
    await confirming('iris', transfer);
    expect(await deniedBy(taking('mo', transfer))).toEqual(['two']);
    await town.party('carts', 'carrier');
    expect(await deniedBy(confirming('carts-agent', transfer))).toBe('MayNotConfirm');
    expect(await deniedBy(town.does('kaito', ConfirmTransfer, { lot, transfer }, { onBehalfOf: mo }))).toBe(
      'InAnotherName',
    );
  });

  test('a keeper who accepts needs another keeper to confirm', async () => {
    const kira = await town.member('kira', 'keeper');
    const transfer = await offer(kira);
    await confirming('kira', transfer);
    expect(await deniedBy(taking('kira', transfer))).toEqual(['two']);
    await confirming('kaito', transfer);
    await taking('kira', transfer);
  });

  test('a confirmation covers one offer, and the next offer needs its own', async () => {
    const first = await offer(mo);
    await confirming('kaito', first);
    await town.does('zara', WithdrawOffer, { lot, transfer: first });
    expect(await deniedBy(confirming('kaito', first))).toBe('NoSuchOffer');
    expect(await deniedBy(taking('mo', await offer(mo)))).toEqual(['two']);
  });

  test('other materials pass as before', async () => {
    lot = await town.lot({ owner: zara, custodian: zara, material: 'pet-flakes' }, 'zara');
    await taking('mo', await offer(mo));
  });
});
