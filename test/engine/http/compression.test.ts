// Pages and data are sent compressed to clients that take it.
import { expect, test } from '@jest/globals';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import fastify from 'fastify';
import { compressResponses } from '#engine/http/responses/compression.ts';

const pageOf = (length: number): string => 'Tudo fica cá. '.repeat(length).slice(0, length);

async function answered(page: string, type: string, encoding: string) {
  const server = fastify();
  await compressResponses(server);
  server.get('/', (_, reply) => reply.type(type).send(page));
  const { headers, rawPayload } = await server.inject({ url: '/', headers: { 'accept-encoding': encoding } });
  await server.close();
  return { encoding: headers['content-encoding'], bytes: rawPayload };
}

test.each([
  ['text/html', 2_000, 'gzip, br', 'br', brotliDecompressSync],
  ['text/html', 200_000, 'gzip, deflate', 'gzip', gunzipSync],
  ['application/json', 200_000, 'gzip, br', 'br', brotliDecompressSync],
])('%s of %i characters reaches who takes %s complete, in %s', async (type, length, accepted, used, unpack) => {
  const { encoding, bytes } = await answered(pageOf(length), type, accepted);
  expect(encoding).toBe(used);
  expect(bytes.length).toBeLessThan(length / 10);
  expect(unpack(bytes).toString()).toBe(pageOf(length));
});

test.each([
  ['a short page', 1_000, 'text/html', 'br'],
  ['a page for who takes nothing compressed', 2_000, 'text/html', 'identity'],
  ['a picture', 2_000, 'image/jpeg', 'br'],
  ['a file of unknown type', 2_000, 'application/octet-stream', 'br'],
])('%s is sent as it is', async (_, length, type, accepted) => {
  const { encoding, bytes } = await answered(pageOf(length), type, accepted);
  expect(encoding).toBeUndefined();
  expect(bytes.toString()).toBe(pageOf(length));
});
