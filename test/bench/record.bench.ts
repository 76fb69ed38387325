// What the record and its proofs cost: for a vote, for a page and a case file as the log grows, and at startup.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { lotStream } from '#custody';
import { logFileIn, openLogReader } from '#event-log';
import { compared, interleaved, stated, type Bench, type Emit } from './harness.ts';
import { lotOf } from './history.ts';
import { cpuSecondsOf, load, startProduct, Voters, type Running } from './product.ts';
import { prepareStore, TOWN } from './stores.ts';

const SMALL = 10_000;
/** Lots are compared with lots of about the same age in entries: registered, and handed over one to three times. */
const ENTRIES = [3, 4, 5, 6, 7];

/** How long a page or a file takes, in ms. */
async function timed({ port }: Running, path: string, token?: string): Promise<number> {
  const headers = { accept: 'text/html', ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) };
  const began = performance.now();
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { headers });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`GET ${path} was answered ${response.status}`);
  return performance.now() - began;
}

function lotsIn(data: string, count: number): string[] {
  const log = openLogReader(logFileIn(data));
  const lots: string[] = [];
  for (let n = 0; lots.length < count; n += 1) {
    const head = log.streamHead(lotStream(lotOf(n)));
    if (!head) throw new Error(`the log has fewer than ${count} lots to compare`);
    if (ENTRIES.includes(head.revision + 1)) lots.push(lotOf(n));
  }
  log.close();
  return lots;
}

/** Each round asks for a lot that nobody has asked for before, as people would. */
async function readerOf(data: string, rounds: number) {
  const lots = lotsIn(data, rounds + 1);
  const token = (await Voters.of(data, 1)).token(0);
  rmSync(join(data, 'tree.cache'));
  const service = await startProduct(data);
  const page = () => timed(service, '/record', token);
  const file = () => timed(service, `/case-files/lot/${lots.pop()}`, token);
  const hashing = await timed(service, '/record/checkpoint');
  // Not counted: compilers warm up, and threads start.
  for (let n = 0; n < 10; n += 1) await page();
  await file();
  return { service, page, file, hashing };
}

async function reading(small: string, large: string, events: number, rounds: number, emit: Emit): Promise<void> {
  const theirs = await readerOf(small, rounds);
  const ours = await readerOf(large, rounds);
  emit(stated('record/first-checkpoint', 'ms', ours.hashing, 1), 'The first proof without the tree’s cache');
  const against = `the same at ${SMALL} events; here ${events}`;
  for (const what of ['page', 'file'] as const) {
    const times = await interleaved(rounds, { ours: ours[what], theirs: theirs[what] });
    emit(
      compared({ name: `record/${what}`, unit: 'ms', ...times, against, bound: ['at most', 1.5] }),
      `${what === 'page' ? 'A page of the record' : 'A case file'} on a long log, against a short one`,
    );
  }
  await Promise.all([ours.service.stop(), theirs.service.stop()]);
}

async function starting(large: string, rounds: number, emit: Emit): Promise<void> {
  const cache = join(large, 'tree.cache');
  const aside = join(large, 'tree.aside');
  cpSync(cache, aside);
  const start = (prepare: () => void) => async (): Promise<number> => {
    prepare();
    const service = await startProduct(large);
    await service.stop();
    return service.readyAfter;
  };
  const times = await interleaved(rounds, {
    ours: start(() => rmSync(cache, { force: true })),
    theirs: start(() => cpSync(aside, cache)),
  });
  const against = 'the same with the tree in its cache';
  emit(compared({ name: 'record/startup', unit: 'ms', ...times, against, bound: ['at most', 1.1] }));
}

/** The tree takes in votes when it is next asked. So the CPU of votes alone, and with their hashing, is read off one process. */
async function voting(small: string, rounds: number, votes: number, emit: Emit): Promise<void> {
  const service = await startProduct(small);
  const voters = await Voters.of(small, TOWN.members);
  const cpu = { ours: [] as number[], theirs: [] as number[] };
  for (let round = 0; round <= rounds; round += 1) {
    const before = cpuSecondsOf(service.pid);
    const perVote = () => ((cpuSecondsOf(service.pid) - before) / votes) * 1e6;
    await load(service.port, voters.next(votes), 200);
    const alone = perVote();
    await timed(service, '/record/checkpoint');
    // The first round warms up.
    if (round === 0) continue;
    cpu.theirs.push(alone);
    cpu.ours.push(perVote());
  }
  const against = 'the same votes before the tree hashes them';
  emit(
    compared({ name: 'record/vote', unit: 'µs CPU/vote', ...cpu, against, bound: ['at most', 1.05] }),
    'A vote with its hashing, against without',
  );
  await service.stop();
}

export const bench: Bench = {
  name: 'record',
  async run({ quick, keep }, emit) {
    const events = quick ? 100_000 : 1_000_000;
    const small = await prepareStore('town', SMALL);
    const large = await prepareStore('town', events, keep);
    await reading(small, large, events, quick ? 7 : 21, emit);
    await starting(large, quick ? 2 : 9, emit);
    await voting(small, quick ? 2 : 11, quick ? 2_000 : 6_000, emit);
  },
};
