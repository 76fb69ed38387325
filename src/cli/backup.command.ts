// The `backup` and `restore` commands, for all data or for the log alone.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Config } from '#app/config.ts';
import { backupLog, logFileIn, type VerificationProgress } from '#event-log';
import { erasuresIn, reapplyErasures } from './erasures.ts';
import { Failure } from './failure.ts';
import { backUpAll, restoreAll } from './full-backup.ts';
import { openLogOf } from './log.ts';
import { configOf, LOG, takes } from './options.ts';
import { restoreEitherLog } from './restore-log.ts';
import { note, Progress, say } from './terminal.ts';

const MOST_NAMED = 20;
const BACKED_UP = [...LOG, 'secrets', 'evidence'] as const;
const RESTORED = [...BACKED_UP, 'eventLog'] as const;

export function addBackupCommands(program: Command): void {
  takes(program.command('backup'), BACKED_UP)
    .description('Back up the log, or everything with --all, and check the copy. Safe while the service runs')
    .argument('<target>', 'directory for the backup; without --all, this may also be a new file')
    .option('--all', 'back up log, keys and evidence into a new, dated directory')
    .action(async (target: string, { all }: { readonly all?: true }, command: Command) => {
      const config = configOf(command, BACKED_UP);
      openLogOf(config).close();
      await (all ? saveEverything : saveLog)(config, target, new Progress('Checking the copy', 'events'));
    });

  takes(program.command('restore'), RESTORED)
    .description(
      'Restore a backup into a data directory that has no log. With --event-log esdb://…, also fill an empty namespace',
    )
    .argument('<backup>', 'the directory of a full backup, or the file of a log backup')
    .option(
      '--erasures <file>',
      'the output of biolithic erase --list, so that people erased since the backup stay erased',
    )
    .action((backup: string, { erasures }: { readonly erasures?: string }, command: Command) =>
      restore(configOf(command, RESTORED), backup, erasuresIn(erasures)),
    );
}

const shownBy =
  (progress: Progress) =>
  ({ position, of }: VerificationProgress) =>
    progress.update(position, of);

async function saveEverything(config: Config, target: string, progress: Progress): Promise<void> {
  const { directory, position, chain, damaged, keyless } = await backUpAll(config, target, shownBy(progress));
  say(`${directory}: keys, evidence and ${progress.end(position)}, checked. Chain ${chain}`);
  if (keyless.length > 0) {
    const named =
      keyless.slice(0, MOST_NAMED).join(', ') + (keyless.length > MOST_NAMED ? `, … (${keyless.length})` : '');
    const advice = `keep your older backups, and copy the keys from one into ${join(config.secrets, 'person')}`;
    note(`The keys of these people are missing or wrong; ${advice}: ${named}`);
  }
  if (damaged.length > 0) {
    const advice = 'check --evidence, or copy them from an older backup';
    throw new Failure(
      'EvidenceDamaged',
      `the backup was made, but these files are missing or damaged; ${advice}: ${damaged.join(', ')}`,
    );
  }
  if (keyless.length > 0) throw new Failure('KeyMissing', 'the backup was made, but some names in it cannot be read');
}

async function saveLog(config: Config, target: string, progress: Progress): Promise<void> {
  const { file, position, chain } = await backupLog(logFileIn(config.data), target, shownBy(progress));
  say(`${file}: ${progress.end(position)}, checked. Chain ${chain}`);
  note(`Not in it, on purpose: the keys in ${config.secrets} and the evidence in ${config.evidence}.`);
  note('The service cannot start without its keys. To back up everything: biolithic backup --all DIRECTORY');
}

async function restore(config: Config, backup: string, erased: readonly string[]): Promise<void> {
  const isFull = statSync(backup, { throwIfNoEntry: false })?.isDirectory();
  const { summary, chain } = isFull
    ? await restoreAll(config, backup, erased)
    : await restoreEitherLog(config, backup, async () => reapplyErasures(config, erased));
  say(`${config.data}: ${isFull ? 'keys, evidence and ' : ''}${summary}, checked. Chain ${chain}`);
  note('The views are built from it when the service starts.');
}
