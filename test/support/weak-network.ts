// A network between a browser and the service that a test can cut. Unlike a browser's offline mode, it can lose an answer alone.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

export type WeakNetwork = Awaited<ReturnType<typeof weakNetwork>>;

export async function weakNetwork(service: string) {
  let state: 'up' | 'down' | 'failing' | 'error-page' = 'up';
  const server = createServer((asked, reply) => {
    if (state === 'down') return void asked.socket.destroy();
    if (state === 'error-page') return void reply.writeHead(503, { 'content-type': 'text/html' }).end('Back shortly');
    const { method, headers, url: path } = asked;
    const onward = request(service, { method, headers, path }, (answer) => {
      if (state === 'failing' && method === 'POST') state = 'down';
      if (state === 'down') reply.destroy();
      else answer.pipe(reply.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    asked.pipe(onward).on('error', () => reply.destroy());
    reply.on('close', () => onward.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    cut: () => void (state = 'down'),
    /** The next command is carried out, and the network goes before its answer arrives. */
    cutAfterNextCommand: () => void (state = 'failing'),
    /** The service is down, and a proxy such as Caddy answers in its place. */
    answerWithErrorPage: () => void (state = 'error-page'),
    restore: () => void (state = 'up'),
    close: () => server.close().closeAllConnections(),
  };
}
