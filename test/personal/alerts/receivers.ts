// Receivers of alerts on loopback: phones that decrypt what they get, and webhooks that verify it.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { Agent } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { decrypt } from 'http_ece';
import { Webhook } from 'standardwebhooks';
import { defined } from '#kernel';
import { createPushKeyPair } from '#personal/alerts/dispatch/web-push.ts';

interface Received {
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** An HTTP status, now or later, or a connection that is cut. */
export type Manner = number | Promise<number> | 'vanishes';

/** Takes the place of every HTTPS connection in this process, until the returned function is called. */
export function insteadOfConnecting(standIn: Agent['createConnection']): () => void {
  const real = Object.getOwnPropertyDescriptor(Agent.prototype, 'createConnection') as PropertyDescriptor;
  Agent.prototype.createConnection = standIn;
  return () => void Object.defineProperty(Agent.prototype, 'createConnection', real);
}

export type Receivers = Awaited<ReturnType<typeof openReceivers>>;

/** One server for all of them. Each has a path of its own, and takes what it gets unless `manners` says otherwise. */
export async function openReceivers() {
  const received: Received[] = [];
  const manners = new Map<string, Manner>();
  /** The Retry-After that a receiver answers with. */
  const waits = new Map<string, string>();
  async function receive(request: IncomingMessage, response: ServerResponse) {
    const path = (request.url ?? '').slice(1);
    const manner = manners.get(path) ?? 201;
    received.push({ path, headers: request.headers, body: await buffer(request) });
    if (manner === 'vanishes') request.socket.destroy();
    else
      response
        .writeHead(await manner, { location: '/elsewhere', ...defined({ 'retry-after': waits.get(path) }) })
        .end();
  }
  const server = createServer((request, response) => void receive(request, response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const at = (name: string) => received.filter(({ path }) => path === name);

  return {
    port,
    manners,
    waits,
    at,

    /** Its endpoint has a public name, so a test must lead the connection to `port`. */
    phone(name: string) {
      const privateKey = createPushKeyPair();
      const auth = randomBytes(16).toString('base64url');
      const opened = ({ body }: Received) => decrypt(body, { version: 'aes128gcm', privateKey, authSecret: auth });
      return {
        subscription: {
          endpoint: `https://push.quay.example/${name}`,
          p256dh: privateKey.getPublicKey('base64url'),
          auth,
        },
        shown: () => at(name).map((one) => JSON.parse(opened(one).toString()) as Record<string, unknown>),
      };
    },

    webhook(name: string, settings = '') {
      const secret = `whsec_${randomBytes(32).toString('base64')}`;
      return {
        option: `http://127.0.0.1:${port}/${name}#secret=${secret}${settings}`,
        /** @throws if a signature is wrong */
        verified: () =>
          at(name).map(({ body, headers }) => new Webhook(secret).verify(body, headers as Record<string, string>)),
        bodies: () => at(name).map(({ body }) => JSON.parse(body.toString()) as Record<string, unknown>),
        ids: () => at(name).map(({ headers }) => headers['webhook-id']),
      };
    },

    forget(): void {
      received.length = 0;
      manners.clear();
      waits.clear();
    },

    async close(): Promise<void> {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}
