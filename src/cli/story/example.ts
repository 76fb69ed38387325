// Creates the example's data by playing the story once, and lists the people that visitors can sign in as.
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError, readConfig } from '#app/config.ts';
import { lockDirectory, logFileIn } from '#event-log';
import type { ExampleCast, ExamplePart } from '#http';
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

/**
 * Plays the story into a temporary directory, then moves that into place.
 * @throws LogLocked if another process is creating or serving the example
 */
export async function makeExample(directory: string): Promise<Example> {
  const making = `${directory}.making`;
  assertDirectoryNotInUse(directory);
  removeDataDirectory(making);
  printNote('Making the example, this once: a community lives through its first year.');
  const example = await playStoryInto(making);
  writeFileSync(join(making, FILE), `${JSON.stringify(example, undefined, 2)}\n`);
  removeDataDirectory(directory);
  renameSync(making, directory);
  return example;
}

/** @throws LogLocked */
function assertDirectoryNotInUse(directory: string): void {
  if (existsSync(logFileIn(directory))) lockDirectory(directory).release();
}

function removeDataDirectory(directory: string): void {
  assertDirectoryNotInUse(directory);
  rmSync(directory, { recursive: true, force: true });
}

async function playStoryInto(directory: string): Promise<Example> {
  const config = readConfig(
    ['--data', directory, '--port', '0', '--clock', 'simulated', '--rate-limit', '0', '--log-level', 'error'],
    {},
  );
  const lines = parsePlay(readStory(YEAR), YEAR);
  const service = await startService(config);
  try {
    const client = new ServiceClient(service.url);
    const progress = new Progress('2147', 'lines');
    let day = '';
    const player = new Player({
      service: client,
      operator: new Operator(config, client),
      file: YEAR,
      onPlayed(line, index) {
        day = line.at?.slice(0, 10) ?? day;
        progress.update(index + 1, lines.length, day);
      },
    });
    await player.play(lines);
    printNote(`Played ${progress.end(lines.length)}.`);
    return { story: storyHash(), cast: readCast(player.names) };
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
