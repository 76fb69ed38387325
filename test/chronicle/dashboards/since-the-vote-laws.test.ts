// A protocol's figures in a random history with every way in which stock comes and goes, with waits, amendments and
// members who leave.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { PARTS, SOURCES, type Dashboard, type SinceTheVote } from '#chronicle/dashboards';
import { isBetween, STOCK_CHANGES, type HeldLot } from '#custody';
import { dayOf, inBaseUnit, instantOf, msOf, type Recorded } from '#kernel';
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
import { cancel, correct, OWN, sell } from '../../custody/trade/selling.ts';
import { SEED } from '../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

const PATH = '/protocols/no-crooks/since-the-vote';

/** The protocol bars only the crook, so that silk can also come and go lawfully. */
let town: TownWithYard & { dealer: string };
let crook = '';
let silk = '';
let glass = '';
/** Each text's materials, the day of its result and its first day. */
const texts: { materials: string[]; passed: string; from: string }[] = [];
/** Those who had left, and the lots, when each answer was given. */
const situations = new Map<number, { gone: string[]; lots: HeldLot[] }>();
const gone: string[] = [];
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

const today = () => dayOf(msOf(town.in({})), 'Europe/Lisbon');

/** Some of each material is sold on both days of the wait, and a minute before its end. */
async function amend(materials: string[], amount: number) {
  const clauses = [{ kind: 'untouchable', id: 'silk', materials, parties: [crook] }];
  await town.decides({ kind: 'adopt-protocol', protocol: 'no-crooks', clauses });
  const passed = today();
  for (const day of [1, 2]) {
    for (const material of [silk, glass])
      await sell(town, town.dealer, { lot: await town.lot(material, day * amount) });
    await town.passes({ days: 1 });
  }
  for (const material of [silk, glass]) {
    const lot = await town.makes(town.kim, 'POST /intakes', {
      material,
      quantity: kg(amount),
      owner: town.community,
      custodian: town.community,
      place: town.place,
      provenance: 'Quay',
      confirmed: true,
      occurredAt: town.ago(120_000),
    });
    await town.does(town.kim, 'POST /sales', { to: town.dealer, lines: [{ lot }], occurredAt: town.ago(60_000) });
  }
  texts.push({ materials, passed, from: today() });
}

async function joinAndLeave(amount: number) {
  const member = await town.member(`Ned ${gone.length}`);
  for (const material of [silk, glass]) await town.lot(material, amount, { owner: member.id });
  await town.does(member, 'POST /membership/resignation');
  gone.push(member.id);
}

beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  for (const person of [town.kim, town.lee, town.mara, town.rana])
    Object.assign(person, await town.service.service.issuer?.mint(person.id, randomUUID(), town.in({ days: 365 })));
  crook = await town.party('external', 'Crook');
  silk = await town.material('Silk');
  glass = await town.material('Glass');
  const materials = [silk, glass];
  await town.decides({ kind: 'change-rules', rules: { timelock: { ordinary: { days: 2 } } } });
  const lists: Record<number, string[]> = { 80: [silk], 150: materials, 230: [silk], 270: [silk], 340: materials };
  await town.lot(silk, 1000, { custodian: town.loom });
  const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 42, maxLength: 42 }), {
    seed: SEED,
    numRuns: 401,
  });
  for (const [turn, [first = 0, second = 0, ...dice]] of throws.entries()) {
    if (lists[turn]) await amend(lists[turn], 1 + (second % 50));
    if (turn % 100 === 90) await joinAndLeave(1 + (second % 50));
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
    follow();
    situations.set(position, { gone: [...gone], lots: [...lots.values()] });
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
  ).map((one) => (one.party === crook ? { ...one, measure: 'passedOn' as const } : one));

test('the history has every change of stock since the vote, and breaches in every unit', () => {
  const measures = [...answers].flatMap(([position, { from }]) =>
    effectsUpTo(position)
      .filter(({ day }) => day >= from)
      .map(({ measure }) => measure),
  );
  expect(new Set(measures)).toEqual(new Set(STOCK_CHANGES.filter((one) => one !== 'openingStock')));
  const broken = [...answers.values()]
    .flatMap(({ sinceFirstCovered }) => sinceFirstCovered!.totals)
    .filter(({ leftAgainst }) => leftAgainst !== '0');
  expect(new Set(broken.map(({ unit }) => unit)).size).toBe(3);
});

/** Each group's figures. */
const listCounts = () =>
  [...answers].flatMap(([position, answer]) =>
    answer.sinceFirstCovered!.groups.map(({ from, to, since, until, materials, totals }) => ({
      position,
      from,
      to,
      since,
      until,
      materials: materials as string[],
      totals,
    })),
  );

const effectsOn = (materials: readonly string[], position: number) =>
  effectsUpTo(position).filter(({ row }) => materials.includes(row.split(' ')[0]!));

test('what we had, and where it went, each add up to the whole', () => {
  for (const row of listCounts().flatMap(({ totals }) => totals))
    for (const terms of [SOURCES, PARTS])
      expect(total(terms.map((term) => toBillionths(row[term] ?? '0')))).toBe(toBillionths(row.whole));
});

test('each material counts from when it was first covered without a gap, and a dropped one until then', () => {
  const [first, added, dropped, , again] = texts;
  const last = [...answers.values()].at(-1)!;
  expect(last.from).toBe(first!.from);
  expect(last.sinceFirstCovered!.groups).toMatchObject([
    { materials: [silk], from: first!.from, to: last.to, isDropped: false, wait: { from: first!.passed } },
    { materials: [glass], from: again!.from, to: last.to, isDropped: false, wait: { from: again!.passed } },
    { materials: [glass], from: added!.from, to: dropped!.from, isDropped: true, wait: { from: added!.passed } },
  ]);
});

const withoutMaterial = (name: string) => name.slice(name.indexOf(' ') + 1);

test('every figure equals a count from the lots themselves', () => {
  for (const { position, materials, totals, ...period } of listCounts()) {
    const effects = effectsOn(materials, position);
    const counted = Object.entries(expectedFigures(effects, period))
      .filter(([name]) => [...SOURCES, ...PARTS].some((term) => name.endsWith(` ${term}`)))
      .map(([name, amount]) =>
        name.endsWith(' stolen') && amount < 0n
          ? ([name.replace('stolen', 'cameBack'), -amount] as const)
          : ([name, amount] as const),
      );
    const toCrook = effects
      .filter(({ party, time }) => party === crook && isBetween(instantOf(time), period))
      .map(({ row, change }) => [`${row} leftAgainst`, -change] as const);
    const shown = totals.flatMap((row) =>
      [...SOURCES, ...PARTS, 'leftAgainst' as const].map(
        (term) => [`${row.unit} ${term}`, toBillionths(row[term] ?? '0')] as const,
      ),
    );
    expect(sumByName(shown)).toEqual(
      sumByName([...counted, ...toCrook].map(([name, amount]) => [withoutMaterial(name), amount])),
    );
  }
});

test('so does what went to outsiders in each wait', () => {
  for (const [position, answer] of answers)
    for (const { materials, since, wait } of answer.sinceFirstCovered!.groups) {
      const counted = Object.entries(
        expectedFigures(effectsOn(materials as string[], position), { ...wait!, until: since }),
      );
      const passedOn = counted.filter(([name]) => name.endsWith(' passedOn'));
      expect(passedOn).not.toEqual([]);
      expect(sumByName(wait!.passedOn.map(({ unit, amount }) => [`${unit} passedOn`, toBillionths(amount)]))).toEqual(
        sumByName(passedOn.map(([name, amount]) => [withoutMaterial(name), amount])),
      );
    }
});

test('so does what each former member owns', () => {
  for (const [position, answer] of answers)
    for (const { materials, totals } of answer.sinceFirstCovered!.groups.filter(({ isDropped }) => !isDropped)) {
      const then = situations.get(position)!;
      const owned = then.lots
        .filter(({ owner, material }) => then.gone.includes(owner) && materials.includes(material))
        .map(({ owner, quantity }) => [owner, toBillionths(inBaseUnit(quantity).amount)] as const);
      const named = totals.flatMap(({ byName }) => byName!).filter(({ partOf }) => partOf === 'ofFormerMembers');
      expect(sumByName(named.map(({ id, amount }) => [id, toBillionths(amount)]))).toEqual(sumByName(owned));
      expect(total(totals.map((row) => toBillionths(row.ofFormerMembers!)))).toBe(
        total(owned.map(([, amount]) => amount)),
      );
    }
  expect([...answers.values()].at(-1)!.sinceFirstCovered!.totals[0]!.ofFormerMembers).not.toBe('0');
});

test('the totals are the sums of the groups that were not dropped', () => {
  for (const { sinceFirstCovered: all } of answers.values()) {
    const kept = all!.groups.filter(({ isDropped }) => !isDropped).flatMap(({ totals }) => totals);
    for (const figure of ['whole', 'inStock', 'passedOn', 'leftAgainst', 'ofFormerMembers'] as const) {
      const sum = (rows: typeof kept) => sumByName(rows.map((row) => [row.unit, toBillionths(row[figure]!)]));
      expect(sum([...all!.totals])).toEqual(sum(kept));
    }
  }
});

test('the dashboard has the same breaches', async () => {
  const { protocols } = await town.reads<Dashboard>(town.mara, '/dashboard');
  const { totals } = [...answers.values()].at(-1)!.sinceFirstCovered!.groups[0]!;
  expect(protocols[0]!.leftAgainst).toEqual(
    totals.map(({ unit, leftAgainst }) => ({ unit, amount: leftAgainst })).filter(({ amount }) => amount !== '0'),
  );
});

test('rebuilt views give every earlier answer again', async () => {
  await town.service.service.stores.views.rebuild();
  for (const [position, answer] of answers)
    expect(await town.reads(town.mara, `${PATH}?asOf=${position}`)).toEqual(answer);
});
