// Creates the example's data by playing the story once, and lists the people that visitors can sign in as.
import { hash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { WebModule } from '#web/web.module.ts';
import { ConfigError, readConfig, type Config } from '#app/config.ts';
import { markNamespace } from '#app/directory-marks.ts';
import { lockDirectory, logFileIn } from '#event-log';
import type { ExampleCast, ExamplePart, YearProgress } from '#http';
import { startService } from '#app/service.ts';
import { Operator } from '../operator.ts';
import { parsePlay } from '../play/line.ts';
import type { Names } from '../play/names.ts';
import { Player } from '../play/player.ts';
import { ServiceClient } from '../service-client.ts';
import { printNote, Progress } from '../terminal.ts';
import { readStory, YEAR } from './files.ts';

/** This file marks a directory as holding the example. */
const FILE = 'example.json';

export interface Example extends ExampleCast {
  /** The hash of the story that was played. If the story has changed since, the example is recreated. */
  readonly story: string;
}

/** A character as the story defines it, with the play file's variable names in place of ids. */
interface StoryPart extends Pick<ExamplePart, 'key' | 'party'> {
  readonly name: string;
  readonly fullName: string;
}

const PARTS = 'parts.json';

const storyHash = (): string => hash('sha256', readStory(YEAR) + readStory(PARTS));

/**
 * Reads the example in a directory. Returns undefined if there is none, or it is from another story.
 * @throws ConfigError if the directory holds something else
 */
export function readExample(directory: string): Example | undefined {
  const file = join(directory, FILE);
  if (existsSync(file)) {
    const example = JSON.parse(readFileSync(file, 'utf8')) as Example;
    return example.story === storyHash() ? example : undefined;
  }
  if (existsSync(directory) && readdirSync(directory).length > 0) {
    throw new ConfigError([
      `${directory} holds something else than an example, which --example would not touch: leave --data out, or name a new directory`,
    ]);
  }
  return undefined;
}

interface Made {
  readonly example: Example;
  /** The port to go on with, so that open pages find the service again even after `--port 0`. */
  readonly port: number;
}

/**
 * Plays the story into a temporary directory while visitors watch, then moves that into place.
 * @throws LogLocked if another process is creating or serving the example, EADDRINUSE
 */
export async function makeExample(config: Config): Promise<Made> {
  const making = `${config.data}.making`;
  assertDirectoryNotInUse(config.data);
  removeDataDirectory(making);
  await assertPortIsFree(config);
  const made = await playStoryInto(making, config);
  writeFileSync(join(making, FILE), `${JSON.stringify(made.example, undefined, 2)}\n`);
  if (config.eventLog !== 'sqlite') markNamespace(making, config.namespace);
  removeDataDirectory(config.data);
  renameSync(making, config.data);
  return made;
}

/** Checks the port first, so that a start which cannot listen leaves no directory behind. @throws EADDRINUSE */
async function assertPortIsFree({ host, port }: Config): Promise<void> {
  const server = createServer().listen(port, host);
  await once(server, 'listening');
  server.close();
  await once(server, 'close');
}

/** @throws LogLocked */
function assertDirectoryNotInUse(directory: string): void {
  if (existsSync(logFileIn(directory))) lockDirectory(directory).release();
}

function removeDataDirectory(directory: string): void {
  assertDirectoryNotInUse(directory);
  rmSync(directory, { recursive: true, force: true });
}

/** The player speaks plain HTTP, so with a certificate the year is played unwatched, on a port of its own. */
function configForPlaying(directory: string, asked: Config): Config {
  const { host, port, tlsCert, publicUrl, trustProxy, eventLog, namespace } = asked;
  const flags = ['--data', directory, '--port', '0', '--clock', 'simulated', '--rate-limit', '0'];
  const config = { ...readConfig([...flags, '--namespace', namespace, '--log-level', 'error'], {}), eventLog };
  return tlsCert === undefined ? { ...config, host, port, publicUrl, trustProxy } : config;
}

async function playStoryInto(directory: string, asked: Config): Promise<Made> {
  const config = configForPlaying(directory, asked);
  const lines = parsePlay(readStory(YEAR), YEAR);
  let reached: YearProgress = { share: 0, told: '' };
  const playing = { playerKey: randomUUID(), progress: () => reached };
  const service = await startService(WebModule, config, undefined, undefined, { cast: [], playing });
  try {
    // Programs wait for the line that the finished example prints on stdout.
    const where = asked.tlsCert === undefined ? ` Watch it at ${service.url}/` : '';
    printNote(`Making the example, this once: a community lives through its first year.${where}`);
    const client = new ServiceClient(service.url, undefined, { 'biolithic-player': playing.playerKey });
    const progress = new Progress('2147', 'lines');
    let day = '';
    const player = new Player({
      service: client,
      operator: new Operator(config, client),
      file: YEAR,
    });
    await player.play(lines, (line, index) => {
      day = line.at?.slice(0, 10) ?? day;
      reached = {
        share: (index + 1) / lines.length,
        told: line.tell ? player.names.interpolate(line.tell) : reached.told,
      };
      progress.update(index + 1, lines.length, day);
    });
    printNote(`Played ${progress.end(lines.length)}.`);
    const port = asked.tlsCert === undefined ? Number(new URL(service.url).port) : asked.port;
    return { example: { story: storyHash(), cast: readCast(player.names) }, port };
  } finally {
    await service.close();
  }
}

const readCast = (names: Names): ExamplePart[] =>
  (JSON.parse(readStory(PARTS)) as readonly StoryPart[]).map(({ key, name, fullName, party }) => ({
    key,
    person: names.interpolate(`{${name}}`),
    name: fullName,
    ...(party === undefined ? {} : { party: names.interpolate(`{${party}}`) }),
  }));
