// After a restore, sends again the commands that had shut somebody out since the backup.
import { withdrawalCode } from '#chronicle/media';
import { contact, contactStream } from '#community';
import type { Standing } from '#community/people/standing.service.ts';
import { defined, derivedId, instantOf, Rejection, SYSTEM_ACTOR, WITHDRAWN } from '#kernel';
import {
  KeyMissing,
  listErasedPeople,
  mapPersonalFields,
  personalFieldsOf,
  SealBroken,
  type Encrypted,
  type Secrets,
} from '#runtime';
import type { SendingParts } from '../mail-runner.ts';
import { retryWhileUnavailable } from '../retry.ts';
import { communityOf, listDestroyed, readOwnRevocations, type Revocation } from './revocations-file.ts';
import { DROP_OLD_ADDRESS, SHUT_OUT } from './revoking-events.ts';

export interface RepeatingParts extends Pick<
  SendingParts,
  'config' | 'executor' | 'log' | 'logger' | 'secrets' | 'blobs' | 'published'
> {
  readonly standing: Standing;
}

/** Refusals that leave somebody in, or words readable. Any other means that the backup has no such browser, key or member. */
const LEFT_IN = ['RoleMinimum', 'NotAChronicler', 'StewardRequired', 'MayNotConvene'];

/** The text's key may be newer than the backup. */
function openIfReadable(sealed: Encrypted, secrets: Secrets): string | undefined {
  try {
    return secrets.open(sealed);
  } catch (error) {
    if (error instanceof KeyMissing || error instanceof SealBroken) return undefined;
    throw error;
  }
}

/** Adds what depends on the restored state, or on a key. */
function toCommands(revocation: Revocation, { standing, executor, secrets }: RepeatingParts): Revocation[] {
  const { command, actor, fields } = revocation;
  switch (command) {
    case SHUT_OUT: {
      const signOuts = standing.devicesOf(actor).map(({ signIn }) => ({
        ...revocation,
        command: 'SignOut',
        actor: standing.findSignInOwner(actor, signIn),
        fields: { signIn },
      }));
      return [{ ...revocation, command: 'EndTokens' }, ...signOuts];
    }
    case DROP_OLD_ADDRESS: {
      const { inUse = fields['contact'] } = executor.folds.load(contact, contactStream(actor)).state;
      return inUse === fields['contact'] ? [] : [{ ...revocation, command: 'WithdrawContact', fields: {} }];
    }
    case 'WithdrawMedium':
      return [{ ...revocation, fields: { ...fields, code: withdrawalCode(secrets, String(fields['medium'])) } }];
    case 'RepeatSuspension': {
      const isReadable = openIfReadable(String(fields['reasons']), secrets) !== undefined;
      return [
        isReadable
          ? revocation
          : { ...revocation, fields: { ...fields, reasons: secrets.seal(SYSTEM_ACTOR, WITHDRAWN) } },
      ];
    }
    default:
      return [revocation];
  }
}

async function send(
  { at, position, command: name, actor, onBehalfOf, fields }: Revocation,
  restoreId: string,
  { executor, logger, secrets }: RepeatingParts,
): Promise<void> {
  const commandId = derivedId(restoreId, JSON.stringify([at, position, name, actor, fields]));
  const sealed = executor.commandNamed(name, fields);
  // The executor encrypts personal texts, so it needs them plain.
  const open = (text: Encrypted) => openIfReadable(text, secrets) ?? WITHDRAWN;
  const command = mapPersonalFields(sealed, personalFieldsOf(sealed.constructor), open);
  const sent = { command, actor, commandId, ...defined({ onBehalfOf }) };
  await retryWhileUnavailable(() => executor.execute(sent)).catch((error: unknown) => {
    if (!(error instanceof Rejection) || error.status >= 500) throw error;
    if (!LEFT_IN.includes(error.name)) return;
    const subject = ['person', 'story', 'documentary', 'page', 'comment', 'session']
      .map((one) => fields[one])
      .find(Boolean);
    logger.warn({ command: name, subject, reason: error.message }, 'this was lost, and cannot be repeated');
  });
}

export async function repeatRevocations(
  parts: RepeatingParts,
  restore: { readonly lastPosition: number; readonly commandId: string },
): Promise<void> {
  const { config, log, secrets, blobs, published } = parts;
  const places = [config.backups ?? [], config.data].flat();
  const all = places.flatMap((place) => readOwnRevocations(place, communityOf(log)));
  const { people, media, evidence } = listDestroyed(all);
  const destroyed = new Set(listErasedPeople(config.secrets));
  for (const person of new Set(people).difference(destroyed)) secrets.destroy(person);
  for (const medium of media) await published.remove(medium);
  for (const hash of evidence) await blobs.remove(hash);

  // Log time never goes back, so it tells what is lost even if a wrong clock has dated the backup.
  const end = instantOf(log.readAll(restore.lastPosition - 1, 1)[0]?.time ?? 0);
  const isLost = ({ at, position = Infinity }: Revocation): boolean =>
    at > end || (at === end && position > restore.lastPosition);
  const lost = new Map(all.filter(isLost).map((one) => [JSON.stringify(one), one]));
  for (const revocation of lost.values())
    for (const command of toCommands(revocation, parts)) await send(command, restore.commandId, parts);
}
