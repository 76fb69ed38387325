// A protocol's figures in a random history with every way in which stock comes and goes.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { PARTS, SOURCES, type Dashboard, type SinceTheVote } from '#chronicle/dashboards';
import { STOCK_CHANGES, type HeldLot } from '#custody';
import type { Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import {
  expectedFigures,
  listStockEffects,
  sumByName,
  toBillionths,
  total,
} from '../../custody/ledger/figures-model.ts';
import { foldInto, randomActs } from '../../custody/random-acts.ts';
import { cancel, correct, OWN } from '../../custody/trade/selling.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

const PATH = '/protocols/no-crooks/since-the-vote';

/** The protocol bars only the crook, so that silk can also come and go lawfully. */
let town: TownWithYard & { dealer: string };
let crook = '';
let silk = '';
const history: Recorded[] = [];
const lots = new Map<string, HeldLot>();
/** What was answered at the time, by log position. */
const answers = new Map<number, SinceTheVote>();

function follow() {
  const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0);
  for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
    history.push(event);
    foldInto(lots, event);
  }
}

/** Chance alone would miss some of the ways. */
async function playEveryWay(round: number, amount: number) {
  const { kim, zara, does, makes, community, place, loom } = town;
  const lot = await town.lot(silk, 900);
  const quantity = kg(amount);
  const causes = [{ cause: 'disposed', operation: round % 2 ? 'D1' : 'R4' }, { cause: 'lost' }];
  for (const cause of causes) await does(kim, `POST /lots/${lot}/write-offs`, { ...cause, quantity, reason: 'Gone' });
  const stolen = await makes(kim, `POST /lots/${lot}/write-offs`, { cause: 'taken', quantity, reason: 'A cut fence' });
  await does(kim, `POST /lots/${stolen}/recoveries`, { quantity: kg(1) });
  await does(kim, `POST /lots/${lot}/finds`, { quantity, reason: 'Behind the press' });
  const inputs = [{ lot: await town.lot(silk, amount, { custodian: loom }), quantity }];
  await does(kim, 'POST /runs', { facility: loom, inputs, outputs: [{ material: silk, quantity }] });
  const returned = await town.lot(silk, amount);
  await does(kim, `POST /lots/${returned}/handovers`, { to: town.dealer, passes: OWN });
  await does(kim, `POST /lots/${returned}/handovers`, { to: community, passes: OWN, place });

  const unit = ['KGM', 'KGM', 'KGM', 'TNE', 'LTR', 'H87'][round % 6];
  const load = { material: silk, quantity: { ...quantity, unit }, provenance: 'Quay', confirmed: true };
  const truck = await makes(kim, 'POST /intakes', { ...load, owner: community, custodian: community, place });
  const report = await makes(kim, 'POST /breaches', { to: crook, lines: [{ lot: truck }], occurredAt: town.ago(0) });
  if (round === 6) return;
  const sale = `/sales/${await makes(zara, `POST /breaches/${report}/confirmation`)}`;
  if (round === 1) await correct(town, sale, { lot: truck, arrived: kg(amount - 1) });
  if (round === 2) await cancel(town, sale);
}

beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  for (const person of [town.kim, town.lee, town.mara, town.rana])
    Object.assign(person, await town.service.service.issuer?.mint(person.id, randomUUID(), town.in({ days: 365 })));
  crook = await town.party('external', 'Crook');
  silk = await town.material('Silk');
  const materials = [silk, await town.material('Glass')];
  await town.lot(silk, 1000, { custodian: town.loom });
  const throws = fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 42, maxLength: 42 }), {
    seed: SEED,
    numRuns: 401,
  });
  for (const [turn, [first = 0, second = 0, ...dice]] of throws.entries()) {
    if (turn === 80)
      await town.enacts('no-crooks', [{ kind: 'untouchable', id: 'silk', materials: [silk], parties: [crook] }]);
    if (turn % 20 === 0) await town.passes({ hours: 1 + (second % 40) });
    follow();
    const acts = Object.values(
      randomActs(
        town,
        materials,
        history,
        [...lots.values()].filter(({ owner }) => owner !== crook),
        dice,
      ),
    );
    const [who, request, body] = acts[first % acts.length]!;
    await town.tries(who, request, body);
    if (turn < 80 || turn % 40 !== 0) continue;
    await playEveryWay(answers.size, 20 + (second % 100));
    const position = await town.passes({});
    answers.set(position, await town.reads<SinceTheVote>(town.mara, PATH));
  }
  follow();
});
afterAll(() => town.close());

/** From the lots' own states. The crook returns nothing, so what comes back from him is a cancelled sale. */
const effectsUpTo = (position: number) =>
  listStockEffects(
    history.filter((event) => event.position <= position),
    [town.meridian, town.dealer, crook],
    'Europe/Lisbon',
  )
    .filter(({ row }) => row.startsWith(`${silk} `))
    .map((one) => (one.party === crook ? { ...one, measure: 'passedOn' as const } : one));

test('the history has every change of stock since the vote, and breaches in every unit', () => {
  const measures = [...answers].flatMap(([position, { from }]) =>
    effectsUpTo(position)
      .filter(({ day }) => day >= from)
      .map(({ measure }) => measure),
  );
  expect(new Set(measures)).toEqual(new Set(STOCK_CHANGES));
  const broken = [...answers.values()]
    .flatMap(({ totals }) => totals!)
    .filter(({ leftAgainst }) => leftAgainst !== '0');
  expect(new Set(broken.map(({ unit }) => unit)).size).toBe(3);
});

test('what we had, and where it went, each add up to the whole', () => {
  for (const row of [...answers.values()].flatMap(({ totals }) => totals!))
    for (const terms of [SOURCES, PARTS])
      expect(total(terms.map((term) => toBillionths(row[term] ?? '0')))).toBe(toBillionths(row.whole));
});

test('every figure equals a count from the lots themselves', () => {
  for (const [position, answer] of answers) {
    const effects = effectsUpTo(position);
    const counted = Object.entries(expectedFigures(effects, answer))
      .filter(([name]) => [...SOURCES, ...PARTS].some((term) => name.endsWith(` ${term}`)))
      .map(([name, amount]) =>
        name.endsWith(' stolen') && amount < 0n
          ? ([name.replace('stolen', 'cameBack'), -amount] as const)
          : ([name, amount] as const),
      );
    const toCrook = effects
      .filter(({ party }) => party === crook)
      .map(({ row, change }) => [`${row} leftAgainst`, -change] as const);
    const shown = answer.totals!.flatMap((row) =>
      [...SOURCES, ...PARTS, 'leftAgainst' as const].map(
        (term) => [`${silk} ${row.unit} ${term}`, toBillionths(row[term] ?? '0')] as const,
      ),
    );
    expect(sumByName(shown)).toEqual(sumByName([...counted, ...toCrook]));
  }
});

test('the dashboard has the same breaches', async () => {
  const { protocols } = await town.reads<Dashboard>(town.mara, '/dashboard');
  const { totals } = [...answers.values()].at(-1)!;
  expect(protocols[0]!.leftAgainst).toEqual(
    totals!.map(({ unit, leftAgainst }) => ({ unit, amount: leftAgainst })).filter(({ amount }) => amount !== '0'),
  );
});

test('rebuilt views give every earlier answer again', async () => {
  await town.service.service.stores.views.rebuild();
  for (const [position, answer] of answers)
    expect(await town.reads(town.mara, `${PATH}?asOf=${position}`)).toEqual(answer);
});
