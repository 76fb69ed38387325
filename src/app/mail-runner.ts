// The post office: the service's own part of notices, with a runner beside the one that closes votes.
import type { Config } from './config.ts';
import type { Post, PublicUrl } from '#http';
import type { Logger } from '#engine/http/opening';
import type { Instant } from '#kernel';
import { Postman, telling } from '#personal/notices';
import { catalogue } from '#registry.ts';
import {
  ObligationsRunner,
  openMail,
  unknownMailOptions,
  type ClockWatch,
  type CommandExecutor,
  type Process,
} from '#runtime';
import type { Stores } from './stores.ts';

/** What is due on a clock that moves only when told. */
export type Timed = Pick<ObligationsRunner, 'clockMoved' | 'nextDue'>;

export interface PostOffice extends Timed, Post {
  start(): Promise<void>;
  /** Puts on record what has been sent. */
  stop(): Promise<void>;
}

/** Processes that end in letters, and not in commands alone. */
export const byLetter = (process: Process): boolean => process.name === telling.name;

export interface SendingParts extends Pick<Stores, 'log' | 'views' | 'secrets' | 'clock'> {
  readonly config: Config;
  readonly executor: CommandExecutor;
  readonly clockWatch: ClockWatch;
  readonly logger: Logger;
  /** Where links lead. */
  readonly site: PublicUrl;
  /** Of this run of the service. */
  readonly run: string;
}

export function openPostOffice({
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
}: SendingParts & { readonly written: (outcome: string) => void }): PostOffice {
  const mail = openMail(config.mail);
  for (const option of unknownMailOptions(config.mail)) {
    logger.warn({ option }, 'an option of the mail URL is ignored: it takes from=ADDRESS and certificate=self-signed');
  }
  const postman = new Postman({
    executor,
    views,
    log,
    secrets,
    mail,
    clock,
    site,
    written,
    // A local log has one process that writes.
    ...(config.eventLog === 'sqlite' ? {} : { replica: run }),
  });
  const runner = new ObligationsRunner({
    log,
    catalogue,
    processes: [telling],
    clock,
    clockWatch,
    executor: postman,
    owed: (atLeast) => views.owed(atLeast),
    observer: {
      refused({ openedAt }, { name, message }) {
        if (name !== 'PostHeldElsewhere')
          logger.warn({ openedAt, reason: name === 'MailUnavailable' ? message : name }, 'a notice could not be sent');
      },
    },
  });
  return {
    means: mail.kind,
    async send(letter) {
      try {
        return await mail.send(letter);
      } catch (error) {
        logger.warn({ reason: (error as Error).message }, 'a letter could not be sent');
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

/** Several as one, the first one first. */
export const together = (...all: readonly Timed[]): Timed => ({
  async clockMoved() {
    for (const one of all) await one.clockMoved();
  },
  nextDue: () =>
    all
      .map((one) => one.nextDue())
      .filter((due): due is Instant => due !== undefined)
      .toSorted()[0],
});
