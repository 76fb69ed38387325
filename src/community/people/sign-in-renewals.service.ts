// Extends a browser's sign-in by writing a renewal to the log. The authentication guard calls this when a renewal is
// due.
import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable, Logger } from '@nestjs/common';
import type { Renewals } from '#http';
import { derivedId, patience, SYSTEM_ACTOR } from '#kernel';
import { CommandExecutor } from '#runtime';

/** How long a request waits for the renewal to be written, in ms. */
const RENEWAL_TIMEOUT_MS = 1_000;

@Injectable()
export class SignInRenewals implements Renewals {
  private readonly logger = new Logger(SignInRenewals.name);

  constructor(private readonly executor: CommandExecutor) {}

  /**
   * Renews the sign-in. A failure only produces a warning, so that people can still read pages while the event log
   * cannot be written. The next request tries again.
   */
  async renew(person: string, signIn: string, expiresAt: number): Promise<void> {
    const command = this.executor.commandNamed('RenewSignIn', { person, signIn });
    // Concurrent requests share this id, so they write only one event.
    const commandId = derivedId(signIn, `renewal ${expiresAt}`);
    const renewal = this.executor
      .execute({ command, actor: SYSTEM_ACTOR, commandId })
      .catch((error: unknown) => this.logger.warn(`a sign-in was not renewed: ${String(error)}`));
    await Promise.race([renewal, sleep(patience(RENEWAL_TIMEOUT_MS), undefined, { ref: false })]);
  }
}
