// Stores how far the host's handlers have got in the log.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Checkpoint } from '#event-log';

const fileIn = (data: string): string => join(data, 'event-bus.json');

/** Undefined before the first start with a handler. @throws Error if it is damaged, because events would be missed */
export function readRelayPosition(data: string): Checkpoint | undefined {
  const file = fileIn(data);
  if (!existsSync(file)) return undefined;
  try {
    const { position, chain } = JSON.parse(readFileSync(file, 'utf8'));
    if (Number.isInteger(position) && typeof chain === 'string') return { position, chain };
    throw new TypeError('it has no position');
  } catch (cause) {
    throw new Error(`${file} is damaged. If you delete it, handlers get only the events from now on`, { cause });
  }
}

export function writeRelayPosition(data: string, checkpoint: Checkpoint): void {
  const file = fileIn(data);
  writeFileSync(`${file}.new`, JSON.stringify(checkpoint), { flush: true });
  renameSync(`${file}.new`, file);
}
