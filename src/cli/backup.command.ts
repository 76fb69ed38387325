// The `backup` and `restore` commands, for all data or for the log alone.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { InvalidArgumentError, type Command } from 'commander';
import { assertIsNotBackup } from '#app/backups/backup-files.ts';
import { backUpAll, isComplete } from '#app/backups/full-backup.ts';
import { recordBackup, recordBackupPlace } from '#app/backups/last-backup.ts';
import { deleteBackup, findRedundantBackups } from '#app/backups/old-backups.ts';
import { ConfigError, confineToPractice, type Config } from '#app/config.ts';
import { backupLog, logFileIn, type VerificationProgress } from '#event-log';
import { instantOf, systemClock } from '#kernel';
import { readErasureList } from './erasures.ts';
import { openConfiguredLog } from './log.ts';
import { readCommandConfig, readConfigForReading, LOG_OPTIONS, addConfigOptions, flagValueOf } from './options.ts';
import { restoreForOwner } from './ownership.ts';
import { restoreAll } from './restore-all.ts';
import { restoreConfiguredLog, type RestoreRequest } from './restore-log.ts';
import { printNote, Progress, printLine } from './terminal.ts';
import { findClockDoubt } from './clock.command.ts';

const BACKUP_OPTIONS = [...LOG_OPTIONS, 'secrets', 'evidence'] as const;
const RESTORE_OPTIONS = [...BACKUP_OPTIONS, 'eventLog'] as const;

interface BackupOptions {
  readonly all?: boolean;
  readonly keep?: number;
}

interface RestoreOptions {
  readonly erasures?: string;
  readonly move?: true;
  readonly practice?: true;
}

export function addBackupCommands(program: Command): void {
  addConfigOptions(program.command('backup'), BACKUP_OPTIONS)
    .description('Back up the log, the keys and the evidence, and check the copy. Safe while the service runs')
    .argument('<target>', 'directory for the backup; with --no-all, this may also be a new file')
    .option('--all', 'back up everything into a new, dated directory (the default)')
    .option('--no-all', 'back up the log alone. No service can start from that without its keys')
    .option('--keep <n>', 'after a complete backup, delete all but the newest n of this community', parseKeep)
    .action(async (target: string, { all = true, keep }: BackupOptions, command: Command) => {
      if (keep !== undefined && !all) throw new InvalidArgumentError('--keep is for full backups: leave out --no-all');
      const config = readConfigForReading(command, BACKUP_OPTIONS);
      assertIsNotBackup(config.data);
      if (config.isPractice)
        throw new ConfigError([`${config.data} is a practice copy, whose backup could be taken for the real town’s`]);
      openConfiguredLog(config).close();
      const progress = new Progress('Checking the copy', 'events');
      await (all ? runFullBackup(config, target, progress, keep) : runLogBackup(config, target, progress));
    });

  addConfigOptions(program.command('restore'), RESTORE_OPTIONS)
    .description(
      'Restore a backup into a data directory that has no log. With --event-log esdb://…, also fill an empty namespace',
    )
    .argument('<backup>', 'the directory of a full backup, or the file of a log backup')
    .option('--erasures <file>', 'further people who must stay erased, with one PersonId on each line')
    .option('--move', 'nothing was written after the backup, so do not tell the town that entries are lost')
    .option('--practice', 'restore into an empty directory, from which no service can reach anybody')
    .action((backup: string, { erasures, move, practice }: RestoreOptions, command: Command) => {
      const config = readCommandConfig(command, RESTORE_OPTIONS);
      if (config.isPractice)
        throw new ConfigError([`${config.data} is marked for practice: delete it, or name another with --data`]);
      if (practice) assertCanPractise(command, config, backup);
      const request = { erased: readErasureList(erasures), isMove: move === true };
      return runRestore(practice ? confineToPractice(config) : config, backup, request);
    });
}

function assertCanPractise(command: Command, { data }: Config, backup: string): void {
  // On a new machine, the real town's directory is empty too.
  if (flagValueOf(command, 'data') === undefined)
    throw new ConfigError(['--practice needs a directory of its own: name a new one with --data']);
  if (!statSync(backup).isDirectory()) throw new ConfigError([`${backup} is a log alone: practise with a full backup`]);
  if (existsSync(data) && readdirSync(data).length > 0)
    throw new ConfigError([`${data} is not empty: name a new directory with --data`]);
}

function parseKeep(text: string): number {
  if (!/^[1-9][0-9]{0,5}$/.test(text)) throw new InvalidArgumentError('It must be a whole number, at least 1.');
  return Number(text);
}

const reportProgressTo =
  (progress: Progress) =>
  ({ position, of }: VerificationProgress) =>
    progress.update(position, of);

async function runFullBackup(config: Config, target: string, progress: Progress, keep?: number): Promise<void> {
  const at = instantOf(systemClock.now());
  const doubt = findClockDoubt(config);
  if (doubt !== undefined) printNote(`The backup’s date may be wrong, so no older one is deleted: ${doubt}`);
  const surplus =
    keep === undefined || doubt !== undefined
      ? []
      : (await findRedundantBackups(config, target, printNote)).slice(keep - 1);
  const { directory, position, chain, fault } = await backUpAll(config, target, {
    at,
    onProgress: reportProgressTo(progress),
  });
  printLine(
    `${directory}: keys, evidence and ${progress.end(position)}, ${fault ? 'with faults' : 'checked'}. Chain ${chain}`,
  );
  await Promise.all([recordBackup(config.data, at), recordBackupPlace(config.data, target)]).catch(
    ({ message }: Error) =>
      printNote(
        `The backup is good, but stewards will not see its date: ${config.data} cannot be written (${message})`,
      ),
  );
  // Older backups are the remedy for a fault, so they stay.
  if (fault) throw fault;
  for (const old of surplus) {
    await deleteBackup(old);
    printNote(`Deleted ${old}`);
  }
}

async function runLogBackup(config: Config, target: string, progress: Progress): Promise<void> {
  const { file, position, chain } = await backupLog(logFileIn(config.data), target, reportProgressTo(progress));
  printLine(`${file}: ${progress.end(position)}, checked. Chain ${chain}`);
  printNote(`Not in it, on purpose: the keys in ${config.secrets} and the evidence in ${config.evidence}.`);
  printNote('The service cannot start without its keys. To back up everything, leave out --no-all.');
}

async function runRestore(config: Config, backup: string, request: RestoreRequest): Promise<void> {
  const isFull = statSync(backup).isDirectory();
  const { summary, chain } = await restoreForOwner(config, backup, () =>
    (isFull ? restoreAll : restoreConfiguredLog)(config, backup, request),
  );
  printLine(
    `${config.data}: ${isFull ? 'keys, evidence and ' : ''}${summary}, ${isFull && !isComplete(backup) ? 'with faults' : 'checked'}. Chain ${chain}`,
  );
  printNote(
    `The views are built from it when the service starts. First check that this machine’s date is right: ${new Date().toDateString()}.`,
  );
  if (config.isPractice)
    printNote(`Start it with: biolithic start --data ${config.data}. Delete it afterwards: it holds the keys.`);
  else if (request.isMove)
    printNote('Delete the old data directory once all is well: its keys keep erased names readable.');
}
