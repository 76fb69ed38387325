// Runs a temporary service for the story: a child process with a simulated clock and an empty data directory.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readConfig, type Config } from '#app/config.ts';
import { newNamespaceFor } from '#app/directory-marks.ts';
import { EXIT, Failure } from '#app/failure.ts';
import { patience } from '#kernel';

/** How long the service may take to start listening, in ms. */
const START_WITHIN = 30_000;

export class ChildService {
  readonly url: string;
  /** The configuration that other commands need to find this service's data. */
  readonly config: Config;
  private readonly child: ChildProcess;

  private constructor(child: ChildProcess, config: Config, url: string) {
    this.child = child;
    this.config = config;
    this.url = url;
  }

  /**
   * @param eventLog `sqlite`, or an EventStoreDB connection string
   * @throws Failure ServiceNotStarted
   */
  static async start(eventLog: string): Promise<ChildService> {
    const data = mkdtempSync(join(tmpdir(), 'biolithic-story-'));
    const cli = fileURLToPath(new URL('../../cli.js', import.meta.url));
    // A unique namespace keeps each run's streams apart.
    const place = ['--data', data, '--namespace', newNamespaceFor('story')];
    const options = [
      ...place,
      '--host',
      '127.0.0.1',
      '--port',
      '0',
      '--clock',
      'simulated',
      '--rate-limit',
      '0',
      '--log-level',
      'error',
      '--shared',
    ];
    // Ignore the shell's BIOLITHIC_ variables, which are meant for the user's own service.
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^BIOLITHIC_(?!TEST_)/.test(name)));
    // Pass the connection string in an environment variable, so that its password does not appear in process lists.
    env['BIOLITHIC_EVENT_LOG'] = eventLog;
    // The child gets the same Node flags as this process. It is detached, so that Ctrl-C reaches only the parent, which
    // then stops it.
    const child = spawn(process.execPath, [...process.execArgv, cli, 'start', ...options], {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
      env,
    });
    try {
      return new ChildService(child, readConfig(place, {}), await waitUntilListening(child));
    } catch (error) {
      child.kill('SIGKILL');
      rmSync(data, { recursive: true, force: true });
      throw error;
    }
  }

  /** Stops the service cleanly. @throws Failure ServiceFailed if it exited with an error */
  async stop(): Promise<void> {
    if (this.child.exitCode === null && this.child.signalCode === null) {
      const exited = once(this.child, 'exit');
      this.child.kill('SIGTERM');
      await exited;
    }
    if (this.child.exitCode !== 0)
      throw new Failure(
        'ServiceFailed',
        `the service ended with ${this.child.exitCode ?? this.child.signalCode}`,
        EXIT.failed,
      );
  }

  /** Kills the service and deletes its data. */
  discard(): void {
    this.child.kill('SIGKILL');
    rmSync(this.config.data, { recursive: true, force: true });
  }
}

function waitUntilListening(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = '';
    let complained = '';
    const fail = (why: string): void =>
      reject(
        new Failure(
          'ServiceNotStarted',
          `the story's service ${why}${complained && `:\n${complained.trim()}`}`,
          EXIT.unreachable,
        ),
      );
    const late = setTimeout(() => fail('does not listen'), patience(START_WITHIN));
    child.stderr?.on('data', (chunk: Buffer) => {
      complained = (complained + chunk.toString()).slice(-2_000);
    });
    child.stdout?.on('data', (chunk: Buffer) => {
      said += chunk.toString();
      const url = /listens on (http:\S+)/.exec(said)?.[1];
      if (url === undefined) return;
      clearTimeout(late);
      resolve(url);
    });
    child.once('exit', (code, signal) => {
      clearTimeout(late);
      fail(`ended with ${code ?? signal}`);
    });
    child.once('error', (error) => fail(error.message));
  });
}
