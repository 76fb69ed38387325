// The test server's accounts and access rules, and the one HTTP route that it has: POST /users.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import type { Acl, Store } from './store.ts';

/** A user's name and groups. */
export type Roles = readonly string[];

const ADMINS = '$admins';
const EVERYBODY = '$all';

export class Accounts {
  /** By user. Calls that are already open go on when these change. */
  readonly passwords = new Map<string, string>();
  readonly groups = new Map<string, readonly string[]>([['admin', [ADMINS]]]);

  /** Undefined if the header names no user. A server without users is insecure, and lets anybody do anything. */
  authenticate(authorization: unknown): Roles | undefined {
    if (this.passwords.size === 0) return [ADMINS];
    const [name] =
      [...this.passwords].find((user) => authorization === `Basic ${Buffer.from(user.join(':')).toString('base64')}`) ??
      [];
    return name === undefined ? undefined : [name, EVERYBODY, ...(this.groups.get(name) ?? [])];
  }

  async serveHttp(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.writeHead(await this.createUser(request).catch(() => 400)).end();
  }

  private async createUser(request: IncomingMessage): Promise<number> {
    if (request.method !== 'POST' || request.url !== '/users') return 404;
    if (!this.authenticate(request.headers.authorization)?.includes(ADMINS)) return 401;
    const { loginName, password, groups } = (await json(request)) as {
      loginName: string;
      password: string;
      groups: string[];
    };
    if (this.passwords.has(loginName)) return 409;
    this.passwords.set(loginName, password);
    this.groups.set(loginName, groups);
    return 201;
  }
}

/** A stream's own ACL comes first, then `$settings`. By default, every account may do anything to a user stream. */
export function isAllowed(store: Store, roles: Roles, right: keyof Acl, stream: string): boolean {
  if (roles.includes(ADMINS)) return true;
  if (stream.startsWith('$$')) return isAllowed(store, roles, right === '$r' ? '$mr' : '$mw', stream.slice(2));
  const { $systemStreamAcl, $userStreamAcl } = store.settings();
  const byDefault = stream.startsWith('$')
    ? ($systemStreamAcl?.[right] ?? ADMINS)
    : ($userStreamAcl?.[right] ?? EVERYBODY);
  return [store.aclOf(stream)?.[right] ?? byDefault].flat().some((role) => roles.includes(role));
}
