// Commands that print, follow and verify the event log.
import type { Command } from 'commander';
import type { Config } from '#app/config.ts';
import { verifyLog, linksStreamOf } from '#event-log';
import { Failure } from '#app/failure.ts';
import { getInterruptSignal } from './interruption.ts';
import { checkTypeFilter, formatEventLine, openConfiguredLog, readMatchingEvents, resolveLogFile } from './log.ts';
import { readConfigForReading, LOG_OPTIONS, parsePositionArgument, addConfigOptions } from './options.ts';
import { formatNumber, Progress, printLine } from './terminal.ts';

const VERIFY_OPTIONS = [...LOG_OPTIONS, 'eventLog'] as const;

interface LogOptions {
  readonly follow?: true;
  readonly stream?: string;
  readonly type?: readonly string[];
  readonly from?: number;
  readonly to?: number;
  readonly last?: number;
}

/** Adds `log` to the program, and `verify log` to the `verify` command. */
export function addLogCommands(program: Command, verify: Command): void {
  const log = addConfigOptions(
    program.command('log').description('Print the log’s events as JSON lines. Safe while the service runs'),
    LOG_OPTIONS,
  )
    .option('-f, --follow', 'keep printing new events until Ctrl-C')
    .option('--stream <name>', 'only events of this stream, such as lot-5d1c…')
    .option(
      '--type <name...>',
      'only events with these types or type prefixes, such as custody or custody.lot-registered',
    )
    .option('--from <position>', 'first position to print', parsePositionArgument)
    .option('--to <position>', 'last position to print', parsePositionArgument)
    .option('--last <n>', 'start at the last n events of the log', parsePositionArgument)
    .action(async (options: LogOptions) => printLog(log, options));

  const verifyLogCommand = addConfigOptions(
    verify
      .command('log')
      .description(
        'Check the log’s hash chain, order and indexes. With --event-log esdb://…, also compare the local copy with the cluster, and check the links in NAMESPACE-events',
      ),
    VERIFY_OPTIONS,
  ).action(async () => {
    const config = readConfigForReading(verifyLogCommand, VERIFY_OPTIONS);
    const file = resolveLogFile(config);
    openConfiguredLog(config, file).close();
    const progress = new Progress('Checking the log', 'events');
    const { position, chain } = await verifyLog(file, ({ position: done, of }) => progress.update(done, of));
    printLine(`The log is whole: ${progress.end(position)}. Head ${formatNumber(position)}, chain ${chain}`);
    if (config.eventLog === 'sqlite') return;
    await compareLocalCopyWithCluster(config);
    await checkClusterLinks(config);
  });
}

/** Compares the local copy of the log with the EventStoreDB cluster. @throws Failure CopyDiffers; LogUnavailable */
async function compareLocalCopyWithCluster(config: Config): Promise<void> {
  const { compareWithCluster } = await import('#engine/event-log/eventstoredb');
  const reader = openConfiguredLog(config);
  const progress = new Progress('Comparing with the cluster', 'events');
  try {
    const { compared, behind, difference } = await compareWithCluster(config.eventLog, reader, (done, of) =>
      progress.update(done, of),
    );
    if (difference)
      throw new Failure(
        'CopyDiffers',
        `position ${difference.position}, stream ${difference.stream}: ${difference.what}. Keep this copy, and see "If the cluster loses events" in docs/eventstoredb.md`,
      );
    const checked = progress.end(compared);
    printLine(
      behind === undefined
        ? `The copy is what the cluster holds: ${checked}.`
        : `The copy is behind: it lacks the last ${formatNumber(behind)} of the cluster’s ${formatNumber(compared + behind)} events. The rest match: ${checked}.`,
    );
  } finally {
    reader.close();
  }
}

/** Missing links at the end are not an error, since links are written in the background. @throws Failure LinksDiffer; LogUnavailable */
async function checkClusterLinks(config: Config): Promise<void> {
  const { verifyLinks } = await import('#engine/event-log/eventstoredb');
  const stream = linksStreamOf(config.namespace);
  const reader = openConfiguredLog(config);
  const check = await verifyLinks(config.eventLog, reader).finally(() => reader.close());
  if (check === 'denied')
    return printLine(`${stream} was not checked: the user of the connection string may not read it.`);
  const { linked, unlinked, fault } = check;
  if (fault !== undefined)
    throw new Failure(
      'LinksDiffer',
      `${stream} is wrong: ${fault}. The log itself is whole; see "The stream of links" in docs/eventstoredb.md`,
    );
  printLine(
    unlinked === 0
      ? `${stream} links all ${formatNumber(linked)} events that took effect.`
      : `${stream} is behind: it lacks the last ${formatNumber(unlinked)} of ${formatNumber(linked + unlinked)} events that took effect. If that lasts, search the service’s output for "not being linked".`,
  );
}

async function printLog(command: Command, { follow, stream, type, from, to, last }: LogOptions): Promise<void> {
  const config = readConfigForReading(command, LOG_OPTIONS);
  checkTypeFilter(type ?? []);
  const reader = openConfiguredLog(config, resolveLogFile(config));
  const signal = getInterruptSignal();
  try {
    const first = last === undefined ? (from ?? 1) : Math.max(1, reader.head().position - last + 1);
    const filter = { stream, types: type ?? [], from: Math.max(1, first), to: to ?? Number.MAX_SAFE_INTEGER };
    for await (const event of readMatchingEvents(reader, filter, follow ?? false, signal)) {
      if (!process.stdout.write(`${formatEventLine(event)}\n`)) await waitForStdoutDrain(signal);
    }
  } finally {
    reader.close();
  }
}

const waitForStdoutDrain = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    process.stdout.once('drain', resolve);
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
