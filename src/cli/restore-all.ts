// Restores a full backup: log, keys, evidence and published media.
import { existsSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { copyDurably, hashFile, readAndVerifyManifest, STORES } from '#app/backups/backup-files.ts';
import { recordBackup } from '#app/backups/last-backup.ts';
import type { Config } from '#app/config.ts';
import { markAsPractice } from '#app/directory-marks.ts';
import { assertHasNoLog, logFileIn } from '#event-log';
import { SIGN_IN_KEY } from '#kernel';
import { isRemovedForGood, openSecretsDirectory, serviceKeyFileIn } from '#runtime';
import { differsByErasure } from './erasures.ts';
import { EXIT, Failure } from '#app/failure.ts';
import { openConfiguredLog } from './log.ts';
import { restoreConfiguredLog, type RestoredLog, type RestoreRequest } from './restore-log.ts';
import { printNote } from './terminal.ts';
import { FAULTS, isComplete } from '#app/backups/full-backup.ts';

/**
 * Checks everything before writing anything. Existing keys and evidence are kept. Files deleted since the backup stay
 * deleted, provided that the evidence directory still exists.
 */
export async function restoreAll(config: Config, backup: string, request: RestoreRequest): Promise<RestoredLog> {
  assertHasNoLog(config.data);
  const { at, hashes } = await readAndVerifyManifest(backup);
  openConfiguredLog(config, logFileIn(backup)).close();
  // Before any key is there, so that no interruption can leave a copy that would reach people.
  if (config.isPractice) markAsPractice(config.data);
  const missing = new Map<string, string>();
  for (const [path, hash] of hashes) {
    const store = STORES.find((name) => path.startsWith(name + sep));
    if (store === undefined) continue;
    const file = join(config[store], relative(store, path));
    if (isRemovedForGood(file)) continue;
    if (!existsSync(file)) missing.set(path, file);
    else if ((await hashFile(file)) !== hash && !differsByErasure(file, join(backup, path))) {
      throw new Failure(
        'TargetExists',
        `${file} differs from the backup; move it away, or restore into an empty directory`,
        EXIT.unreachable,
      );
    }
  }
  const restore = async (): Promise<void> => {
    for (const [path, file] of missing) await copyDurably(join(backup, path), file);
    if (config.isPractice) replaceSignInKey(config.secrets);
    await recordBackup(config.data, at);
    printNote(`The backup is from ${at}.`);
    if (!isComplete(backup)) printNote(`It has faults, which may stop the service: see ${join(backup, FAULTS)}`);
  };
  return restoreConfiguredLog(config, logFileIn(backup), request, { at, restore });
}

/** With the real town's key, the two would share one cookie in a browser, and accept each other's sign-in links. */
function replaceSignInKey(secrets: string): void {
  rmSync(serviceKeyFileIn(secrets, SIGN_IN_KEY), { force: true });
  openSecretsDirectory(secrets, { create: true }).key(SIGN_IN_KEY);
}
