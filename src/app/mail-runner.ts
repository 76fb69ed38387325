// Sends notices by mail. It has its own obligations runner, separate from the one that closes votes.
import { setTimeout as sleep } from 'node:timers/promises';
import { isAlarmObligation } from './clock/alarm-work.ts';
import type { Config } from './config.ts';
import { Post, type PublicUrl } from '#http';
import type { Logger } from '#engine/http/opening';
import { errorMessageOf, type Instant, patience } from '#kernel';
import { alertsView } from '#personal/alerts';
import { NoticeMailer, noticesProcess, type PendingNotice } from '#personal/notices';
import { catalogue } from '#registry.ts';
import {
  ObligationsRunner,
  openMail,
  unknownMailOptions,
  type ClockWatch,
  type CommandExecutor,
  type Process,
} from '#runtime';
import { Stores } from './stores.ts';

/** An alarm waits this long to learn whether mail works. A slower server counts as out. */
const CHECK_MS = 2_000;

/** A runner that a simulated clock can drive. */
export type TimedRunner = Pick<ObligationsRunner, 'clockMoved' | 'nextDue'>;

export abstract class MailRunner extends Post implements TimedRunner {
  /** Whether an email would reach anybody now. */
  abstract readonly checkMail: () => Promise<boolean>;
  abstract start(): Promise<void>;
  abstract clockMoved(): Promise<void>;
  abstract nextDue(): Instant | undefined;
  /** Records what has been sent so far, then stops. */
  abstract stop(): Promise<void>;
}

/** Whether a process sends mail, instead of only running commands. */
export const isMailProcess = (process: Process): boolean => process.name === noticesProcess.name;

/** The stores, and what else the background work needs. */
export abstract class SendingParts extends Stores {
  abstract readonly config: Config;
  abstract readonly executor: CommandExecutor;
  abstract readonly clockWatch: ClockWatch;
  abstract readonly logger: Logger;
  /** The base URL for links. */
  abstract readonly site: PublicUrl;
  /** The id of this run of the service. */
  abstract readonly run: string;
}

interface MailRunnerParts extends SendingParts {
  readonly written: (outcome: string) => void;
  /** All mail but alarms waits for this, since overdue deadlines can make it obsolete. */
  readonly deadlinesReady: Promise<void>;
}

export function createMailRunner({
  config,
  log,
  views,
  secrets,
  clock,
  clockWatch,
  executor,
  logger,
  site,
  written,
  run,
  deadlinesReady,
}: MailRunnerParts): MailRunner {
  const mail = openMail(config.mail, config.publicUrl);
  for (const option of unknownMailOptions(config.mail)) {
    logger.warn(`option ${option} of the mail URL is ignored: it takes from=ADDRESS and certificate=self-signed`);
  }
  const postman = new NoticeMailer({
    executor,
    views,
    readAlerts: async (position) => (await views.read(alertsView, { asOf: position, waitFor: position })).tables,
    log,
    secrets,
    mail,
    clock,
    site,
    written(attempt, isOutage) {
      written(isOutage ? 'unavailable' : attempt.outcome);
      if (isOutage || attempt.outcome === 'sent') return;
      const own = 'cause' in attempt ? attempt.cause : attempt.error.message;
      logger.warn({ reason: postman.outage.cause?.message ?? own }, 'an email was not taken');
    },
    // Only one process writes to a local log, so it needs no replica id.
    ...(config.eventLog === 'sqlite' ? {} : { replica: run }),
  });
  const runner = new ObligationsRunner({
    log,
    catalogue,
    processes: [noticesProcess],
    clock,
    clockWatch,
    executor: postman,
    isUrgent: isAlarmObligation,
    startsAfter: deadlinesReady,
    goesFirst: ({ data }) => (data as PendingNotice).kind === 'alarm',
    owed: (atLeast) => views.readOpenObligations(atLeast),
    observer: {
      refused({ openedAt }, { name, message }) {
        if (name !== 'PostHeldElsewhere')
          logger.warn({ openedAt, reason: name === 'MailUnavailable' ? message : name }, 'a notice could not be sent');
      },
    },
  });
  return {
    means: mail.kind,
    isDown: () => postman.outage.cause !== undefined,
    checkMail: async () =>
      postman.reachesPeople && Promise.race([mail.works(), sleep(patience(CHECK_MS), false, { ref: false })]),
    async send(letter) {
      try {
        const delivery = await mail.send(letter);
        if (delivery.outcome === 'sent') postman.outage.noteSent();
        else logger.warn({ reason: delivery.cause }, 'an email was not taken');
        return delivery;
      } catch (error) {
        logger.warn({ reason: errorMessageOf(error) }, 'a letter could not be sent');
        throw error;
      }
    },
    start: () => runner.start(),
    clockMoved: () => runner.clockMoved(),
    nextDue: () => runner.nextDue(),
    async stop() {
      postman.stop();
      await runner.stop();
      mail.close();
    },
  };
}

/** Combines several runners into one, which runs them in the order given. */
export const combineRunners = (...all: readonly TimedRunner[]): TimedRunner => ({
  async clockMoved() {
    for (const one of all) await one.clockMoved();
  },
  nextDue: () =>
    all
      .map((one) => one.nextDue())
      .filter((due): due is Instant => due !== undefined)
      .toSorted()[0],
});
