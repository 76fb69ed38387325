// Opaque ids. They are derived instead of random wherever possible, so that a resent command gets the same ids again.
import { hash } from 'node:crypto';

/** The actor of commands that the service sends itself. */
export const SYSTEM_ACTOR = 'system';

const HTTP_COMMANDS = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b01';
const OBLIGATIONS = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b02';
const PERSONS = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b03';

const VARIANT = '89ab';

/** UUID version 5 of a name in a namespace (RFC 9562): the same as the uuid package's, at a third of its cost. */
function uuidV5(name: string, namespace: string): string {
  const bytes = Buffer.allocUnsafe(16 + Buffer.byteLength(name));
  if (bytes.write(namespace.replaceAll('-', ''), 0, 16, 'hex') < 16) throw new TypeError(`not a UUID: ${namespace}`);
  bytes.write(name, 16, 'utf8');
  const hex = hash('sha1', bytes);
  const variant = VARIANT[Number.parseInt(hex[16] as string, 16) & 3];
  // Joined, the id is one flat string. Built with `+`, it would keep its pieces and take several times the memory.
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `5${hex.slice(13, 16)}`,
    variant + hex.slice(17, 20),
    hex.slice(20, 32),
  ].join('-');
}

const SEPARATOR = '\u001f';

/**
 * A request's command id: a UUID v5 of the actor and the Idempotency-Key, so that different people's keys never
 * collide.
 */
export const commandIdOfRequest = (actor: string, idempotencyKey: string): string =>
  uuidV5(actor + SEPARATOR + idempotencyKey, HTTP_COMMANDS);

/** An obligation's command id. It has its own UUID namespace, so no request can produce the same id. */
export const commandIdOfObligation = (process: string, key: string, openedAt: number): string =>
  uuidV5([process, key, openedAt].join(SEPARATOR), OBLIGATIONS);

/** A person's id: a UUID v5 of their token's issuer and subject. */
export const personIdOf = (issuer: string, subject: string): string => uuidV5(issuer + SEPARATOR + subject, PERSONS);

/** A new entity's id, derived from the command that makes it. */
export const derivedId = (commandId: string, label = ''): string => uuidV5(`entity${SEPARATOR}${label}`, commandId);

/**
 * An event's id: a UUID v5 of the command id, attempt and index. `attempt` counts the command's earlier void attempts.
 */
export const eventIdOf = (commandId: string, attempt: number, index: number): string =>
  uuidV5(`event${SEPARATOR}${attempt}${SEPARATOR}${index}`, commandId);

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[1-8][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;

/** Lower-case canonical UUID of any version. */
export const isUuid = (text: unknown): text is string => typeof text === 'string' && UUID.test(text);
