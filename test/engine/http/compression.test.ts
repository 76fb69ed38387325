// Pages are sent compressed to browsers that take it.
import { expect, test } from '@jest/globals';
import { brotliDecompressSync } from 'node:zlib';
import fastify from 'fastify';
import { compressPages } from '#engine/http/responses/compression.ts';

const pageOf = (length: number): string => 'Tudo fica cá. '.repeat(length).slice(0, length);

async function answered(page: string, type: string, encoding: string) {
  const server = fastify();
  compressPages(server);
  server.get('/', (_, reply) => reply.type(type).send(page));
  const { headers, rawPayload } = await server.inject({ url: '/', headers: { 'accept-encoding': encoding } });
  await server.close();
  expect(Number(headers['content-length'])).toBe(rawPayload.length);
  return { encoding: headers['content-encoding'], bytes: rawPayload };
}

test.each([2_000, 200_000])(
  'a page of %i characters is sent compressed and complete to clients that accept compression',
  async (length) => {
    const { encoding, bytes } = await answered(pageOf(length), 'text/html; charset=utf-8', 'gzip, br');
    expect(encoding).toBe('br');
    expect(bytes.length).toBeLessThan(length / 10);
    expect(brotliDecompressSync(bytes).toString()).toBe(pageOf(length));
  },
);

test.each([
  ['a short page', 1_000, 'text/html', 'br'],
  ['a page for who takes nothing compressed', 2_000, 'text/html', 'gzip'],
  ['data', 2_000, 'application/json', 'br'],
])('%s is sent as it is', async (_, length, type, accepted) => {
  const { encoding, bytes } = await answered(pageOf(length), type, accepted);
  expect(encoding).toBeUndefined();
  expect(bytes.toString()).toBe(pageOf(length));
});
