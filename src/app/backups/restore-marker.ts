// A restore appends nothing, so that its log equals the backup's. It leaves a marker, from which the next start writes the event.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTANT, isUuid, SYSTEM_ACTOR, type Instant } from '#kernel';
import { retryWhileUnavailable } from '../retry.ts';
import { repeatRevocations, type RepeatingParts } from './revocations.ts';

const markerIn = (data: string): string => join(data, 'restored');

/** The marker holds the command's id, so a crash before it is deleted cannot record the restore twice. */
export const leaveRestoreMarker = (data: string, lastPosition: number, upTo: Instant): void =>
  writeFileSync(markerIn(data), `${randomUUID()}\n${lastPosition}\n${upTo}\n`, { flush: true });

export const deleteRestoreMarker = (data: string): void => rmSync(markerIn(data), { force: true });

export interface RestoreMarker {
  readonly commandId: string;
  readonly lastPosition: number;
  readonly upTo: Instant;
}

/** @throws Error if it is damaged, because votes must not be counted from a backup unawares */
export function readRestoreMarker(data: string): RestoreMarker | undefined {
  const marker = markerIn(data);
  if (!existsSync(marker)) return undefined;
  const [commandId, position, upTo = ''] = readFileSync(marker, 'utf8').split('\n');
  const lastPosition = Number(position);
  if (!isUuid(commandId) || !Number.isInteger(lastPosition) || !INSTANT.test(upTo))
    throw new Error(`${marker} is damaged: restore the backup again`);
  return { commandId, lastPosition, upTo };
}

/** Waits while the clock or the log is unavailable. If it fails, the next start tries again. */
export async function recordRestore(parts: RepeatingParts, { commandId, ...fields }: RestoreMarker): Promise<void> {
  const { config, executor } = parts;
  const command = executor.commandNamed('RecordRestore', fields);
  await retryWhileUnavailable(() => executor.execute({ command, actor: SYSTEM_ACTOR, commandId }));
  await repeatRevocations(parts, { lastPosition: fields.lastPosition, commandId });
  deleteRestoreMarker(config.data);
}
