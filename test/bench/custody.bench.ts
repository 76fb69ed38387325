// Custody over HTTP: handovers beside bare routes, runs of three sizes, and a long trace; and the rebuild of its view beside the floor.
import { createHandoverPlayer, get, kg, newLots, post, representedParty, viewsCaughtUp } from './handovers.ts';
import type { Trial } from './handovers.ts';
import { type Bench, compared, type Emit, interleaved, median, sized, stated } from './harness.ts';
import { COMMUNITY, memberOf } from './history.ts';
import { copyOf, filledStore, fillerOf, type Running, startBare, startProduct, Voters } from './product.ts';
import { Subject } from './rebuild.bench.ts';
import type { Passes } from '#custody';

interface Run extends Trial {
  readonly rounds: number;
  readonly emit: Emit;
}

/** The lots go back and forth between two members. */
async function handovers(trial: Run, bare: Running): Promise<void> {
  const lots = await newLots(trial, sized(2_000, 200), memberOf(0));
  const player = (server: Running) => {
    const handOver = createHandoverPlayer(trial, lots, [memberOf(0), memberOf(1)], 'custody');
    return () => handOver(server);
  };
  const contenders = { ours: player(trial.service), theirs: player(bare) };
  await interleaved(1, contenders);
  const rates = await interleaved(trial.rounds, contenders);
  trial.emit(
    compared({
      name: 'custody/handovers',
      unit: 'handovers/s',
      ...rates,
      against: 'bare Nest + Fastify routes',
      bound: ['at least', 0.4],
    }),
    'Handovers, against bare routes',
  );
}

/** Each round goes there and back: between two members, and as a sale with its return. */
async function compareWithBaseline(root: string, rounds: number, emit: Emit): Promise<void> {
  const start = async (fill: typeof filledStore, options = {}) => {
    const data = await fill({ members: 10, open: 0, events: 0 });
    const voters = await Voters.of(data, 2);
    const trial = { service: await startProduct(data, options), voters };
    const player = async (holders: readonly [string, string], passes: Passes) => {
      const handOver = createHandoverPlayer(trial, await newLots(trial, 1_000, holders[0]), holders, passes);
      return async () => 2 / (1 / (await handOver(trial.service)) + 1 / (await handOver(trial.service)));
    };
    return {
      service: trial.service,
      Handovers: await player([memberOf(0), memberOf(1)], 'custody'),
      Sales: await player([COMMUNITY, await representedParty(trial, 'external', 1)], 'ownership-and-custody'),
    };
  };
  const ours = await start(filledStore);
  const theirs = await start(await fillerOf(root), { root });
  for (const what of ['Handovers', 'Sales'] as const) {
    const contenders = { ours: ours[what], theirs: theirs[what] };
    await interleaved(1, contenders);
    const name = `custody/${what.toLowerCase()}-against-baseline`;
    const rates = await interleaved(rounds, contenders);
    emit(
      compared({ name, unit: 'handovers/s', ...rates, against: 'the baseline build' }),
      `${what}, against the baseline`,
    );
  }
  for (const { service } of [ours, theirs]) await service.stop();
}

async function runs(trial: Run): Promise<void> {
  const facility = await representedParty(trial, 'facility', 0);
  const inputs = (await newLots(trial, 100, facility)).map((lot) => ({ lot, quantity: kg(1) }));
  const over = (n: number) => async (): Promise<number> => {
    await viewsCaughtUp(trial);
    return (
      await post(trial, '/runs', {
        facility,
        inputs: inputs.slice(0, n),
        outputs: [{ material: 'material-1', quantity: kg(n) }],
        losses: [],
      })
    ).ms;
  };
  const took = await interleaved(trial.rounds * 3, { 1: over(1), 10: over(10), 100: over(100) });
  for (const [n, ours] of Object.entries(took)) {
    trial.emit(
      compared({ name: `custody/run-${n}`, unit: 'ms', ours, theirs: took[1] ?? [], against: 'a run over one lot' }),
      n === '100' ? 'A run over 100 lots, against one' : undefined,
    );
  }
}

async function trace(trial: Run): Promise<void> {
  const [heap, ...loads] = await newLots(trial, 1_001, COMMUNITY);
  for (let n = 0; n < loads.length; n += 100)
    await post(trial, `/lots/${heap}/merges`, { lots: loads.slice(n, n + 100) });
  const { id: part } = (await post(trial, `/lots/${heap}/splits`, { parts: [kg(5_000)] })).body;
  await viewsCaughtUp(trial);
  const { took } = await interleaved(trial.rounds, {
    async took() {
      const { body, ms } = await get<{ up: { ends: unknown[] } }>(trial, `/lots/${part}/trace`);
      if (body.up.ends.length < loads.length) throw new Error(`the trace has only ${body.up.ends.length} ancestors`);
      return ms;
    },
  });
  trial.emit(
    stated('custody/trace-1000', 'ms', median(took), trial.rounds, ['at most', 1_000]),
    'A trace of 1,000 ancestors',
  );
}

/** A heap gets a load a day, a write-off and a count a week. A late load and a late write-off then come before its last count. */
async function lateEntries(trial: Run): Promise<void> {
  const { id: place } = (await post(trial, '/places', { name: 'Shed', party: COMMUNITY })).body;
  const now = Date.now();
  const daysAgo = (days: number) => new Date(now - days * 86_400_000).toISOString();
  const takeIn = (days: number, into?: string) => {
    const load = { material: 'material-0', quantity: kg(10), owner: COMMUNITY, custodian: COMMUNITY, place };
    return post(trial, '/intakes', { ...load, provenance: 'Street', into, occurredAt: daysAgo(days) });
  };
  const use = (days: number, lot: string, amount: number) =>
    post(trial, `/lots/${lot}/write-offs`, { cause: 'used', quantity: kg(amount), occurredAt: daysAgo(days) });
  const heapOf = async (weeks: number) => {
    const { id: lot = '' } = (await takeIn(weeks * 7 + 1)).body;
    for (let week = weeks; week > 0; week -= 1) {
      for (let day = 0; day < 7; day += 1) await takeIn(week * 7 - day, lot);
      await use(week * 7 - 6.2, lot, 69);
      await post(trial, '/counts', { place, lots: [{ lot, quantity: kg(10) }], occurredAt: daysAgo(week * 7 - 6.5) });
    }
    return async () => {
      await viewsCaughtUp(trial);
      return (await takeIn(3, lot)).ms + (await use(2, lot, 10)).ms;
    };
  };
  const heaps = { ours: await heapOf(sized(520, 3)), theirs: await heapOf(1) };
  await interleaved(5, heaps);
  const took = await interleaved(trial.rounds * 10, heaps);
  trial.emit(
    compared({ name: 'custody/late-entries', unit: 'ms', ...took, against: 'a heap of one week' }),
    'Late entries on a heap of ten years, against a new one',
  );
}

async function rebuild({ rounds, emit }: Run, events: number): Promise<void> {
  const subject = await Subject.of('custody', events, ['material-custody']);
  const took = await interleaved(rounds, Object.fromEntries(subject.together()));
  const [theirs = [], ours = []] = Object.values(took).map((times) => times.map((ms) => (subject.events / ms) * 1_000));
  emit(
    compared({
      name: 'custody/rebuild',
      unit: 'events/s',
      ours,
      theirs,
      against: 'reading, parsing and one plain INSERT per row',
      bound: ['at least', 0.4],
    }),
    'Rebuilding the view, against plain inserts',
  );
}

export const bench: Bench = {
  name: 'custody',
  async run({ quick, baseline }, emit) {
    const data = await filledStore({ members: 10, open: 0, events: 0 });
    // Before the store is copied: this makes the key that signs tokens.
    const voters = await Voters.of(data, 2);
    const bare = await startBare(copyOf(data));
    const trial = { service: await startProduct(data), voters, rounds: quick ? 3 : 5, emit };
    await runs(trial);
    await trace(trial);
    await lateEntries(trial);
    await handovers(trial, bare);
    for (const server of [trial.service, bare]) await server.stop();
    await rebuild(trial, sized(quick ? 20_000 : 100_000, 2_000));
    if (baseline !== undefined) await compareWithBaseline(baseline, quick ? 3 : 11, emit);
  },
};
