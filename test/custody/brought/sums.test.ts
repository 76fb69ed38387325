// In a random history, who brought what equals a plain list of the loads, at every moment.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Dashboard } from '#chronicle/dashboards';
import type { BroughtSum } from '#custody';
import { differingViews } from '../../support/rebuilt.ts';
import { SEED } from '../../support/seed.ts';
import { THOROUGH } from '../../support/thorough.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

interface Load {
  readonly lot: string;
  readonly day: string;
  readonly material: string;
  readonly isOurs: boolean;
  kilograms: number;
  member: string | undefined;
  source: string;
}

const SOURCES: Readonly<Record<string, string>> = {
  'São João': 'joao',
  ' sao  JOAO': 'joao',
  SaoJoão: 'joao',
  Quay: 'quay',
  '': 'none',
};
/** Lisbon is an hour ahead of UTC in summer. */
const ARRIVALS = [
  ['2147-05-12T10:00:00Z', '2147-05-12'],
  ['2147-05-31T22:30:00Z', '2147-05-31'],
  ['2147-05-31T23:30:00Z', '2147-06-01'],
  ['2147-06-20T10:00:00Z', '2147-06-20'],
  [undefined, '2147-07-03'],
] as const;
const PERIODS = [
  ['2147-01-01', '2147-07-03'],
  ['2147-05-13', '2147-06-30'],
  ['2147-06-01', '2147-06-01'],
] as const;
const KINDS = ['lot', 'heap', 'theirs', 'reweigh', 'strike', 'name', 'source', 'sell', 'return'] as const;

const steps = await fc.sample(
  fc.noBias(
    fc.record({
      kind: fc.constantFrom('heap', ...KINDS),
      pick: fc.nat(),
      who: fc.nat(3),
      quarters: fc.integer({ min: 1, max: 400 }),
      source: fc.constantFrom(...Object.keys(SOURCES).filter(Boolean)),
      arrival: fc.constantFrom(...ARRIVALS),
    }),
  ),
  { seed: SEED, numRuns: THOROUGH ? 600 : 160 },
);

let town: TownWithYard;
let dealer = '';
let materials = [''];
const loads: Load[] = [];
const done = new Set<string>();
const moments: { position: number; known: Load[] }[] = [];

/** Returns false if the rules refuse the step. */
async function play({ kind, pick, who, quarters, source, arrival: [occurredAt, day] }: (typeof steps)[number]) {
  const { kim, lee, mara, community, place } = town;
  const member = [mara.id, lee.id][who];
  const load = loads[pick % loads.length];
  const kilograms = quarters / 4;
  async function send(route: string, body: object) {
    const reply = await town.tries(kim, route, body);
    expect(reply.status).toBeLessThan(500);
    return reply.status < 300 && String(reply.body['id']);
  }
  if (!load || kind === 'lot' || kind === 'heap' || kind === 'theirs') {
    const into = kind === 'heap' ? load : undefined;
    const material = into?.material ?? materials[pick % 2]!;
    const quantity = pick % 3 ? kg(kilograms) : { amount: String(kilograms * 1000), unit: 'GRM' };
    const owner = kind === 'theirs' ? dealer : community;
    const from = member ? { broughtBy: member } : { provenance: source };
    const lot = await send('POST /intakes', {
      material,
      quantity,
      owner,
      custodian: community,
      place,
      into: into?.lot,
      occurredAt,
      confirmed: true,
      ...from,
    });
    return (
      lot &&
      loads.push({ lot, day, material, kilograms, member, source: member ? '' : source, isOurs: owner === community })
    );
  }
  const at = `/lots/${load.lot}`;
  if (kind === 'name') return (await send(`PUT ${at}/bringer`, { member })) && Object.assign(load, { member });
  if (kind === 'source')
    return (await send(`PUT ${at}/source`, { provenance: source })) && Object.assign(load, { source });
  if (kind === 'sell' || kind === 'return') {
    const passes = 'ownership-and-custody';
    const sold = await send(`POST ${at}/handovers`, { to: dealer, passes });
    return kind === 'sell' ? sold : send(`POST ${at}/handovers`, { to: community, passes, place });
  }
  const { rows } = await town.reads<{ rows: { entry: number; cause: string; lot: string }[] }>(kim, `${at}/entries`);
  const entry = rows.find(({ cause, lot }) => cause === 'intake' && lot === load.lot)?.entry;
  const id = await send(`POST ${at}/corrections`, {
    entry,
    reason: 'Misread',
    ...(kind === 'reweigh' && { quantity: kg(kilograms) }),
  });
  if (!id) return false;
  await town.tries(lee, `POST /corrections/${id}/confirmation`);
  return (
    (await town.reads(kim, `/corrections/${id}`))['state'] === 'made' &&
    Object.assign(load, { kilograms: kind === 'reweigh' ? kilograms : 0 })
  );
}

beforeAll(async () => {
  town = await openTownWithYard({ begins: '2147-07-03T09:00:00.000Z' });
  [dealer, materials] = [
    await town.party('external', 'Dealer'),
    [await town.material('PET'), await town.material('Cans')],
  ];
  for (const [n, step] of steps.entries()) {
    if (await play(step)) done.add(step.kind);
    if (n % 40 === 39) moments.push({ position: await town.head(), known: structuredClone(loads) });
  }
});
afterAll(() => town.close());

const total = (some: readonly Load[]) => some.reduce((sum, { kilograms }) => sum + kilograms, 0);
const cellOf = ({ member, source, material }: Load | BroughtSum) =>
  `${member ?? SOURCES[source!] ?? SOURCES[` ${source}`]} ${material}`;

async function readLots(query: string, cursor = ''): Promise<string[]> {
  const { rows, next } = await town.reads<{ rows: { key: string }[]; next?: string }>(
    town.mara,
    `/brought/loads?limit=3&${query}${cursor}`,
  );
  return [...rows.map(({ key }) => key), ...(next ? await readLots(query, `&cursor=${next}`) : [])];
}

test('the history has every kind of step', () => {
  expect([...done].toSorted()).toEqual(KINDS.toSorted());
});

test.each(PERIODS)('from %s to %s, each figure is its loads, and all add up to what was taken in', async (from, to) => {
  for (const { position, known } of moments) {
    const query = `from=${from}&to=${to}&asOf=${position}`;
    const counted = known.filter(({ isOurs, kilograms, day }) => isOurs && kilograms > 0 && from <= day && day <= to);
    const cells = Map.groupBy(counted, cellOf);
    const { sums } = await town.reads<{ sums: BroughtSum[] }>(town.mara, `/brought?${query}`);
    expect(sums.map((sum) => `${cellOf(sum)} ${sum.amount} ${sum.loads}`).toSorted()).toEqual(
      [...cells].map(([cell, some]) => `${cell} ${total(some)} ${some.length}`).toSorted(),
    );
    const { custody, today } = await town.reads<Dashboard>(town.mara, `/dashboard?${query}`);
    expect(custody?.takenIn).toBe(from <= today ? String(total(counted)) : undefined);
    for (const sum of sums) {
      const whose = sum.member ? `member=${sum.member}` : `source=${encodeURIComponent(sum.source!)}`;
      expect((await readLots(`${query}&${whose}&material=${sum.material}`)).toSorted()).toEqual(
        cells
          .get(cellOf(sum))
          ?.map(({ lot }) => lot)
          .toSorted(),
      );
    }
  }
});

test('rebuilt views equal the live ones', async () => {
  expect(await differingViews(town.service.data, ['brought', 'material-custody'])).toEqual([]);
});
