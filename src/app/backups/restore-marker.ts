// A restore appends nothing, so that its log equals the backup's. It leaves a marker, from which the next start writes the event.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTANT, isUuid, SYSTEM_ACTOR, type Instant } from '#kernel';
import type { SendingParts } from '../mail-runner.ts';
import { retryWhileUnavailable } from '../retry.ts';

const markerIn = (data: string): string => join(data, 'restored');

/** The marker holds the command's id, so a crash before it is deleted cannot record the restore twice. */
export const leaveRestoreMarker = (data: string, lastPosition: number, upTo: Instant): void =>
  writeFileSync(markerIn(data), `${randomUUID()}\n${lastPosition}\n${upTo}\n`, { flush: true });

export const deleteRestoreMarker = (data: string): void => rmSync(markerIn(data), { force: true });

/** Waits while the clock or the log is unavailable. Never rejects: what fails is logged, and tried at the next start. */
export async function recordRestore({
  config,
  executor,
  logger,
}: Pick<SendingParts, 'config' | 'executor' | 'logger'>): Promise<void> {
  const marker = markerIn(config.data);
  if (!existsSync(marker)) return;
  try {
    const [commandId, position, upTo = ''] = readFileSync(marker, 'utf8').split('\n');
    const lastPosition = Number(position);
    if (!isUuid(commandId) || !Number.isInteger(lastPosition) || !INSTANT.test(upTo))
      throw new Error(`${marker} is damaged: delete it, and tell the members yourself`);
    const command = executor.commandNamed('RecordRestore', { lastPosition, upTo });
    await retryWhileUnavailable(() => executor.execute({ command, actor: SYSTEM_ACTOR, commandId }));
    deleteRestoreMarker(config.data);
  } catch (error) {
    logger.error({ err: error }, 'the restore is not on record yet');
  }
}
