// Sends push messages and webhooks. They have their own runner, so that sending mail or counting votes never delays an
// alarm.
import { Dispatcher } from '#personal/alerts/dispatch';
import { alertingProcess } from '#personal/alerts';
import type { SendingParts, TimedRunner } from './mail-runner.ts';
import { catalogue } from '#registry.ts';
import { ObligationsRunner, type Process } from '#runtime';

export interface AlertRunner extends TimedRunner {
  start(): Promise<void>;
  /** Waits for the responses to alerts that are being sent, and records them. */
  stop(): Promise<void>;
}

export const isAlertProcess = (process: Process): boolean => process.name === alertingProcess.name;

export function createAlertRunner(parts: SendingParts): AlertRunner {
  const { config, log, views, clock, clockWatch, logger } = parts;
  // Log only the error's name, because its message may contain an endpoint URL.
  const logFailure = (error: unknown) => logger.warn({ reason: (error as Error).name }, 'an alert could not be sent');
  const dispatcher = new Dispatcher({ ...parts, webhooks: config.webhooks ?? [], failed: logFailure });
  const runner = new ObligationsRunner({
    log,
    catalogue,
    processes: [alertingProcess],
    clock,
    clockWatch,
    executor: dispatcher,
    owed: (atLeast) => views.readOpenObligations(atLeast),
    observer: { refused: (_, error) => error.name !== 'AlertTakenElsewhere' && logFailure(error) },
  });
  return {
    start: () => runner.start(),
    // A simulated clock must not advance to the next round of alerts while this one is being sent.
    async clockMoved() {
      await runner.clockMoved();
      await dispatcher.idle();
      await runner.clockMoved();
    },
    nextDue: () => runner.nextDue(),
    async stop() {
      await runner.stop();
      await dispatcher.stop();
    },
  };
}
