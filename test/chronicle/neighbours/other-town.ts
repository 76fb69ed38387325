// Another community's service, as far as a neighbour sees it. It listens on loopback, and misbehaves when told to.
import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { formatPublicKey, logOriginName, signCheckpoint, createSigner } from '#history/proofs';

export type Manner = (response: ServerResponse) => void;

export const newSigner = () => createSigner(logOriginName(randomUUID()), randomBytes(32));

export type OtherTown = Awaited<ReturnType<typeof openOtherTown>>;

export async function openOtherTown(news: object = {}) {
  const town = {
    signer: newSigner(),
    head: { size: 7, root: randomBytes(32) },
    bulletin: { name: 'North Quay', rules: [], stories: [], rallies: [], ...news } as object,
    /** By path: what it does instead of answering properly. */
    manners: new Map<string, Manner>(),
    asked: [] as string[],
  };
  const answers: Record<string, () => string> = {
    '/record/key': () => JSON.stringify({ key: formatPublicKey(town.signer) }),
    '/record/checkpoint': () => signCheckpoint(town.head, town.signer),
    '/bulletin': () => JSON.stringify(town.bulletin),
  };
  const server = createServer(({ url = '' }, response) => {
    const path = url.replace(/\?.*/, '');
    const manner = town.manners.get(path);
    const answer = answers[path];
    town.asked.push(path);
    if (manner) manner(response);
    else response.writeHead(answer ? 200 : 404).end(answer?.());
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return Object.assign(town, {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async close(): Promise<void> {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  });
}
