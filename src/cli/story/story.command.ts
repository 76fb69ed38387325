// The `story` command: plays a community's year on a temporary service, queries its past, and rebuilds its views.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { openLogReader, logFileIn } from '#event-log';
import { systemClock } from '#kernel';
import { getInterruptSignal } from '../interruption.ts';
import { Operator } from '../operator.ts';
import { addConfigOptions, readCommandConfig } from '../options.ts';
import { parsePlay, type PlacedLine } from '../play/line.ts';
import { Player } from '../play/player.ts';
import { ServiceClient } from '../service-client.ts';
import { formatNumber, isTerminal, Progress, printLine, formatDuration } from '../terminal.ts';
import { assertViewsAreEqual, reportVerifiedViews, reportBuildProgressTo } from '../views.command.ts';
import { rebuildViewsLocally, verifyViewsLocally } from '../views.ts';
import { ChildService } from './child-service.ts';
import { QUESTIONS, readStory, storyFilePath, YEAR } from './files.ts';

const WHAT_NEXT = 'Explore the town: npm start -- --example     Every line and view: npm run story -- --verbose';

export function addStoryCommand(program: Command): void {
  addConfigOptions(program.command('story'), ['eventLog'])
    .description('Play a year in an example community on a temporary service, query its past, and rebuild its views')
    .option('--verbose', 'print every line of the story and every view, instead of five scenes')
    .action(async ({ verbose = false }: { readonly verbose?: boolean }, command: Command) => {
      const { eventLog } = readCommandConfig(command, ['eventLog']);
      const started = systemClock.monotonic();
      const service = await ChildService.start(eventLog);
      if (eventLog !== 'sqlite')
        printLine(`The events go to EventStoreDB, in the namespace ${service.config.namespace}.`);
      try {
        await playYearAndQueryPast(service, verbose);
        await service.stop();
        await rebuildAndVerifyViews(service, verbose);
      } finally {
        service.discard();
      }
      printLine(verbose ? `\nThat was 2147, in ${formatDuration(systemClock.monotonic() - started)}.` : WHAT_NEXT);
    });
}

/** Plays the story's year against the service, then asks it three questions about the past. */
async function playYearAndQueryPast({ url, config }: ChildService, verbose: boolean): Promise<void> {
  const year = parsePlay(readStory(YEAR), YEAR);
  if (verbose) {
    printLine(`A service with a simulated clock listens on ${url}; its data is in ${config.data}.`);
    printLine(`${storyFilePath(YEAR)} has ${formatNumber(year.length)} lines.\n`);
  }
  const client = new ServiceClient(url, getInterruptSignal());
  const player = new Player({ service: client, operator: new Operator(config, client), file: YEAR });
  const narrate = ({ tell, scene }: PlacedLine, indent = ''): void => {
    const text = verbose ? tell && indent + tell : scene;
    if (text !== undefined) printLine(player.names.interpolate(text));
  };
  const progress = new Progress('2147', 'lines');
  let day = '';
  const { sent, refused } = await player.play(year, (line, index) => {
    day = line.at?.slice(0, 10) ?? day;
    narrate(line, '  ');
    if (isTerminal()) progress.update(index + 1, year.length, day);
  });
  if (verbose) {
    const reader = openLogReader(logFileIn(config.data));
    const { position } = reader.head();
    reader.close();
    printLine(
      `\nPlayed ${progress.end(year.length)}: ${formatNumber(sent)} requests over HTTP, ${formatNumber(refused)} refused as expected, ${formatNumber(position)} events.`,
    );
  }
  await player.play(parsePlay(readStory(QUESTIONS), QUESTIONS), (line) => narrate(line));
}

/** Verifies the service's views against the log, then deletes them, rebuilds them and verifies them again. */
async function rebuildAndVerifyViews({ config }: ChildService, verbose: boolean): Promise<void> {
  const verify = () => verifyViewsLocally(config, undefined, showOnTerminal(new Progress('Comparing', 'events')));
  if (verbose) {
    printLine(
      '\nEvery view as the service kept it over the year, compared row by row with what the log alone makes of it:\n',
    );
    reportVerifiedViews(await verify());
  } else assertViewsAreEqual(await verify());
  rmSync(join(config.data, 'views'), { recursive: true });
  const progress = new Progress('Building', 'events');
  const built = progress.end(await rebuildViewsLocally(config, undefined, showOnTerminal(progress)));
  const rebuilt = await verify();
  assertViewsAreEqual(rebuilt);
  const rows = formatNumber(rebuilt.reduce((sum, one) => sum + one.rows, 0));
  printLine(
    verbose
      ? `\nAll views thrown away and built from the log: ${built}. Again all ${rows} rows are equal.`
      : `\nRebuild: ${rebuilt.length} views thrown away and built again from ${built}. All ${rows} rows are equal.`,
  );
}

const showOnTerminal = (progress: Progress) => (isTerminal() ? reportBuildProgressTo(progress) : () => {});
