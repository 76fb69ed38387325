// Raises an older log's format at the start, if a feature's figures are wrong until then. Otherwise that waits for the
// first write, so that the earlier version can still take over again.
import { setTimeout as sleep } from 'node:timers/promises';
import { findFirstPositionInFormat, raiseFormatNow } from '#event-log';
import { upgrades } from '#registry.ts';
import { unlessLagging, type Upgrade } from '#runtime';
import type { SendingParts } from '../mail-runner.ts';

const RETRY_MS = 200;

type Parts = Pick<SendingParts, 'log' | 'views' | 'clockWatch'>;

/** Waits as long as the upgrade's views take to build, and for a clock that is believed. */
async function finishUpgrade({ format, isNeeded }: Upgrade, parts: Parts, isClosing: () => boolean): Promise<void> {
  const { log, views, clockWatch } = parts;
  while (!isClosing() && log.head().position > 0 && findFirstPositionInFormat(log, format) === Infinity) {
    const waitFor = log.head().position;
    const needed = await unlessLagging(isNeeded(async (view) => (await views.read(view, { waitFor })).tables));
    if (needed === false) return;
    if (needed && clockWatch.trusted()) return void (await raiseFormatNow(log));
    await sleep(RETRY_MS);
  }
}

export async function finishUpgrades(parts: Parts, isClosing: () => boolean): Promise<void> {
  for (const upgrade of upgrades) await finishUpgrade(upgrade, parts, isClosing);
}
