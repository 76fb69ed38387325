// Finds access keys for the guard, and keeps track of when they are used.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable, Logger } from '@nestjs/common';
import { Secrets, ServiceClock, type AccessKeys, type KnownAccessKey } from '#http';
import { dayOf, instantOf, patience, Rejection, SIGN_IN_KEY, SYSTEM_ACTOR, type Day, type Instant } from '#kernel';
import { CommandExecutor } from '#runtime';
import { charter, CHARTER_STREAM } from '../charter/charter.ts';
import { hashSecretCode } from '../people/invitation.ts';
import { ACCESS_KEYS_STREAM, accessKeysDecider, deriveAccessKeySecret, hasEnded } from './access-key.ts';

/** How long the day's first request waits for its use to be written, in ms. */
const NOTE_TIMEOUT_MS = 1_000;

@Injectable()
export class CommunityKeys implements AccessKeys {
  /** When this replica last saw each key. */
  readonly recentUses = new Map<string, Instant>();
  private readonly notedOn = new Map<string, Day>();
  private readonly logger = new Logger(CommunityKeys.name);

  constructor(
    private readonly executor: CommandExecutor,
    private readonly secrets: Secrets,
    private readonly clock: ServiceClock,
  ) {}

  /** Only for the response to the command that created the key. */
  secretOf(accessKey: string): string {
    return deriveAccessKeySecret(this.secrets.key(SIGN_IN_KEY), accessKey);
  }

  /** Reads the log and not a view, which could lag behind a revocation. */
  find(secret: string): KnownAccessKey | undefined {
    const hash = hashSecretCode(secret);
    const keys = this.executor.folds.load(accessKeysDecider, ACCESS_KEYS_STREAM).state;
    const key = keys.find(({ secretHash }) => secretHash === hash);
    // Its end is recorded later if deadlines are on hold.
    return key && !hasEnded(key, instantOf(this.clock.now())) ? key : undefined;
  }

  /** Writes at most one event a day for a key, however many replicas see it. */
  async noteUse(accessKey: string): Promise<void> {
    const now = this.clock.now();
    this.recentUses.set(accessKey, instantOf(now));
    const community = this.executor.folds.load(charter, CHARTER_STREAM).state;
    const day = dayOf(now, community.status === 'absent' ? 'UTC' : community.timeZone);
    if (this.notedOn.get(accessKey) === day) return;
    this.notedOn.set(accessKey, day);
    await Promise.race([this.record(accessKey, day), sleep(patience(NOTE_TIMEOUT_MS), undefined, { ref: false })]);
  }

  private async record(accessKey: string, day: Day): Promise<void> {
    const command = this.executor.commandNamed('NoteAccessKeyUse', { accessKey, day });
    try {
      await this.executor.execute({ command, actor: SYSTEM_ACTOR, commandId: randomUUID() });
    } catch (error) {
      // It was already recorded, before a restart or by another replica.
      if (error instanceof Rejection && error.name === 'NothingToDo') return;
      this.notedOn.delete(accessKey);
      this.logger.warn(`the use of an access key was not recorded: ${String(error)}`);
    }
  }
}
