// Access keys: credentials that belong to the community and not to a person. A key opens the routes that are marked
// for its kind. A read key also reads the data that a visitor may. Every other route refuses a key.
import type { FastifyRequest } from 'fastify';
import type { AccessKeyKind } from '#kernel';
import { describeRoute, type KeyRight } from '../openapi/metadata.ts';
import { asksForPage } from '../requests/representation.ts';
import type { CallersKey } from './caller.ts';

/**
 * Also opens a read to access keys of this kind, whatever its access rule says about people. The viewer is then a
 * visitor with `accessKey` set. The response must have no person's id or name, ballot, evidence or storage place.
 * With a right, only a key that was made with that right opens it.
 */
export const ForAccessKeys =
  (kind: AccessKeyKind, keyRight?: KeyRight): MethodDecorator =>
  (target, name) =>
    describeRoute(target, name, { accessKeys: kind, keyRight });

export type KnownAccessKey = CallersKey & Readonly<Partial<Record<KeyRight, true>>>;

/** The community's access keys. */
export abstract class AccessKeys {
  /** The key with this secret, unless it has been revoked or has ended. */
  abstract find(secret: string): KnownAccessKey | undefined;
  /** Never fails, because a read must work while the log cannot be written. */
  abstract noteUse(accessKey: string): Promise<void>;
}

export interface PresentedKey {
  readonly secret: string;
  /** A screen link is in the query. The other kinds are bearer tokens. */
  readonly isInQuery: boolean;
}

/** Whether a key of this kind can make the request: a screen reads today's wall, a program data, and a device posts. */
export function suitsKind(request: FastifyRequest, kind: AccessKeyKind): boolean {
  if (kind === 'device') return request.method === 'POST';
  if (request.method !== 'GET' && request.method !== 'HEAD') return false;
  if (kind === 'read') return !asksForPage(request);
  const { query } = request;
  // Past walls would give away how each ballot changed a running count.
  return 'wall' in query && !('asOf' in query) && !('at' in query);
}

/** The secret in the `key` parameter, if there is one. Of several, the first counts. */
export function presentedScreenLink({ query: { key } }: FastifyRequest): PresentedKey | undefined {
  return key === undefined ? undefined : { secret: String([key].flat()[0]), isInQuery: true };
}

/** Takes the secret of a screen link out of `request.url`, so that no link, form or logged error can repeat it. */
export function hideScreenLink({ raw }: FastifyRequest): void {
  const [path = '', ...rest] = (raw.url ?? '').split('?');
  const query = new URLSearchParams(rest.join('?'));
  if (query.has('key')) raw.url = `${path}?${new URLSearchParams([...query].filter(([name]) => name !== 'key'))}`;
}
