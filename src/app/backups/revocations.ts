// Keeps sign-outs, ended tokens, and revoked keys and invitations in a file beside the log, so that a restore lets nobody back in. The
// file is in no backup, which would be as old as the log.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accessKeyEvents, invitationEvents, personEvents, signInEvents } from '#community';
import type { EventLog, StoredEvent, Subscription } from '#event-log';
import { derivedId, instantOf, Rejection, SYSTEM_ACTOR, type Instant } from '#kernel';
import type { CommandExecutor } from '#runtime';
import { retryWhileUnavailable } from '../retry.ts';
import type { Standing } from '#community/people/standing.service.ts';

interface Revocation {
  readonly at: Instant;
  readonly command: string;
  readonly actor: string;
  readonly fields: object;
}

const fileIn = (data: string): string => join(data, 'revoked.jsonl');

/** Somebody was let back in on a new device, so nothing that they had before may work again. */
const SHUT_OUT = 'ShutOut';

const COMMANDS = new Map([
  [signInEvents.SignedOut.wire, 'SignOut'],
  [personEvents.TokensEnded.wire, 'EndTokens'],
  [personEvents.IdentityReplaced.wire, SHUT_OUT],
  [accessKeyEvents.AccessKeyRevoked.wire, 'RevokeAccessKey'],
  [invitationEvents.InvitationRevoked.wire, 'RevokeInvitation'],
]);

function toLine({ type, time, data }: StoredEvent): string {
  const command = COMMANDS.get(type);
  if (!command) return '';
  const { person = SYSTEM_ACTOR, signIn, accessKey, invitation } = data as Partial<Record<string, string>>;
  const revocation: Revocation = {
    at: instantOf(time),
    command,
    actor: person,
    fields: { signIn, accessKey, invitation },
  };
  // The leading line break keeps this line whole after one that a crash cut short.
  return `\n${JSON.stringify(revocation)}`;
}

/** A full disk must not stop the service, so a failure is only reported. */
export const keepRevocations = (data: string, log: EventLog, report: (error: unknown) => void): Subscription =>
  log.subscribe(log.head().position, (events) => {
    const lines = events.map(toLine).join('');
    try {
      if (lines) appendFileSync(fileIn(data), lines, { mode: 0o600, flush: true });
    } catch (error) {
      report(error);
    }
  });

function toCommands(revocation: Revocation, standing: Standing): Revocation[] {
  const { command, actor: person } = revocation;
  if (command !== SHUT_OUT) return [revocation];
  const signOuts = standing.devicesOf(person).map(({ signIn }) => ({
    ...revocation,
    command: 'SignOut',
    actor: standing.findSignInOwner(person, signIn),
    fields: { signIn },
  }));
  return [{ ...revocation, command: 'EndTokens' }, ...signOuts];
}

/** Sends again what a restore has lost. A refusal means that the backup has no such browser or key, so none can get in. */
export async function repeatRevocations(
  data: string,
  { executor, standing }: { readonly executor: CommandExecutor; readonly standing: Standing },
  restore: { readonly since: Instant; readonly commandId: string },
): Promise<void> {
  const lines = existsSync(fileIn(data)) ? readFileSync(fileIn(data), 'utf8').split('\n') : [];
  const revocations = lines.filter((line) => line.endsWith('}}')).map((line) => JSON.parse(line) as Revocation);
  const lost = revocations.filter(({ at }) => at >= restore.since).flatMap((one) => toCommands(one, standing));
  for (const { at, command: name, actor, fields } of lost) {
    const commandId = derivedId(restore.commandId, JSON.stringify([at, name, actor, fields]));
    const sent = { command: executor.commandNamed(name, fields), actor, commandId };
    await retryWhileUnavailable(() => executor.execute(sent)).catch((error: unknown) => {
      if (!(error instanceof Rejection) || error.status >= 500) throw error;
    });
  }
}
