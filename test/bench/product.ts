// The product as shipped, for benches: a store filled with made-up history, the built service as a process of its own, and votes for it.
import { fork, spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import {
  closeSync,
  cpSync,
  fsyncSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { readConfig } from '#app/config.ts';
import { openEventStoreDbLog } from '#engine/event-log/eventstoredb';
import { openSqliteLog } from '#event-log';
import { SigningIssuer } from '#engine/http/signing';
import { derivedId, instantOf, systemClock } from '#kernel';
import { catalogue } from '#registry.ts';
import { KEY_PURPOSES, openSecretsDirectory } from '#runtime';
import { sized } from './harness.ts';
import { historyOf, memberOf, openProposal, type Chapter, type HistorySize } from './history.ts';
import type { LoadResult, Plan } from './load.ts';
import { Line, type Request } from './wire.ts';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const NODE = process.execPath;

const made: string[] = [];
const started = new Set<ChildProcess>();
process.on('exit', () => {
  for (const child of started) child.kill();
  for (const directory of made) rmSync(directory, { recursive: true, force: true });
});

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));

/** A directory that is gone when the bench ends. */
export function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'biolithic-bench-'));
  made.push(directory);
  return directory;
}

/** @param flags more of the service's flags, such as those of `onCluster` */
export const configOf = (data: string, flags: readonly string[] = []) =>
  readConfig(['--data', data, '--port', '0', '--rate-limit', '0', '--log-level', 'silent', ...flags], {});

/** The flags for a new log on an EventStoreDB. Replicas that are started with the same ones share it. */
export function onCluster(connectionString: string): string[] {
  const shared = newDirectory();
  return [
    `--event-log=${connectionString}`,
    `--namespace=bench-${randomUUID().slice(0, 8)}`,
    '--shared',
    `--secrets=${join(shared, 'secrets')}`,
    `--evidence=${join(shared, 'evidence')}`,
  ];
}

export function issuerOf(data: string, flags: readonly string[] = []): SigningIssuer {
  const { secrets, namespace, audience } = configOf(data, flags);
  return new SigningIssuer(openSecretsDirectory(secrets, { create: true }), namespace, audience);
}

/** Appends in flight while a store is filled. */
const FILLING = 512;

/** Fills a new store through the log's own port, with `more` after the usual history. Gives its data directory. */
export async function filledStore(
  size: Omit<HistorySize, 'sealedName'>,
  more: Iterable<Chapter> | ((sealedText: string) => Iterable<Chapter>) = [],
  flags: readonly string[] = [],
): Promise<string> {
  const data = newDirectory();
  const config = configOf(data, flags);
  const secrets = openSecretsDirectory(config.secrets, { create: true });
  for (const purpose of KEY_PURPOSES) secrets.key(purpose);
  const sealedName = secrets.seal(memberOf(0), 'Somebody');
  let time = size.foundedAt;
  const clock = { ...systemClock, now: () => time ?? systemClock.now() };
  const options = { directory: data, namespace: config.namespace, clock };
  const log = await (config.eventLog === 'sqlite'
    ? openSqliteLog(options)
    : openEventStoreDbLog({ ...options, connectionString: config.eventLog }));
  const chapters = (function* () {
    yield* historyOf({ ...size, events: sized(size.events, 15_000), sealedName });
    yield* typeof more === 'function' ? more(sealedName) : more;
  })();
  let n = 0;
  const worker = async (): Promise<void> => {
    for (let next = chapters.next(); !next.done; next = chapters.next()) {
      const { stream, before, actor, events, at } = next.value;
      time = at ?? time;
      const commandId = derivedId('5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7bff', String((n += 1)));
      const encoded = events.map((event) => catalogue.encode(event));
      await log.append({
        stream,
        expected: before === 0 ? 'none' : before - 1,
        events: encoded,
        guards: [],
        commandId,
        attempt: 0,
        metadata: { actor },
      });
    }
  };
  await Promise.all(Array.from({ length: FILLING }, worker));
  await log.shutdown();
  return data;
}

/** A build of an older event format cannot open a store that this one has filled, so each fills its own. */
export const fillerOf = async (root = ROOT): Promise<typeof filledStore> =>
  (await import(join(root, 'test/bench/product.ts'))).filledStore;

export const filesIn = (directory: string): string[] =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));

/** A copy of a store that no process has open. It is flushed, so that writing it out does not slow what is measured next. */
export function copyOf(data: string): string {
  const directory = newDirectory();
  cpSync(data, directory, { recursive: true });
  for (const file of filesIn(directory)) {
    const descriptor = openSync(file, 'r');
    fsyncSync(descriptor);
    closeSync(descriptor);
  }
  return directory;
}

export interface Running {
  readonly port: number;
  readonly pid: number;
  /** From the start of the process to `/health/ready`, ms; for the product. */
  readonly readyAfter: number;
  stop(): Promise<void>;
}

export function running(child: ChildProcess, port: number, readyAfter: number): Running {
  started.add(child);
  return {
    port,
    pid: child.pid as number,
    readyAfter,
    stop: () =>
      new Promise((done) => {
        child.once('exit', () => {
          started.delete(child);
          done();
        });
        child.kill('SIGTERM');
      }),
  };
}

async function untilReady(url: string, patience: number): Promise<void> {
  let last = 'nothing';
  for (const until = performance.now() + patience; performance.now() < until;) {
    const response = await fetch(`${url}/health/ready`).catch(() => undefined);
    last = (await response?.text()) ?? last;
    if (response?.ok) return;
    // Often at first, for the time of a start; seldom later, to leave the cores to views that are being built.
    await sleep(until - performance.now() > patience - 10_000 ? 5 : 500);
  }
  throw new Error(`${url} did not get ready: ${last}`);
}

/** Waits for the line in which a process names its port. */
export async function listening(child: ChildProcess, pattern: RegExp): Promise<number> {
  const lines = createInterface({ input: child.stdout as NodeJS.ReadableStream });
  for await (const line of lines) {
    const found = pattern.exec(line);
    if (found) {
      child.stdout?.resume();
      return Number(found[1]);
    }
  }
  throw new Error('the process ended before it listened');
}

/**
 * The built service on a store. It has no rate limit, unless it is to keep the one that it ships with.
 * `root` is the checkout to run, if it is not this one, and `more` holds extra flags.
 */
export async function startProduct(
  data: string,
  {
    isRateLimited = false,
    isExample = false,
    waitsUntilReady = true,
    root = ROOT,
    more = [] as readonly string[],
  } = {},
): Promise<Running> {
  const began = performance.now();
  const flags = [
    '--data',
    data,
    '--port',
    '0',
    '--log-level',
    'silent',
    // A store's history is old, so a backup would be due during the measurement.
    '--keep-backups=0',
    ...(isRateLimited ? [] : ['--rate-limit', '0']),
    ...(isExample ? ['--example'] : []),
    ...more,
  ];
  const child = spawn(join(root, 'bin/biolithic'), ['start', ...flags], { stdio: ['ignore', 'pipe', 'inherit'] });
  const port = await listening(child, /(?:listens on|^Open) http:\/\/127\.0\.0\.1:(\d+)/);
  if (waitsUntilReady) await untilReady(`http://127.0.0.1:${port}`, 1_800_000);
  return running(child, port, performance.now() - began);
}

/** The floor: a bare route with the same guard and body class that does nothing. `data` gives the issuer's key. */
export async function startBare(data: string): Promise<Running> {
  const began = performance.now();
  const child = spawn(NODE, [join(ROOT, 'test/bench/bare-server.mjs'), data], { stdio: ['ignore', 'pipe', 'inherit'] });
  const port = await listening(child, /^(\d+)$/);
  return running(child, port, performance.now() - began);
}

function secondsIn(stat: string): number {
  const fields = stat.split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

/** Seconds of CPU, all threads, since the process began. */
export const cpuSecondsOf = (pid: number): number => secondsIn(readFileSync(`/proc/${pid}/stat`, 'utf8'));

/** Nothing for a thread that has just ended. */
function statOf(file: string): string[] {
  try {
    return [readFileSync(file, 'utf8')];
  } catch {
    return [];
  }
}

/** As `cpuSecondsOf`, without worker threads. One of them checks the log after a start, with a tenth of a core, for minutes if the log is long. */
export const servingSecondsOf = (pid: number): number =>
  readdirSync(`/proc/${pid}/task`)
    .flatMap((thread) => statOf(`/proc/${pid}/task/${thread}/stat`))
    .filter((stat) => !stat.includes('(WorkerThread)'))
    .reduce((sum, stat) => sum + secondsIn(stat), 0);

/** Starts a stopwatch for the CPU of all threads, in ms. Unlike `cpuSecondsOf`, it is fine enough for one request. */
export function startCpuWatch(pid: number): () => number {
  const read = (thread: string) => statOf(`/proc/${pid}/task/${thread}/schedstat`).map((stat) => parseInt(stat) / 1e6);
  const byThread = () => readdirSync(`/proc/${pid}/task`).flatMap((id) => read(id).map((ms) => [id, ms] as const));
  const before = new Map(byThread());
  return () => byThread().reduce((sum, [thread, ms]) => sum + ms - (before.get(thread) ?? 0), 0);
}

export const PEAK_MEMORY = ['at most', 700] as const;

export const MB_PER_KIB = 1024 / 1e6;

export function residentMB(pid: number, when: 'now' | 'peak' = 'now'): number {
  const line = when === 'now' ? /VmRSS:\s+(\d+) kB/ : /VmHWM:\s+(\d+) kB/;
  const [, kib] = line.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kib) * MB_PER_KIB;
}

export class Voters {
  private readonly tokens: readonly string[];
  private votes = 0;

  private constructor(tokens: readonly string[]) {
    this.tokens = tokens;
  }

  /** Tokens for the first members of a store. */
  static async of(data: string, members: number, flags: readonly string[] = []): Promise<Voters> {
    const issuer = issuerOf(data, flags);
    const until = instantOf(Date.now() + 86_400_000);
    const tokens: string[] = [];
    for (let n = 0; n < members; n += 1)
      tokens.push((await issuer.mint(memberOf(n), derivedId(memberOf(n), 'token'), until)).token);
    return new Voters(tokens);
  }

  token(n: number): string {
    return this.tokens[n % this.tokens.length] as string;
  }

  /** The next votes, each of another voter until all have voted on a proposal. */
  next(count: number): Request[] {
    return Array.from({ length: sized(count, 200) }, () => {
      const n = this.votes;
      this.votes += 1;
      const proposal = openProposal(Math.floor(n / this.tokens.length));
      const headers = { authorization: `Bearer ${this.token(n)}`, 'idempotency-key': `vote-${n}` };
      return ['PUT', `/proposals/${proposal}/ballot`, headers, { choice: n % 3 === 0 ? 'no' : 'yes' }];
    });
  }
}

/** A token of whoever runs the service on a store. */
export const operatorToken = (data: string): Promise<string> =>
  issuerOf(data).operatorToken(instantOf(Date.now() + 86_400_000));

interface Rebuild {
  readonly running: boolean;
  readonly failure?: string;
}

/** Has the service build views anew, by default all; settles when they are swapped in. Looks every so many ms. */
export async function rebuildBy(
  port: number,
  operator: string,
  views?: readonly string[],
  glance = 200,
): Promise<void> {
  const line = await Line.to(port);
  const headers = { authorization: `Bearer ${operator}` };
  await line.expect(202, ['POST', '/views/rebuild', headers, views ? { views } : {}]);
  for (;;) {
    await sleep(glance);
    const { body } = await line.expect(200, ['GET', '/views', headers]);
    const { rebuild } = body as { readonly rebuild: Rebuild };
    if (rebuild.failure !== undefined) throw new Error(rebuild.failure);
    if (!rebuild.running) break;
  }
  line.close();
}

export interface LoadOptions {
  readonly connections?: number;
  /** Called when all connections are open and the first requests go out. */
  readonly onBegin?: () => void;
}

/** Plays requests over 64 connections from a process of its own. @throws Error when an answer is not the expected one */
export async function load(
  port: number,
  requests: readonly Request[],
  expectStatus: number,
  { connections = 64, onBegin }: LoadOptions = {},
): Promise<LoadResult> {
  const file = join(newDirectory(), 'requests.jsonl');
  writeFileSync(file, requests.map((request) => JSON.stringify(request)).join('\n'));
  const child = fork(fileURLToPath(new URL('./load.ts', import.meta.url)), {
    execArgv: ['--disable-warning=ExperimentalWarning'],
  });
  const outcome = await new Promise<LoadResult>((done, failed) => {
    child.on('message', (message: 'began' | LoadResult) => {
      if (message === 'began') onBegin?.();
      else done(message);
    });
    child.once('exit', (code) => failed(new Error(`the load generator ended with ${code}`)));
    child.send({ port, connections, file, expectStatus } satisfies Plan);
  });
  rmSync(file);
  if (outcome.unexpected) throw new Error(`unexpected answer: ${outcome.unexpected}`);
  return outcome;
}
