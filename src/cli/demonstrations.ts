// Serves the example, a made-up town with a year of history, or a trial, which starts empty. Both can skip ahead in
// time, so after a restart their clocks run on from the last event.
import { existsSync } from 'node:fs';
import { AppModule } from '#app/app.module.ts';
import { ConfigError, type Config } from '#app/config.ts';
import { logFileIn, openLogReader, readClockKind } from '#event-log';
import { RunningClock, systemClock } from '#kernel';
import { startService, type Service } from '#app/service.ts';
import { readExample, makeExample } from './story/example.ts';

/** @throws ConfigError, LogLocked, or any error from `startService` */
export async function startExample(config: Config): Promise<Service> {
  const found = readExample(config.data);
  const { example, port } = found ? { example: found, port: config.port } : await makeExample(config);
  return startService(AppModule, { ...config, port }, undefined, resumeClock(config.data), example);
}

/** @throws ConfigError, LogFileRejected, or any error from `startService` */
export const startTrial = async (config: Config): Promise<Service> =>
  startService(AppModule, config, undefined, resumeClock(config.data));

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
