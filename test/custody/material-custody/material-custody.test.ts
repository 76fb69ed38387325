// The custody view: owners, holders, places and amounts, now and in the past, limited to what the reader may see.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { PUBLIC } from '#community';
import {
  sumBalancesSync,
  stockFlows,
  lotById,
  listLots,
  totalMassOfFlows,
  materialCustodyView,
  listMaterials,
  requestById,
  listRequests,
  transferById,
  listTransfers,
  type Balances,
  type CustodyTables,
  type LotFilter,
} from '#custody';
import { AcceptOffer, DeclineOffer, OfferCustody, WithdrawOffer } from '#custody/lots/lot.commands.ts';
import { DeclineRequest, RequestMaterial } from '#custody/lots/request.commands.ts';
import { type Quantity, type Unit } from '#kernel';
import type { Page } from '#runtime';
import { catalogue } from '#registry.ts';
import { onDisk, type ViewOnDisk } from '../../defence/defence-log/view-files.ts';
import { COMMUNITY, InMemoryTown, idOf, MIDSUMMER } from '../in-memory-town.ts';
import { agentOf, History, HOLDERS, totalsOf, type World } from '../histories.ts';

const views: ViewOnDisk<typeof materialCustodyView.tables>[] = [];
afterEach(() => views.splice(0).forEach((view) => view.remove()));

/** Builds the view on disk from the town's whole log. */
function built(town: InMemoryTown): ViewOnDisk<typeof materialCustodyView.tables> {
  const view = onDisk(materialCustodyView, town.log, catalogue);
  views.push(view);
  return view;
}

function all<R extends { readonly key: string }>(read: (after?: string) => Page<R>): string[] {
  const keys: string[] = [];
  for (let page = read(); ; page = read(page.next)) {
    keys.push(...page.rows.map(({ key }) => key));
    if (page.next === undefined) return keys;
  }
}

async function people(): Promise<InMemoryTown> {
  const town = await InMemoryTown.found();
  for (const name of ['zara', 'mo']) await town.member(name);
  await town.member('anke', 'auditor');
  for (const [name, kind] of [
    ['works', 'facility'],
    ['carts', 'carrier'],
    ['meridian', 'external'],
    ['aurelia', 'external'],
  ] as const)
    await town.party(name, kind);
  return town;
}

describe('a lot', () => {
  let town: InMemoryTown;
  let lot: string;
  beforeEach(async () => {
    town = await people();
    lot = await town.lot({ owner: idOf('zara'), custodian: COMMUNITY, instrument: 'Scale 3', ticket: 'T-17' });
  });

  test('is shown with its contents, how they were measured, its owner, its custodian and its place', () => {
    expect(built(town).tables().lot.get(lot)).toEqual({
      key: lot,
      number: lot.slice(0, 8),
      since: town.log.head().position,
      material: 'biosilk',
      amount: '12.5',
      unit: 'KGM',
      method: 'weighed',
      instrument: 'Scale 3',
      ticket: 'T-17',
      owner: idOf('zara'),
      custodian: COMMUNITY,
      inTrustFor: null,
      place: null,
      container: null,
      mergedInto: null,
      madeOf: null,
      location: 'Common store',
      provenance: 'Quay 4',
      model: 'segregated',
      transfer: null,
      offeredTo: null,
      requests: [],
      heldFrom: MIDSUMMER,
      limitsFrom: MIDSUMMER,
      leaveBy: null,
      overdue: null,
    });
  });

  test('shows its place and holder as of any past moment', async () => {
    const heads = [town.log.head().position];
    const mark = (): number => heads.push(town.log.head().position);
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: idOf('carts'), passes: 'custody' });
    mark();
    await town.does('carts-agent', AcceptOffer, { lot, transfer, location: 'On the road' });
    mark();
    const on = await town.makes('carts-agent', OfferCustody, { lot, to: idOf('zara'), passes: 'custody' });
    await town.does('zara', AcceptOffer, { lot, transfer: on, location: 'Zara’s shed' });
    mark();
    const given = await town.makes('zara', OfferCustody, { lot, to: idOf('mo'), passes: 'ownership-and-custody' });
    await town.does('mo', AcceptOffer, { lot, transfer: given });
    mark();
    const view = built(town);
    const then = heads.map((head) => {
      const { owner, custodian, location, offeredTo } = view.tables(head).lot.get(lot) ?? {};
      return [owner, custodian, location, offeredTo];
    });
    const [zara, mo, carts] = ['zara', 'mo', 'carts'].map(idOf);
    expect(then).toEqual([
      [zara, COMMUNITY, 'Common store', null],
      [zara, COMMUNITY, 'Common store', carts],
      [zara, carts, 'On the road', null],
      [zara, zara, 'Zara’s shed', null],
      [mo, mo, 'Zara’s shed', null],
    ]);
    expect(view.tables((heads[0] as number) - 1).lot.get(lot)).toBeUndefined();
    const held = (who: string, head: number | undefined) =>
      listLots(view.tables(head), town.viewer('zara'), { custodian: idOf(who) }).rows.map(({ key }) => key);
    expect([held('carts', heads[1]), held('carts', heads[2]), held('carts', heads[3]), held('mo', heads[4])]).toEqual([
      [],
      [lot],
      [],
      [lot],
    ]);
  });

  test('is shown to members and auditors, and to others while they own it, hold it or are offered it', async () => {
    const sees = (name: string): boolean =>
      lotById(town.tables(materialCustodyView), town.viewer(name), lot) !== undefined;
    const who = (): string[] =>
      ['zara', 'mo', 'anke', 'works-agent', 'carts-agent', 'meridian-agent', 'nobody'].filter(sees);
    const members = ['zara', 'mo', 'anke'];
    expect(who()).toEqual(members);
    const declined = await town.makes('kaito', OfferCustody, { lot, to: idOf('works'), passes: 'custody' });
    expect(who()).toEqual([...members, 'works-agent']);
    await town.does('works-agent', DeclineOffer, { lot, transfer: declined });
    expect(who()).toEqual(members);
    const accepted = await town.makes('kaito', OfferCustody, { lot, to: idOf('carts'), passes: 'custody' });
    await town.does('carts-agent', AcceptOffer, { lot, transfer: accepted });
    expect(who()).toEqual([...members, 'carts-agent']);
    await town.remove('carts-agent', 'carts');
    expect(who()).toEqual(members);
    expect(lotById(town.tables(materialCustodyView), PUBLIC, lot)).toBeUndefined();
    expect(lotById(town.tables(materialCustodyView), town.viewer('zara'), idOf('no lot'))).toBeUndefined();
  });

  test('shows its transfers and requests only to members and the parties involved', async () => {
    const request = await town.makes('meridian-agent', RequestMaterial, {
      party: idOf('meridian'),
      lot,
      purpose: 'Samples',
    });
    const transfer = await town.makes('kaito', OfferCustody, { lot, to: idOf('carts'), passes: 'custody' });
    await town.does('kaito', WithdrawOffer, { lot, transfer });
    await town.does('kaito', DeclineRequest, { request });
    const tables = town.tables(materialCustodyView);
    const seen = (name: string) => {
      const viewer = town.viewer(name);
      const found = [listTransfers(tables, viewer, { lot }), listRequests(tables, viewer, { lot })].map(
        ({ rows }) => rows.length,
      );
      expect(
        [transferById(tables, viewer, transfer), requestById(tables, viewer, request)].map((row) => (row ? 1 : 0)),
      ).toEqual(found);
      return found;
    };
    expect(
      Object.fromEntries(
        ['mo', 'anke', 'carts-agent', 'meridian-agent', 'aurelia-agent', 'works-agent', 'nobody'].map((name) => [
          name,
          seen(name),
        ]),
      ),
    ).toEqual({
      mo: [1, 1],
      anke: [1, 1],
      'carts-agent': [1, 0],
      'meridian-agent': [0, 1],
      'aurelia-agent': [0, 0],
      'works-agent': [0, 0],
      nobody: [0, 0],
    });
    expect(listTransfers(tables, town.viewer('mo'), { lot }).rows).toMatchObject([
      {
        key: transfer,
        from: COMMUNITY,
        owner: idOf('zara'),
        to: idOf('carts'),
        state: 'withdrawn',
        offeredBy: idOf('kaito'),
        offeredAt: MIDSUMMER,
        settledBy: idOf('kaito'),
      },
    ]);
    expect(listRequests(tables, town.viewer('mo'), { lot }).rows).toMatchObject([
      {
        key: request,
        party: idOf('meridian'),
        holder: COMMUNITY,
        state: 'declined',
        requestedBy: idOf('meridian-agent'),
      },
    ]);
  });
});

describe('lists of a full store', () => {
  let town: InMemoryTown;
  let view: ViewOnDisk<typeof materialCustodyView.tables>;
  let tables: CustodyTables;
  const stored: {
    readonly key: string;
    readonly owner: string;
    readonly custodian: string;
    readonly material: string;
  }[] = [];
  beforeAll(async () => {
    town = await people();
    for (let n = 0; n < 60; n += 1) {
      const owner = [idOf('zara'), COMMUNITY][n % 2] as string;
      const custodian = [COMMUNITY, idOf('works'), idOf('mo')][n % 3] as string;
      const material = ['biosilk', 'pet-flakes'][Math.trunc(n / 6) % 2] as string;
      stored.push({ key: await town.lot({ owner, custodian, material }), owner, custodian, material });
    }
    view = onDisk(materialCustodyView, town.log, catalogue);
    tables = view.tables();
  });
  afterAll(() => view.remove());
  const wanted = (filter: LotFilter, upTo = stored.length): string[] =>
    stored
      .slice(0, upTo)
      .filter((one) => Object.entries(filter).every(([column, value]) => one[column as keyof typeof one] === value))
      .map(({ key }) => key);

  const filters: LotFilter[] = [
    {},
    { custodian: idOf('works') },
    { owner: COMMUNITY },
    { material: 'pet-flakes' },
    { custodian: idOf('mo'), owner: idOf('zara') },
    { custodian: COMMUNITY, material: 'biosilk' },
    { owner: idOf('zara'), material: 'pet-flakes' },
    { custodian: idOf('works'), owner: COMMUNITY, material: 'biosilk' },
    { custodian: idOf('nobody') },
    { owner: idOf('zara'), material: 'no-such' },
  ];

  test.each([1, 4, 7, 500])(
    'filter by holder, owner and material in any combination: each lot once, in intake order, %i at a time',
    (limit) => {
      for (const filter of filters) {
        expect(all((after) => listLots(tables, town.viewer('zara'), { ...filter, after, limit }))).toEqual(
          wanted(filter),
        );
      }
    },
  );

  test('with a single filter come in full pages', () => {
    for (const filter of filters.slice(0, 4)) {
      const page = listLots(tables, town.viewer('zara'), { ...filter, limit: 9 });
      expect([page.rows.length, page.next === undefined]).toEqual([9, false]);
    }
  });

  test('can be read as of any past moment, and so can the totals', () => {
    const intake = town.events('LotRegistered').map(({ position }) => position);
    for (const upTo of [0, 1, 13, 59]) {
      const then = view.tables((intake[upTo] as number) - 1);
      for (const filter of filters) {
        expect(all((after) => listLots(then, town.viewer('zara'), { ...filter, after, limit: 7 }))).toEqual(
          wanted(filter, upTo),
        );
        expect(
          sumBalancesSync(then, town.viewer('zara'), filter).balanced.reduce((sum, { lots: n }) => sum + n, 0),
        ).toBe(wanted(filter, upTo).length);
      }
    }
  });

  test('show a non-member only what they hold or own, whatever the filter', () => {
    const agent = town.viewer('works-agent');
    expect(all((after) => listLots(tables, agent, { after, limit: 5 }))).toEqual(wanted({ custodian: idOf('works') }));
    expect(all((after) => listLots(tables, agent, { owner: COMMUNITY, after, limit: 5 }))).toEqual(
      wanted({ custodian: idOf('works'), owner: COMMUNITY }),
    );
    expect(all((after) => listLots(tables, agent, { custodian: idOf('mo'), after, limit: 5 }))).toEqual([]);
    expect(sumBalancesSync(tables, agent).balanced.map(({ material, lots: n }) => [material, n])).toEqual([
      ['biosilk', 10],
      ['pet-flakes', 10],
    ]);
    for (const viewer of [PUBLIC, town.viewer('nobody'), town.viewer('meridian-agent')]) {
      expect(all((after) => listLots(tables, viewer, { after, limit: 500 }))).toEqual([]);
      expect(sumBalancesSync(tables, viewer)).toEqual({ balanced: [], unbalanced: [] });
    }
  });

  test('of the catalogue are public', () => {
    expect(listMaterials(tables).rows).toMatchObject([
      { key: 'biosilk', name: 'Biosilk', wasteCode: null, productClass: 'grown textile' },
      { key: 'pet-flakes', name: 'PET flakes', wasteCode: '150102', productClass: null },
    ]);
  });
});

describe('totals', () => {
  const total = (sums: Balances['balanced']) =>
    sums.map(({ material, quantity, lots: n }) => [material, quantity.amount, quantity.unit, n]);
  const method = (unit: string) =>
    (unit === 'H87' ? 'counted' : ['LTR', 'MTQ'].includes(unit) ? 'estimated' : 'weighed') as 'weighed';
  async function stock(...quantities: readonly (readonly [string, Unit, material?: string])[]): Promise<Balances> {
    const town = await people();
    for (const [amount, unit, material = 'biosilk'] of quantities)
      await town.lot({ quantity: { amount, unit }, method: method(unit), material });
    return sumBalancesSync(built(town).tables(), town.viewer('zara'));
  }

  test('are exact, in kilograms, whatever unit was used for weighing', async () => {
    const { balanced, unbalanced } = await stock(
      ['0.1', 'KGM'],
      ['0.2', 'KGM'],
      ['1.5', 'TNE'],
      ['0.000000001', 'GRM'],
      ['999999999999999.999999999', 'TNE'],
      ['3', 'GRM', 'pet-flakes'],
    );
    expect(total(balanced)).toEqual([
      ['biosilk', '1000000000000001500.299999000001', 'KGM', 5],
      ['pet-flakes', '0.003', 'KGM', 1],
    ]);
    expect(unbalanced).toEqual([]);
  });

  test('list litres and pieces separately, and never guess a conversion to mass', async () => {
    const { balanced, unbalanced } = await stock(
      ['5', 'LTR'],
      ['0.25', 'MTQ'],
      ['7', 'H87'],
      ['1', 'KGM'],
      ['2', 'H87', 'pet-flakes'],
    );
    expect(total(balanced)).toEqual([['biosilk', '1', 'KGM', 1]]);
    expect(total(unbalanced)).toEqual([
      ['biosilk', '7', 'H87', 1],
      ['biosilk', '255', 'LTR', 2],
      ['pet-flakes', '2', 'H87', 1],
    ]);
  });

  test('of an empty store are empty', async () => {
    expect(await stock()).toEqual({ balanced: [], unbalanced: [] });
  });
});

describe('for any history', () => {
  const quantities = (sums: Balances) =>
    [...sums.balanced, ...sums.unbalanced].map(({ material, quantity, lots: n }) => ({ material, quantity, lots: n }));

  test('the view matches a simple model at every moment, and only intake changes the total', async () => {
    await fc.assert(
      fc.property(History.acts, async (acts) => {
        const history = await History.play(acts);
        const { town, moments } = history;
        const view = onDisk(materialCustodyView, town.log, catalogue);
        try {
          const member = town.viewer('zara');
          for (const { position, world } of moments) {
            const tables = view.tables(position);
            const { rows } = listLots(tables, member, { limit: 500 });
            expect(
              rows.map((row) => [
                row.key,
                row.material,
                row.owner,
                row.custodian,
                row.location,
                row.transfer,
                row.offeredTo,
                row.requests,
              ]),
            ).toEqual(
              world.lots.map(({ id, material, owner, custodian, location, offer, asked }) => [
                id,
                material,
                owner,
                custodian,
                location,
                offer?.transfer ?? null,
                offer?.to ?? null,
                asked,
              ]),
            );
            expect(
              [...tables.transfer.scan()].map(({ key, from, owner, to, state }) => [key, [from, owner, to], state]),
            ).toEqual(world.transfers.map(({ id, ends, state }) => [id, ends, state]));
            expect(
              [...tables.request.scan()].map(({ key, party, holder, state }) => [key, party, holder, state]),
            ).toEqual(world.requests.map(({ id, party, holder, state }) => [id, party, holder, state]));
            const ours = world.lots.filter(({ owner }) => ![idOf('carts'), idOf('meridian')].includes(owner));
            expect(quantities(sumBalancesSync(tables, member))).toEqual(totalsOf(ours));
            inStock(tables, world.lots);
            for (const holder of position % 3 === 0 ? HOLDERS : []) {
              for (const filter of [
                { custodian: holder.id },
                { owner: holder.id },
                { custodian: holder.id, material: 'biosilk' },
              ]) {
                expect(quantities(sumBalancesSync(tables, member, filter))).toEqual(
                  totalsOf(
                    world.lots.filter((lot) =>
                      Object.entries(filter).every(([column, value]) => lot[column as 'owner'] === value),
                    ),
                  ),
                );
              }
            }
          }
          conserved(view.tables(), history.taken, town);
          seenByHolders(view.tables(), history);
        } finally {
          view.remove();
        }
      }),
      { numRuns: 25 },
    );
  });

  /** Checks that the running sums match the lots: overall, by holder and by source. */
  function inStock(tables: CustodyTables, of: World['lots']): void {
    const kept = (
      rows: Iterable<{
        readonly material: string;
        readonly amount: string;
        readonly unit: string;
        readonly lots: number;
      }>,
    ): string[] =>
      [...rows].map(({ material, amount, unit, lots: n }) => `${material}: ${amount} ${unit} in ${n}`).toSorted();
    const added = (some: World['lots']): string[] =>
      totalsOf(some)
        .map(({ material, quantity, lots: n }) => `${material}: ${quantity.amount} ${quantity.unit} in ${n}`)
        .toSorted();
    expect(kept(tables.stock.scan())).toEqual(added(of));
    expect(kept(tables.source.scan())).toEqual(added(of));
    const parties = HOLDERS.filter(({ kind }) => kind !== 'member').map(({ id }) => id);
    for (const id of parties)
      expect(kept(tables.holding.scan({ custodian: id }))).toEqual(
        added(of.filter(({ custodian }) => custodian === id)),
      );
    // Members have no running sums, so their balances are checked through the query.
    for (const { id } of HOLDERS) {
      const balanced = quantities(sumBalancesSync(tables, { ...PUBLIC, member: true }, { custodian: id }));
      expect(balanced.map(({ material, quantity }) => [material, quantity])).toEqual(
        totalsOf(of.filter(({ custodian }) => custodian === id)).map(({ material, quantity }) => [material, quantity]),
      );
    }
    const { sources, holders } = stockFlows(tables, parties);
    expect(totalMassOfFlows(holders)).toEqual(totalMassOfFlows(sources));
  }

  /** Checks that the holders' totals, and the owners' totals, each add up to what was taken in. */
  function conserved(
    tables: CustodyTables,
    taken: readonly { readonly material: string; readonly quantity: Quantity }[],
    town: InMemoryTown,
  ): void {
    const member = town.viewer('zara');
    for (const side of ['custodian', 'owner'] as const) {
      const parts = HOLDERS.flatMap(({ id }) => quantities(sumBalancesSync(tables, member, { [side]: id })));
      const again = totalsOf(parts.map(({ material, quantity }) => ({ material, ...quantity })));
      const intake = totalsOf(taken.map(({ material, quantity }) => ({ material, ...quantity })));
      expect(again.map(({ material, quantity }) => [material, quantity])).toEqual(
        intake.map(({ material, quantity }) => [material, quantity]),
      );
    }
  }

  /**
   * Checks that a non-member sees exactly their own lots and offers, and the transfers and requests that involve them.
   */
  function seenByHolders(tables: CustodyTables, { town, moments }: History): void {
    const world = moments.at(-1)?.world ?? { lots: [], transfers: [], requests: [] };
    const keys = ({ rows }: Page<{ readonly key: string }>): string[] => rows.map(({ key }) => key);
    const ids = (of: readonly { readonly id: string }[]): string[] => of.map((one) => one.id);
    for (const { id, kind, name } of HOLDERS) {
      if (kind === 'community' || kind === 'member') continue;
      const viewer = town.viewer(agentOf(name));
      expect(keys(listLots(tables, viewer, { limit: 500 }))).toEqual(
        ids(world.lots.filter(({ owner, custodian, offer }) => [owner, custodian, offer?.to].includes(id))),
      );
      expect(keys(listTransfers(tables, viewer, { limit: 500 }))).toEqual(
        ids(world.transfers.filter(({ ends }) => ends.includes(id))).toReversed(),
      );
      expect(keys(listRequests(tables, viewer, { limit: 500 }))).toEqual(
        ids(world.requests.filter(({ party, holder }) => [party, holder].includes(id))).toReversed(),
      );
    }
  }
});
