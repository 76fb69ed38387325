// The `story` command: plays a community's year on a temporary service, queries its past, and rebuilds its views.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { openLogReader, logFileIn } from '#event-log';
import { systemClock } from '#kernel';
import type { VerifiedView } from '#runtime';
import { Failure } from '#app/failure.ts';
import { getInterruptSignal } from '../interruption.ts';
import { Operator } from '../operator.ts';
import { parsePlay, type PlacedLine } from '../play/line.ts';
import { Player } from '../play/player.ts';
import { ServiceClient } from '../service-client.ts';
import { formatNumber, Progress, printLine, formatDuration } from '../terminal.ts';
import { reportVerifiedViews, reportBuildProgressTo } from '../views.command.ts';
import { rebuildViewsLocally, verifyViewsLocally } from '../views.ts';
import { ChildService } from './child-service.ts';
import { readStory, storyFilePath, YEAR } from './files.ts';
import { askQuestionsAboutThePast } from './questions.ts';

export function addStoryCommand(program: Command): void {
  program
    .command('story')
    .description('Play a year in an example community on a temporary service, query its past, and rebuild its views')
    .option('--event-log <URL>', 'play it on this EventStoreDB (esdb://…), in a new namespace, instead of a local log')
    .action(async ({ eventLog }: { readonly eventLog?: string }) => {
      const started = systemClock.monotonic();
      const lines = parsePlay(readStory(YEAR), YEAR);
      const service = await ChildService.start(eventLog);
      try {
        await playYearAndQueryPast(service, lines);
        await service.stop();
        await rebuildAndVerifyViews(service);
      } finally {
        service.discard();
      }
      printLine(`\nThat was 2147, in ${formatDuration(systemClock.monotonic() - started)}.`);
    });
}

/** Plays the story's year against the service, then asks it three questions about the past. */
async function playYearAndQueryPast({ url, config }: ChildService, lines: readonly PlacedLine[]): Promise<void> {
  printLine(`A service with a simulated clock listens on ${url}; its data is in ${config.data}.`);
  printLine(`${storyFilePath(YEAR)} has ${formatNumber(lines.length)} lines.\n`);
  const client = new ServiceClient(url, getInterruptSignal());
  const progress = new Progress('2147', 'lines');
  let day = '';
  const player = new Player({
    service: client,
    operator: new Operator(config, client),
    file: YEAR,
    onPlayed: (line, index, names) => {
      day = line.at?.slice(0, 10) ?? day;
      if (line.tell !== undefined) printLine(`  ${names.interpolate(line.tell)}`);
      progress.update(index + 1, lines.length, day);
    },
  });
  const { sent, refused } = await player.play(lines);
  const reader = openLogReader(logFileIn(config.data));
  const { position } = reader.head();
  reader.close();
  printLine(
    `\nPlayed ${progress.end(lines.length)}: ${formatNumber(sent)} requests over HTTP, ${formatNumber(refused)} refused as expected, ${formatNumber(position)} events.`,
  );
  await askQuestionsAboutThePast(player);
}

/** Verifies the service's views against the log, then deletes them, rebuilds them and verifies them again. */
async function rebuildAndVerifyViews({ config }: ChildService): Promise<void> {
  printLine(
    '\nEvery view as the service kept it over the year, compared row by row with what the log alone makes of it:\n',
  );
  reportVerifiedViews(await verifyViewsLocally(config, undefined, () => {}));
  rmSync(join(config.data, 'views'), { recursive: true });
  const progress = new Progress('Building', 'events');
  const position = await rebuildViewsLocally(config, undefined, reportBuildProgressTo(progress));
  const rebuilt = await verifyViewsLocally(config, undefined, () => {});
  reportRebuiltViews(rebuilt, progress.end(position));
}

function reportRebuiltViews(rebuilt: readonly VerifiedView[], built: string): void {
  const differing = rebuilt.find(({ problem }) => problem !== undefined);
  if (differing) throw new Failure('ViewsDiffer', `${differing.view}: ${differing.problem}`);
  const rows = rebuilt.reduce((sum, one) => sum + one.rows, 0);
  printLine(
    `\nAll views thrown away and built from the log: ${built}. Again all ${formatNumber(rows)} rows are equal.`,
  );
}
