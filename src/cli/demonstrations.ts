// Serves the example, a made-up town with a year of history, or a trial, which starts empty. Both can skip ahead in
// time, so after a restart their clocks run on from the last event.
import { existsSync } from 'node:fs';
import { WebModule } from '#web/web.module.ts';
import { audienceOf, ConfigError, type Config } from '#app/config.ts';
import { markNamespace, newNamespaceFor, readNamespaceMark } from '#app/directory-marks.ts';
import { DEFAULT_NAMESPACE } from '#app/options.ts';
import { logFileIn, openLogReader, readClockKind } from '#event-log';
import { RunningClock, systemClock } from '#kernel';
import { startService, type Service } from '#app/service.ts';
import { readExample, makeExample } from './story/example.ts';

/** @throws ConfigError, LogLocked, LogUnavailable, or any error from `startService` */
export async function startExample(asked: Config): Promise<Service> {
  const found = readExample(asked.data);
  const isWhole = (await hasItsEvents(asked)) && found !== undefined;
  const config = isWhole ? asked : inNewNamespace(asked, 'example');
  const { example, port } = isWhole ? { example: found, port: config.port } : await makeExample(config);
  return startService(WebModule, { ...config, port }, undefined, resumeClock(config.data), example);
}

/** @throws ConfigError, LogFileRejected, LogUnavailable, or any error from `startService` */
export async function startTrial(asked: Config): Promise<Service> {
  const clock = resumeClock(asked.data);
  const isNew = !existsSync(logFileIn(asked.data));
  if (!(await hasItsEvents(asked)) && !isNew)
    throw new ConfigError([
      `${asked.data} holds a trial whose events are not in this log: give the --event-log that it began with, or name a new directory with --data`,
    ]);
  const config = isNew ? inNewNamespace(asked, 'trial') : asked;
  if (isNew && config.eventLog !== 'sqlite') markNamespace(config.data, config.namespace);
  return startService(WebModule, config, undefined, clock);
}

/**
 * Whether the directory belongs to the configured log. A store for trying things may have been thrown away since.
 * @throws LogUnavailable if the store does not answer, before anything is made
 */
async function hasItsEvents({ eventLog, data, namespace }: Config): Promise<boolean> {
  const isMarked = readNamespaceMark(data) !== undefined;
  if (eventLog === 'sqlite') return !isMarked;
  const { isNamespaceEmpty } = await import('#engine/event-log/eventstoredb');
  return !(await isNamespaceEmpty(eventLog, namespace)) && isMarked;
}

/** A store keeps the events of earlier starts, and may hold a real town's. */
function inNewNamespace(config: Config, kind: string): Config {
  const namespace = config.eventLog === 'sqlite' ? DEFAULT_NAMESPACE : newNamespaceFor(kind);
  return { ...config, namespace, audience: audienceOf(namespace) };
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
