// Where a data directory's service listens. The service records it, and the command line finds it there.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLockHolder } from '#event-log';

export interface ServiceAddress {
  readonly host: string;
  readonly port: number;
  readonly isHttps: boolean;
  readonly publicUrl: string | undefined;
}

const addressFileIn = (data: string): string => join(data, 'service.json');

export function recordServiceAddress(data: string, address: ServiceAddress): void {
  writeFileSync(addressFileIn(data), `${JSON.stringify({ pid: process.pid, ...address })}\n`, { mode: 0o600 });
}

function readRecord(data: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(readFileSync(addressFileIn(data), 'utf8')) };
  } catch {
    return {};
  }
}

/**
 * Undefined if no service runs on this data. A record outlives its service, whose port may since have gone to another
 * program, so it counts only while the process that wrote it holds the log's lock.
 */
export function findServiceAddress(data: string): ServiceAddress | undefined {
  const { pid, host, port, isHttps, publicUrl } = readRecord(data);
  if (typeof pid !== 'number' || typeof host !== 'string' || typeof port !== 'number') return undefined;
  if (pid !== findLockHolder(data)) return undefined;
  return { host, port, isHttps: isHttps === true, publicUrl: typeof publicUrl === 'string' ? publicUrl : undefined };
}
