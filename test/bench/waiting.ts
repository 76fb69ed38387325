// What heavy requests cost everybody else: the service's peak memory, and the longest that another request waits.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { MB_PER_KIB, residentMB, type Running } from './product.ts';
import { Line } from './wire.ts';

/**
 * Each child's peak so far, without the program's own pages, which it shares with the service. A child that has not yet
 * left `fork` still shows its parent's memory, and is left out.
 */
function childrenMB(pid: number): number {
  const read = (of: number | string, file: string) => readFileSync(`/proc/${of}/${file}`, 'utf8');
  const children = read(pid, `task/${pid}/children`).split(' ').filter(Boolean);
  return children.reduce((sum, child) => {
    try {
      if (read(child, 'cmdline') === read(pid, 'cmdline')) return sum;
      const shared = Number(/RssFile:\s+(\d+)/.exec(read(child, 'status'))?.[1]) * MB_PER_KIB;
      return sum + (residentMB(Number(child), 'peak') - shared || 0);
    } catch {
      // It has just ended.
      return sum;
    }
  }, 0);
}

/** Watches the service's memory, and reads from it again and again, until `work` is done. */
export async function watch<T>({ port, pid }: Running, work: () => Promise<T>) {
  const line = await Line.to(port);
  const read = () => line.expect(200, ['GET', '/community', {}]);
  await read();
  let peak = 0;
  let wait = 0;
  let isDone = false;
  const sampling = setInterval(() => (peak = Math.max(peak, residentMB(pid) + childrenMB(pid))), 10);
  const working = work().finally(() => (isDone = true));
  for (let isLast = false; !isLast; await sleep(20)) {
    isLast = isDone;
    const began = performance.now();
    wait = Math.max(wait, (await read()).at - began);
  }
  clearInterval(sampling);
  line.close();
  return { answers: await working, peak: Math.max(peak, residentMB(pid, 'peak')), wait };
}
