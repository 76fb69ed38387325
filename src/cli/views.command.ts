// Commands that show the views' status, rebuild them, and verify them against the log.
import { OWN_VIEW_PREFIX } from '#engine/runtime/views';
import type { Command } from 'commander';
import { findLockHolder } from '#event-log';
import { instantOf } from '#kernel';
import type { BuildProgress, VerifiedView } from '#runtime';
import { Failure } from '#app/failure.ts';
import { openConfiguredLog } from './log.ts';
import { readCommandConfig, LOG_OPTIONS, addConfigOptions } from './options.ts';
import { createServiceClient, addServiceOptions } from './service.command.ts';
import { formatNumber, Progress, printLine, formatTable } from './terminal.ts';
import {
  findRunningService,
  listViewNames,
  parseViewArgument,
  readStatusFromFiles,
  readStatusFromService,
  rebuildThroughService,
  rebuildViewsLocally,
  verifyViewsLocally,
  viewNames,
} from './views.ts';
import { findClockDoubt } from './clock.command.ts';

const NAMES = `one of ${viewNames().join(', ')}, or own-NAME; default: all`;

/** Adds `rebuild` and `status` to the program, and `verify views` to the `verify` command. */
export function addViewCommands(program: Command, verify: Command): void {
  const rebuild = addServiceOptions(
    program
      .command('rebuild')
      .argument('[view]', NAMES)
      .description('Rebuild views from the log. A running service keeps serving meanwhile'),
  ).action(async (view: string | undefined) => {
    const { config, service } = createServiceClient(rebuild);
    const views = parseViewArgument(config, view);
    openConfiguredLog(config).close();
    const running = await findRunningService(config, service);
    const progress = new Progress(`Building ${view ?? 'all views'}`, 'events');
    const position = running
      ? await rebuildThroughService(running, views, reportBuildProgressTo(progress))
      : await rebuildViewsLocally(config, views, reportBuildProgressTo(progress));
    printLine(
      `Built ${(views ?? listViewNames(config)).join(', ')}: ${progress.end(position)}${running ? ', swapped in by the running service' : ''}.`,
    );
  });

  const status = addServiceOptions(
    program
      .command('status')
      .description('Show the status of the log and of each view. Works with or without a running service'),
  ).action(async () => {
    const { config, service } = createServiceClient(status);
    const reader = openConfiguredLog(config);
    const { position, time, chain } = reader.head();
    reader.close();
    const served = await readStatusFromService(config, service);
    const views = served?.views ?? readStatusFromFiles(config);
    const clockFault = served ? served.clockFault : findClockDoubt(config);
    printLine(`Service  ${served ? `runs at ${service.url}` : describeSilence(config.data, service.url)}`);
    printLine(
      `Log      ${formatNumber(position)} events${position > 0 ? `, the last of ${instantOf(time)}` : ''}; chain ${chain.slice(0, 16)}…`,
    );
    printLine();
    printLine(
      formatTable(
        ['view', 'version', 'position', 'lag', 'state'],
        views.map(({ name, version, position: at, lag, state, reason, progress }) => [
          name,
          version,
          at,
          lag,
          describeViewState(state, reason, progress),
        ]),
      ),
    );
    // Last, so that the long table does not hide it.
    if (clockFault !== undefined) printLine(`\nClock    ${clockFault}`);
    const failed = views.filter(({ state }) => state === 'failed');
    const isOwn = failed.every(({ name }) => name.startsWith(OWN_VIEW_PREFIX));
    const remedy = isOwn ? 'mend its file, and restart the service' : 'biolithic rebuild builds views anew';
    if (failed.length > 0)
      throw new Failure('ViewFailed', `${failed.map(({ name }) => name).join(', ')} cannot go on; ${remedy}`);
  });

  const verifyViews = addConfigOptions(
    verify
      .command('views')
      .argument('[view]', NAMES)
      .description('Compare views row by row with a fresh build from the log. Safe while the service runs'),
    LOG_OPTIONS,
  ).action(async (view: string | undefined) => {
    const config = readCommandConfig(verifyViews, LOG_OPTIONS);
    const views = parseViewArgument(config, view);
    openConfiguredLog(config).close();
    const progress = new Progress('Building for comparison', 'events');
    const verified = await verifyViewsLocally(config, views, reportBuildProgressTo(progress));
    reportVerifiedViews(verified);
  });
}

function describeSilence(data: string, url: string): string {
  const pid = findLockHolder(data);
  return pid === undefined
    ? 'none runs on this data'
    : `process ${pid} has this data, but is starting or does not answer at ${url}`;
}

/** Prints the verification result for each view. @throws Failure ViewsDiffer */
export function reportVerifiedViews(verified: readonly VerifiedView[]): void {
  printLine(
    formatTable(
      ['view', 'version', 'position', 'rows', 'compared'],
      verified.map(({ view, version, position, rows, problem }) => [
        view,
        version,
        position,
        rows,
        problem === undefined ? 'equal' : 'DIFFERS',
      ]),
    ),
  );
  assertViewsAreEqual(verified);
}

/** @throws Failure ViewsDiffer, which names each view that differs */
export function assertViewsAreEqual(verified: readonly VerifiedView[]): void {
  const differing = verified.flatMap(({ view, problem }) => (problem === undefined ? [] : [`${view}: ${problem}`]));
  if (differing.length > 0) throw new Failure('ViewsDiffer', differing.join('\n  '));
}

export const reportBuildProgressTo =
  (progress: Progress) =>
  ({ position, head }: BuildProgress): void =>
    progress.update(position, head);

const describeViewState = (state: string, reason: string | undefined, progress: BuildProgress | undefined): string => {
  const building = progress ? `, building: ${formatNumber(progress.position)} of ${formatNumber(progress.head)}` : '';
  return `${state}${reason === undefined ? '' : ` (${reason})`}${building}`;
};
