// Sends push messages and webhooks. They have their own runner, so that sending mail or counting votes never delays an
// alarm.
import { Dispatcher } from '#personal/alerts/dispatch';
import { alertingProcess, alertsView } from '#personal/alerts';
import { isPublicHttps } from '#outbound';
import type { SendingParts, TimedRunner } from './mail-runner.ts';
import { catalogue } from '#registry.ts';
import { ObligationsRunner, type Process } from '#runtime';

export interface AlertRunner extends TimedRunner {
  start(): Promise<void>;
  /** Waits for the responses to alerts that are being sent, and records them. */
  stop(): Promise<void>;
}

export const isAlertProcess = (process: Process): boolean => process.name === alertingProcess.name;

/** Apple refuses push messages unless their signature names a public HTTPS URL. A trial on one computer needs none. */
async function warnIfPushLacksPublicUrl({ config, site, views, logger }: SendingParts): Promise<void> {
  if (isPublicHttps(site.url)) return;
  const servesOthers = (config.publicUrl ?? config.tlsCert ?? config.trustProxy) !== undefined;
  if (servesOthers || (await views.read(alertsView, {})).tables.subscriber.list({ limit: 1 }).rows.length > 0)
    logger.warn(
      { url: site.url },
      'Apple devices will get no push messages: set --public-url to a public https address',
    );
}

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
    async start() {
      await runner.start();
      await warnIfPushLacksPublicUrl(parts);
    },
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
