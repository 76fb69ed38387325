// A whole service for tests: in this process on a free port, or as a child process that can be killed.
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { Type } from '@nestjs/common';
import { WebModule } from '#web/web.module.ts';
import { readConfig } from '#app/config.ts';
import type { Logger } from '#engine/http/opening';
import { SigningIssuer } from '#engine/http/signing';
import { instantOf, msOf, type Clock } from '#kernel';
import { openSecretsDirectory } from '#runtime';
import { startService, type Service } from '#app/service.ts';
import { freezeLog } from '../structure/view-hashes/frozen-logs.ts';
import { CHILD_ENV } from './child-env.ts';

export interface TestServiceOptions {
  /** The service's flags, apart from host, port and data. */
  readonly argv?: readonly string[];
  /** An existing data directory, which is kept; default: a new one, removed at the end. */
  readonly data?: string;
}

export interface ServiceHereOptions extends TestServiceOptions {
  /** Default: the whole application. */
  readonly root?: Type;
  /** Default: the one that the flags name. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

/** What tests need from a service, in this process or in another. */
export interface TestService {
  readonly url: string;
  readonly data: string;
  /** A token for the operator's routes. */
  operatorToken(): Promise<string>;
  /** A token that can found a community. */
  founderToken(): Promise<string>;
  /** Stops it cleanly, and removes its data unless it was given. Idempotent. */
  close(): Promise<void>;
}

export interface ServiceHere extends TestService {
  readonly service: Service;
  /** Moves the simulated clock and carries out what falls due on the way. */
  passTime(to: string): Promise<void>;
}

export interface ServiceThere extends TestService {
  readonly process: ChildProcess;
  /** Its output so far. */
  readonly output: { readonly stdout: string; readonly stderr: string };
  /** Sends a signal. Resolves with the exit code, or with null if the signal killed the process. */
  stop(signal: NodeJS.Signals): Promise<number | null>;
}

const flagsOf = (data: string, argv: readonly string[]): string[] => [
  ...(argv.includes('--port') ? [] : ['--port', '0']),
  '--data',
  data,
  ...(argv.includes('--log-level') ? [] : ['--log-level', process.env['BIOLITHIC_TEST_LOG'] ?? 'silent']),
  ...(argv.includes('--rate-limit') ? [] : ['--rate-limit', '0']),
  ...argv,
];

const newDirectory = (): string => mkdtempSync(join(tmpdir(), 'biolithic-service-'));

/**
 * Starts the service as `biolithic start` does, without signal handlers. With `--clock simulated`, only the test moves
 * time.
 */
export async function startTestService({
  argv = [],
  data: given,
  root = WebModule,
  clock,
  logger,
}: ServiceHereOptions = {}): Promise<ServiceHere> {
  const data = given ?? newDirectory();
  const started = await startService(root, readConfig(flagsOf(data, argv), {}), logger, clock);
  await started.ready;
  return handleOf(started, data, given === undefined);
}

/** A suite's variables outlast it, so the handle lets go of a closed service: a worker would otherwise keep a hundred of them. */
function handleOf(started: Service | undefined, data: string, ownsData: boolean): ServiceHere {
  const service = (): Service => {
    if (!started) throw new Error('the service is closed');
    return started;
  };
  const issuer = (): SigningIssuer => {
    const own = service().issuer;
    if (!own) throw new Error('the service takes tokens of another issuer');
    return own;
  };
  const { url } = service();
  const soon = (): string => instantOf(service().stores.clock.now() + 86_400_000);
  return {
    url,
    data,
    get service() {
      return service();
    },
    operatorToken: () => issuer().operatorToken(soon()),
    founderToken: () => issuer().firstFounderToken(soon()),
    passTime: (to) => service().passTime(to),
    async close() {
      const frozenSet = process.env['BIOLITHIC_TEST_FREEZE'];
      try {
        if (frozenSet && started) freezeLog(frozenSet, started.stores.log);
      } finally {
        await started?.close();
        started = undefined;
      }
      if (ownsData) rmSync(data, { recursive: true, force: true });
    },
  };
}

const MAIN = fileURLToPath(new URL('../../dist/main.js', import.meta.url));

/** Starts the built product (`npm run build`) as a child process. Resolves once it listens. */
export async function spawnTestService({ argv = [], data: given }: TestServiceOptions = {}): Promise<ServiceThere> {
  if (!existsSync(MAIN)) throw new Error(`${MAIN} is missing: npm run build`);
  const data = given ?? newDirectory();
  const flags = flagsOf(data, argv);
  const child = spawn(process.execPath, [...process.execArgv, MAIN, ...flags], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: CHILD_ENV,
  });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
  const exited = new Promise<number | null>((settle) => child.once('exit', (code) => settle(code)));
  let url: string | undefined;
  while (url === undefined) {
    url = /listens on (http:\/\/\S+)/.exec(output.stdout)?.[1];
    if (child.exitCode !== null || child.signalCode !== null)
      throw new Error(`the service did not start:\n${output.stderr}`);
    if (url === undefined) await sleep(10);
  }
  const config = readConfig(flags, {});
  const issuer = (): SigningIssuer =>
    new SigningIssuer(openSecretsDirectory(config.secrets, { create: false }), config.namespace, config.audience);
  const soon = async (): Promise<string> => {
    const response = await fetch(`${url}/clock`);
    const now = response.ok ? msOf(((await response.json()) as { now: string }).now) : Date.now();
    return instantOf(now + 86_400_000);
  };
  const stop = (signal: NodeJS.Signals): Promise<number | null> => {
    if (child.exitCode === null && child.signalCode === null) child.kill(signal);
    return exited;
  };
  return {
    url,
    data,
    process: child,
    output,
    stop,
    operatorToken: async () => issuer().operatorToken(await soon()),
    founderToken: async () => issuer().firstFounderToken(await soon()),
    async close() {
      await stop('SIGTERM');
      if (given === undefined) rmSync(data, { recursive: true, force: true });
    },
  };
}
