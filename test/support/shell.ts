// Runs the shell examples of the manual and the API reference against a service.
import { spawn, spawnSync } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { test } from '@jest/globals';
import { LOAD_HELPERS, VARIABLES, type Setup } from '#web/site/reference/start/setup.ts';
import { CHAPTERS } from '#web/site/reference/start/steps.ts';
import { CHILD_ENV } from './child-env.ts';
import { temporaryDirectory } from './temporary.ts';

interface Served {
  readonly url: string;
  readonly data: string;
}

const hasTools = ['bash', 'curl', 'jq'].every((tool) => spawnSync(tool, ['--version']).status === 0);

/** A test that is skipped without bash, curl and jq. */
export const shellTest = hasTools ? test : test.skip;

/** Returns what the script prints, when it is run in the project's folder. */
export function runInBash(script: string, { url, data }: Served): Promise<string> {
  const env = { ...CHILD_ENV, BIOLITHIC_PORT: new URL(url).port, BIOLITHIC_DATA: data };
  const bash = spawn('bash', {
    cwd: fileURLToPath(new URL('../../', import.meta.url)),
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  bash.stdin.end(script);
  return text(bash.stdout);
}

const BREAK = '--next-step--';

/** Follows "Start here" from top to bottom. Returns what each step prints, and what the typed program prints. */
export async function followStartHere(setup: Setup, service: Served) {
  const steps = CHAPTERS.flatMap((chapter) => chapter.steps);
  const [first, second, ...rest] = steps.map(({ script }) => script);
  const files = temporaryDirectory();
  const scripts = [
    `${VARIABLES}\n${setup.script}`,
    first?.replaceAll('/tmp/', `${files.path}/`),
    `${LOAD_HELPERS}\n${second}`,
    ...rest,
    `"${process.execPath}" test/client/first.ts`,
  ];
  const printed = await runInBash(scripts.join(`\necho ${BREAK}\n`), service).finally(() => files.remove());
  const [, ...parts] = printed.split(BREAK).map((part) => part.trim());
  return {
    responses: Object.fromEntries(steps.map(({ id }, index) => [id, parts[index] ?? ''])),
    programOutput: parts.at(-1)?.split('\n') ?? [],
  };
}
