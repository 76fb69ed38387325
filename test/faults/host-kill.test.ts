// A host is killed while its handler lags behind the log. It runs from ../../dist/.
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { CHILD_ENV } from '../support/child-env.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';

const directory = temporaryDirectory();
const notes = join(directory.path, 'notes');
let child: ChildProcess | undefined;

async function start(): Promise<{ url: string; founderToken: string }> {
  const args = [join(directory.path, 'data'), notes];
  child = fork(join(import.meta.dirname, 'killed-host.mjs'), args, { env: CHILD_ENV, execArgv: [] });
  return (await once(child, 'message'))[0];
}

async function kill(): Promise<void> {
  if (child?.kill('SIGKILL')) await once(child, 'exit');
  child = undefined;
}

afterAll(async () => {
  await kill();
  directory.remove();
});

const readNotes = (): string[] => readFileSync(notes, 'utf8').split('\n').filter(Boolean);

test('after each kill, the handler gets every event that it had not finished, in order', async () => {
  writeFileSync(notes, '');
  const { url, founderToken } = await start();
  let town = await TestTown.found({ url, founderToken: async () => founderToken });
  const registered: { id: string; position: number }[] = [];

  // The kills come before the first position is stored, after one is, and soon after a start.
  for (const [round, handled] of [1, 60, 5].entries()) {
    const before = readNotes().length;
    const sent = Array.from({ length: 80 }, (_, n) =>
      town.does(town.zara, 'POST /parties', { kind: 'external', name: `Party ${round} ${n}` }),
    );
    registered.push(...(await Promise.all(sent)).map(({ body }) => body as (typeof registered)[number]));
    await until(() => readNotes().length >= before + handled);
    await kill();
    town = town.at((await start()).url);
  }

  const inOrder = registered.toSorted((a, b) => a.position - b.position).map(({ id }) => id);
  await until(() => readNotes().includes(inOrder.at(-1) ?? ''));
  expect([...new Set(readNotes())]).toEqual(inOrder);
});
