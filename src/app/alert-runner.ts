// Sends push messages and webhooks. They have their own runner, so that sending mail or counting votes never delays an
// alarm.
import { createPositionTimeLookup } from '#http';
import { msOf, type Instant } from '#kernel';
import { Dispatcher } from '#personal/alerts/dispatch';
import { alertingProcess, alertsView, type AlertOwed } from '#personal/alerts';
import { isPublicHttps } from '#outbound';
import { isAlarmObligation } from './clock/alarm-work.ts';
import { combineRunners, type SendingParts, type TimedRunner, type MailRunner } from './mail-runner.ts';
import { catalogue } from '#registry.ts';
import { ObligationsRunner, unlessLagging, type Process, type ReadOpenObligations } from '#runtime';

export abstract class AlertRunner implements TimedRunner {
  abstract start(): Promise<void>;
  abstract clockMoved(): Promise<void>;
  abstract nextDue(): Instant | undefined;
  /** Waits for the responses to alerts that are being sent, and records them. */
  abstract stop(): Promise<void>;
}

export const isAlertProcess = (process: Process): boolean => process.name === alertingProcess.name;

/** Apple refuses push messages unless their signature names a public HTTPS URL. A trial on one computer needs none. */
async function warnIfPushLacksPublicUrl({ config, site, views, logger }: SendingParts): Promise<void> {
  if (isPublicHttps(site.url) || config.isPractice) return;
  const servesOthers = (config.publicUrl ?? config.tlsCert ?? config.trustProxy) !== undefined;
  if (
    servesOthers ||
    (await unlessLagging(views.readUnlessBuilding(alertsView)))?.tables.subscriber.list({ limit: 1 }).rows[0]
  )
    logger.warn(
      { url: site.url },
      'Apple devices will get no push messages: set --public-url to a public https address',
    );
}

interface AlertRunnerParts extends SendingParts, Pick<MailRunner, 'checkMail'> {
  /** All alerts but alarms wait for this, so that no reminder gives a deadline which an outage is about to move. */
  readonly deadlinesReady: Promise<void>;
}

/** How many events back a starting service looks for alarms that were not sent yet. */
const TAIL_EVENTS = 2_000;

/**
 * Alarms have a runner to themselves, which reads them from the log's tail. So they wait neither for the obligations
 * view, nor behind an alert whose view is being built. The other runner takes the rest, and any alarm before that tail.
 */
export function createAlertRunner(parts: AlertRunnerParts): AlertRunner {
  const { config, log, views, clock, clockWatch, logger } = parts;
  // Log only the error's name, because its message may contain an endpoint URL.
  const logFailure = (error: unknown) => logger.warn({ reason: (error as Error).name }, 'an alert could not be sent');
  const dispatcher = new Dispatcher({
    ...parts,
    webhooks: config.webhooks ?? [],
    isMuted: config.isPractice,
    failed: logFailure,
  });
  const createRunner = (takes: (alert: AlertOwed) => boolean, owed: ReadOpenObligations) =>
    new ObligationsRunner({
      log,
      catalogue,
      processes: [alertingProcess],
      clock,
      clockWatch,
      executor: dispatcher,
      owed,
      isUrgent: isAlarmObligation,
      startsAfter: parts.deadlinesReady,
      takes: ({ data }) => takes(data as AlertOwed),
      observer: { refused: (_, error) => error.name !== 'AlertTakenElsewhere' && logFailure(error) },
    });

  const beforeTail = log.head().position - TAIL_EVENTS;
  const tailSince = beforeTail > 0 ? createPositionTimeLookup(log)(beforeTail) : 0;
  const isAlarmInTail = ({ kind, since }: AlertOwed): boolean => kind === 'alarm' && msOf(since) > tailSince;
  const runners = [
    createRunner(isAlarmInTail, async () => ({ position: log.positionAt(tailSince), owed: [] })),
    createRunner(
      (alert) => !isAlarmInTail(alert),
      (atLeast) => views.readOpenObligations(atLeast),
    ),
  ];
  const both = combineRunners(...runners);
  return {
    async start() {
      await Promise.all(runners.map((runner) => runner.start()));
      await warnIfPushLacksPublicUrl(parts);
    },
    // A simulated clock must not advance to the next round of alerts while this one is being sent.
    async clockMoved() {
      await both.clockMoved();
      await dispatcher.idle();
      await both.clockMoved();
    },
    nextDue: () => both.nextDue(),
    async stop() {
      await Promise.all(runners.map((runner) => runner.stop()));
      await dispatcher.stop();
    },
  };
}
