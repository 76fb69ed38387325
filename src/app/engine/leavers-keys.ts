// Gives an end to the keys of those who left under a release in which keys had none. A start that finds none writes
// nothing, so that the earlier version can still take over again.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadLeaversKeys } from '#community';
import { Rejection, SYSTEM_ACTOR } from '#kernel';
import type { SendingParts } from '../mail-runner.ts';

const RETRY_MS = 200;

type Parts = Pick<SendingParts, 'executor' | 'clockWatch'>;

/** Waits for a clock that is believed, because the time to take a key over counts from now. */
export async function scheduleLeaversKeyEnds({ executor, clockWatch }: Parts, isClosing: () => boolean): Promise<void> {
  while (!isClosing()) {
    const [accessKey] = loadLeaversKeys((fold, stream) => executor.folds.load(fold, stream, true).state);
    if (accessKey === undefined) return;
    const command = executor.commandNamed('ScheduleAccessKeyEnd', { accessKey });
    try {
      if (clockWatch.trusted()) await executor.execute({ command, actor: SYSTEM_ACTOR, commandId: randomUUID() });
      else await sleep(RETRY_MS);
    } catch (error) {
      // Another replica was faster, or the log cannot be written yet.
      if (!(error instanceof Rejection)) throw error;
      await sleep(RETRY_MS);
    }
  }
}
