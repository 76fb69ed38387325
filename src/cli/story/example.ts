// The example's data: the story, played once into a directory of its own, and who of its people visitors can be.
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
import { note, Progress } from '../terminal.ts';
import { readStory, YEAR } from './files.ts';

/** Says what the directory is. */
const FILE = 'example.json';

export interface Example extends ExampleCast {
  /** Hash of the story that was played: where there is another one by now, the example is made anew. */
  readonly story: string;
}

/** A part as the story has it: names of the play file. */
interface StoryPart extends Pick<ExamplePart, 'key' | 'party'> {
  readonly name: string;
  readonly fullName: string;
}

const PARTS = 'parts.json';

const storyHash = (): string => hash('sha256', readStory(YEAR) + readStory(PARTS));

/** The example in a directory; undefined where there is none yet, or one of another story. @throws ConfigError where there is something else */
export function exampleIn(directory: string): Example | undefined {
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

/** Plays the story beside the directory and puts it there when it is whole. @throws LogLocked while another process makes it, or serves it */
export async function makeExample(directory: string): Promise<Example> {
  const making = `${directory}.making`;
  assertIdle(directory);
  remove(making);
  note('Making the example, this once: a community lives through its first year.');
  const example = await played(making);
  writeFileSync(join(making, FILE), `${JSON.stringify(example, undefined, 2)}\n`);
  remove(directory);
  renameSync(making, directory);
  return example;
}

/** @throws LogLocked */
function assertIdle(directory: string): void {
  if (existsSync(logFileIn(directory))) lockDirectory(directory).release();
}

function remove(directory: string): void {
  assertIdle(directory);
  rmSync(directory, { recursive: true, force: true });
}

async function played(directory: string): Promise<Example> {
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
    note(`Played ${progress.end(lines.length)}.`);
    return { story: storyHash(), cast: castOf(player.names) };
  } finally {
    await service.close();
  }
}

const castOf = (names: Names): ExamplePart[] =>
  (JSON.parse(readStory(PARTS)) as readonly StoryPart[]).map(({ key, name, fullName, party }) => ({
    key,
    person: names.text(`{${name}}`),
    name: fullName,
    ...(party === undefined ? {} : { party: names.text(`{${party}}`) }),
  }));
