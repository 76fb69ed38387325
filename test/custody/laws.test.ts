// What holds in every history of custody. Four writers race each other, and a protocol comes into force on the way.
// The seed decides both what they do and how they interleave.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { isEmpty, lotFold, lotStream, totalMassOfFlows, type HeldLot } from '#custody';
import { checkCustody } from '#custody/ledger';
import { add, isNegative, isPositive, msOf, subtract, type Quantity, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { interleave } from '../support/interleaving.ts';
import { differingViews } from '../support/rebuilt.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { foldInto, lotsNamedBy, randomActs } from './random-acts.ts';
import { SEED } from '../support/seed.ts';

const WRITERS = 4;

/** The dealer is an outsider without an account. */
let town: TownWithYard & { readonly dealer: string };
let silk: string;
let materials: string[];
let enactedAt: number;
let conflicts = 0;
const history: Recorded[] = [];
const lots = new Map<string, HeldLot>();
const answers: { act: string; status: number; name: unknown }[] = [];

function follow(): void {
  const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0);
  for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
    history.push(event);
    foldInto(lots, event);
  }
}

async function play(steps: number, seed: number): Promise<void> {
  const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 41, maxLength: 41 }), {
    seed,
    numRuns: steps,
  });
  const turns = throws.map(([first = 0, ...dice]) => async () => {
    follow();
    const acts = Object.entries(randomActs(town, materials, history, [...lots.values()], dice));
    const [act, [who, request, sent]] = acts[first % acts.length]!;
    const { status, body } = await town.tries(who, request, sent);
    answers.push({ act, status, name: body['name'] });
  });
  conflicts += await interleave(town.service.service, seed, WRITERS, turns);
}

beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  silk = await town.material('Silk');
  materials = [silk, await town.material('Glass')];
  await town.lot(silk, 1000, { custodian: town.loom });
  await play(300, SEED);
  for (const held of ['owner', 'custodian']) await town.lot(silk, 1000, { [held]: town.meridian });
  const inputs = [{ lot: await town.lot(materials[1]!, 7, { owner: town.meridian, custodian: town.loom }) }];
  const made = { outputs: [{ material: silk, quantity: kg(6) }], losses: [{ name: 'Water', mass: kg(1) }] };
  const run = await town.makes(town.kim, 'POST /runs', { facility: town.loom, inputs, ...made });
  enactedAt = await town.enacts('silk-stays', [
    { kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external' },
  ]);
  // Chance seldom finds this one: the outsider has less silk afterwards, but more material.
  await town.does(town.kim, `POST /runs/${run}/cancellation`, { reason: 'Entered twice' });
  await play(1_200, SEED + 1);
  await town.passes({ hours: 1 });
  follow();
});
afterAll(() => town.close());

test('the generated history has nearly every kind of act, protocol refusals, and no errors', () => {
  expect(answers.filter(({ status, name }) => status >= 500 && name !== 'TooMuchContention')).toEqual([]);
  expect(answers.map(({ name }) => name)).toContain('DeniedByProtocol');
  expect(conflicts).toBeGreaterThan(10);
  // A few acts need a rare state.
  const accepted = new Set(answers.filter(({ status }) => status === 200).map(({ act }) => act));
  expect(accepted.size).toBeGreaterThanOrEqual(25);
  expect(town.service.service.obligations.status().aside).toEqual([]);
});

test('at every position the books add up, no lot is negative, and material passes only from its holder', () => {
  const { folds } = town.service.service.executor;
  const checked = checkCustody(history, (lot) => folds.load(lotFold, lotStream(lot)).state);
  expect(checked.fault).toBeUndefined();
  expect(checked.lots).toBe(lots.size);
});

test('added up by date, no lot is ever negative, and none is handed over before it arrived', async () => {
  const { timeZone } = await town.reads<{ timeZone: string }>(town.kim, '/community');
  const dayOf = new Intl.DateTimeFormat('sv', { timeZone }).format;
  const then = new Map<string, HeldLot>();
  const entries: { lot: string; day: string; change: Quantity }[] = [];
  const heldOn = (lot: string, day: string) =>
    entries.reduce<Quantity>((sum, one) => (one.lot === lot && one.day <= day ? add(sum, one.change) : sum), kg(0));
  for (const event of history) {
    const { lot, occurredAt, corrects } = event.data as { lot: string; occurredAt?: string; corrects?: number };
    const day = dayOf(occurredAt === undefined ? event.time : msOf(occurredAt));
    const before = lotsNamedBy(event).map((id) => [id, then.get(id)?.quantity ?? kg(0)] as const);
    foldInto(then, event);
    for (const [id, quantity] of before) {
      const change = subtract(then.get(id)?.quantity ?? quantity, quantity);
      // What a correction adds was there all along.
      const isOfOld = corrects !== undefined && occurredAt === undefined && isPositive(change);
      if (change.amount !== '0') entries.push({ lot: id, day: isOfOld ? '' : day, change });
    }
    if (event.type === 'OfferAccepted')
      expect(isNegative(subtract(heldOn(lot, day), then.get(lot)!.quantity))).toBe(false);
  }
  expect(entries.filter(({ lot, day }) => isNegative(heldOn(lot, day)))).toEqual([]);
  expect(answers.map(({ name }) => name)).toContain('NotInLotThen');
});

test('the holders’ balances count each gram once', async () => {
  const { kim, community, loom, mara, meridian, dealer, reads } = town;
  const balance = async (query: string) =>
    (await reads<{ rows: { quantity: Quantity }[] }>(kim, `/balances${query}`)).rows;
  for (const party of [community, loom, mara.id, meridian, dealer]) {
    expect(totalMassOfFlows(await balance(`?custodian=${party}`))).toEqual(
      totalMassOfFlows([...lots.values()].filter(({ custodian }) => custodian === party)),
    );
  }
  const ours = [...lots.values()].filter(({ owner }) => owner !== meridian && owner !== dealer);
  expect(totalMassOfFlows(await balance(''))).toEqual(totalMassOfFlows(ours));
});

test.each(['owner', 'custodian'] as const)(
  'no act makes an outsider the %s of more silk, or of more silk products',
  (role) => {
    const then = new Map<string, HeldLot>();
    const isOutsiders = (lot: HeldLot) => [town.meridian, town.dealer].includes(lot[role]);
    const isOutsidersSilk = (lot: HeldLot) => isOutsiders(lot) && [lot.material, ...(lot.madeOf ?? [])].includes(silk);
    function gainBy(event: Recorded): { quantity: Quantity } {
      const named = () => lotsNamedBy(event).flatMap((id) => then.get(id) ?? []);
      const before = named();
      foldInto(then, event);
      // Mixing can put a restriction on glass that the outsider had already. It gains no silk by that.
      if (event.type === 'LotMerged' && before.every(isOutsiders)) return { quantity: kg(0) };
      return {
        quantity: subtract(
          totalMassOfFlows(named().filter(isOutsidersSilk)),
          totalMassOfFlows(before.filter(isOutsidersSilk)),
        ),
      };
    }
    const acts = [...Map.groupBy(history, ({ commandId }) => commandId).values()];
    const gainful = acts.filter((act) => isPositive(totalMassOfFlows(act.map(gainBy))));
    expect(gainful.length).toBeGreaterThan(0);
    expect(gainful.filter(([first]) => first!.position > enactedAt)).toEqual([]);
  },
);

test('the list of loans has every borrowed lot that is not empty, and no other', async () => {
  const { rows } = await town.reads<{ rows: { key: string; accepted: boolean }[] }>(town.kim, '/loans?limit=500');
  const borrowed = [...lots.values()].filter((lot) => lot.loan && !isEmpty(lot)).map(({ lot }) => lot);
  expect(rows.flatMap(({ key, accepted }) => (accepted ? key : [])).toSorted()).toEqual(borrowed.toSorted());
  expect(answers).toContainEqual(expect.objectContaining({ act: 'getBack', status: 200 }));
});

test('views rebuilt from the log equal the live ones', async () => {
  expect(await differingViews(town.service.data)).toEqual([]);
});
