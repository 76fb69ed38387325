// Versions before 1.0 made each of the service's keys only when it was first needed, and the earliest had no push key.
import { existsSync } from 'node:fs';
import { readFormatNotice, type FormatNotice } from '#event-log';
import { KEY_PURPOSES, openSecretsDirectory, serviceKeyFileIn, type KeyPurpose } from '#runtime';

type Log = Parameters<typeof readFormatNotice>[0];

/** Whether the keys that are missing were never made. Any command made `body-hash`, so without it they were lost. */
export function lacksOnlyLaterKeys(log: Log, secrets: string): boolean {
  const has = (purpose: KeyPurpose): boolean => existsSync(serviceKeyFileIn(secrets, purpose));
  const { format }: Partial<FormatNotice> = readFormatNotice(log)?.data ?? {};
  return format === 1 && !has('push') && has('body-hash');
}

/** `push` comes last, so that a start which is cut short does this again. */
export function addLaterKeys(log: Log, directory: string): void {
  if (!lacksOnlyLaterKeys(log, directory)) return;
  const secrets = openSecretsDirectory(directory, { create: true });
  for (const purpose of [...KEY_PURPOSES.filter((one) => one !== 'push'), 'push' as const]) secrets.key(purpose);
}
