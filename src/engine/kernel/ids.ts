// Opaque ids. They are derived instead of random wherever possible, so that a resent command gets the same ids again.
import { parse, v5 } from 'uuid';

/** The actor of commands that the service sends itself. */
export const SYSTEM_ACTOR = 'system';

const HTTP_COMMANDS = parse('5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b01');
const OBLIGATIONS = parse('5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b02');
const PERSONS = parse('5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b03');

/** Both go as bytes: the library refuses a name with a lone surrogate, and parses a namespace's text twice. */
const uuidV5 = (name: string, namespace: Uint8Array): string => v5(Buffer.from(name), namespace);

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
export const derivedId = (commandId: string, label = ''): string =>
  uuidV5(`entity${SEPARATOR}${label}`, parse(commandId));

/**
 * An event's id: a UUID v5 of the command id, attempt and index. `attempt` counts the command's earlier void attempts.
 */
export const eventIdOf = (commandId: string, attempt: number, index: number): string =>
  uuidV5(`event${SEPARATOR}${attempt}${SEPARATOR}${index}`, parse(commandId));

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[1-8][0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;

/** Lower-case canonical UUID of any version. */
export const isUuid = (text: unknown): text is string => typeof text === 'string' && UUID.test(text);
