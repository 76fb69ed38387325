// The command line as a child process, as people run it; and a service of its own for it to talk to.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { CHILD_ENV } from '../support/child-env.ts';

export const BIN = fileURLToPath(new URL('../../bin/biolithic', import.meta.url));
export const STORY = fileURLToPath(new URL('../../story/', import.meta.url));

export interface Exit {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Running {
  /** Settles when standard output matches, with what does. */
  seen(pattern: RegExp): Promise<readonly string[]>;
  /** What it has logged so far. */
  stderr(): string;
  interrupt(): void;
  kill(): void;
  readonly ended: Promise<Exit>;
}

interface Options {
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
}

/** Starts `biolithic ARGS`. */
export function begin(args: readonly string[], { input, env = {}, cwd }: Options = {}): Running {
  if (!existsSync(fileURLToPath(new URL('../../dist/cli.js', import.meta.url))))
    throw new Error('dist/cli.js is missing: npm run build');
  const child = spawn(BIN, args, { stdio: ['pipe', 'pipe', 'pipe'], env: { ...CHILD_ENV, ...env }, cwd });
  let stdout = '';
  let stderr = '';
  const waiting = new Set<() => void>();
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text;
    for (const look of waiting) look();
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  // Who does not read its input closes it: that is no failure.
  child.stdin.on('error', () => {}).end(input ?? '');
  const ended = new Promise<Exit>((settle, fail) => {
    child.once('error', fail);
    child.once('close', (code) => settle({ code, stdout, stderr }));
  });
  return {
    ended,
    stderr: () => stderr,
    interrupt: () => void child.kill('SIGINT'),
    kill: () => void child.kill('SIGKILL'),
    seen: (pattern) =>
      new Promise((settle, fail) => {
        const look = (): void => {
          const found = pattern.exec(stdout);
          if (!found) return;
          waiting.delete(look);
          settle(found);
        };
        waiting.add(look);
        void ended.then(() => fail(new Error(`it ended before it said ${pattern}:\n${stdout}\n${stderr}`)));
        look();
      }),
  };
}

export const biolithic = (...args: readonly string[]): Promise<Exit> => begin(args).ended;

/** Nothing that a user did wrong is answered with a stack. */
export const STACK = /\n\s+at .*[:(]\d+:\d+|node:internal/;

/** Runs a trial in this data directory for as long as `use` takes. */
export async function withTrial<T>(
  data: string,
  use: (url: string) => Promise<T>,
  flags: readonly string[] = [],
): Promise<T> {
  const trial = begin(['start', '--trial', '--data', data, '--port', '0', ...flags]);
  try {
    const [, url = ''] = await trial.seen(/(http:\/\/[\d.]+:\d+)\D/);
    return await use(url);
  } finally {
    trial.interrupt();
    await trial.ended;
  }
}
