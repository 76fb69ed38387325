// Serves the example town, a made-up community with a year of history. The town is created at the first start, and its
// clock runs on from its last event.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { readExample, makeExample } from '#cli/story/example.ts';
import type { Config } from './config.ts';
import { logFileIn, openLogReader } from '#event-log';
import type { ExampleCast } from '#http';
import { StoryClock } from '#kernel';
import { startService, type Service } from './service.ts';

/** @throws ConfigError, LogLocked, or any error from `startService` */
export async function startExample(config: Config): Promise<Service> {
  const example = readExample(config.data) ?? (await createExample(config));
  return startService(config, undefined, new StoryClock(readLastEventTime(config.data)), example);
}

async function createExample(config: Config): Promise<ExampleCast> {
  await assertPortIsFree(config);
  return makeExample(config.data);
}

/**
 * Checks the port first, so that nobody waits for the example to be created only to find the port taken.
 * @throws EADDRINUSE
 */
async function assertPortIsFree({ host, port }: Config): Promise<void> {
  const server = createServer().listen(port, host);
  await once(server, 'listening');
  server.close();
  await once(server, 'close');
}

function readLastEventTime(directory: string): number {
  const reader = openLogReader(logFileIn(directory));
  try {
    return reader.head().time;
  } finally {
    reader.close();
  }
}
