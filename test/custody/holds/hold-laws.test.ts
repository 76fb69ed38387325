// Nothing passes a hold or a barrier, whatever is sent at the same time. In each round, four writers work on the lots at a
// new place while a keeper orders a hold and a guardian a barrier. The seed decides what they do and how they interleave.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { HeldLot } from '#custody';
import type { Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { interleave } from '../../support/interleaving.ts';
import type { Somebody } from '../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { foldInto, lotsNamedBy, randomActs } from '../random-acts.ts';
import { SEED } from '../../support/seed.ts';

const ROUNDS = 8;
const STEPS = 70;
const WRITERS = 4;

let town: TownWithYard & { readonly dealer: string };
let conflicts = 0;
const history: Recorded[] = [];
const lots = new Map<string, HeldLot>();
const answers: { act: string; status: number; name: unknown }[] = [];

function follow(): void {
  const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0, 10_000);
  for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
    history.push(event);
    foldInto(lots, event);
  }
}

async function send(act: string, who: Somebody, request: string, sent?: object): Promise<void> {
  const { status, body } = await town.tries(who, request, sent);
  answers.push({ act, status, name: body['name'] });
}

async function round(n: number): Promise<void> {
  const { kim, zara, mara, community, loom, meridian, makes } = town;
  const material = await town.material();
  const place = await makes(kim, 'POST /places', { name: `Shed ${n}`, party: community });
  const incident = await makes(kim, 'POST /incidents', { site: place, kind: 'break-in' });
  for (const [index, custodian] of [community, community, community, community, loom].entries()) {
    const load = { material, quantity: kg(800), provenance: 'Quay', owner: community, custodian, place };
    const lot = await makes(kim, 'POST /intakes', load);
    if (index === 0) await makes(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'custody' });
  }

  const sample = fc.array(fc.noBias(fc.nat()), { minLength: 41, maxLength: 41 });
  const turns = (await fc.sample(sample, { seed: SEED + n, numRuns: STEPS })).map(([first = 0, ...dice]) => () => {
    follow();
    const own = [...lots.values()].filter((lot) => lot.material === material);
    const { rename: _, source: __, ...random } = randomActs(town, [material], history, own, dice, place);
    const toSafety = [kim, random.move[1], { place: town.place }] as const;
    const { sell, accept, offer } = random;
    const acts = Object.entries({ ...random, toSafety, rescue: toSafety, sale: sell, take: accept, give: offer });
    const [act, [who, request, sent]] = acts[first % acts.length]!;
    return send(act, who, request, sent);
  });
  const until = town.in({ days: 3 });
  const barrier = {
    title: 'Shut',
    reasons: 'A break-in',
    until,
    scope: { materials: [material], parties: 'all-external' },
  };
  const orders = [
    () => send('hold', kim, `POST /incidents/${incident}/holds`, { hours: 72 }),
    () => send('barrier', mara, 'POST /barriers', barrier),
  ];
  const [early, late] = n % 2 === 0 ? orders : orders.toReversed();
  turns.splice(5 + n, 0, early!);
  turns.splice(35, 0, late!);
  turns.splice(62, 0, () => {
    const { hold } = history.findLast(({ type }) => type === 'HoldOrdered')!.data as { hold: string };
    return send('lift', zara, `POST /holds/${hold}/lifting`);
  });
  conflicts += await interleave(town.service.service, SEED + n, WRITERS, turns);
}

beforeAll(async () => {
  const opened = await openTownWithYard();
  town = Object.assign(opened, { dealer: await opened.party('external', 'Dealer') });
  await town.elects({ guardian: [town.mara.id] });
  for (let n = 0; n < ROUNDS; n += 1) await round(n);
  follow();
});
afterAll(() => town.close());

/** Every change to a lot, with what stood at that position. It uses none of the code that enforces holds and barriers. */
function* changes() {
  const then = new Map<string, HeldLot>();
  const holds = new Map<string, { place: string; seen: Set<string> }>();
  const barred = new Set<string>();
  for (const act of Map.groupBy(history, ({ commandId }) => commandId).values()) {
    const isCount = act.some(({ type }) => type === 'LotCounted' || type === 'CountedLotReviewed');
    for (const event of act) {
      const data = event.data as { hold: string; place: string; scope: { materials: string[] } };
      if (event.type === 'HoldOrdered') holds.set(data.hold, { place: data.place, seen: new Set() });
      if (event.type === 'HoldLifted') holds.delete(data.hold);
      if (event.type === 'BarrierRaised') for (const material of data.scope.materials) barred.add(material);
      const named = lotsNamedBy(event).flatMap((id) => then.get(id) ?? []);
      foldInto(then, event);
      for (const before of named) {
        for (const { place, seen } of holds.values()) if (before.place === place) seen.add(before.lot);
        const isOnHold = [...holds.values()].some(({ seen }) => seen.has(before.lot));
        yield { event, before, after: then.get(before.lot)!, isCount, isBarred: barred.has(before.material), isOnHold };
      }
    }
  }
}

test('the generated history has races and refusals of many kinds of act, and no errors', () => {
  const actsThat = (is: (answer: (typeof answers)[number]) => boolean) => answers.filter(is).map(({ act }) => act);
  expect(answers.filter(({ status, name }) => status >= 500 && name !== 'TooMuchContention')).toEqual([]);
  expect(actsThat(({ act, status }) => ['hold', 'barrier'].includes(act) && status === 200)).toHaveLength(2 * ROUNDS);
  expect(new Set(actsThat(({ name }) => name === 'LotOnHold')).size).toBeGreaterThanOrEqual(12);
  expect(actsThat(({ name }) => name === 'DeniedByBarrier').length).toBeGreaterThan(5);
  expect(conflicts).toBeGreaterThan(10);
});

test('a lot on hold can only be moved or counted, even after it was moved to safety', () => {
  const onHold = [...changes()].filter(({ isOnHold }) => isOnHold);
  const passed = onHold.filter(
    ({ before, after, isCount }) =>
      before.owner !== after.owner ||
      before.custodian !== after.custodian ||
      (after.offer !== undefined && before.offer === undefined) ||
      (!isCount && (before.quantity.amount !== after.quantity.amount || before.container !== after.container)),
  );
  expect(passed.map(({ event }) => event)).toEqual([]);
  expect(onHold.filter(({ before, after }) => before.place !== after.place).length).toBeGreaterThan(0);
  expect(onHold.filter(({ isCount }) => isCount).length).toBeGreaterThan(0);
});

test('no lot under a barrier passes to an outsider', () => {
  const isOutside = (party: string) => party === town.meridian || party === town.dealer;
  const left = [...changes()].filter(
    ({ before, after }) =>
      (!isOutside(before.custodian) && isOutside(after.custodian)) ||
      (!isOutside(before.owner) && isOutside(after.owner)),
  );
  expect(left.length).toBeGreaterThan(0);
  expect(left.filter(({ isBarred }) => isBarred).map(({ event }) => event)).toEqual([]);
});
