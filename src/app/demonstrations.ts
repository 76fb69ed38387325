// Serves the example, a made-up town with a year of history, or a trial, which starts empty. Both can skip ahead in
// time, so after a restart their clocks run on from the last event.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { readExample, makeExample } from '#cli/story/example.ts';
import { ConfigError, type Config } from './config.ts';
import { logFileIn, openLogReader, readClockKind } from '#event-log';
import type { ExampleCast } from '#http';
import { RunningClock, systemClock } from '#kernel';
import { startService, type Service } from './service.ts';

/** @throws ConfigError, LogLocked, or any error from `startService` */
export async function startExample(config: Config): Promise<Service> {
  const example = readExample(config.data) ?? (await createExample(config));
  return startService(config, undefined, resumeClock(config.data), example);
}

/** @throws ConfigError, LogFileRejected, or any error from `startService` */
export const startTrial = async (config: Config): Promise<Service> =>
  startService(config, undefined, resumeClock(config.data));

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

/**
 * A clock that starts at the log's last event, or today if there is none.
 * @throws ConfigError if the log is a real community's
 */
function resumeClock(directory: string): RunningClock {
  const file = logFileIn(directory);
  if (!existsSync(file)) return new RunningClock(systemClock.now());
  const reader = openLogReader(file);
  try {
    const kind = readClockKind(reader);
    if (kind === 'system')
      throw new ConfigError([
        `${directory} holds a real community, whose clock cannot skip ahead: leave --data out, or name a new directory`,
      ]);
    return new RunningClock(kind === undefined ? systemClock.now() : reader.head().time);
  } finally {
    reader.close();
  }
}
