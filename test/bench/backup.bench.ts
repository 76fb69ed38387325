// A full backup of a million events, against a bare copy of the log file, and the memory that its process takes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { logFileIn, syncToDisk } from '#event-log';
import { BIN } from '../cli/biolithic.ts';
import { compared, interleaved, stated, type Bench } from './harness.ts';
import { newDirectory, residentMB } from './product.ts';
import { prepareStore } from './stores.ts';

async function secondsOf(work: (target: string) => unknown): Promise<number> {
  const target = newDirectory();
  const began = performance.now();
  await work(target);
  const seconds = (performance.now() - began) / 1000;
  rmSync(target, { recursive: true });
  return seconds;
}

export const bench: Bench = {
  name: 'backup',
  async run({ quick, keep }, emit) {
    const data = await prepareStore('town', quick ? 100_000 : 1_000_000, keep);
    let peak = 0;
    async function backUp(target: string): Promise<void> {
      const child = spawn(BIN, ['backup', target, '--data', data], { stdio: 'ignore' });
      // A process that is ending has no figure.
      const watch = setInterval(() => (peak = Math.max(peak, residentMB(child.pid!, 'peak') || 0)), 50);
      const [code] = await once(child, 'exit').finally(() => clearInterval(watch));
      if (code !== 0) throw new Error(`the backup ended with ${code}`);
    }
    function copy(target: string): void {
      copyFileSync(logFileIn(data), join(target, 'copy'));
      syncToDisk(join(target, 'copy'));
    }
    const times = await interleaved(3, { ours: () => secondsOf(backUp), theirs: () => secondsOf(copy) });
    emit(
      compared({ name: 'backup/time', unit: 's', ...times, against: 'copying the log file, unchecked' }),
      'A full backup, against a bare copy',
    );
    emit(stated('backup/peak', 'MB', peak, 3), 'Peak memory of its process');
  },
};
