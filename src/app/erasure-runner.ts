// Carries out erasures: destroys erased people's keys and deletes the mail to them that is stored on disk. It runs on
// every replica, because each replica has its own key cache and its own stored mail.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { contactEvents, contactStream, erasureEvents, type ContactEvent, type PersonErased } from '#community';
import { erasuresView, deleteEmailFiles } from '#personal/erasure';
import { followWithRetry, type Following, type StoredEvent } from '#event-log';
import { isUuid, Rejection, SYSTEM_ACTOR } from '#kernel';
import type { SendingParts } from './mail-runner.ts';
import { listErasedPeople } from '#runtime';
import { retryWhileUnavailable } from './retry.ts';

type Entered = Extract<ContactEvent, { type: 'ContactEntered' }>;

const ERASED = erasureEvents.PersonErased.wire;

const erasedPersonOf = ({ data }: { readonly data: unknown }): string => (data as PersonErased['data']).person;

export class ErasureRunner {
  private readonly parts: SendingParts;
  private following: Following | undefined;
  private isStopped = false;

  constructor(parts: SendingParts) {
    this.parts = parts;
  }

  start(): void {
    const { log, secrets, logger } = this.parts;
    const logFailure = (error: unknown): void => {
      if (!this.isStopped) logger.error({ err: error }, 'an erasure is not complete');
    };
    const carryOutErasures = (events: readonly StoredEvent[]): Promise<void> => {
      const people = events.filter((event) => event.type === ERASED && !event.void).map(erasedPersonOf);
      for (const person of people) secrets.destroy(person);
      return this.removeLettersTo(people);
    };
    const { position } = log.head();
    this.following = followWithRetry(log, position, carryOutErasures, logFailure);
    this.catchUp(position).catch(logFailure);
  }

  /** Unfinished work is picked up at the next start. */
  stop(): void {
    this.isStopped = true;
    this.following?.close();
  }

  /**
   * Reconciles keys with the log. A crash can leave keys of erased people, and a restore can leave destroyed keys with
   * no recorded erasure.
   */
  private async catchUp(position: number): Promise<void> {
    const { config, views, secrets } = this.parts;
    const destroyed = new Set(listErasedPeople(config.secrets));
    const { tables } = await this.retry(() => views.read(erasuresView, { waitFor: position }));
    const onRecord = new Set([...tables.erasure.scan({ state: 'erased' })].map(({ key }) => key));
    for (const person of onRecord) if (!destroyed.has(person)) secrets.destroy(person);
    for (const person of destroyed) if (!onRecord.has(person) && isUuid(person)) await this.recordErasure(person);
    await this.removeLettersTo([...onRecord]);
  }

  /**
   * Records an erasure that is missing from the log. Two rejections are harmless: the restored backup is older than the
   * person, or another replica has already recorded the erasure.
   */
  private async recordErasure(person: string): Promise<void> {
    const { executor } = this.parts;
    const command = executor.commandNamed('OrderErasure', { person });
    const submission = { command, actor: SYSTEM_ACTOR, commandId: randomUUID() };
    await this.retry(() => executor.execute(submission)).catch((error: unknown) => {
      if (!(error instanceof Rejection && ['NobodyToErase', 'AlreadyErased'].includes(error.name))) throw error;
    });
  }

  /** The views take a while to build after a restore. */
  private retry<T>(attempt: () => Promise<T>): Promise<T> {
    return retryWhileUnavailable(attempt, () => this.isStopped);
  }

  private async removeLettersTo(people: readonly string[]): Promise<void> {
    const { config, log } = this.parts;
    if (people.length === 0) return;
    const contacts = people
      .flatMap((person) => log.readStream(contactStream(person)))
      .filter(({ type }) => type === contactEvents.ContactEntered.wire)
      .map(({ data }) => (data as Entered['data']).contact);
    // A community that now uses a mail server may still have older letters on disk.
    const directory =
      config.mail.protocol === 'file:'
        ? fileURLToPath(new URL(config.mail.pathname, 'file://'))
        : join(config.data, 'mail');
    await deleteEmailFiles(directory, people, contacts);
  }
}
