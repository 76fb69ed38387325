// The note, outside the log, of when the service last ran. The service and the command line both read and write it.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LogReader } from '#event-log';
import { dayOf, INSTANT, instantOf, msOf } from '#kernel';
import type { ClockDoubt, LastRun } from '#runtime';

const noteIn = (data: string): string => join(data, 'last-run');

/** An unreadable note counts as none. */
export function readRunNote(data: string): number | undefined {
  try {
    const text = readFileSync(noteIn(data), 'utf8').trim();
    return INSTANT.test(text) ? msOf(text) : undefined;
  } catch {
    return undefined;
  }
}

export function writeRunNote(data: string, at: number): void {
  const draft = `${noteIn(data)}.${process.pid}`;
  try {
    writeFileSync(draft, `${instantOf(at)}\n`, { flush: true });
    renameSync(draft, noteIn(data));
  } finally {
    rmSync(draft, { force: true });
  }
}

export const deleteRunNote = (data: string): void => rmSync(noteIn(data), { force: true });

/** Log time would not do for the last event: after one wrong date, it stays in the future. */
export function readLastRun(data: string, log: Pick<LogReader, 'head' | 'readAll'>): LastRun {
  const noted = readRunNote(data);
  if (noted !== undefined) return { at: noted };
  const [last] = log.readAll(Math.max(0, log.head().position - 1), 1);
  return { at: last?.recordedAt ?? 0, mayBeLater: true };
}

/** What the output, the health report and `status` tell the operator. A command that could be pasted would confirm any date. */
export function describeClockDoubt({ now, lastRan }: ClockDoubt, timeZone: string): string {
  const [today, then] = [now, lastRan].map((at) => dayOf(msOf(at), timeZone));
  return `the clock says ${today}, but the service last ran on ${then}. If the clock is wrong, set it. If it is right, look at a calendar and run: biolithic confirm-date YYYY-MM-DD`;
}

export const describeClockHold = (gap: ClockDoubt, timeZone: string): string =>
  `a protocol, barrier or term would end, so deadlines wait until a member’s browser agrees with the date: ${describeClockDoubt(gap, timeZone)}`;
